// What the page of a topic adds for a stream.

import {action} from './dialogs.js';
import {bytes} from './format.js';
import {amount, offset, table, text} from './table.js';

const PARTITION = text('stream-partition', 'Partition');

export const addPartitionsButton = name => action('Add partitions', 'topic/alter', {
  subject: `to ${name}`, fixed: {name}, only: ['partitions'], required: ['partitions'],
  summary: 'Enter the new total. Stored messages stay in their partitions.',
  confirm: 'I understand that partitions cannot be removed, and that keys may map to other partitions from now on.',
  done: (result, {partitions}) => `${name} has ${partitions} partitions.`,
});

export const offsetTable = name => table({
  title: 'Offsets', operation: 'stream/describe', body: {name}, keys: ['stream-partition'],
  prepare: rows => rows.map(row => ({...row, messages: row['end-offset'] - row['start-offset']})),
  columns: [PARTITION, offset('start-offset'), offset('end-offset'), amount('messages'), amount('retained-bytes', 'Retained', bytes)],
});

export const lagTable = name => table({
  title: 'JMS subscription lag', operation: 'stream/lag', body: {name}, keys: ['subscription', 'client-id', 'stream-partition'],
  prepare: rows => rows.filter(row => row.lag > 0).sort((a, b) => b.lag - a.lag), local: true,
  empty: 'No durable JMS subscription is behind.',
  columns: [text('subscription'), text('client-id'), PARTITION, offset('end-offset'), amount('lag')],
});
