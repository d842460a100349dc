import { isTooSoon } from '#register/actors/matching/key-pause.island.ts';
import { isShortcut } from '#register/actors/matching/keys.island.ts';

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

/** The keys that decide nothing, and so may act on an item that was not yet in view. */
const harmless: readonly string[] = ['j', 'k', 'm'];

let isWaiting = false;

function press(event: KeyboardEvent): void {
  if (!document.querySelector('[data-inbox-page]') || !isShortcut(event) || isWaiting) return;
  // Its boxes and choices are not typed in, but a key there must not accept the item without them.
  if (event.target instanceof Element && event.target.closest('form[data-inbox="amend"]')) return;
  // While a decision is sent, the buttons in view are still those of the item it decides.
  if (document.querySelector('form[aria-busy="true"]')) return;
  const key = event.key.toLowerCase();
  if (key !== 'm' && !targets[key]) return;
  if ((key === 'a' || key === 'r') && isTooSoon(event)) return;
  if (isLoading()) keepUntilLoaded(key);
  else if (act(key)) event.preventDefault();
}

function isLoading(): boolean {
  return document.querySelector('[aria-busy="true"]') !== null;
}

function shownItem(): string | undefined {
  return document.querySelector<HTMLElement>('.list-panel')?.dataset['key'];
}

/**
 * An item is in view a moment before its panel has finished loading, so the first key is kept; the later ones may be text meant for a field.
 * A key that decides is dropped if another item has come meanwhile.
 */
function keepUntilLoaded(key: string): void {
  const seen = shownItem();
  const observer = new MutationObserver(() => {
    if (isLoading()) return;
    observer.disconnect();
    isWaiting = false;
    if (harmless.includes(key) || shownItem() === seen) act(key);
  });
  isWaiting = true;
  observer.observe(document, { subtree: true, childList: true, attributeFilter: ['aria-busy'] });
}

/** Whether the page has something for this key. */
function act(key: string): boolean {
  if (key === 'm') return openAmendment();
  const target = targets[key]?.map((one) => document.querySelector<HTMLElement>(one)).find(Boolean);
  if (!target?.checkVisibility()) return false;
  target.click();
  return true;
}

function openAmendment(): boolean {
  const form = document.querySelector('form[data-inbox="amend"]');
  if (!form) return false;
  form.closest('details')?.setAttribute('open', '');
  form.querySelector<HTMLElement>('input:not([type="hidden"]), select, textarea')?.focus();
  return true;
}
