// A decision opens the next item. No key decides that one until there has been time to see it, or to hear its name.

export const keyPauseMs = 1500;
/** A key that is still being tapped when the pause ends prolongs it by this much. */
const tapMs = 500;

const decidingForms = '[data-match-keys], [data-inbox="verdict"], [data-inbox="amend"]';

let isDeciding = false;
let pausedUntil = 0;

export function startKeyPause(): void {
  document.addEventListener('turbo:submit-start', ({ target }) => {
    isDeciding = (target as Element).matches(decidingForms);
    pausedUntil = 0;
  });
  for (const name of ['turbo:render', 'turbo:fetch-request-error'])
    document.addEventListener(name, () => {
      if (isDeciding) pausedUntil = performance.now() + keyPauseMs;
      isDeciding = false;
    });
  // The second click of a double click may land on the next item's button.
  document.addEventListener('click', (event) => {
    const button = (event.target as Element).closest('button');
    if (event.detail > 1 && button?.form?.matches(decidingForms)) event.preventDefault();
  });
}

/** Whether this key, which would decide the item in view, must be ignored. */
export function isTooSoon({ timeStamp }: KeyboardEvent): boolean {
  if (!isDeciding && timeStamp >= pausedUntil) return false;
  pausedUntil = Math.max(pausedUntil, timeStamp + tapMs);
  return true;
}
