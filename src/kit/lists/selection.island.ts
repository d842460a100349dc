// Keeps the rows' tick boxes, the page's box and « select all » in step. A grid reports its own ticks with `setSelection`.
import { selectionForm } from './names.ts';

function box(id: 'list-all' | 'list-page-box'): HTMLInputElement | null {
  return document.querySelector(`#${id}`);
}

function rowBoxes(): HTMLInputElement[] {
  return [...document.querySelectorAll<HTMLInputElement>('.list-rows [type=checkbox][name=ligne]')];
}

export function startSelection(): void {
  document.addEventListener('change', ({ target }) => {
    if (!(target instanceof HTMLInputElement) || target.form?.id !== selectionForm) return;
    const [all, page, rows] = [box('list-all'), box('list-page-box'), rowBoxes()];
    if (target === all || target === page) for (const row of rows) row.checked = target.checked;
    if (all && target !== all) all.checked = false;
    const ticked = rows.filter((row) => row.checked).length;
    if (page) page.checked = ticked === rows.length;
    if (page) page.indeterminate = ticked > 0 && ticked < rows.length;
    if (target === all && !target.checked) setSelection([]);
  });
  document.addEventListener('reset', ({ target }) => {
    if ((target as Element).id !== selectionForm) return;
    setSelection([]);
    document.querySelector<HTMLElement>('#list-page-box')?.focus();
  });
}

/** Replaces the selection with these keys, or with every filtered row. */
export function setSelection(keys: readonly string[], isAll = false): void {
  const form = document.getElementById(selectionForm);
  const [all, page, count] = [
    box('list-all'),
    box('list-page-box'),
    document.getElementById('list-selected-count'),
  ];
  for (const one of [...rowBoxes(), page])
    if (one) Object.assign(one, { checked: false, indeterminate: false });
  if (all) all.checked = isAll;
  for (const field of form?.querySelectorAll('[name=ligne]') ?? []) field.remove();
  count?.removeAttribute('data-count');
  if (keys.length === 0) return;
  count?.setAttribute('data-count', keys.length.toLocaleString(document.documentElement.lang));
  // Numeric keys are joined, to keep the address short.
  for (const value of keys.every((key) => /^\d+$/.test(key)) ? [keys.join('_')] : keys)
    form?.append(Object.assign(document.createElement('input'), { type: 'hidden', name: 'ligne', value }));
}
