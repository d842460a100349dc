// When a live page removes the focused control, the focus goes to what held it, or else to the heading. Never to another button: Enter could press it.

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
  const parts = around.filter((one) => one.matches('main :is(td, li, fieldset, form, section, div)'));
  for (const part of [...parts, ...document.querySelectorAll('h1')]) {
    if (part.tabIndex < 0) part.tabIndex = -1;
    part.focus({ preventScroll: true });
    if (document.activeElement === part) return;
  }
}

/** The text of the parts marked `data-announce` if they appeared or changed, such as a result that must be checked. */
export function takeNewResult(): string {
  const parts = [...document.querySelectorAll<HTMLElement>('[data-announce]')];
  // biome-ignore lint/performance/useDomNodeTextContent: textContent would join a label and its count into one word.
  const result = parts.map((one) => one.innerText.replace(/\.$/, '')).join('. ');
  const isNew = result !== lastResult;
  lastResult = result;
  return isNew ? result : '';
}
