// Signs in, shows the page that the URL fragment names, and keeps it up to date.

import {access} from './access.js';
import {call, forgetSession, isOutage, session, signIn} from './api.js';
import {connections, consumers, producers, transactions} from './clients.js';
import {queue, queues, subscription, topic, topics} from './destinations.js';
import {closeDialogs} from './dialogs.js';
import {fill, h, visible} from './dom.js';
import {field, form} from './forms.js';
import {group, groups} from './groups.js';
import {forgetSamples} from './history.js';
import {nodes} from './nodes.js';
import {overview} from './overview.js';
import {forgetRights, rightsWatch} from './rights.js';
import {watchSilence} from './silence.js';
import {trace} from './trace.js';

const PAGES = new Map(Object.entries(
  {overview, queues, queue, topics, topic, subscription, connections, producers, consumers, groups, group, transactions, trace, nodes, access}));
const [MIN_POLL_MS, MAX_POLL_MS] = [2000, 15_000];
const find = selector => document.querySelector(selector);
const heading = title => h('h1', {tabindex: -1}, title);
let parts = [];
let signedIn = false;
const staleNotice = h('p', {class: 'error'});

/** Expensive requests are repeated less often, so that an open console puts little load on the broker. */
async function poll(part, first) {
  if (!parts.includes(part)) return;
  const start = performance.now();
  if (first) await part.refresh?.();
  else if (find('#live').checked && !document.hidden && !part.loading) await part.poll?.();
  const pause = Math.min(MAX_POLL_MS, Math.max(MIN_POLL_MS, 10 * (performance.now() - start)));
  if (part.poll) setTimeout(() => poll(part, false), pause);
}

function show(title, ...content) {
  closeDialogs();
  document.title = `${visible(title)} · Corduroy`;
  find('nav').hidden = find('#session').hidden = !signedIn;
  find('main').replaceChildren(...content);
  find('h1').focus();
}

async function showPage() {
  if (!signedIn) return;
  const [name, query] = (location.hash.slice(1) || 'overview').split('?');
  const pending = parts = [];
  find('main').replaceChildren(heading('Loading…'));
  const page = await PAGES.get(name)?.(Object.fromEntries(new URLSearchParams(query))) ?? {title: 'Page not found', parts: []};
  if (parts !== pending) return; // the user has moved on
  parts = [...page.parts.filter(Boolean), rightsWatch()];
  document.querySelectorAll('nav a').forEach(item => {
    item.ariaCurrent = item.hash === `#${page.section ?? name}` ? 'page' : null;
  });
  const buttons = h('div', {class: 'bar'}, page.buttons);
  show(page.title, h('div', {class: 'bar'}, heading(page.title), buttons), staleNotice, ...parts.flatMap(part => part.element ?? []));
  parts.forEach(part => poll(part, true));
}

async function enter(credentials) {
  await signIn(credentials);
  signedIn = true;
  fill(find('#identity'), `${session.user || 'Anonymous'} on node\u00a0${session.node}`);
  fill(find('#sign-out'), session.token ? 'Sign out' : 'Switch user');
  find('#sign-out').hidden = !session.authentication;
  showPage();
}

function showSignIn(reason) {
  forgetSession();
  forgetSamples(); // the next user may have other rights
  forgetRights();
  signedIn = false;
  parts = [];
  const fields = [
    field('user', {}, {required: true, autocomplete: 'username'}),
    field('password', {}, {type: 'password', autocomplete: 'current-password'}),
  ];
  show('Sign in', h('div', {class: 'card sign-in'}, heading('Sign in'), reason && h('p', {class: 'muted'}, reason),
    form(fields, h('button', {class: 'primary'}, 'Sign in'), enter)));
  find('#field-user').focus();
}

async function signOut() {
  if (!session.token) return showSignIn();
  try {
    await call('session/close');
  } finally {
    forgetSession();
    parts = [];
    forgetSamples();
    location.reload();
  }
}

addEventListener('hashchange', showPage);
addEventListener('page-outdated', showPage);
addEventListener('staleness', ({detail}) => {
  staleNotice.textContent = detail ? `${detail.message.replace(/^./, first => first.toUpperCase())}.` : '';
});
// On some pages every request fails without a quorum, and the age in the notice must still advance.
setInterval(() => signedIn && staleNotice.textContent && call('cluster/moves').catch(() => {}), MIN_POLL_MS);
addEventListener('data-changed', () => parts.forEach(part => part.refresh?.()));
addEventListener('session-ended', () => signedIn && showSignIn('Your session has ended.'));
find('#skip').addEventListener('click', () => find('h1').focus());
find('#sign-out').addEventListener('click', signOut);

function start() {
  enter().catch(failure => {
    if (failure.status === 401) return showSignIn();
    show('Unavailable', heading('The console is unavailable'), h('p', {class: 'error'}, failure.message));
    if (isOutage(failure)) setTimeout(start, MIN_POLL_MS);
  });
}

watchSilence();
start();
