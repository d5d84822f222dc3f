// Disables the controls of operations that the user's rights rule out. The server decides, and checks again when one runs.

import {call} from './api.js';
import {notify} from './dom.js';

const MAX_CHECKS = 100;
/** By check, in JSON: why it is denied, or an empty string. */
const denials = new Map();
let timer;

/** Uses aria-disabled, so that the keyboard still reaches the control, and activating it gives the reason. */
function mark(control) {
  const denial = denials.get(control.dataset.check);
  for (const [name, value] of [['aria-disabled', 'true'], ['title', denial]]) {
    if (denial) control.setAttribute(name, value);
    else control.removeAttribute(name);
  }
  return control;
}

async function refresh() {
  const controls = () => [...document.querySelectorAll('[data-check]')];
  const unchecked = [...new Set(controls().map(control => control.dataset.check))];
  while (unchecked.length > 0) {
    const some = unchecked.splice(0, MAX_CHECKS);
    const result = await call('session/check', {checks: some.map(check => JSON.parse(check))}).catch(() => {}); // the panels report failures
    result?.denials.forEach((denial, i) => denials.set(some[i], denial));
  }
  controls().forEach(mark);
}

/** Ties a button or link to an operation, and to the destination or group that its arguments name. */
export function guarded(control, operation, {name, from, topic, group, kind} = {}) {
  const check = control.dataset.check = JSON.stringify({operation, name: group ?? topic ?? from ?? name, kind});
  control.addEventListener('click', event => {
    if (!denials.get(check)) return;
    event.preventDefault();
    event.stopImmediatePropagation();
    notify(denials.get(check));
  }, {capture: true});
  if (!denials.has(check)) {
    clearTimeout(timer);
    timer = setTimeout(refresh); // once for all controls that are being added
  }
  return mark(control);
}

/** The part of every page that notices granted and revoked rights. */
export const rightsWatch = () => ({poll: refresh});

export const forgetRights = () => denials.clear();
