// Lets the user tick messages in a table, also on several pages.

import {fill, h, notify} from './dom.js';
import {counted} from './format.js';

const MAX_SELECTED = 100;

/** `table` returns the element that contains the column. `buttons` returns the actions for the ticked messages. */
export function selection(table, buttons) {
  const ticked = new Set();
  const bar = h('div', {class: 'bar', hidden: true});
  const boxes = () => [...table().querySelectorAll('tbody input')];
  const all = h('input', {type: 'checkbox', 'aria-label': 'Select this page', change: () => tick(boxes(), all.checked)});

  function tick(some, checked) {
    for (const box of some) {
      if (!checked) ticked.delete(box.value);
      else if (ticked.size < MAX_SELECTED) ticked.add(box.value);
      else notify(`You can select ${MAX_SELECTED} messages at most. For more, use a selector.`);
    }
    show();
  }

  function show() {
    for (const box of boxes()) box.checked = ticked.has(box.value);
    all.checked = boxes().every(box => box.checked);
    bar.hidden = ticked.size === 0;
    fill(bar, h('strong', {role: 'status'}, `${counted(ticked.size, 'message')} selected`), buttons());
  }

  const cell = ({id, address}) => h('input',
    {type: 'checkbox', value: address, 'aria-label': `Select ${id}`, change: ({target}) => tick([target], target.checked)});
  return {
    bar,
    column: {title: all, align: 'tick', cell},
    addresses: () => [...ticked],
    show,
    clear() {
      ticked.clear();
      show();
    },
  };
}
