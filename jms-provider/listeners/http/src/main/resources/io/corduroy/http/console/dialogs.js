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
    : [caption, name === 'text' ? h('textarea', {...common, rows: 6}) : h('input', {...common, ...name === 'password' && {type: 'password'}})];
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
 * - summary, required: replace those of the description
 * - fixed: arguments that are not shown
 * - suggested: initial values
 * - current: initial values that are sent only if changed
 * - main: the fields outside "More options"
 * - only, omit: the fields to offer, or to leave out
 * - extra: content below the main fields
 * - preview: returns the report of a dry run, which must precede the operation with the same arguments
 * - confirm: a consequence that the user must tick
 * - done: returns the notice for a result, or an element to show in the open dialog
 */
export function ask(operation, options) {
  const {summary, properties, required} = {...describe(operation), ...options};
  const {title, verb, fixed = {}, suggested = {}, current = {}, main, only, omit = [], extra, preview, confirm, done} = options;
  const left = [...Object.keys(fixed), ...omit, ...preview ? ['dry-run', 'check'] : []];
  const names = only ?? Object.keys(properties).filter(name => !left.includes(name));
  const more = main ? names.filter(name => !main.includes(name)) : [];
  const input = name => field(name, properties[name],
    {required: required.includes(name), value: suggested[name] ?? current[name], input: preview && (() => showStep())});
  const report = h('div', {role: 'status'});
  const consent = h('div', {});
  const content = [
    h('p', {class: 'muted'}, summary),
    (main ?? names).map(input),
    extra?.(),
    more.length > 0 && h('details', {}, h('summary', {}, 'More options'), more.map(input)),
    report,
    consent,
  ];
  const cancel = button('Cancel', () => dialog.close());
  const submit = h('button', {});
  let step;

  function showStep(dryRunReport) {
    step = {final: !preview || Boolean(dryRunReport)};
    fill(report, dryRunReport);
    fill(consent, step.final && confirm
      && h('label', {class: 'bad'}, h('input', {type: 'checkbox', id: 'confirm', required: true}), ' ', confirm));
    fill(submit, step.final ? verb : 'Dry run');
    submit.className = step.final && confirm ? 'danger' : 'primary';
  }

  showStep();
  const dialog = openDialog(title, form(content, [cancel, submit], async values => {
    const body = {...fixed};
    for (const [name, text] of Object.entries(values)) {
      if (text !== (current[name] ?? '')) body[name] = parse(name, properties[name].type, text);
    }
    if (!step.final) {
      const asked = step;
      const result = await call(operation, {...body, 'dry-run': true});
      if (step === asked) showStep(preview(result)); // otherwise a field has changed meanwhile
      return;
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
