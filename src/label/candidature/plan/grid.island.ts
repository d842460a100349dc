// Saves each cell of the plan when it is left, draws the sums again, and moves between cells with the keyboard.
import { cache, morphChildren, visit } from '@hotwired/turbo';
import { explanation, type Failure, postInBackground } from '#kit/forms/background.island.ts';
import { type Control, currentValue, storedValue } from '#kit/forms/unsaved.island.ts';
import { updateCopy } from '#kit/forms/unsent/copies.island.ts';
import { randomId, typingInput } from '#kit/forms/unsent/storage.island.ts';
import { announce } from '#kit/ui/announce.island.ts';
import { addedField, cellName, cellOf, rowParameter, seenField } from './cell-names.rules.ts';

const cellSelector = 'form[data-plan] [data-seen]';

/** The cells that were refused, which only their author sends again. */
const faults = new WeakMap<Control, Failure>();
/** Of those, the ones that another cell of their row can put right. A colleague's change is never overwritten unasked. */
const retried = new WeakSet<Control>();
/** Saves run one after the other. */
let queue: Promise<void> = Promise.resolve();
let waiting = 0;

export function startPlanGrid(): void {
  document.addEventListener('change', ({ target }) => isCell(target) && save(target));
  document.addEventListener('input', ({ target }) => {
    // A page that is fetched while the pointer is on its link would show the plan from before the save.
    if (isCell(target)) document.body.dataset['turboPrefetch'] = 'false';
  });
  document.addEventListener('keydown', onKey);
  addEventListener('submit', saveAll, true);
  document.addEventListener('turbo:before-visit', (event) => {
    if (waiting === 0) return;
    event.preventDefault();
    const { url } = (event as CustomEvent<{ url: string }>).detail;
    void queue.then(() => visit(url, { action: 'advance' }));
  });
}

function textOf(form: HTMLFormElement, name: 'saved' | 'keys' | 'nameFirst'): string {
  return form.dataset[name] ?? '';
}

function isCell(target: unknown): target is Control {
  return target instanceof Element && target.matches(cellSelector);
}

function cellsIn(part: ParentNode | null): Control[] {
  return [...(part?.querySelectorAll<Control>(cellSelector) ?? [])];
}

function isEdited(cell: Control): boolean {
  return currentValue(cell) !== storedValue(cell);
}

function save(cell: Control): void {
  waiting += 1;
  queue = queue
    .then(() => send(cell))
    .catch(reportError)
    .finally(() => {
      waiting -= 1;
    });
}

function saveAll(event: SubmitEvent): void {
  const form = event.target as HTMLFormElement;
  if (!form.matches('[data-plan]')) return;
  event.preventDefault();
  event.stopImmediatePropagation();
  // The click has just left a cell, whose refusal must be read before it is sent again.
  const read = cellsIn(form).filter((cell) => isEdited(cell) && (waiting === 0 || faults.has(cell)));
  read.forEach(save);
  void queue.then(() => {
    const refused = cellsIn(form).find(isEdited);
    if (refused) refused.focus();
    else announce(textOf(form, 'saved'));
  });
}

/** A row that has just been stored takes its id, and what else was typed in it can now be saved. */
function nameRow(row: HTMLElement, id: string): void {
  const faultList = row.nextElementSibling?.querySelector('.plan-faults');
  if (faultList) faultList.id = `faults-${id}`;
  row.id = `row-${id}`;
  delete row.dataset['newId'];
  for (const cell of cellsIn(row)) {
    cell.name = cellName(id, cellOf(cell.name).column);
    cell.id = `f-${cell.name}`;
    if (isEdited(cell)) save(cell);
  }
}

async function send(cell: Control): Promise<void> {
  const { form } = cell;
  if (!form?.isConnected) return;
  const row = cell.closest('tr');
  const addedId = row?.dataset['newId'];
  faults.delete(cell);
  retried.delete(cell);
  if (!isEdited(cell)) return showFaults(form);
  if (addedId && cellsIn(row)[0] !== cell) {
    faults.set(cell, { ok: false, cause: 'offline', message: textOf(form, 'nameFirst') });
    return showFaults(form);
  }
  const text = currentValue(cell);
  const { seen } = cell.dataset;
  const body = new URLSearchParams({
    once: randomId(),
    [seenField]: `${cell.name}:${seen}`,
    [cell.name]: text,
    ...(addedId && { [addedField]: addedId }),
  });
  const typing = typingInput(form);
  if (typing) body.set(typing.name, typing.value);
  const sent = await postInBackground(form.getAttribute('action') ?? '', body);
  if (sent.ok) cell.dataset['stored'] = text;
  else faults.set(cell, sent);
  if (sent.ok && row && addedId) nameRow(row, addedId);
  if (sent.ok || sent.cause === 'refused') await refresh(form, cell);
  if (!sent.ok && sent.cause === 'refused' && cell.dataset['seen'] === seen) retried.add(cell);
  const refused = cellsIn(row).filter((one) => retried.has(one) && one !== document.activeElement);
  if (sent.ok) refused.forEach(save);
  showFaults(form);
  announce(sent.ok ? textOf(form, 'saved') : sent.message);
}

/** Draws the plan as it is now stored. A cell that is being edited keeps its text, and the hash of what its author saw. */
async function refresh(form: HTMLFormElement, answered: Control): Promise<void> {
  cache.clear();
  const address = new URL(form.getAttribute('action') ?? '', location.href);
  const rows = new Set(cellsIn(form).map((cell) => cellOf(cell.name).row));
  for (const row of rows) address.searchParams.append(rowParameter, row);
  const html = await fetch(address).then(
    (response) => response.text(),
    () => '',
  );
  const page = new DOMParser().parseFromString(html, 'text/html');
  const plan = form.querySelector('#plan');
  const fresh = page.querySelector('form[data-plan] #plan');
  const counterpart = page.getElementById(answered.id)?.dataset;
  // A refused cell whose row is gone stays on screen with its text.
  if (!plan || !fresh || !counterpart) return;
  answered.dataset['seen'] = counterpart['seen'];
  if (isEdited(answered)) answered.dataset['stored'] = counterpart['stored'];
  if (cellsIn(form).some((cell) => isEdited(cell) && !page.getElementById(cell.id))) return;
  // The total may have been typed while the year before it was saved, which changed it.
  const total = page.getElementById(`f-${cellName(cellOf(answered.name).row, 'total')}`);
  const typedTotal = total && /\.\d{4}$/.test(answered.name) && document.getElementById(total.id);
  if (typedTotal) typedTotal.dataset['seen'] = total.dataset['seen'];
  morph(plan, fresh);
}

/** Other scripts keep a morph from changing what was typed, so the saved cells are given their stored text here. */
function morph(plan: Element, fresh: Element): void {
  const saved = cellsIn(plan).filter((cell) => !isEdited(cell));
  const focused = saved.find((cell) => cell === document.activeElement);
  const shown = focused?.value;
  morphChildren(plan, fresh, {
    ignoreActiveValue: false,
    callbacks: { beforeNodeMorphed: (node) => !isCell(node) || saved.includes(node) },
  });
  for (const cell of saved.filter(isEdited)) cell.value = storedValue(cell);
  if (focused?.value !== shown) moveTo(focused);
}

function showFaults(form: HTMLFormElement): void {
  for (const list of form.querySelectorAll('.plan-faults')) list.replaceChildren();
  for (const cell of cellsIn(form)) {
    const fault = isEdited(cell) ? faults.get(cell) : undefined;
    cell.ariaInvalid = fault ? 'true' : null;
    cell.removeAttribute('aria-describedby');
    if (!fault) continue;
    const line = Object.assign(document.createElement('p'), {
      className: 'field-error',
      id: `fault-${cell.name}`,
    });
    const text = line.appendChild(document.createElement('span'));
    text.append(...explanation(fault), cell.closest('[data-new-id]') ? '' : ` ${textOf(form, 'keys')}`);
    document.getElementById(`faults-${cellOf(cell.name).row}`)?.append(line);
    cell.setAttribute('aria-describedby', line.id);
  }
  if (!cellsIn(form).some(isEdited)) delete form.dataset['unsaved'];
  updateCopy(form);
}

/** The cell above or below, or beside in the same row. */
function neighbour(cell: Control, step: number, isVertical: boolean): Control | undefined {
  const { column } = cellOf(cell.name);
  const line = isVertical
    ? cellsIn(cell.closest('tbody')).filter((one) => cellOf(one.name).column === column)
    : cellsIn(cell.closest('tr'));
  return line[line.indexOf(cell) + step];
}

function moveTo(cell: Control | undefined): void {
  cell?.focus();
  if (cell instanceof HTMLInputElement) cell.select();
}

/** The left and right arrows leave a cell only from the edge of its text. A list keeps its own up and down arrows. */
function arrowTarget(cell: Control, key: string): Control | undefined {
  const input = cell instanceof HTMLInputElement ? cell : null;
  if (key === 'ArrowUp' || key === 'ArrowDown')
    return input ? neighbour(cell, key === 'ArrowUp' ? -1 : 1, true) : undefined;
  if (key === 'ArrowLeft' && !input?.selectionStart) return neighbour(cell, -1, false);
  if (key === 'ArrowRight' && input?.selectionEnd === input?.value.length) return neighbour(cell, 1, false);
  return undefined;
}

function onKey(event: KeyboardEvent): void {
  const { target: cell, key } = event;
  if (!isCell(cell) || event.altKey || event.ctrlKey || event.metaKey || event.isComposing) return;
  if (key === 'Escape') {
    cell.value = storedValue(cell);
    save(cell);
  } else if (key === 'Enter') {
    event.preventDefault();
    onEnter(cell, event.shiftKey ? -1 : 1);
  } else if (!event.shiftKey) {
    const next = arrowTarget(cell, key);
    if (next) event.preventDefault();
    moveTo(next);
  }
}

/** Below the last row, the next cell only exists once that row is stored. */
function onEnter(cell: Control, step: number): void {
  const next = neighbour(cell, step, true);
  const before = waiting;
  // Leaving the cell saves it if it was just edited.
  if (next) moveTo(next);
  else {
    cell.blur();
    cell.focus();
  }
  if (waiting === before) save(cell);
  if (!next)
    void queue.then(
      () => document.activeElement === cell && !isEdited(cell) && moveTo(neighbour(cell, step, true)),
    );
}
