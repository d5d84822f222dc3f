// Keeps the samples of charts in this tab's storage, so that they survive a reload.

const KEY = 'corduroy-history';
const MAX_CHARTS = 16;

function stored() {
  try {
    return new Map(JSON.parse(sessionStorage.getItem(KEY)));
  } catch {
    return new Map();
  }
}

export const samplesOf = chart => stored().get(chart) ?? [];

/** The charts that were updated longest ago make room. */
export function keepSamples(chart, samples) {
  const others = [...stored()].filter(([name]) => name !== chart);
  try {
    sessionStorage.setItem(KEY, JSON.stringify([...others, [chart, samples]].slice(-MAX_CHARTS)));
  } catch {
    // Without storage, a chart starts empty after a reload.
  }
}

export const forgetSamples = () => sessionStorage.removeItem(KEY);
