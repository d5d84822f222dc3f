// Nodes, replicas and the storage of each partition.

import {rowsOf, session} from './api.js';
import {action} from './dialogs.js';
import {badge, fill, h, panel, tiles} from './dom.js';
import {bytes, label} from './format.js';
import {actions, amount, optional, table, text} from './table.js';

function presence(row) {
  const status = row.presence.replace('here', 'Online').replace('gone', 'Offline');
  return badge(status, status.startsWith('Offline') ? 'bad' : status === 'Online' ? 'good' : 'warn');
}

function health(row) {
  return row.health === 'ok' ? badge('In sync', 'good') : badge(label(row.health), row.health === 'offline' ? 'bad' : 'warn');
}

function zoneLoss({'critical-zones': zones}) {
  return zones ? badge(`Needs ${zones.replaceAll(' ', ', ')}`, 'warn') : badge('Survives', 'good');
}

function drain({node, presence: status}) {
  const undo = status.includes('draining');
  return action(undo ? 'Stop draining' : 'Drain', 'cluster/drain', {
    subject: `node ${node}`, fixed: {node, undo},
    done: () => undo ? `Node ${node} can lead partitions again.` : `Draining node ${node}.`,
  });
}

const growButton = () => action('Add log partitions', 'cluster/grow', {
  confirm: 'I understand that log partitions cannot be removed.',
  done: (result, body) => `${session.clustered ? 'Growing to' : 'The node has'} ${body['partition-count']} log partitions.`,
});

const factorButton = () => action('Set replication factor', 'cluster/replication-factor',
  {done: (result, {factor}) => `Changing the replication factor to ${factor}.`});

const leaderZoneButton = () => action('Set leader zone', 'cluster/leader-zone',
  {done: (result, {zone}) => zone === 'none' ? 'Leaders prefer no zone.' : `Moving the leaders to zone ${zone}.`});

function settings() {
  const figures = h('dl', {class: 'tiles'});
  return panel(h('div', {class: 'stack'}, figures), () => rowsOf('cluster/settings'), ([row]) =>
    fill(figures, tiles({
      'Log partitions': row['partition-count'], 'Replication factor': row['replication-factor'],
      ...(row['leader-zone'] && {'Leader zone': row['leader-zone']}),
    })));
}

function usage(name, used, total, summary) {
  const share = Math.round(100 * used / total);
  return h('span', {class: 'usage'},
    h('meter', {'aria-label': `${name} used`, value: share, max: 100, low: 80, high: 90, optimum: 0}), `${share}% used`,
    h('small', {}, summary));
}

function disk({'disk-free-bytes': free, 'disk-total-bytes': total, detail}) {
  if (detail) return h('span', {class: 'bad'}, label(detail));
  return total > 0 ? usage('Disk', total - free, total, `${bytes(free)} free of ${bytes(total)}`) : 'No data directory';
}

const heap = ({'heap-used-bytes': used, 'heap-max-bytes': max}) =>
  max ? usage('Heap', used, max, `${bytes(used)} of ${bytes(max)}`) : '–';

const resources = () => table({
  title: 'Disk and memory', operation: 'node/resources', keys: ['node'],
  columns: [text('node'), {title: 'Disk', cell: disk}, {title: 'Heap', cell: heap}, amount('direct-bytes', 'Direct buffers', bytes)],
});

export const nodes = () => ({
  title: 'Nodes and partitions',
  buttons: [
    growButton(),
    session.clustered && [factorButton(), leaderZoneButton(),
      action('Rebalance', 'cluster/rebalance', {done: () => 'Rebalancing has started.'})],
  ],
  parts: [
    settings(),
    session.clustered && table({
      title: 'Nodes', operation: 'cluster/status', keys: ['node'], empty: 'The cluster has not formed yet.',
      columns: [text('node'), {title: 'Status', cell: presence}, optional(text('problems')),
        optional(text('zone')), text('address'), text('leads', 'Leader of'),
        text('under-replicated', 'Out of sync on'), optional(text('zone-risk', 'Zone needed by')),
        text('release'), text('level'), actions(drain)],
    }),
    resources(),
    session.clustered && table({
      title: 'Changes in progress', operation: 'cluster/moves', keys: ['move'], empty: 'No change is in progress.',
      columns: [text('move', 'Change'), text('progress')],
    }),
    session.clustered && table({
      title: 'Replication', operation: 'cluster/partitions', keys: ['partition'], empty: 'No partition is assigned yet.',
      columns: [text('partition'), {title: 'Health', cell: health}, text('leader'), text('replicas'),
        optional(text('zones')), optional({title: 'Loss of a zone', cell: zoneLoss}, 'zones'), text('out-of-sync'),
        text('move', 'Reassignment'), text('progress'), amount('lag-bytes', 'Lag', bytes)],
    }),
    table({
      title: session.clustered ? 'Partitions' : `Partitions of standalone node ${session.node}`,
      operation: 'node/stat', keys: ['partition'],
      columns: [text('partition'), amount('epoch'), amount('destinations'), amount('messages'), amount('clients'),
        amount('consumers'), amount('segments'), amount('live-bytes', 'Live data', bytes)],
    }),
  ],
});
