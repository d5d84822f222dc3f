// The start page: totals of the whole cluster and the longest queues.

import {rowsOf, session} from './api.js';
import {trafficCharts} from './charts.js';
import {queueTable} from './destinations.js';
import {badge, fill, h, link, panel, tiles} from './dom.js';
import {bytes, counted, number, rateMeter, sum} from './format.js';

function totals() {
  const charts = trafficCharts('overview');
  const withRates = rateMeter();
  const figures = h('dl', {class: 'tiles'});
  return panel(h('div', {class: 'stack'}, figures, charts.element), () => rowsOf('node/stat'), rows => {
    const [sample] = withRates([{
      messages: sum(rows, 'messages'), sent: sum(rows, 'sent'), acknowledged: sum(rows, 'acknowledged'),
    }]);
    charts.add(sample);
    fill(figures, tiles({
      'Messages': number(sample.messages),
      'In per second': number(sample.in),
      'Out per second': number(sample.out),
      'Live data': bytes(sum(rows, 'live-bytes')),
      'Partitions': rows.length,
    }));
  });
}

function replication() {
  const line = h('p', {});
  const load = () => Promise.all([rowsOf('cluster/partitions'), rowsOf('cluster/status')]);
  return panel(h('div', {class: 'stack'}, line), load, ([rows, nodes]) => {
    const problems = Object.entries({'offline': 'bad', 'under-replicated': 'warn'}).flatMap(([health, tone]) => {
      const count = rows.filter(row => row.health === health).length;
      return count > 0 ? [badge(`${counted(count, 'partition')} ${health}`, tone), ' '] : [];
    });
    // The rows of the nodes include the metadata partition.
    const atRisk = new Set(nodes.flatMap(node => node['zone-risk']?.match(/\d+/g) ?? [])).size;
    if (atRisk > 0) problems.push(badge(`${counted(atRisk, 'partition')} would not survive the loss of a zone`, 'warn'));
    fill(line, link('nodes', {}, problems.length > 0 ? problems : badge('All replicas in sync', 'good')));
  });
}

export const overview = () => ({
  title: 'Overview',
  parts: [session.clustered && replication(), totals(), queueTable('Longest queues', {sort: '-messages', count: 8}, false)],
});
