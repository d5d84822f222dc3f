// Modal dialogs. The form of an operation is generated from its OpenAPI description.

import {call, describe} from './api.js';
import {button, fill, h, notify} from './dom.js';
import {argumentOf, field, form} from './forms.js';
import {guarded} from './rights.js';
import {worded} from './wording.js';

export function openDialog(title, ...content) {
  const dialog = h('dialog', {'aria-label': title, close: () => dialog.remove()},
    h('div', {class: 'stack'}, h('h2', {}, title), content));
  document.body.append(dialog);
  dialog.showModal();
  return dialog;
}

export const closeDialogs = () => document.querySelectorAll('dialog').forEach(dialog => dialog.close());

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
 * - previewAtOnce: the first dry run starts when the dialog opens
 * - confirm: a consequence that the user must tick
 * - done: returns the notice for a result, or an element to show in the open dialog
 */
export function ask(operation, options) {
  const {summary, properties, required} = {...describe(operation), ...options};
  const {title, verb, fixed = {}, suggested = {}, current = {}, main, only, omit = [], extra, preview, previewAtOnce, confirm, done} = options;
  const left = [...Object.keys(fixed), ...omit, ...preview ? ['dry-run', 'check'] : []];
  const names = only ?? Object.keys(properties).filter(name => !left.includes(name));
  const more = main ? names.filter(name => !main.includes(name)) : [];
  const fields = Object.fromEntries(names.map(name => [name, properties[name]]));
  const input = name => field(name, {...fields[name], description: worded(fields[name].description, fields)},
    {required: required.includes(name), value: suggested[name] ?? current[name], input: preview && (() => showStep())});
  const report = h('div', {role: 'status'});
  const consent = h('div', {});
  const content = [
    h('p', {class: 'muted'}, worded(summary, fields)),
    (main ?? names).map(input),
    extra?.(),
    more.length > 0 && h('details', {}, h('summary', {}, 'More options'), more.map(input)),
    report,
    consent,
  ];
  const cancel = button('Cancel', () => dialog.close());
  const submit = guarded(h('button', {}), operation, fixed);
  let step;

  function showStep(dryRunReport) {
    step = {final: !preview || Boolean(dryRunReport)};
    fill(report, dryRunReport);
    fill(consent, step.final && confirm
      && h('label', {class: 'bad'}, h('input', {type: 'checkbox', id: 'confirm', required: true}), ' ', confirm));
    fill(submit, step.final ? verb : 'Dry run');
    submit.className = step.final && confirm ? 'danger' : 'primary';
    if (dryRunReport) consent.scrollIntoView({block: 'center'});
  }

  showStep();
  const dialog = openDialog(title, form(content, [cancel, submit], async values => {
    const body = {...fixed};
    for (const [name, text] of Object.entries(values)) {
      if (text !== (current[name] ?? '')) body[name] = argumentOf(name, fields[name], text);
    }
    if (!step.final) {
      const asked = step;
      const result = await preview(await call(operation, {...body, 'dry-run': true}), body);
      if (step === asked) showStep(result); // otherwise a field has changed meanwhile
      return;
    }
    fill(cancel, 'Close'); // a submitted operation cannot be cancelled
    const outcome = await done(await call(operation, body), body);
    if (outcome instanceof Node) {
      fill(report, outcome);
      report.scrollIntoView({block: 'center'});
    } else {
      dialog.close();
      notify(outcome);
    }
    dispatchEvent(new Event('data-changed'));
  }, fields));
  if (previewAtOnce) submit.form.requestSubmit();
}

/** A button that opens an operation's dialog. */
export const action = (verb, operation, {style, subject, ...options}) => guarded(
  button(verb, () => ask(operation, {verb, title: subject ? `${verb} ${subject}` : verb, ...options}), {style, subject}),
  operation, options.fixed);
