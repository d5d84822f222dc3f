// Says so while a request has no response, so that a server that hangs does not look healthy.

import {longestWaitMs} from './api.js';
import {fill, h} from './dom.js';

const PATIENCE_MS = 5000;
const seconds = h('span', {'aria-hidden': 'true'}); // a screen reader would announce each second
const notice = h('p', {class: 'error silence', role: 'alert'},
  'The server has not responded', seconds, '. What you see may be outdated, and an action may still take effect.');

function update() {
  const waitMs = longestWaitMs();
  const silent = waitMs >= PATIENCE_MS;
  document.querySelector('main').classList.toggle('silent', silent);
  if (!silent) return notice.remove();
  fill(seconds, ` for ${Math.floor(waitMs / 1000)} s`);
  const place = document.querySelector('dialog[open] > div') ?? document.querySelector('main');
  if (notice.parentNode !== place) place.prepend(notice);
}

export function watchSilence() {
  setInterval(update, 1000);
  addEventListener('request-ended', update);
}
