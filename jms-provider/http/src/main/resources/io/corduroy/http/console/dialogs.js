// Modal dialogs. The form of an operation is generated from its OpenAPI description.

import {call, describe} from './api.js';
import {button, errorBox, fill, h, notify} from './dom.js';
import {label} from './format.js';

export function openDialog(title, ...content) {
  const dialog = h('dialog', {'aria-label': title, close: () => dialog.remove()},
    h('div', {class: 'stack'}, h('h2', {}, title), content));
  document.body.append(dialog);
  dialog.showModal();
  return dialog;
}

export const closeDialogs = () => document.querySelectorAll('dialog').forEach(dialog => dialog.close());

export function field(name, {type, description}, attributes) {
  const id = `field-${name}`;
  const common = {id, name, autocomplete: 'off', spellcheck: 'false', 'aria-describedby': `${id}-help`, ...attributes};
  const caption = h('label', {for: id}, label(name));
  const control = type === 'boolean'
    ? h('span', {}, h('input', {...common, type: 'checkbox'}), ' ', caption)
    : [caption, name === 'text' ? h('textarea', {...common, rows: 6}) : h('input', common)];
  return h('div', {class: 'field'}, control, h('small', {id: `${id}-help`}, description));
}

/** Runs one submission at a time, and on failure shows the error and keeps the input. */
export function form(content, buttons, run) {
  const error = errorBox();
  const progress = h('span', {class: 'muted', role: 'status'});
  let running = false;
  const element = h('form', {class: 'stack', submit}, content, error, h('div', {class: 'bar'}, progress, buttons));
  async function submit(event) {
    event.preventDefault();
    if (running) return;
    running = true;
    fill(error);
    fill(progress, 'Working…');
    try {
      await run(Object.fromEntries(new FormData(element)));
    } catch (failure) {
      if (element.isConnected) fill(error, failure.message);
      else notify(failure.message);
    }
    running = false;
    fill(progress);
  }
  return element;
}

function parse(name, type, text) {
  if (type === 'boolean') return true;
  if (type !== 'object') return text;
  try {
    return JSON.parse(text, (key, value) => {
      if (Number.isInteger(value) && !Number.isSafeInteger(value)) throw new Error(`"${key}" would be rounded; quote it`);
      return value;
    });
  } catch (failure) {
    throw new Error(`${label(name)}: ${failure.message}`);
  }
}

/**
 * Asks for the arguments of an operation and runs it.
 *
 * - fixed: arguments that are not shown
 * - suggested: initial values
 * - current: initial values that are sent only if changed
 * - main: the fields outside "More options"
 * - confirm: a consequence that the user must tick
 * - done: returns the notice for a result, or an element to show in the open dialog
 */
export function ask(operation, {title, verb, fixed = {}, suggested = {}, current = {}, main, confirm, done}) {
  const {summary, properties, required} = describe(operation);
  const names = Object.keys(properties).filter(name => !(name in fixed));
  const more = main ? names.filter(name => !main.includes(name)) : [];
  const input = name =>
    field(name, properties[name], {required: required.includes(name), value: suggested[name] ?? current[name]});
  const report = h('div', {role: 'status'});
  const content = [
    h('p', {class: 'muted'}, summary),
    (main ?? names).map(input),
    more.length > 0 && h('details', {}, h('summary', {}, 'More options'), more.map(input)),
    confirm && h('label', {class: 'bad'}, h('input', {type: 'checkbox', id: 'confirm', required: true}), ' ', confirm),
    report,
  ];
  const cancel = button('Cancel', () => dialog.close());
  const submit = h('button', {class: confirm ? 'danger' : 'primary'}, verb);
  const dialog = openDialog(title, form(content, [cancel, submit], async values => {
    const body = {...fixed};
    for (const [name, text] of Object.entries(values)) {
      if (text !== (current[name] ?? '')) body[name] = parse(name, properties[name].type, text);
    }
    fill(cancel, 'Close'); // a submitted operation cannot be cancelled
    const outcome = done(await call(operation, body), body);
    if (outcome instanceof Node) {
      fill(report, outcome);
    } else {
      dialog.close();
      notify(outcome);
    }
    dispatchEvent(new Event('data-changed'));
  }));
}

/** A button that opens an operation's dialog. */
export const action = (verb, operation, {style, subject, ...options}) =>
  button(verb, () => ask(operation, {verb, title: subject ? `${verb} ${subject}` : verb, ...options}), {style, subject});
