// When a live page removes the focused control, the focus goes to what held it. Never to another button: Enter could press it.
import { announce } from './announce.island.ts';

/** The last focused control's ancestors, nearest first. */
let around: HTMLElement[] = [];
let lastResult = '';

export function startKeepingPlace(): void {
  document.addEventListener('focusin', (event) => {
    around = event.composedPath().filter((one) => one instanceof HTMLElement);
  });
  document.addEventListener('turbo:before-morph-attribute', (event) => {
    const { attributeName } = (event as CustomEvent<{ attributeName: string }>).detail;
    if (attributeName === 'tabindex' && event.target === document.activeElement) event.preventDefault();
  });
}

export function focusNearestPart(): void {
  if (document.activeElement !== document.body) return;
  for (const part of around) {
    if (!part.matches('main :is(td, li, fieldset, form, section, div)')) continue;
    if (part.tabIndex < 0) part.tabIndex = -1;
    part.focus({ preventScroll: true });
    if (document.activeElement === part) return;
  }
}

/** Reads out the parts marked `data-announce` when they appear or change, such as a result that must be checked. */
export function announceNewResult(): void {
  const parts = [...document.querySelectorAll<HTMLElement>('[data-announce]')];
  // biome-ignore lint/performance/useDomNodeTextContent: textContent would join a label and its count into one word.
  const result = parts.map((one) => one.innerText).join(' ');
  if (result !== '' && result !== lastResult) announce(result);
  lastResult = result;
}
