// Line charts of the node's history, followed by the finer samples of this tab.

import {rowsOf} from './api.js';
import {fill, h} from './dom.js';
import {duration, number, rateMeter} from './format.js';
import {keepSamples, samplesOf} from './history.js';

const [MIN_SPAN_MS, LIVE_SPAN_MS] = [20_000, 300_000];
const RECORDED_EVERY_MS = 60_000;
const GAP_MS = 1.9 * RECORDED_EVERY_MS;
const [LEFT, RIGHT, TOP, BOTTOM] = [40, 496, 8, 118];
const COMPACT = new Intl.NumberFormat('en', {notation: 'compact'});

function axisMaximum(value) {
  const magnitude = 10 ** Math.floor(Math.log10(value));
  return [1, 2, 4, 6, 8, 10].map(step => step * magnitude).find(maximum => maximum >= value);
}

/** Splits samples where none was taken for a while, so that no line suggests knowledge of that time. */
function runsOf(samples) {
  const runs = [];
  samples.forEach((sample, i) => {
    if (i === 0 || sample.time - samples[i - 1].time > GAP_MS) runs.push([]);
    runs.at(-1).push(sample);
  });
  return runs;
}

function chart(title, samples, series) {
  const last = samples.at(-1);
  const keys = Object.keys(series);
  const span = Math.max(MIN_SPAN_MS, last.time - samples[0].time);
  const maximum = axisMaximum(Math.max(2, ...samples.flatMap(sample => keys.map(key => sample[key] ?? 0))));
  const x = sample => RIGHT - (last.time - sample.time) / span * (RIGHT - LEFT);
  const y = value => BOTTOM - value / maximum * (BOTTOM - TOP);
  const lines = keys.map((key, i) => runsOf(samples.filter(sample => sample[key] != null)).map(known => {
    const points = known.map(sample => `${x(sample)},${y(sample[key])}`).join(' ');
    return known.length > 1 && h('g', {class: `series-${i}`}, h('polyline', {points}),
      h('polygon', {points: `${x(known[0])},${BOTTOM} ${points} ${x(known.at(-1))},${BOTTOM}`}));
  }));
  const axis = [0, maximum / 2, maximum].map(value => [
    h('line', {x1: LEFT, x2: RIGHT, y1: y(value), y2: y(value)}),
    h('text', {x: LEFT - 8, y: y(value) + 4, 'text-anchor': 'end'}, COMPACT.format(value)),
  ]);
  const legend = keys.map((key, i) =>
    h('span', {class: `series-${i}`}, `${i ? '┅' : '━'} ${series[key]} ${number(last[key])}`));
  const period = duration(Math.round(span / 1000) * 1000);
  return h('figure', {class: 'card'},
    h('figcaption', {class: 'bar'}, h('h2', {}, title), legend),
    h('svg', {viewBox: '0 0 500 138', role: 'img', 'aria-label': `${title} over the last ${period}`}, axis, lines,
      h('text', {x: LEFT, y: 135}, `${period} ago`), h('text', {x: RIGHT, y: 135, 'text-anchor': 'end'}, 'now')));
}

/** The node's samples, with the rates between them. */
async function recordedSamples(queue) {
  const rows = await rowsOf('node/history', {queue});
  const now = Date.now();
  const withRates = rateMeter();
  return rows.flatMap(row => withRates([{...row, messages: Number(row.messages)}], now - row['age-ms']));
}

/** The charts of a queue, or of the totals. */
export function trafficCharts(queue) {
  const name = queue === undefined ? 'overview' : `queue ${queue}`;
  const figures = h('div', {class: 'charts'});
  const recentOnly = h('input', {type: 'checkbox', name: 'recent', change: draw});
  let live = samplesOf(name);
  let recorded = [];
  let loadedAt;
  let isLive = false;

  function draw() {
    if (!isLive && recorded.length === 0) return;
    const latest = isLive ? live : [{time: Date.now()}]; // without a quorum there is only the history
    const samples = [...recorded.filter(each => !recentOnly.checked && each.time < latest[0].time), ...latest];
    fill(figures, chart('Messages per second', samples, {in: 'In', out: 'Out'}), chart('Backlog', samples, {messages: 'Messages'}));
  }

  async function load() {
    loadedAt = performance.now();
    recorded = await recordedSamples(queue).catch(() => recorded); // the page's own request reports failures
    draw();
  }

  load();
  return {
    element: h('div', {class: 'stack'}, figures, h('label', {class: 'muted'}, recentOnly, ' Only the last five minutes')),
    add({time, in: sent, out, messages}) {
      const recent = live.filter(each => each.time <= time && time - each.time <= LIVE_SPAN_MS);
      live = [...recent, {time, in: sent, out, messages: Number(messages)}];
      isLive = true;
      keepSamples(name, live);
      draw();
      if (performance.now() - loadedAt >= RECORDED_EVERY_MS) load();
    },
  };
}
