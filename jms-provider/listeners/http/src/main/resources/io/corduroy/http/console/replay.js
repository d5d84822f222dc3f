// Rewinding and forking. Both show a dry run first.

import {action} from './dialogs.js';
import {h} from './dom.js';
import {counted, number} from './format.js';
import {worded} from './wording.js';

const outcome = (verb, {affected, skipped}) =>
  `${verb} ${counted(affected, 'message')}${skipped > 0 ? ` (${number(skipped)} skipped)` : ''}`;

const report = verb => ({rows: [row]}) =>
  h('div', {}, h('h3', {}, `${outcome(verb, row)}.`), row.detail && h('p', {class: 'warn'}, worded(row.detail)));

export const rewindButton = (kind, subject, fixed, isStream) => action('Rewind', `${kind}/rewind`, {
  subject, fixed, required: ['to'], omit: isStream ? [] : ['stream-partition'], preview: report('Would rewind'),
  confirm: 'I understand that consumers will receive these messages again.',
  done: ({rows: [row]}) => `${outcome('Rewound', row)}.`,
});

export const forkButton = name => action('Fork', 'queue/fork', {
  subject: name, fixed: {name}, preview: report('Would fork'),
  done: ({rows: [row]}, body) => `${outcome('Forked', row)} into ${body.new}.`,
});
