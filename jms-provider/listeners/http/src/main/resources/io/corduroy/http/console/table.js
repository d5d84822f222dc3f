// Tables that update in place. The server searches, sorts and pages.

import {call} from './api.js';
import {button, fill, h, panel} from './dom.js';
import {label, number} from './format.js';
import {worded} from './wording.js';

const PAGE_ROWS = 25;
/** Only such cells break within a word, so that addresses and short names stay whole. */
const LONG_WORD = /^(?![\d.:]+$).*\S{13}/s;

export const text = (key, title = label(key)) => ({title, sort: key, cell: row => row[key] || '–'});
/** A sentence of the server. */
export const sentence = key => ({...text(key), cell: row => worded(row[key]) || '–'});
export const amount = (key, title = label(key), format = number) =>
  ({title, sort: `-${key}`, align: 'right', cell: row => format(row[key])});
/** Without digit grouping, so that it can be copied into a field. */
export const offset = (key, title) => amount(key, title, value => String(value ?? '') || '–');
export const unsorted = column => ({...column, sort: undefined});
/** A column that is hidden while no row has a value for the key. */
export const optional = (column, key = column.sort) => ({...column, needs: key});

export const actions = cell => ({title: 'Actions', align: 'actions', cell});

/** How a page's tables are searched, sorted and paged is kept with its entry in the browser's history, for Back and Reload. */
export const recall = title => history.state?.[title];
export const remember = (title, element, state) => element.isConnected && history.replaceState({...history.state, [title]: state}, '');

/** `keys` names the columns that identify a row, and `sort` is the order at the start. */
export function grid(title, columns, keys, onSort, sort) {
  const headers = columns.map((column, i) => h('th', {scope: 'col', class: column.align},
    onSort && column.sort ? button(column.title, () => sortBy(i)) : column.title));
  const body = h('tbody', {});
  const table = h('table', {'aria-label': title, hidden: true}, h('thead', {}, h('tr', {}, headers)), body);
  let shown = new Map();
  showOrder();

  function showOrder() {
    const sorted = columns.findIndex(column => sort && column.sort?.replace(/^-/, '') === sort.replace(/^-/, ''));
    headers.forEach((header, i) => header.ariaSort = i !== sorted ? null : sort.startsWith('-') ? 'descending' : 'ascending');
  }

  function sortBy(index) {
    sort = sort === columns[index].sort ? `-${sort}`.replace('--', '') : columns[index].sort;
    showOrder();
    onSort(sort);
  }

  function show(rows) {
    const focused = document.activeElement;
    const next = new Map();
    rows.forEach((row, index) => {
      let key = JSON.stringify(keys.map(name => row[name]));
      if (next.has(key)) key += index;
      const line = shown.get(key) ?? h('tr', {}, columns.map(column => h('td', {class: column.align})));
      columns.forEach((column, i) => {
        fill(line.cells[i], column.cell(row));
        line.cells[i].classList.toggle('long', LONG_WORD.test(line.cells[i].textContent));
      });
      if (body.rows[index] !== line) body.insertBefore(line, body.rows[index] ?? null);
      next.set(key, line);
    });
    while (body.rows.length > rows.length) body.lastChild.remove();
    columns.forEach(({needs}, i) => {
      if (!needs) return;
      const isEmpty = rows.every(row => !row[needs]);
      for (const line of table.rows) line.cells[i].hidden = isEmpty;
    });
    shown = next;
    table.hidden = rows.length === 0;
    if (focused !== document.activeElement) {
      (focused.isConnected ? focused : document.querySelector('h1')).focus({preventScroll: true});
    }
  }

  return {element: h('div', {class: 'scroll'}, table), show};
}

/** Uses aria-disabled, because a disabled button would lose the focus on the last page. */
export function pager(turn) {
  const status = h('span', {class: 'muted'}, h('span', {class: 'loading'}, 'Loading…'));
  const step = (title, by) => button(title, event => event.target.ariaDisabled === 'false' && turn(by));
  const [previous, next] = [step('Previous', -1), step('Next', 1)];
  previous.hidden = next.hidden = true;
  return {
    element: h('div', {class: 'bar'}, status, previous, next),
    show(summary, hasPrevious, hasNext) {
      fill(status, summary);
      previous.ariaDisabled = !hasPrevious;
      next.ariaDisabled = !hasNext;
      previous.hidden = next.hidden = !hasPrevious && !hasNext;
    },
  };
}

/** A live table of an operation's rows. With `local`, the browser pages a result that the server returns whole. */
export function table({title, operation, body, columns, keys, empty, query = {}, prepare = rows => rows,
  paged = operation.endsWith('/list'), local = false}) {
  const state = paged || local ? {search: '', offset: 0, count: PAGE_ROWS, ...query, ...recall(title)} : query;
  const change = values => {
    Object.assign(state, {offset: 0}, values);
    remember(title, element, state);
    part.refresh();
  };
  const rows = grid(title, columns, keys, paged && (sort => change({sort})), paged ? state.sort : undefined);
  const pages = pager(by => change({offset: Math.max(0, state.offset + by * state.count)}));
  let typing;
  const search = paged && h('input', {
    type: 'search', name: 'search', value: state.search, placeholder: 'Search', 'aria-label': `Search ${title.toLowerCase()}`,
    input() {
      clearTimeout(typing);
      typing = setTimeout(() => change({search: search.value}), 150);
    },
  });
  const element = h('section', {class: 'card'},
    h('div', {class: 'bar'}, h('h2', {}, title), search), rows.element, pages.element);
  async function loadLocalPage() {
    const all = prepare((await call(operation, body)).rows);
    return {total: all.length, rows: all.slice(state.offset, state.offset + state.count)};
  }
  const part = panel(element, local ? loadLocalPage : () => call(operation, body, state), result => {
    if (state.offset > 0 && result.rows.length === 0) return change({});
    const prepared = local ? result.rows : prepare(result.rows);
    const start = state.offset ?? 0;
    const end = start + prepared.length;
    const range = `${number(start + 1)}–${number(end)} of ${number(result.total)}`;
    const nothing = state.search ? 'Nothing matches the search.' : empty;
    rows.show(prepared);
    pages.show(prepared.length > 0 ? range : nothing, start > 0, (paged || local) && end < result.total);
    pages.element.hidden = !paged && prepared.length > 0 && result.rows.length === result.total;
  });
  return part;
}
