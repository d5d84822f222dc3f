// Explains the reserved names behind wildcard subscriptions and virtual topics.

import {rowsOf} from './api.js';
import {action} from './dialogs.js';
import {badge, fill, h, link, panel} from './dom.js';
import {actions, table, text} from './table.js';

const WILDCARD_PREFIX = 'corduroy.wildcard:';
const BINDING_CLIENT_ID = 'corduroy.virtual-topic';

export const patternOf = topic => topic.startsWith(WILDCARD_PREFIX) ? topic.slice(WILDCARD_PREFIX.length) : undefined;

function virtualTopicOf(queue) {
  const topic = /^Consumer\.[^.,]*\.(VirtualTopic\.[^,]*)$/.exec(queue)?.[1];
  return topic?.split('.').some(word => ['*', '>', '#'].includes(word)) ? WILDCARD_PREFIX + topic : topic;
}

/** Whether a subscription feeds the queue of the same name. */
export const isBinding = row => row['client-id'] === BINDING_CLIENT_ID && Boolean(virtualTopicOf(row.subscription));

export function destinationLink(kind, name) {
  const pattern = kind === 'topic' && patternOf(name);
  return pattern ? [link(kind, {name}, pattern), ' ', badge('Wildcard', 'muted')] : link(kind, {name}, name);
}

const forBindings = (column, cell) => ({...column, cell: row => isBinding(row) ? cell(row) : column.cell(row)});

export const SUBSCRIBER_COLUMNS = [
  forBindings(text('subscription'), row => destinationLink('queue', row.subscription)),
  forBindings(text('client-id'), () => '–'),
  forBindings(text('kind'), () => 'virtual-topic queue'),
];

/** The bindings of a `topic` or `queue`. */
export const bindingTable = body => table({
  title: 'Bindings', operation: 'topic/bindings', body, keys: ['topic', 'queue'], empty: 'There are no bindings.',
  columns: [
    ...['topic', 'queue'].map(kind => ({...text(kind), cell: row => destinationLink(kind, row[kind])})), text('selector'),
    actions(({topic, queue}) => action('Unbind', 'topic/unbind', {
      subject: queue, fixed: {topic, queue}, confirm: 'The queue gets no further messages of this topic.', done: () => `Unbound ${queue}.`,
    })),
  ],
});

export const wildcardNote = pattern => ({
  element: h('div', {class: 'card'}, h('p', {}, 'These subscriptions receive the messages of every topic that matches ',
    h('code', {}, pattern), '. A * matches one word; > and # match any number of words.')),
});

/** Says whether a queue that is named after a virtual topic receives its messages. Nothing for other queues. */
export function bindingNote(queue) {
  const topic = virtualTopicOf(queue);
  if (!topic) return undefined;
  const line = h('p', {});
  const load = () => rowsOf('subscription/stat', {topic, 'subscription': queue, 'client-id': BINDING_CLIENT_ID, 'shared': true})
    .catch(failure => failure.status === 404 ? [] : Promise.reject(failure));
  return panel(h('section', {class: 'card'}, h('h2', {}, 'Virtual topic'), line), load, rows => fill(line, rows.length > 0
    ? [badge('Bound', 'good'), ' Receives every message published to ', destinationLink('topic', topic)]
    : [badge('Not bound', 'warn'), ` Receives nothing from ${patternOf(topic) ?? topic} until a client uses this queue.`]));
}
