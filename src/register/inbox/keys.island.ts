import { isShortcut } from '../matching/keys.island.ts';

/** What each key presses: the first of these that the page has. */
const targets: Readonly<Record<string, readonly string[]>> = {
  a: ['form[data-inbox="verdict"] button[value="accept"]'],
  r: ['form[data-inbox="verdict"] button[value="refuse"]'],
  z: ['.inbox-item form[data-inbox="undo"] button', 'form[data-inbox="undo"] button'],
  j: ['#list-panel-next', '[data-inbox-page]:not(:has(.inbox-item)) tbody a[href*="fiche="]'],
  k: ['#list-panel-prev'],
};

export function startInboxKeys(): void {
  document.addEventListener('keydown', press);
}

function press(event: KeyboardEvent): void {
  // While the next item loads, the buttons in view are still those of the one before.
  const isReady =
    document.querySelector('[data-inbox-page]') && !document.querySelector('[aria-busy="true"]');
  if (!isReady || !isShortcut(event)) return;
  // Its boxes and choices are not typed in, but a key there must not accept the item without them.
  if (event.target instanceof Element && event.target.closest('form[data-inbox="amend"]')) return;
  const key = event.key.toLowerCase();
  if (key === 'm') {
    openAmendment(event);
    return;
  }
  const target = targets[key]?.map((one) => document.querySelector<HTMLElement>(one)).find(Boolean);
  if (!target?.checkVisibility()) return;
  event.preventDefault();
  target.click();
}

function openAmendment(event: KeyboardEvent): void {
  const form = document.querySelector('form[data-inbox="amend"]');
  if (!form) return;
  event.preventDefault();
  form.closest('details')?.setAttribute('open', '');
  form.querySelector<HTMLElement>('input:not([type="hidden"]), select, textarea')?.focus();
}
