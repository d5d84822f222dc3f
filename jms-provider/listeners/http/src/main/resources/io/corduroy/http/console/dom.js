// Builds elements. Strings always become text nodes; the content security policy forbids parsing them as HTML.

import {worded} from './wording.js';

const SVG_TAGS = new Set(['svg', 'g', 'line', 'text', 'polyline', 'polygon']);
const INVISIBLE = /[\0-\x08\x0b\x0c\x0e-\x1f\x7f-\x9f\u200b\u202a-\u202e\u2066-\u2069]/g;

/** Escapes control and direction characters, with which one name could pose as another. */
export const visible = text =>
  String(text).replace(INVISIBLE, c => `\\u${c.charCodeAt(0).toString(16).padStart(4, '0')}`);

const nodes = children => children.flat(Infinity)
  .filter(child => child != null && child !== false)
  .map(child => child instanceof Node ? child : visible(child));

export function h(tag, attributes, ...children) {
  const element = SVG_TAGS.has(tag)
    ? document.createElementNS('http://www.w3.org/2000/svg', tag)
    : document.createElement(tag);
  for (const [name, value] of Object.entries(attributes)) {
    if (typeof value === 'function') element.addEventListener(name, value);
    else if (value != null && value !== false) element.setAttribute(name, value === true ? '' : value);
  }
  element.append(...nodes(children));
  return element;
}

/** Replaces the content only if it differs, which keeps focus and text selection during live updates. */
export function fill(element, ...children) {
  const copy = element.cloneNode();
  copy.append(...nodes(children));
  if (!copy.isEqualNode(element)) element.replaceChildren(...copy.childNodes);
}

/** The subject tells the buttons of different rows apart for screen readers. */
export const button = (text, click, {style, subject} = {}) =>
  h('button', {type: 'button', click, class: style, 'aria-label': subject && `${text} ${subject}`}, text);

export const link = (page, parameters, text) => h('a', {href: `#${page}?${new URLSearchParams(parameters)}`}, text);

export const badge = (text, tone) => h('span', {class: `badge ${tone}`}, text);

export const errorBox = () => h('p', {class: 'error', role: 'alert'});

export const tiles = values => Object.entries(values)
  .map(([name, value]) => h('div', {class: 'card'}, h('dt', {}, name), h('dd', {}, value)));

/**
 * A part of a page that loads its own data and shows its own errors, so that a denied or slow request
 * leaves the others working. Only the latest response is shown. Live updates call `poll`.
 */
export function panel(element, load, show) {
  const error = errorBox();
  element.insertBefore(error, element.children[element.matches('.card') ? 1 : 0]); // below a card's heading
  let latest = 0;
  const part = {element, loading: false, refresh, poll: () => part.failure?.status !== 403 && refresh()}; // denials fill the audit log
  async function refresh() {
    const request = ++latest;
    part.loading = true;
    const {data, failure} = await load().then(data => ({data}), failure => ({failure}));
    if (request !== latest) return;
    part.loading = false;
    part.failure = failure;
    fill(error, worded(failure?.message));
    element.classList.toggle('stale', Boolean(failure));
    if (!failure) show(data);
  }
  return part;
}

let noticeTimer;

export function notify(text) {
  const notice = document.getElementById('notice');
  fill(notice, text);
  clearTimeout(noticeTimer);
  noticeTimer = setTimeout(() => fill(notice), 10_000);
}
