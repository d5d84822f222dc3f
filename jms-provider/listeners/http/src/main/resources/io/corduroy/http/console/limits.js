// The limits of a queue or topic, and what happens to sends when one is reached.

import {badge, h} from './dom.js';
import {label, number} from './format.js';

const AT_LIMIT = {
  'reject': 'Sends are refused until there is room.',
  'block': 'Producers wait until there is room.',
  'drop-oldest': 'The oldest messages are dropped to make room for new ones.',
};

/** The tiles for a row of statistics. */
export const limitTiles = row => Object.fromEntries([['max-messages', number], ['max-bytes', String]]
  .filter(([key]) => row[key] !== 'unlimited')
  .map(([key, format]) => [`${label(key)}${row.partitions > 1 ? ' per partition' : ''}`, format(row[key])]));

export const fullNote = (kind, row) => row.full === 'true' && h('p', {},
  badge('Full', row.overflow === 'drop-oldest' ? 'warn' : 'bad'),
  ` ${row.partitions > 1 ? 'A partition' : `The ${kind}`} has reached its limit. ${AT_LIMIT[row.overflow]} You can raise the limit in “Settings”.`);
