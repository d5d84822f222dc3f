// The server words its sentences for the command line. This gives them the console's names, durations and times.

import {duration, label, time} from './format.js';

const BUTTONS = new Map(Object.entries({
  'queue resume': 'Resume', 'message move': 'Move', 'topic bind': 'Bind queue', 'topic unbind': 'Unbind', 'stream create': 'Create stream',
  'user password': 'Change password', 'user drop-old': 'Drop old password',
  'cluster rebalance': 'Rebalance', 'cluster drain NODE --undo': 'Stop draining',
}));
const PAGES = new Map(Object.entries({
  'connection list': 'Connections', 'consumer list': 'Consumers', 'transaction list': 'Transactions', 'group list': 'Kafka groups',
  'subscription list': 'Topics', 'queue stat': 'Queues', 'acl list': 'Users and access', 'user list': 'Users and access',
  'cluster status': 'Nodes', 'cluster partitions': 'Nodes',
}));
const PAUSED_TOPIC = 'run "corduroy topic alter" with --paused false';

/** Quoted text is matched as a whole, because it is a name that a user has chosen unless advice leads up to it. */
const PHRASE = new RegExp([
  PAUSED_TOPIC,
  /(?<lead>\b(?:[Rr]un|use|see|check|with|by|until|that|when|for|as) |[(;] ?)"(?:corduroy )?(?<command>[^"]*)"/.source,
  /"[^"]*"/.source,
  /(?<=^|\s)(?<add>add )?--(?<option>[a-z-]+)/.source,
  /(?<=\b(?:for|to|only|within) )(?<amount>\d+) (?<unit>m?s)\b/.source,
  /(?<instant>\b\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d\.\d{3}Z)/.source,
].join('|'), 'g');

/** A command that the console cannot replace stays. */
function control(lead, command) {
  const running = (lower, upper) => ({'run ': lower, 'Run ': upper})[lead] ?? lead;
  if (BUTTONS.has(command)) return `${running('choose ', 'Choose ')}“${BUTTONS.get(command)}”`;
  return PAGES.has(command) ? `${running('open ', 'Open ')}the ${PAGES.get(command)} page` : undefined;
}

/** `fields` has the schemas of the fields that the reader sees, by name. */
export const worded = (sentence, fields = {}) => sentence?.replace(PHRASE, (phrase, ...rest) => {
  const {lead, command, add, option, amount, unit, instant} = rest.at(-1);
  if (phrase === PAUSED_TOPIC) return 'set “Paused” to false in its settings';
  if (command) return control(lead, command) ?? phrase;
  if (option && Object.hasOwn(fields, option)) return `${add ? fields[option].type === 'boolean' ? 'tick ' : 'fill in ' : ''}“${label(option)}”`;
  if (amount) return duration(unit === 's' ? amount * 1000 : amount);
  return instant ? time(instant) : phrase;
});
