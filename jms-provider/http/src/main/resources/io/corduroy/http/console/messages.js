// Browsing, inspecting, sending, moving, retrying and purging messages.

import {call} from './api.js';
import {bodyOf, bodyView} from './body.js';
import {action, ask, closeDialogs, openDialog} from './dialogs.js';
import {button, h, link, panel} from './dom.js';
import {bytes, counted, label, localTime, number, sum} from './format.js';
import {actions, amount, grid, offset, pager, text} from './table.js';

const KEPT_PAGES = 40;
const EXCERPT = 64;
const HEADERS = ['id', 'timestamp', 'expires', 'priority', 'persistent', 'deliveries', 'partition', 'stream-partition',
  'offset', 'correlation-id', 'reply-to', 'type', 'group', 'origin', 'reason'];

export const sendButton = (kind, name) => action('Send', 'message/send',
  {subject: `to ${name}`, style: 'primary', fixed: {kind, name}, main: ['text', 'properties'], done: ({id}) => `Sent ${id}.`});

function retryReport({rows}, body) {
  const retried = counted(sum(rows, 'affected'), 'message');
  if (!body['dry-run'] && sum(rows, 'skipped') === 0) return `Retried ${retried}.`;
  const targets = grid('Targets', [text('target'), amount('affected', 'Messages'), amount('skipped'), text('detail')], ['target']);
  targets.show(rows);
  return h('div', {}, h('h3', {}, `${body['dry-run'] ? 'Would retry' : 'Retried'} ${retried}.`), targets.element);
}

/** `scope` returns which messages are meant at the time of the click. */
function removalButtons(name, what, scope) {
  const affected = past => ({rows}) => `${past} ${counted(sum(rows, 'affected'), 'message')}.`;
  const removal = (verb, source, options) => button(verb, () => {
    const {fixed, suggested} = scope();
    closeDialogs();
    ask(`message/${verb.toLowerCase()}`,
      {title: `${verb} ${what} from ${name}`, verb, fixed: {...source, ...fixed}, suggested, ...options});
  });
  return [
    removal('Move', {from: name}, {done: affected('Moved')}),
    removal('Retry', {name}, {done: retryReport}),
    removal('Purge', {name}, {done: affected('Purged'), confirm: 'I understand that purged messages cannot be recovered.'}),
  ];
}

function inspect(kind, name, message) {
  const facts = pairs => h('dl', {class: 'facts'}, pairs.map(([key, value]) => [h('dt', {}, key), h('dd', {}, value)]));
  const properties = (message.properties ?? []).map(each => [each.name, [each.value, ' ', h('small', {}, each.type)]]);
  const onlyThis = () => ({fixed: {selector: `JMSMessageID = '${message.id.replaceAll("'", "''")}'`, limit: 1}});
  openDialog('Message',
    h('div', {class: 'bar'}, button('Close', closeDialogs), link('trace', {id: message.id}, 'Trace'),
      kind === 'queue' && removalButtons(name, 'this message', onlyThis)),
    facts(HEADERS.filter(key => key in message).map(key => [key === 'partition' ? 'Log partition' : label(key), String(message[key])])),
    properties.length > 0 && [h('h3', {}, 'Properties'), facts(properties)],
    bodyView({kind, name}, message));
}

function excerpt(message) {
  const body = bodyOf(message);
  return h('code', {}, body.length > EXCERPT ? `${body.slice(0, EXCERPT)}…` : body);
}

/** The server's cursor only moves forward, so earlier pages are kept here. */
export function messageBrowser(kind, name, isStream) {
  const from = h('input', {name: 'from', placeholder: 'Offset or ISO time'});
  const partition = h('input', {name: 'stream-partition', class: 'short', placeholder: 'All'});
  const selector = h('input', {type: 'search', name: 'filter', 'aria-label': 'Selector', placeholder: "Selector, such as region = 'EU'"});
  const retained = h('input', {type: 'checkbox', name: 'retained', change: restart});
  const newest = h('input', {type: 'checkbox', name: 'newest-first', change: restart});
  const rows = grid('Messages', [
    ...isStream ? [amount('stream-partition', 'Partition'), offset('offset')] : [],
    {title: 'Sent', cell: row => localTime(row.timestamp)},
    {title: 'Body', cell: excerpt}, isStream ? text('group', 'Key') : text('origin', 'Moved from'),
    amount('priority'), amount('body-bytes', 'Size', bytes),
    actions(row => button('Inspect', () => inspect(kind, name, row), {subject: row.id})),
  ], ['id', 'deliveries']);
  let pass;
  const pages = pager(by => {
    if (part.loading) return;
    pass.wanted = pass.shown + by;
    part.refresh();
  });

  function restart(event) {
    event?.preventDefault();
    from.disabled = newest.checked;
    const start = isStream && {
      'from': newest.checked ? undefined : from.value.trim() || 'earliest', 'stream-partition': partition.value.trim() || undefined,
    };
    const query = {kind, name, selector: selector.value, retained: retained.checked, 'newest-first': newest.checked, ...start};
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
    h('label', {}, newest, ' Newest first'), kind === 'queue' && h('label', {}, retained, ' In flight and retained'),
    isStream && [h('label', {}, 'Partition ', partition), h('label', {}, 'From ', from)], selector, h('button', {}, 'Browse'));
  const part = panel(h('section', {class: 'card'}, filter, rows.element, pages.element), () => load(pass), page => {
    pass.shown = pass.wanted;
    const range = `Messages ${number(page.offset + 1)}–${number(page.offset + page.rows.length)}`;
    const nothing = page.cursor ? 'No match so far. Choose Next to continue the search.' : 'No messages to show.';
    rows.show(page.rows);
    pages.show(page.rows.length > 0 ? range : nothing, pass.pages[pass.shown - 1], page.cursor);
  });
  return {
    element: part.element,
    refresh: restart,
    buttons: removalButtons(name, 'messages', () => ({suggested: {selector: pass.query.selector}})),
  };
}
