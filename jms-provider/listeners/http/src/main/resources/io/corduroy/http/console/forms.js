// Forms: their fields, the values that were typed, and where an error is shown.

import {JsonText} from './api.js';
import {errorBox, fill, h, notify} from './dom.js';
import {isoTime, label} from './format.js';
import {worded} from './wording.js';

export function field(name, {type, description}, attributes) {
  const id = `field-${name}`;
  const common = {id, name, autocomplete: 'off', spellcheck: 'false', 'aria-describedby': `${id}-help`, ...attributes};
  const caption = h('label', {for: id}, label(name));
  const control = type === 'boolean'
    ? h('span', {}, h('input', {...common, type: 'checkbox'}), ' ', caption)
    : [caption, name === 'text' ? h('textarea', {...common, rows: 6}) : h('input', {...common, ...name === 'password' && {type: 'password'}})];
  return h('div', {class: 'field'}, control, h('small', {id: `${id}-help`}, description));
}

/** The argument for what was typed into a field. */
export function argumentOf(name, {type, description}, text) {
  if (type === 'boolean') return true;
  if (type !== 'object') return /\btime\b/.test(description) ? isoTime(text) : text;
  try {
    return new JsonText(text);
  } catch (failure) {
    throw Object.assign(failure, {field: name});
  }
}

/** The control that a failure is about. The server's message begins with the argument, or quotes the value. */
function culprit(element, {field: name, code, message}) {
  const controls = [...element.querySelectorAll('.field [name]')];
  const named = name ?? (code === 'INVALID_SELECTOR' ? 'selector'
    : /^(property|invalid JSON|null is)/.test(message) ? 'properties'
    : /^(?:argument |setting )?"([a-z0-9-]+)"/.exec(message)?.[1]);
  return controls.find(control => control.name === named)
    ?? controls.find(control => control.type !== 'checkbox' && control.value !== control.defaultValue && message.includes(`"${control.value}"`));
}

/** Runs one submission at a time, and on failure shows the error and keeps the input. `fields` is as for `worded`. */
export function form(content, buttons, run, fields) {
  const error = Object.assign(errorBox(), {id: 'form-error'});
  const progress = h('span', {class: 'muted', role: 'status'});
  const footer = h('div', {class: 'stack'}, error, h('div', {class: 'bar'}, progress, buttons));
  const element = h('form', {class: 'stack', submit}, h('div', {class: 'stack fields'}, content), footer);
  let running = false;

  function showError(failure) {
    const control = failure && culprit(element, failure);
    for (const each of element.querySelectorAll('.field [name]')) {
      each.ariaInvalid = each === control ? 'true' : null;
      each.setAttribute('aria-describedby', `${each === control ? `${error.id} ` : ''}${each.id}-help`);
    }
    if (control) control.closest('.field').lastChild.before(error);
    else footer.prepend(error);
    fill(error, worded(failure?.message, fields));
    if (!control) return;
    control.closest('details')?.toggleAttribute('open', true);
    control.focus();
    control.select();
    error.scrollIntoView({block: 'center'});
  }

  async function submit(event) {
    event.preventDefault();
    if (running) return;
    running = true;
    showError();
    fill(progress, 'Working…');
    try {
      await run(Object.fromEntries(new FormData(element)));
    } catch (failure) {
      if (element.isConnected) showError(failure);
      else notify(worded(failure.message));
    }
    running = false;
    fill(progress);
  }
  return element;
}
