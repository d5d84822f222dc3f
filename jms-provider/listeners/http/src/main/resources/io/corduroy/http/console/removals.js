// Moving, retrying, delivering and purging messages, and the reports of what that did.

import {ask, closeDialogs} from './dialogs.js';
import {button, h} from './dom.js';
import {counted, label, sum} from './format.js';
import {guarded} from './rights.js';
import {amount, grid, sentence, text} from './table.js';
import {worded} from './wording.js';

function missed(rows, {messages}) {
  const count = (messages?.split(',').length ?? 0) - sum(rows, 'affected') - sum(rows, 'skipped');
  return count > 0 ? ` Gone or in flight by now: ${counted(count, 'message')}.` : '';
}

/** Explains the messages that a request for a whole queue or a selector never takes. */
async function held(loadStat, body) {
  const [row] = body.messages || body.delayed ? [] : await loadStat().catch(() => []);
  const count = Number(row?.['in-flight'] ?? 0);
  return count === 0 ? '' : ` Consumers hold ${counted(count, 'message')}, which ${count === 1 ? 'stays' : 'stay'}`
    + ' in the queue. To release held messages, disconnect their consumers.';
}

function retryReport({rows}, body, note) {
  const retried = counted(sum(rows, 'affected'), 'message');
  if (!body['dry-run'] && sum(rows, 'skipped') === 0) return `Retried ${retried}.${missed(rows, body)}${note}`;
  const targets = grid('Targets', [text('target'), amount('affected', 'Messages'), amount('skipped'), sentence('detail')], ['target']);
  targets.show(rows);
  return h('div', {}, h('h3', {}, `${body['dry-run'] ? 'Would retry' : 'Retried'} ${retried}.`), targets.element, note && h('p', {}, note));
}

const affected = past => ({rows, 'delayed-left': left}, body, note) =>
  `${past} ${counted(sum(rows, 'affected'), 'message')}.${missed(rows, body)}${note}`
  + (left ? ` The queue still has ${counted(left, 'delayed message')}.` : '')
  + (sum(rows, 'skipped') > 0 ? ` ${counted(sum(rows, 'skipped'), 'message')} did not fit; ${worded(rows[0].detail)}.` : '');

const purgePreview = (result, body, note) =>
  h('div', {}, h('h3', {}, affected('Would purge')(result, body, '')), note && h('p', {}, note));

/** The argument that names exactly these messages. Copies of a message share its ID. */
export const only = addresses => ({messages: addresses.join()});

/** Buttons for the available or the delayed messages. `scope` returns which of them are meant at the time of the click. */
export function removalButtons({name, loadStat}, delayed, scope, subject) {
  const noting = report => async (result, body) => report(result, body, await held(loadStat, {delayed, ...body}));
  const removal = (verb, operation, source, options) => guarded(button(verb, () => {
    const {what, fixed, suggested} = scope();
    const omit = ['messages', ...fixed ? ['selector', 'limit'] : [], ...fixed || delayed ? ['delayed', 'available-only'] : []];
    closeDialogs();
    ask(`message/${operation}`,
      {title: `${label(operation)} ${what} from ${name}`, verb, fixed: {...source, ...fixed}, suggested, omit, ...options});
  }, {subject}), `message/${operation}`, source);
  const among = delayed && {delayed};
  return [
    removal('Move', 'move', {from: name, ...among}, {done: noting(affected('Moved'))}),
    delayed
      ? removal('Deliver now', 'deliver', {name}, {done: noting(affected('Delivered'))})
      : removal('Retry', 'retry', {name}, {done: noting(retryReport)}),
    removal('Purge', 'purge', {name, ...among}, {
      preview: noting(purgePreview), previewAtOnce: true,
      confirm: 'I understand that purged messages cannot be recovered.', done: noting(affected('Purged')),
    }),
  ];
}
