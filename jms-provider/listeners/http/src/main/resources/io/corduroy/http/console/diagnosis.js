// Why a queue's messages are not being consumed.

import {rowsOf} from './api.js';
import {nameOfConnection} from './clients.js';
import {badge, fill, h, link, panel} from './dom.js';
import {counted, label, sum} from './format.js';
import {worded} from './wording.js';

/** The odd parts are the IDs of connections. */
const partsOf = row => row.reason === 'no-selector-matches'
  ? [row.detail] // it ends with the users' selectors
  : worded(row.detail).split(/(?<=connection )([0-9a-f-]{36})/);

/** Each partition reports for itself. Equal findings are added up, and the queue is empty only if all partitions are. */
function merged(rows) {
  const notable = rows.filter(row => row.reason !== 'empty');
  const equal = new Map();
  for (const row of notable.length > 0 ? notable : rows) {
    const key = `${row.reason} ${row.detail}`;
    equal.set(key, [...equal.get(key) ?? [], row]);
  }
  return [...equal.values()].map(same =>
    ({...same[0], messages: sum(same, 'messages'), logs: [...new Set(same.map(row => row.partition))].join(', ')}));
}

export function diagnosis(name) {
  const findings = h('div', {class: 'stack'});
  const element = h('section', {class: 'card'}, h('h2', {}, 'Delivery status'), findings);
  const names = new Map();
  async function load() {
    const rows = await rowsOf('queue/diagnose', {name});
    for (const connection of rows.flatMap(row => partsOf(row).filter((part, i) => i % 2))) {
      if (!names.has(connection)) names.set(connection, await nameOfConnection(connection));
    }
    return rows;
  }
  const linked = row => partsOf(row).map((part, i) => i % 2 ? link('consumers', {connection: part}, names.get(part)) : part);
  return panel(element, load, rows => {
    const severalLogs = new Set(rows.map(row => row.partition)).size > 1;
    fill(findings, merged(rows).map(row => h('p', {},
      badge(label(row.reason), ['empty', 'flowing'].includes(row.reason) ? 'good' : 'warn'), ' ',
      row.messages > 0 && h('strong', {}, `${counted(row.messages, 'message')}. `), linked(row),
      severalLogs && h('span', {class: 'muted'}, ` (log ${row.logs})`))));
  });
}
