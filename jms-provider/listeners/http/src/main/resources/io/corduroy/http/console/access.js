// Users and access rules.

import {rowsOf, session} from './api.js';
import {action} from './dialogs.js';
import {badge, fill, h, panel} from './dom.js';
import {label} from './format.js';
import {actions, table, text} from './table.js';

const LIMITS = ['connections', 'rate'];

function enforcement() {
  const line = h('div', {class: 'bar'});
  const enable = () => action('Enforce rules', 'acl/enable',
    {confirm: 'I understand that whatever is not granted will be denied.', done: () => 'The rules are enforced.'});
  const disable = () => action('Stop enforcing', 'acl/disable',
    {style: 'danger', confirm: 'I understand that every client may then do everything.', done: () => 'The rules are off.'});
  let shown;
  return panel(h('div', {class: 'stack'}, line), () => rowsOf('acl/status'), ([{enforcement: state}]) => {
    if (state === shown) return;
    shown = state;
    fill(line, state === 'on'
      ? [h('p', {}, badge('Enforced', 'good'), ' Whatever is not granted is denied.'), disable()]
      : [h('p', {}, badge('Not enforced', 'warn'), ' Every client that can connect may do everything.'), enable()]);
  });
}

function removeButton({principal, rule, value}) {
  const [operation, fixed] = rule === 'role' ? ['acl/unassign', {role: value}]
    : LIMITS.includes(rule) ? ['acl/limit', {[rule]: 'none'}]
    : ['acl/revoke', {rights: rule, on: value || undefined}];
  return action('Remove', operation, {
    subject: `${rule} ${value && `${value} `}from ${principal}`, fixed: {principal, ...fixed}, only: [],
    summary: 'The change applies to open connections too.', done: () => 'Removed the rule.',
  });
}

const ruleCell = ({rule}) => rule === 'role' ? 'Has role' : LIMITS.includes(rule) ? `Limit on ${rule}` : badge(label(rule), 'muted');

const passwordResult = notice => ({rows: [{'generated-password': password}]}) => password
  ? h('p', {}, 'Copy the password now; it is not shown again: ', h('code', {}, password))
  : notice;

function userActions(row) {
  const {name} = row;
  const change = (verb, operation, options) =>
    action(verb, `user/${operation}`, {subject: `${operation.match(/password|old/) ? 'of ' : ''}${name}`, fixed: {name}, ...options});
  const confirm = 'I understand that the open connections of this user end.';
  const grant = action('Grant', 'acl/grant', {subject: `to ${name}`, fixed: {principal: `user:${name}`}, done: () => 'Granted.'});
  return row['in-cluster'] !== 'true' || row.local === 'true' ? grant : [
    grant,
    change('Change password', 'password', {done: passwordResult('Changed the password.')}),
    row['old-password'] === 'true' && change('Drop old password', 'drop-old', {done: () => 'Only the new password works.'}),
    row.disabled === 'true'
      ? change('Enable', 'enable', {done: () => 'Enabled the user.'})
      : change('Disable', 'disable', {confirm, done: () => 'Disabled the user.'}),
    change('Remove', 'remove', {confirm, done: () => 'Removed the user.'}),
  ];
}

function users() {
  const part = table({
    title: 'Users', operation: 'user/list', keys: ['name'],
    empty: session.authentication ? 'There are no users with a password.' : 'Authentication is off.',
    columns: [
      {...text('name'), cell: row => [row.name, ' ', row.superuser === 'true' && badge('Superuser', 'warn'),
        row.disabled === 'true' && badge('Disabled', 'warn')]},
      {title: 'Password', cell: row => [
        row.local === 'true' ? 'In the users file' : row['in-cluster'] === 'true' ? 'In the cluster' : 'Not in the users file',
        ' ', row['old-password'] === 'true' && badge('Two passwords', 'warn')]},
      actions(userActions),
    ],
  });
  part.element.append(h('p', {class: 'muted'}, 'Users of a directory or of certificates are not listed.'));
  return part;
}

export const access = () => ({
  title: 'Users and access',
  buttons: [
    action('Grant rights', 'acl/grant', {style: 'primary', done: () => 'Granted.'}),
    action('Add user', 'user/add', {omit: ['hash'], done: passwordResult('Added the user.')}),
    action('Assign role', 'acl/assign', {done: () => 'Assigned the role.'}),
    action('Set limits', 'acl/limit', {done: () => 'Saved the limits.'}),
  ],
  parts: [
    enforcement(),
    table({
      title: 'Access rules', operation: 'acl/list', keys: ['principal', 'rule', 'value'], empty: 'There are no rules.',
      columns: [text('principal'), {...text('rule'), cell: ruleCell},
        {...text('value', 'Pattern or value'), cell: row => row.value || 'Whole cluster'}, actions(removeButton)],
    }),
    users(),
  ],
});
