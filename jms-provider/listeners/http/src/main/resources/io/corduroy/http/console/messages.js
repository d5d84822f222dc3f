// Browsing, inspecting, sending, moving, retrying and purging messages.

import {call} from './api.js';
import {bodyOf, bodyView} from './body.js';
import {action, ask, closeDialogs, openDialog} from './dialogs.js';
import {button, fill, h, link, panel} from './dom.js';
import {bytes, counted, label, localTime, number, sum} from './format.js';
import {selection} from './selection.js';
import {actions, amount, grid, offset, optional, pager, text} from './table.js';

const KEPT_PAGES = 40;
const EXCERPT = 64;
const HEADERS = ['id', 'timestamp', 'due', 'expires', 'priority', 'persistent', 'deliveries', 'partition', 'stream-partition',
  'offset', 'correlation-id', 'reply-to', 'type', 'group', 'origin', 'reason'];

export const sendButton = (kind, name) => action('Send', 'message/send',
  {subject: `to ${name}`, style: 'primary', fixed: {kind, name}, main: ['text', 'properties'], done: ({id}) => `Sent ${id}.`});

function missed(rows, {messages}) {
  const count = (messages?.split(',').length ?? 0) - sum(rows, 'affected') - sum(rows, 'skipped');
  return count > 0 ? ` Gone or in flight by now: ${counted(count, 'message')}.` : '';
}

function retryReport({rows}, body) {
  const retried = counted(sum(rows, 'affected'), 'message');
  if (!body['dry-run'] && sum(rows, 'skipped') === 0) return `Retried ${retried}.${missed(rows, body)}`;
  const targets = grid('Targets', [text('target'), amount('affected', 'Messages'), amount('skipped'), text('detail')], ['target']);
  targets.show(rows);
  return h('div', {}, h('h3', {}, `${body['dry-run'] ? 'Would retry' : 'Retried'} ${retried}.`), targets.element);
}

const affected = past => ({rows, 'delayed-left': left}, body) =>
  `${past} ${counted(sum(rows, 'affected'), 'message')}.${missed(rows, body)}`
  + (left ? ` The queue still has ${counted(left, 'delayed message')}.` : '')
  + (sum(rows, 'skipped') > 0 ? ` ${counted(sum(rows, 'skipped'), 'message')} did not fit; ${rows[0].detail}.` : '');

/** The argument that names exactly these messages. Copies of a message share its ID. */
const only = addresses => ({messages: addresses.join()});

/** Buttons for the available or the delayed messages. `scope` returns which of them are meant at the time of the click. */
function removalButtons(name, delayed, scope, subject) {
  const removal = (verb, operation, source, options) => button(verb, () => {
    const {what, fixed, suggested} = scope();
    const omit = ['messages', ...fixed ? ['selector', 'limit'] : [], ...fixed || delayed ? ['delayed', 'available-only'] : []];
    closeDialogs();
    ask(`message/${operation}`,
      {title: `${label(operation)} ${what} from ${name}`, verb, fixed: {...source, ...fixed}, suggested, omit, ...options});
  }, {subject});
  const among = delayed && {delayed};
  return [
    removal('Move', 'move', {from: name, ...among}, {done: affected('Moved')}),
    delayed
      ? removal('Deliver now', 'deliver', {name}, {done: affected('Delivered')})
      : removal('Retry', 'retry', {name}, {done: retryReport}),
    removal('Purge', 'purge', {name, ...among}, {done: affected('Purged'), confirm: 'I understand that purged messages cannot be recovered.'}),
  ];
}

function inspect(kind, name, message) {
  const facts = pairs => h('dl', {class: 'facts'}, pairs.map(([key, value]) => [h('dt', {}, key), h('dd', {}, value)]));
  const properties = (message.properties ?? []).map(each => [each.name, [each.value, ' ', h('small', {}, each.type)]]);
  const onlyThis = () => ({what: 'this message', fixed: only([message.address])});
  openDialog('Message',
    h('div', {class: 'bar'}, button('Close', closeDialogs), link('trace', {id: message.id}, 'Trace'),
      kind === 'queue' && removalButtons(name, 'due' in message, onlyThis)),
    facts(HEADERS.filter(key => key in message).map(key => [key === 'partition' ? 'Log partition' : label(key), String(message[key])])),
    properties.length > 0 && [h('h3', {}, 'Properties'), facts(properties)],
    bodyView({kind, name}, message));
}

function excerpt(message) {
  const body = bodyOf(message);
  return h('code', {}, body.length > EXCERPT ? `${body.slice(0, EXCERPT)}…` : body);
}

/** The server's cursor only moves forward, so earlier pages are kept here. */
export function messageBrowser(kind, name, isStream, isSubscription) {
  const from = h('input', {name: 'from', placeholder: 'Offset or ISO time'});
  const partition = h('input', {name: 'stream-partition', class: 'short', placeholder: 'All'});
  const selector = h('input', {type: 'search', name: 'filter', 'aria-label': 'Selector', placeholder: "Selector, such as region = 'EU'"});
  const retained = h('input', {type: 'checkbox', name: 'retained', change: restart});
  const newest = h('input', {type: 'checkbox', name: 'newest-first', change: restart});
  const delayed = h('input', {type: 'checkbox', name: 'show-delayed', change: restart});
  const buttons = h('span', {class: 'bar'});
  const selected = selection(() => rows.element, () => removalButtons(name, delayed.checked,
    () => ({what: counted(selected.addresses().length, 'message'), fixed: only(selected.addresses())}), 'selected'));
  const rows = grid('Messages', [
    ...kind === 'queue' ? [selected.column] : [],
    ...isStream ? [amount('stream-partition', 'Partition'), offset('offset')] : [],
    {title: 'Sent', cell: row => localTime(row.timestamp)},
    optional({title: 'Due', cell: row => localTime(row.due)}, 'due'),
    {title: 'Body', cell: excerpt}, isStream ? text('group', 'Key') : text('origin', 'Moved from'),
    amount('priority'), amount('body-bytes', 'Size', bytes),
    actions(row => button('Inspect', () => inspect(kind, name, row), {subject: row.id})),
  ], ['address', 'id', 'deliveries']);
  let pass;
  const pages = pager(by => {
    if (part.loading) return;
    pass.wanted = pass.shown + by;
    part.refresh();
  });

  function restart(event) {
    event?.preventDefault();
    if (delayed.checked) newest.checked = retained.checked = false;
    newest.disabled = retained.disabled = delayed.checked;
    from.disabled = newest.checked;
    const start = isStream && {
      'from': newest.checked ? undefined : from.value.trim() || 'earliest', 'stream-partition': partition.value.trim() || undefined,
    };
    const query = {
      kind, name, selector: selector.value, retained: retained.checked, delayed: delayed.checked, 'newest-first': newest.checked, ...start,
    };
    selected.clear();
    fill(buttons, removalButtons(name, delayed.checked,
      () => ({what: delayed.checked ? 'delayed messages' : 'messages', suggested: {selector: pass.query.selector}})));
    pass = {query, pages: [], shown: 0, wanted: 0};
    return part.refresh();
  }

  async function load({query, pages: kept, wanted}) {
    const before = kept[wanted - 1];
    kept[wanted] ??= {
      offset: before ? before.offset + before.rows.length : 0,
      ...await call('message/browse', {...query, cursor: before?.cursor}),
    };
    delete kept[wanted - KEPT_PAGES];
    return kept[wanted];
  }

  const filter = h('form', {class: 'bar', submit: restart}, h('h2', {}, 'Messages'),
    h('label', {}, newest, ' Newest first'),
    kind === 'queue' && [!isSubscription && h('label', {}, retained, ' In flight and retained'), h('label', {}, delayed, ' Delayed')],
    isStream && [h('label', {}, 'Partition ', partition), h('label', {}, 'From ', from)], selector, h('button', {}, 'Browse'));
  const part = panel(h('section', {class: 'card'}, filter, rows.element, selected.bar, pages.element), () => load(pass), page => {
    pass.shown = pass.wanted;
    const range = `Messages ${number(page.offset + 1)}–${number(page.offset + page.rows.length)}`;
    const nothing = page.cursor ? 'No match so far. Choose Next to continue the search.' : 'No messages to show.';
    rows.show(page.rows);
    selected.show();
    pages.show(page.rows.length > 0 ? range : nothing, pass.pages[pass.shown - 1], page.cursor);
  });
  return {
    element: part.element,
    refresh: restart,
    buttons,
  };
}
