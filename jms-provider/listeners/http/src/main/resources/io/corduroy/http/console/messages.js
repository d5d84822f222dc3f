// Browsing, inspecting and sending messages.

import {call, isOutage, rowsOf} from './api.js';
import {bodyOf, bodyView} from './body.js';
import {action, closeDialogs, openDialog} from './dialogs.js';
import {button, fill, h, link, panel} from './dom.js';
import {bytes, counted, exactTime, isoTime, label, number, time} from './format.js';
import {only, removalButtons} from './removals.js';
import {guarded} from './rights.js';
import {selection} from './selection.js';
import {actions, amount, grid, offset, optional, pager, recall, remember, text} from './table.js';

const KEPT_PAGES = 40;
const EXCERPT = 64;
const HEADERS = ['id', 'timestamp', 'due', 'expires', 'priority', 'persistent', 'deliveries', 'partition', 'stream-partition',
  'offset', 'correlation-id', 'reply-to', 'type', 'group', 'origin', 'reason'];
const TIMES = ['timestamp', 'due', 'expires'];
/** The statistics that change when a list of messages does. */
const COUNTS = ['messages', 'sent', 'acknowledged', 'in-flight', 'delayed', 'retained'];

export const sendButton = (kind, name) => action('Send', 'message/send',
  {subject: `to ${name}`, style: 'primary', fixed: {kind, name}, main: ['text', 'properties'], done: ({id}) => `Sent ${id}.`});

function inspect(source, message) {
  const {kind, name} = source;
  const header = key => TIMES.includes(key) ? exactTime(message[key]) : String(message[key]);
  const facts = pairs => h('dl', {class: 'facts'}, pairs.map(([key, value]) => [h('dt', {}, key), h('dd', {}, value)]));
  const properties = (message.properties ?? []).map(each => [each.name, [each.value, ' ', h('small', {}, each.type)]]);
  const onlyThis = () => ({what: 'this message', fixed: only([message.address])});
  openDialog('Message',
    h('div', {class: 'bar'}, button('Close', closeDialogs), guarded(link('trace', {id: message.id}, 'Trace'), 'message/trace'),
      kind === 'queue' && removalButtons(source, 'due' in message, onlyThis)),
    facts(HEADERS.filter(key => key in message).map(key => [key === 'partition' ? 'Log partition' : label(key), header(key)])),
    properties.length > 0 && [h('h3', {}, 'Properties'), facts(properties)],
    bodyView({kind, name}, message));
}

function excerpt(message) {
  const body = bodyOf(message);
  return h('code', {}, body.length > EXCERPT ? `${body.slice(0, EXCERPT)}…` : body);
}

/**
 * The server's cursor only moves forward, so earlier pages are kept here. Live updates watch the statistics and not the messages,
 * because a browse can be costly, and rows must not move while the user ticks them.
 */
export function messageBrowser(kind, name, {isStream, isSubscription, loadStat = () => rowsOf(`${kind}/stat`, {name})} = {}) {
  const source = {kind, name, loadStat};
  const from = h('input', {name: 'from', placeholder: 'Offset or time'});
  const partition = h('input', {name: 'stream-partition', class: 'short', placeholder: 'All'});
  const selector = h('input', {type: 'search', name: 'filter', 'aria-label': 'Selector', placeholder: "Selector, such as region = 'EU'"});
  const retained = h('input', {type: 'checkbox', name: 'retained', change: restart});
  const newest = h('input', {type: 'checkbox', name: 'newest-first', change: restart});
  const delayed = h('input', {type: 'checkbox', name: 'show-delayed', change: restart});
  const inputs = [from, partition, selector, retained, newest, delayed];
  const stateOf = input => input.type === 'checkbox' ? 'checked' : 'value';
  const changed = h('p', {class: 'changed warn', role: 'status', hidden: true}, 'The messages have changed. ', button('Refresh', restart));
  const buttons = h('span', {class: 'bar'});
  const selected = selection(() => rows.element, () => removalButtons(source, delayed.checked,
    () => ({what: counted(selected.addresses().length, 'message'), fixed: only(selected.addresses())}), 'selected'));
  const rows = grid('Messages', [
    ...kind === 'queue' ? [selected.column] : [],
    ...isStream ? [amount('stream-partition', 'Partition'), offset('offset')] : [],
    {title: 'Sent', cell: row => time(row.timestamp)},
    optional({title: 'Due', cell: row => time(row.due)}, 'due'),
    {title: 'Body', cell: excerpt}, isStream ? text('group', 'Key') : text('origin', 'Moved from'),
    amount('priority'), amount('body-bytes', 'Size', bytes),
    actions(row => button('Inspect', () => inspect(source, row), {subject: row.id})),
  ], ['address', 'id', 'deliveries']);
  let pass;
  let visited = recall('Messages');
  visited?.inputs.forEach((state, i) => inputs[i][stateOf(inputs[i])] = state);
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
      'from': newest.checked ? undefined : isoTime(from.value.trim()) || 'earliest', 'stream-partition': partition.value.trim() || undefined,
    };
    const query = {
      kind, name, selector: selector.value, retained: retained.checked, delayed: delayed.checked, 'newest-first': newest.checked, ...start,
    };
    selected.clear();
    changed.hidden = true;
    fill(buttons, removalButtons(source, delayed.checked,
      () => ({what: delayed.checked ? 'delayed messages' : 'messages', suggested: {selector: selector.value.trim()}})));
    pass = {query, inputs: inputs.map(input => input[stateOf(input)]), pages: [], shown: 0, wanted: visited?.page ?? 0};
    visited = undefined;
    return part.refresh();
  }

  /** Reads on to the wanted page, or to the last if there are fewer. The statistics come first, so that no change is missed. */
  async function load(reading) {
    const {query, pages: kept} = reading;
    if (kept.length === 0) [reading.stat] = await loadStat().catch(() => []); // the browse reports failures
    while (kept.length <= reading.wanted && (kept.length === 0 || kept.at(-1).cursor)) {
      const before = kept.at(-1);
      const page = await call('message/browse', {...query, cursor: before?.cursor});
      kept.push({offset: before ? before.offset + before.rows.length : 0, ...page});
      delete kept[kept.length - 1 - KEPT_PAGES];
    }
    reading.wanted = Math.min(reading.wanted, kept.length - 1);
    return kept[reading.wanted];
  }

  /** Where the messages are that an empty list of a queue leaves out. */
  function elsewhere({query, stat}) {
    if (kind !== 'queue' || query.delayed || query.selector) return '';
    const inFlight = stat?.['in-flight'] > 0 && !query.retained && ` Consumers hold ${counted(stat['in-flight'], 'message')}.`;
    return (inFlight || '') + (stat?.delayed > 0 ? ` Tick “Delayed” to see ${counted(stat.delayed, 'delayed message')}.` : '');
  }

  async function poll() {
    const watched = pass;
    if (isOutage(part.failure)) return part.refresh();
    if (part.failure?.status === 403 || !changed.hidden) return;
    const [stat] = await loadStat().catch(() => []);
    if (!stat || pass !== watched || part.loading || COUNTS.every(key => stat[key] === pass.stat?.[key])) return;
    if (pass.query.selector || pass.pages.some(page => page.rows.length > 0 || page.cursor)) {
      changed.hidden = false;
    } else {
      pass.pages = [];
      await part.refresh();
    }
  }

  const filter = h('form', {class: 'bar', submit: restart}, h('h2', {}, 'Messages'),
    h('label', {}, newest, ' Newest first'),
    kind === 'queue' && [!isSubscription && h('label', {}, retained, ' In flight and retained'), h('label', {}, delayed, ' Delayed')],
    isStream && [h('label', {}, 'Partition ', partition), h('label', {}, 'From ', from)], selector, h('button', {}, 'Browse'));
  const part = panel(h('section', {class: 'card'}, filter, changed, rows.element, selected.bar, pages.element), () => load(pass), page => {
    pass.shown = pass.wanted;
    remember('Messages', part.element, {inputs: pass.inputs, page: pass.shown < KEPT_PAGES ? pass.shown : 0});
    const range = `Messages ${number(page.offset + 1)}–${number(page.offset + page.rows.length)}`;
    const nothing = page.cursor ? 'No match so far. Choose Next to continue the search.' : `No messages to show.${elsewhere(pass)}`;
    rows.show(page.rows);
    selected.show();
    pages.show(page.rows.length > 0 ? range : nothing, pass.pages[pass.shown - 1], page.cursor);
  });
  return {
    element: part.element,
    refresh: restart,
    poll: () => !part.loading && poll(),
    buttons,
  };
}
