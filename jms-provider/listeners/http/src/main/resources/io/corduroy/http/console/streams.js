// What the page of a topic adds for a stream.

import {action} from './dialogs.js';
import {h} from './dom.js';
import {bytes, time} from './format.js';
import {amount, offset, table, text} from './table.js';

const PARTITION = text('stream-partition', 'Partition');

export const addPartitionsButton = name => action('Add partitions', 'topic/alter', {
  subject: `to ${name}`, fixed: {name}, only: ['partitions'], required: ['partitions'],
  summary: 'Enter the new total. Stored messages stay in their partitions.',
  confirm: 'I understand that partitions cannot be removed, and that keys may map to other partitions from now on.',
  done: (result, {partitions}) => `${name} has ${partitions} partitions.`,
});

const newStarts = ({rows}) => h('ul', {}, rows.map(row => h('li', {},
  `Partition ${row['stream-partition']} would start at offset ${row['start-offset']} and end at ${row['end-offset']}`,
  row.detail && ` (${row.detail})`)));

export const trimButton = name => action('Trim', 'stream/trim', {
  subject: name, style: 'danger', fixed: {name}, preview: newStarts,
  confirm: 'Delete the messages before this position permanently.',
  done: () => `Trimmed ${name}.`,
});

const COMPACTED_TITLES = {'true': 'Offsets (compacted)', 'with-retention': 'Offsets (compacted, with retention)'};
const COMPACTION = [offset('compacted-to'), {...text('compacted-at', 'Last compaction'), cell: row => time(row['compacted-at'])}];

export const offsetTable = (name, compact) => table({
  title: COMPACTED_TITLES[compact] ?? 'Offsets', operation: 'stream/describe', body: {name}, keys: ['stream-partition'],
  columns: [PARTITION, offset('start-offset'), offset('end-offset'), amount('stored', 'Messages'), amount('retained-bytes', 'Retained', bytes),
    ...compact in COMPACTED_TITLES ? COMPACTION : []],
});

export const lagTable = name => table({
  title: 'JMS subscription lag', operation: 'stream/lag', body: {name}, keys: ['subscription', 'client-id', 'stream-partition'],
  prepare: rows => rows.filter(row => row.lag > 0).sort((a, b) => b.lag - a.lag), local: true,
  empty: 'No durable JMS subscription is behind.',
  columns: [text('subscription'), text('client-id'), PARTITION, offset('end-offset'), amount('lag')],
});
