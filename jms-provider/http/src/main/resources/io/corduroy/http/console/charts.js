// Line charts of the samples that this tab has collected in the last five minutes.

import {fill, h} from './dom.js';
import {duration, number} from './format.js';
import {keepSamples, samplesOf} from './history.js';

const [MIN_SPAN_MS, MAX_SPAN_MS] = [20_000, 300_000];
const GAP_MS = 40_000;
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

/** `name` identifies the history. */
export function trafficCharts(name) {
  const element = h('div', {class: 'charts'});
  let samples = samplesOf(name);
  return {
    element,
    add({time, in: sent, out, messages}) {
      const recent = samples.filter(each => each.time <= time && time - each.time <= MAX_SPAN_MS);
      samples = [...recent, {time, in: sent, out, messages: Number(messages)}];
      keepSamples(name, samples);
      fill(element, chart('Messages per second', samples, {in: 'In', out: 'Out'}),
        chart('Backlog', samples, {messages: 'Messages'}));
    },
  };
}
