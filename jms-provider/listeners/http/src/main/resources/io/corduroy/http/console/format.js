// Formats values. The API returns numbers as strings, and unknown values as empty strings.

const NUMBER = new Intl.NumberFormat('en', {maximumFractionDigits: 1});
const known = format => value => value == null || value === '' ? '–' : format(Number(value));

const scaled = units => known(value => {
  const [unit, size] = Object.entries(units).findLast(([, size]) => size <= Math.max(1, value));
  return `${NUMBER.format(value / size)} ${unit}`;
});

export const number = known(NUMBER.format);
export const duration = scaled({ms: 1, s: 1e3, min: 6e4, h: 36e5, d: 864e5});
export const bytes = scaled({B: 1, KiB: 2 ** 10, MiB: 2 ** 20, GiB: 2 ** 30, TiB: 2 ** 40});
export const counted = (count, noun) => `${number(count)} ${noun}${Number(count) === 1 ? '' : 's'}`;
export const localTime = time => time ? new Date(time).toLocaleString('sv') : '–';
export const sum = (rows, key) => rows.reduce((total, row) => total + Number(row[key]), 0);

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
