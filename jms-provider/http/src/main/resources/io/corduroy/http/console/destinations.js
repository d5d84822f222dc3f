// The lists of queues and topics, and the page of each.

import {rowsOf} from './api.js';
import {trafficCharts} from './charts.js';
import {consumerTable} from './clients.js';
import {action, ask} from './dialogs.js';
import {badge, button, fill, h, link, panel, tiles} from './dom.js';
import {counted, duration, label, number, rateMeter} from './format.js';
import {messageBrowser, sendButton} from './messages.js';
import {actions, amount, table, text, unsorted} from './table.js';

const nameColumn = kind => ({
  ...text('name'),
  cell: row => [
    link(kind, {name: row.name}, row.name), ' ',
    row.paused === 'true' && badge('Paused', 'warn'),
    row.kind.startsWith('temporary') && badge('Temporary', 'muted'),
  ],
});
const RATE_IN = unsorted(amount('in', 'In/s'));
const OLDEST = unsorted(amount('oldest-ms', 'Oldest', duration));

export const queueTable = (title, query, paged) => table({
  title, paged, operation: 'queue/list', query: {details: true, ...query}, keys: ['name'], prepare: rateMeter(),
  empty: 'There are no queues.',
  columns: [nameColumn('queue'), amount('messages'), amount('in-flight'), amount('consumers'), RATE_IN,
    unsorted(amount('out', 'Out/s')), OLDEST],
});

const createButton = kind => action(`Create ${kind}`, `${kind}/create`,
  {style: 'primary', main: ['name'], done: (result, {name}) => `Created ${name}.`});

export const queues = () => ({title: 'Queues', buttons: createButton('queue'), parts: [queueTable('All queues')]});

export const topics = () => ({
  title: 'Topics',
  buttons: createButton('topic'),
  parts: [table({
    title: 'All topics', operation: 'topic/list', query: {details: true}, keys: ['name'], prepare: rateMeter(),
    empty: 'There are no topics.',
    columns: [nameColumn('topic'), amount('subscriptions'), unsorted(amount('consumers')), amount('sent'), RATE_IN, OLDEST],
  })],
});

/** What the pages of a queue and a topic share. `onStat` gets each sample and returns the tiles. */
function destinationPage(kind, name, {buttons, parts, onStat}) {
  const figures = h('dl', {class: 'tiles'});
  const withRates = rateMeter();
  let current;
  const stat = panel(h('div', {class: 'stack'}, figures), () => rowsOf(`${kind}/stat`, {name}), rows => {
    [current] = withRates(rows);
    fill(figures, tiles({...onStat(current), Consumers: number(current.consumers), Oldest: duration(current['oldest-ms'])}));
  });
  const settings = button('Settings', () => ask(`${kind}/alter`,
    {title: `Settings of ${name}`, verb: 'Save', fixed: {name}, current, done: () => 'Saved the settings.'}));
  const remove = action('Delete', `${kind}/delete`, {
    subject: name, style: 'danger', fixed: {name}, confirm: `Delete this ${kind} permanently.`,
    done() {
      location.hash = `${kind}s`;
      return `Deleted ${name}.`;
    },
  });
  return {
    title: name,
    section: `${kind}s`,
    buttons: [sendButton(kind, name), buttons, settings, remove],
    parts: [stat, ...parts, consumerTable({
      title: 'Consumers', body: {pattern: name}, paged: false,
      prepare: rows => rows.filter(row => row.name === name && row.kind.endsWith('queue') === (kind === 'queue')),
    })],
  };
}

const linkConnections = sentence => sentence.split(/(?<=connection )([0-9a-f-]{36})/)
  .map((part, i) => i % 2 ? link('consumers', {connection: part}, part) : part);

function diagnosis(name) {
  const findings = h('div', {class: 'stack'});
  const element = h('section', {class: 'card'}, h('h2', {}, 'Delivery status'), findings);
  return panel(element, () => rowsOf('queue/diagnose', {name}), rows => {
    const partitioned = new Set(rows.map(row => row.partition)).size > 1;
    fill(findings, rows.map(row => h('p', {},
      badge(label(row.reason), ['empty', 'flowing'].includes(row.reason) ? 'good' : 'warn'), ' ',
      row.messages > 0 && h('strong', {}, `${counted(row.messages, 'message')}. `), linkConnections(row.detail),
      partitioned && h('span', {class: 'muted'}, ` (partition ${row.partition})`))));
  });
}

export function queue({name = ''}) {
  const charts = trafficCharts();
  const browser = messageBrowser('queue', name);
  let verb = 'Pause';
  const pause = button(verb, () => {
    const notice = `${verb}d ${name}.`;
    ask(`queue/${verb.toLowerCase()}`, {title: `${verb} ${name}`, verb, fixed: {name}, done: () => notice});
  });
  return destinationPage('queue', name, {
    buttons: [browser.buttons, pause],
    parts: [diagnosis(name), charts, browser],
    onStat(row) {
      verb = row.paused === 'true' ? 'Resume' : 'Pause';
      fill(pause, verb);
      charts.add(row);
      return {'Messages': number(row.messages), 'In flight': number(row['in-flight']), 'Delayed': number(row.delayed)};
    },
  });
}

export function topic({name = ''}) {
  const unsubscribe = row => row.kind.endsWith('durable') && action('Unsubscribe', 'subscription/delete', {
    subject: row.subscription, confirm: 'Delete the subscription and its messages permanently.',
    fixed: {topic: name, subscription: row.subscription, 'client-id': row['client-id'], shared: row.kind.startsWith('shared')},
    done: () => `Deleted ${row.subscription}.`,
  });
  const subscriptions = table({
    title: 'Subscriptions', operation: 'subscription/list', body: {topic: name}, keys: ['subscription', 'client-id', 'kind'],
    empty: 'There are no subscriptions.',
    columns: [text('subscription'), text('client-id'), text('kind'), amount('messages'), amount('consumers'), actions(unsubscribe)],
  });
  return destinationPage('topic', name, {
    buttons: action('Subscribe', 'subscription/create',
      {fixed: {topic: name}, done: (result, {subscription}) => `Created ${subscription}.`}),
    parts: [subscriptions, messageBrowser('topic', name)],
    onStat: row => ({'Subscriptions': number(row.subscriptions), 'In per second': number(row.in), 'Retained': number(row.retained)}),
  });
}
