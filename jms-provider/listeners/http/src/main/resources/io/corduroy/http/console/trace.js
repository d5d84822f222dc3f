// What the log knows about one message.

import {isOutage} from './api.js';
import {badge, h} from './dom.js';
import {label, time} from './format.js';
import {field, form} from './forms.js';
import {guarded} from './rights.js';
import {sentence, table, text} from './table.js';

const TONES = {
  'acknowledged': 'good', 'committed': 'good', 'dead-lettered': 'bad', 'expired': 'bad',
  'released': 'warn', 'rolled-back': 'warn', 'undecided': 'warn', 'unknown': 'warn',
};
const PRESENT = ['waiting', 'in-flight', 'delayed', 'retained'];

const eventTable = id => table({
  title: 'Events', operation: 'message/trace', body: {id}, keys: ['time', 'event'], empty: 'The log has no record of this message.',
  columns: [
    {title: 'Time', cell: row => PRESENT.includes(row.event) && !row.time ? 'Now' : time(row.time)},
    {title: 'Event', cell: row => badge(label(row.event), TONES[row.event] ?? 'muted')},
    text('name', 'Destination'), text('subscription'), text('partition', 'Log'), text('transaction'), sentence('detail'),
  ],
});

export function trace({id}) {
  const events = id && Object.assign(eventTable(id), {poll: () => isOutage(events.failure) && events.refresh()}); // a trace may scan the log
  const input = field('message-id', {description: 'A JMSMessageID, starting with ID:'}, {required: true, value: id});
  const search = form(input, guarded(h('button', {class: 'primary'}, 'Trace'), 'message/trace'), async values => {
    const wanted = values['message-id'].trim();
    if (events && wanted === id) await events.refresh();
    else location.hash = `trace?${new URLSearchParams({id: wanted})}`;
  });
  return {title: 'Message trace', parts: [{element: h('section', {class: 'card'}, search)}, events]};
}
