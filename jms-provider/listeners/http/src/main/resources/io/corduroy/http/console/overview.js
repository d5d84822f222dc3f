// The start page: problems, totals of the whole cluster and the longest queues.

import {rowsOf, session} from './api.js';
import {trafficCharts} from './charts.js';
import {queueTable} from './destinations.js';
import {badge, fill, h, link, panel, tiles} from './dom.js';
import {bytes, counted, number, rateMeter, sum} from './format.js';
import {worded} from './wording.js';

function totals() {
  const charts = trafficCharts();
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

function replicationBadges(partitions, nodes) {
  const badges = Object.entries({'offline': 'bad', 'under-replicated': 'warn'}).flatMap(([health, tone]) => {
    const count = partitions.filter(row => row.health === health).length;
    return count > 0 ? [badge(`${counted(count, 'partition')} ${health}`, tone), ' '] : [];
  });
  // The rows of the nodes include the metadata partition.
  const atRisk = new Set(nodes.flatMap(node => node['zone-risk']?.match(/\d+/g) ?? [])).size;
  if (atRisk > 0) badges.push(badge(`${counted(atRisk, 'partition')} would not survive the loss of a zone`, 'warn'));
  return badges;
}

const problem = row => h('div', {},
  h('p', {}, badge(`Node ${row.node}: ${row.problem}`, row.severity === 'critical' ? 'bad' : 'warn'), ' ', worded(row.detail)),
  h('p', {}, h('small', {}, worded(row.remedy))));

function health() {
  const content = h('div', {class: 'stack'});
  const load = () => Promise.all(['problems', ...(session.clustered ? ['partitions', 'status'] : [])]
    .map(name => rowsOf(`cluster/${name}`)));
  return panel(h('div', {class: 'stack'}, content), load, ([problems, partitions = [], nodes = []]) => {
    const badges = replicationBadges(partitions, nodes);
    if (badges.length + problems.length === 0) badges.push(badge(session.clustered ? 'All replicas in sync' : 'No problems', 'good'));
    fill(content,
      badges.length > 0 && h('p', {}, link('nodes', {}, badges)),
      problems.length > 0 && h('section', {class: 'card'}, h('h2', {}, 'Problems'), problems.map(problem)));
  });
}

export const overview = () => ({
  title: 'Overview',
  parts: [health(), totals(), queueTable('Longest queues', {sort: '-messages', count: 8, internal: false}, false)],
});
