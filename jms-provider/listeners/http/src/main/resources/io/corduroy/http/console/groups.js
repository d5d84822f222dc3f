// Kafka consumer groups.

import {action} from './dialogs.js';
import {badge, h, link} from './dom.js';
import {counted, label, number, sum} from './format.js';
import {amount, grid, offset, table, text} from './table.js';

const PARTITION = text('stream-partition', 'Partition');
const KEYS = ['topic', 'stream-partition', 'member'];
const PREVIEW_ROWS = 100;
const TONES = {stable: 'good', empty: 'muted'};

const stateBadge = ({'group-state': state}) => badge(label(state), TONES[state.toLowerCase()] ?? 'warn');

const GROUP = {...text('group'), cell: row => link('group', {name: row.group}, row.group)};
const STATE = {...text('group-state', 'State'), cell: stateBadge};

/** The lag counts only this stream, also for a group that reads others. */
export const groupsOfStream = topic => table({
  title: 'Kafka groups', operation: 'group/list', body: {topic}, query: {sort: '-lag'}, keys: ['group'],
  empty: 'No Kafka group reads this stream.',
  columns: [GROUP, STATE, amount('members'), amount('lag')],
});

export const groups = () => ({
  title: 'Kafka groups',
  parts: [table({
    title: 'Consumer groups', operation: 'group/list', keys: ['group'], empty: 'There are no consumer groups.',
    columns: [GROUP, STATE, text('topics', 'Streams'), amount('members'), amount('lag'), text('group-type', 'Protocol')],
  })],
});

function resetReport({rows}) {
  const offsets = grid('New offsets',
    [text('topic', 'Stream'), PARTITION, offset('committed-offset', 'From'), offset('offset', 'To'), amount('lag')], KEYS);
  offsets.show(rows.slice(0, PREVIEW_ROWS));
  return h('div', {},
    h('h3', {}, `Would reset ${counted(rows.length, 'partition')}, leaving a lag of ${number(sum(rows, 'lag'))}.`), offsets.element,
    rows.length > PREVIEW_ROWS && h('p', {class: 'muted'}, `The first ${PREVIEW_ROWS} are shown.`));
}

export const group = ({name = ''}) => ({
  title: name,
  section: 'groups',
  buttons: [
    action('Reset offsets', 'group/reset', {
      subject: `of ${name}`, fixed: {group: name}, preview: resetReport,
      confirm: 'I understand that the group will repeat or skip messages.',
      done: ({rows}) => `Reset ${counted(rows.length, 'partition')}.`,
    }),
    action('Delete', 'group/delete', {
      subject: name, style: 'danger', fixed: {group: name}, confirm: 'Delete this group and its offsets permanently.',
      done() {
        location.hash = 'groups';
        return `Deleted ${name}.`;
      },
    }),
  ],
  parts: [table({
    title: 'Offsets and members', operation: 'group/describe', body: {group: name}, keys: KEYS, local: true,
    empty: 'The group has no offsets and no members.',
    columns: [
      {title: 'Stream', cell: row => row.topic ? link('topic', {name: row.topic}, row.topic) : badge('Idle member', 'muted')},
      PARTITION, offset('committed-offset'), offset('end-offset'), amount('lag'), text('client-id'), text('member'),
      text('peer', 'Address'),
    ],
  })],
});
