// Formats values. The API returns numbers as strings, and unknown values as empty strings.

const NUMBER = new Intl.NumberFormat('en', {maximumFractionDigits: 1});
const known = format => value => value == null || value === '' ? '–' : format(Number(value));

const SIZES = {B: 1, KiB: 2 ** 10, MiB: 2 ** 20, GiB: 2 ** 30, TiB: 2 ** 40};

export const bytes = known(value => {
  const [unit, size] = Object.entries(SIZES).findLast(([, size]) => size <= Math.max(1, value));
  return `${NUMBER.format(value / size)} ${unit}`;
});

export const number = known(NUMBER.format);
export const counted = (count, noun) => `${number(count)} ${noun}${Number(count) === 1 ? '' : 's'}`;
export const sum = (rows, key) => rows.reduce((total, row) => total + Number(row[key]), 0);

const UNITS_MS = {d: 864e5, h: 36e5, min: 6e4, s: 1e3, ms: 1};

/** In at most two units, such as "1 h 30 min". */
export const duration = known(ms => {
  const units = Object.entries(UNITS_MS);
  const first = units.findIndex(([, size]) => size <= Math.max(1, ms));
  const [[unit, size], [smaller, smallerSize] = []] = units.slice(first);
  const rest = ms >= UNITS_MS.min ? Math.floor(ms % size / smallerSize) : 0;
  return `${number(Math.floor(ms / size))} ${unit}${rest > 0 ? ` ${rest} ${smaller}` : ''}`;
});

/** All times are in UTC, like those of the API and the commands. */
export const exactTime = iso => iso.replace('T', ' ').replace('Z', ' UTC');
export const time = iso => iso ? exactTime(iso.replace(/\.\d+/, '')) : '–';
/** Turns a time as the console shows it into one that the server reads, and leaves other text. */
export const isoTime = text => text.replace(/^(\d{4}-\d\d-\d\d) ([\d:.]+) UTC$/, '$1T$2Z');

/** "client-id" becomes "Client ID". */
export const label = key => key.replaceAll('-', ' ').replace(/\b(id|ttl)\b|^./g, text => text.toUpperCase());

/** Returns a function that adds the rates per second, `in` and `out`, since its previous call. */
export function rateMeter() {
  let previous = new Map();
  return (rows, time = Date.now()) => {
    const rated = rows.map(row => {
      const before = previous.get(row.name);
      // Counters restart with a new leader; the rate is unknown then.
      const rate = key => before && time > before.time && row[key] - before[key] >= 0
        ? (row[key] - before[key]) * 1000 / (time - before.time)
        : undefined;
      return {...row, time, in: rate('sent'), out: rate('acknowledged')};
    });
    previous = new Map(rated.map(row => [row.name, row]));
    return rated;
  };
}
