// The side panel loads in its frame: the address and the focus follow it.
import { mayDiscard } from '../forms/leave-warning.island.ts';
import { announce } from '../ui/announce.island.ts';
import { panelFrame } from './names.ts';

/** The link that loaded the panel, and what had the focus before it opened. */
let trigger = '';
let opener: HTMLElement | null = null;

export function startPanel(): void {
  document.addEventListener('click', onClick, true);
  // On the window, so that a menu or a cell being edited takes Escape first.
  addEventListener('keydown', (event) => {
    if (event.key === 'Escape' && !event.defaultPrevented && !document.querySelector('dialog[open]')) close();
  });
  // Turbo clears `aria-busy` when the response starts, but the focus only moves once the content is drawn.
  document.addEventListener('turbo:before-frame-render', ({ target }) => {
    if ((target as Element).id === panelFrame) (target as Element).setAttribute('aria-busy', 'true');
  });
  document.addEventListener('turbo:frame-load', ({ target }) => {
    if ((target as Element).id !== panelFrame) return;
    (target as Element).removeAttribute('aria-busy');
    const key = openKey();
    showKey(key);
    if (key !== undefined) focusPanel();
    trigger = '';
  });
  document.addEventListener('turbo:load', () => markRow(openKey()));
}

/** After « previous » or « next » the focus stays on that link, so the row's name and place are said. */
function focusPanel(): void {
  const step = document.getElementById(trigger);
  (step ?? document.getElementById('list-panel-title'))?.focus();
  if (!step) return;
  const parts = document.querySelectorAll('.list-panel-head > :is(h2, p)');
  announce([...parts].map((one) => one.textContent).join(', '));
}

function onClick(event: MouseEvent): void {
  const target = event.target as HTMLElement;
  const link = target.closest<HTMLElement>(`a[data-turbo-frame=${panelFrame}]`);
  if (target.closest('.list-panel-head [data-closes]')) {
    event.preventDefault();
    close();
  } else if (link && !opensElsewhere(event) && !mayClose()) event.preventDefault();
  else if (link?.closest('.list-panel')) trigger = link.id;
  else if (link) opener = document.activeElement as HTMLElement | null;
  else if (!target.closest('a, button, input, label, summary, .table-select') && getSelection()?.isCollapsed)
    target.closest('.list-rows tbody tr')?.querySelector<HTMLElement>('[data-panel-key]')?.click();
}

function opensElsewhere({ ctrlKey, metaKey, shiftKey }: MouseEvent): boolean {
  return ctrlKey || metaKey || shiftKey;
}

function mayClose(): boolean {
  const frame = document.getElementById(panelFrame);
  return !frame || mayDiscard(frame);
}

function openKey(): string | undefined {
  return document.querySelector<HTMLElement>('.list-panel')?.dataset['key'];
}

function rowLink(key: string): HTMLElement | undefined {
  const links = document.querySelectorAll<HTMLElement>(`[data-panel-key="${CSS.escape(key)}"]`);
  return [...links].find((link) => link.offsetParent !== null);
}

function markRow(key: string | undefined): void {
  for (const link of document.querySelectorAll('[data-panel-key][aria-current]'))
    link.removeAttribute('aria-current');
  const link = key === undefined ? undefined : rowLink(key);
  link?.setAttribute('aria-current', 'true');
  link?.scrollIntoView({ block: 'nearest' });
}

function showKey(key: string | undefined): void {
  const url = new URL(location.href);
  if (key === undefined) url.searchParams.delete('fiche');
  else url.searchParams.set('fiche', key);
  history.replaceState(history.state, '', url);
  markRow(key);
}

/** A grid, whose rows may not be in the page, cancels `list:panel-closed` and moves the focus itself. */
function close(): void {
  const [frame, key] = [document.getElementById(panelFrame), openKey()];
  if (!frame || key === undefined || !mayClose()) return;
  frame.removeAttribute('src');
  frame.replaceChildren();
  showKey(undefined);
  const closed = new CustomEvent('list:panel-closed', { detail: { key }, cancelable: true });
  if (!document.dispatchEvent(closed)) return;
  const fallback = opener?.isConnected
    ? opener
    : document.querySelector<HTMLElement>('.list-rows .table-scroll');
  (rowLink(key) ?? fallback)?.focus();
}
