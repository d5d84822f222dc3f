// The lists of queues and topics, and the page of each.

import {rowsOf} from './api.js';
import {trafficCharts} from './charts.js';
import {consumerTable, producerTable} from './clients.js';
import {diagnosis} from './diagnosis.js';
import {action, ask} from './dialogs.js';
import {badge, button, fill, h, link, panel, tiles} from './dom.js';
import {bytes, counted, duration, number, rateMeter} from './format.js';
import {field} from './forms.js';
import {groupsOfStream} from './groups.js';
import {fullNote, limitTiles} from './limits.js';
import {messageBrowser, sendButton} from './messages.js';
import {forkButton, rewindButton} from './replay.js';
import {guarded} from './rights.js';
import {SUBSCRIBER_COLUMNS, bindingNote, bindingTable, destinationLink, isBinding, patternOf, wildcardNote} from './routing.js';
import {addPartitionsButton, lagTable, offsetTable, trimButton} from './streams.js';
import {actions, amount, table, text, unsorted} from './table.js';
import {worded} from './wording.js';

const STREAM_SETTINGS = ['compact', 'compaction-lag', 'tombstone-retention', 'discard-when-full'];
const NOT_OF_QUEUES = ['stream', 'bound', 'subscription-idle-time', ...STREAM_SETTINGS];
const IF_IDLE = ['if-idle', 'with-messages'];
const isCompacted = row => ['true', 'with-retention'].includes(row?.compact);

const nameColumn = kind => ({
  ...text('name'),
  cell: row => [
    destinationLink(kind, row.name), ' ',
    kind === 'topic' && row.stream === 'true' && badge('Stream', 'good'), ' ',
    kind === 'topic' && isCompacted(row) && badge('Compacted', 'muted'),
    row.paused === 'true' && badge('Paused', 'warn'),
    row.kind.startsWith('temporary') && badge('Temporary', 'muted'),
  ],
});
const RATE_IN = unsorted(amount('in', 'In/s'));
const OLDEST = unsorted(amount('oldest-ms', 'Oldest', duration));

const IDLE = amount('idle-ms', 'Idle for', duration);

const namesWith = (outcome, {rows}) => rows.filter(row => row.outcome === outcome).map(row => row.name ?? row.subscription);
const deleteIdleButton = (kind, fixed) => action(`Delete idle ${kind}s`, `${kind}/delete-idle`, {
  fixed, confirm: `Delete these ${kind}s permanently.`,
  preview(result) {
    const names = namesWith('would-delete', result);
    const listed = names.length > 0 ? `: ${names.slice(0, 50).join(', ')}${names.length > 50 ? ', …' : ''}` : '';
    return `${counted(names.length, kind)} would be deleted${listed}. Idle but kept: ${namesWith('kept', result).length}.`;
  },
  done: result => `Deleted ${counted(namesWith('deleted', result).length, kind)}.`,
});

export const queueTable = (title, query, paged) => table({
  title, paged, operation: 'queue/list', query: {details: true, ...query}, keys: ['name'], prepare: rateMeter(),
  empty: 'There are no queues.',
  columns: [nameColumn('queue'), amount('messages'), amount('in-flight'), amount('consumers'), RATE_IN,
    unsorted(amount('out', 'Out/s')), OLDEST, IDLE],
});

/** A shortcut for the setting layout=even. */
const evenPlacement = () => field('even-placement',
  {type: 'boolean', description: 'Use the least used logs. Clients may need protocol version 2.'}, {
    name: null,
    change: ({target: {form, checked}}) => Object.assign(form.elements.layout, {value: checked ? 'even' : '', readOnly: checked}),
  });

const createButton = (noun, kind, options) => action(`Create ${noun}`, `${kind}/create`,
  {style: 'primary', omit: ['stream', 'bound', 'delete-after-idle'], done: (result, {name}) => `Created ${name}.`, ...options});

export const queues = () => ({
  title: 'Queues',
  buttons: [
    createButton('queue', 'queue', {main: ['name', 'partitions'], omit: NOT_OF_QUEUES, extra: evenPlacement}),
    deleteIdleButton('queue'),
  ],
  parts: [queueTable('All queues')],
});

export const topics = () => ({
  title: 'Topics',
  buttons: [
    createButton('topic', 'topic', {main: ['name'], omit: ['bound']}),
    createButton('stream', 'topic', {
      summary: 'Create a topic that retains its messages, by default for 7 days, and gives each an offset.',
      fixed: {stream: true}, main: ['name', 'partitions', 'retention-time', 'compact'], extra: evenPlacement,
    }),
    deleteIdleButton('topic'),
    deleteIdleButton('subscription'),
  ],
  parts: [table({
    title: 'All topics', operation: 'topic/list', query: {details: true}, keys: ['name'], prepare: rateMeter(),
    empty: 'There are no topics.',
    columns: [nameColumn('topic'), amount('subscriptions'), unsorted(amount('consumers')), amount('sent'), RATE_IN, OLDEST, IDLE],
  })],
});

/** What the pages of a queue and a topic share. `onStat` gets each sample and returns the tiles. */
function destinationPage(kind, name, {title = name, buttons, parts, onStat}) {
  const figures = h('dl', {class: 'tiles'});
  const withRates = rateMeter();
  let current;
  const notes = h('div', {class: 'stack', hidden: true});
  const stat = panel(h('div', {class: 'stack'}, figures, notes), () => rowsOf(`${kind}/stat`, {name}), rows => {
    [current] = withRates(rows);
    fill(figures, tiles({
      ...onStat(current), Consumers: number(current.consumers), Oldest: duration(current['oldest-ms']),
      ...current.bytes > 0 && {Size: bytes(current.bytes)},
      ...limitTiles(current),
      ...current.dropped > 0 && {Dropped: number(current.dropped)},
      ...current['blocked-producers'] > 0 && {'Blocked producers': number(current['blocked-producers'])},
    }));
    fill(notes, fullNote(kind, current), current.warnings ? h('p', {class: 'muted'}, badge('Settings', 'warn'), ' ', worded(current.warnings)) : []);
    notes.hidden = !notes.hasChildNodes();
  });
  const omit = kind === 'topic' ? ['stream', 'bound', 'partitions'] : NOT_OF_QUEUES; // adding partitions needs a confirmation
  // Without the right to save them, the settings can still be read.
  const settings = button('Settings', () => ask(`${kind}/alter`,
    {title: `Settings of ${name}`, verb: 'Save', fixed: {name}, omit, current, done: () => 'Saved the settings.'}));
  const remove = action('Delete', `${kind}/delete`, {
    subject: name, style: 'danger', fixed: {name}, omit: IF_IDLE, confirm: `Delete this ${kind} permanently.`,
    done() {
      location.hash = `${kind}s`;
      return `Deleted ${name}.`;
    },
  });
  const own = {
    body: {pattern: name}, paged: false,
    prepare: rows => rows.filter(row => row.name === name && row.kind.endsWith('queue') === (kind === 'queue')),
  };
  return {
    title,
    section: `${kind}s`,
    buttons: [buttons, settings, remove],
    parts: [stat, ...parts, consumerTable({title: 'Consumers', ...own}), producerTable({title: 'Producers', ...own})],
  };
}

/** `show` takes a row of the queue's or subscription's counts. */
function pauseButton(name) {
  let verb = 'Pause';
  const element = guarded(button(verb, () => {
    const notice = `${verb}d ${name}.`;
    ask(`queue/${verb.toLowerCase()}`, {title: `${verb} ${name}`, verb, fixed: {name}, done: () => notice});
  }), 'queue/pause', {name});
  return {element, show: row => fill(element, verb = row.paused === 'true' ? 'Resume' : 'Pause')};
}

const escaped = part => part.replaceAll('%', '%25').replaceAll('/', '%2F');

/** A durable subscription has the message panels of a queue. */
export function subscription({topic = '', 'client-id': clientId = '', subscription = ''}) {
  const name = `subscription:${topic}/${escaped(clientId)}/${escaped(subscription)}`;
  const loadStat = () => rowsOf('subscription/stat', {topic, 'client-id': clientId, subscription});
  const browser = messageBrowser('queue', name, {loadStat, isSubscription: true});
  const pause = pauseButton(name);
  const figures = h('dl', {class: 'tiles'});
  const stat = panel(h('div', {class: 'stack'}, figures, h('p', {}, 'Topic: ', destinationLink('topic', topic))),
    loadStat, ([row]) => {
      pause.show(row);
      fill(figures, tiles({
        'Messages': number(row.messages), 'In flight': number(row['in-flight']), 'Delayed': number(row.delayed),
        'Consumers': number(row.consumers), 'Oldest': duration(row['oldest-ms']),
      }));
    });
  return {title: name, section: 'topics', buttons: [browser.buttons, pause.element], parts: [stat, diagnosis(name), browser]};
}

export function queue({name = ''}) {
  const charts = trafficCharts(name);
  const browser = messageBrowser('queue', name);
  const pause = pauseButton(name);
  return destinationPage('queue', name, {
    buttons: [sendButton('queue', name), browser.buttons, rewindButton('queue', name, {name}), forkButton(name), pause.element],
    parts: [bindingNote(name), diagnosis(name), charts, browser, bindingTable({queue: name})],
    onStat(row) {
      pause.show(row);
      charts.add(row);
      return {
        'Messages': number(row.messages), 'In flight': number(row['in-flight']), 'Delayed': number(row.delayed),
        ...row.retained > 0 && {Retained: number(row.retained)},
        ...row.partitions > 1 && {Partitions: row.partitions},
      };
    },
  });
}

function subscriptionTable(name, isStream) {
  function buttons(row) {
    const subject = row.subscription;
    const fixed = {topic: name, subscription: subject, 'client-id': row['client-id'], shared: row.kind.startsWith('shared')};
    const [verb, confirm, notice] = isBinding(row)
      ? ['Unbind', 'The queue misses the messages of this topic until a client binds it again.', `Unbound ${subject}.`]
      : ['Unsubscribe', 'Delete the subscription and its messages permanently.', `Deleted ${subject}.`];
    return [
      !isBinding(row) && link('subscription', {topic: name, 'client-id': row['client-id'], subscription: subject}, 'Open'),
      !patternOf(name) && !isBinding(row) && rewindButton('subscription', subject, fixed, isStream),
      action(verb, 'subscription/delete', {subject, fixed, omit: IF_IDLE, confirm, done: () => notice}),
    ];
  }
  return table({
    title: 'Subscriptions', operation: 'subscription/list', body: {topic: name}, keys: ['subscription', 'client-id', 'kind'],
    empty: 'There are no subscriptions.', prepare: rows => rows.filter(row => row['client-id'] !== 'corduroy.binding'),
    columns: [...SUBSCRIBER_COLUMNS, amount('messages'), amount('consumers'), IDLE, actions(row => row.kind.endsWith('durable') && buttons(row))],
  });
}

/** What decides which buttons and panels the page of a topic has. */
const shapeOf = stat => stat?.stream === 'true' ? `stream ${stat.compact}` : 'topic';

export async function topic({name = ''}) {
  const [stat] = await rowsOf('topic/stat', {name}).catch(() => []); // the panels report failures
  const isStream = stat?.stream === 'true';
  const pattern = patternOf(name);
  return destinationPage('topic', name, {
    title: pattern && `Wildcard ${pattern}`,
    buttons: [
      !pattern && sendButton('topic', name),
      action('Subscribe', 'subscription/create', {fixed: {topic: name}, omit: ['replace'], done: (result, {subscription}) => `Created ${subscription}.`}),
      action('Bind queue', 'topic/bind', {fixed: {topic: name}, done: (result, {queue}) => `Bound ${queue}.`}),
      isStream && addPartitionsButton(name),
      isStream && stat?.compact !== 'true' && trimButton(name),
    ],
    parts: [
      pattern && wildcardNote(pattern), isStream && offsetTable(name, stat?.compact), isStream && groupsOfStream(name),
      subscriptionTable(name, isStream), bindingTable({topic: name}), isStream && lagTable(name), !pattern && messageBrowser('topic', name, {isStream}),
    ],
    onStat(row) {
      if (shapeOf(row) !== shapeOf(stat)) dispatchEvent(new Event('page-outdated'));
      return {
        ...isStream && {Partitions: row.partitions},
        Subscriptions: number(row.subscriptions),
        ...!pattern && {'In per second': number(row.in), 'Retained': number(row.retained)},
      };
    },
  });
}
