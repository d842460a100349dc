import { foldedText } from '#kit/base/text.ts';
import { announceMatches, showNoMatch } from '#kit/forms/matches.island.ts';

const boxes = '.name-search input';

/** Hides the rows of a list of members that do not hold every typed word. Hidden answers are still sent. */
export function startNameSearch(): void {
  // A live page is redrawn whenever somebody acts.
  for (const event of ['input', 'turbo:render']) document.addEventListener(event, filter);
  document.addEventListener('keydown', (event) => {
    if (event.key === 'Enter' && event.target instanceof Element && event.target.matches(boxes))
      event.preventDefault();
    if (event.key === 'Escape') returnTo(boxAbove(event.target));
  });
  document.addEventListener('turbo:submit-end', (event) => {
    const box = event.target instanceof Element ? event.target.querySelector<HTMLInputElement>(boxes) : null;
    const { success } = (event as CustomEvent<{ success: boolean }>).detail;
    if (success && box?.value && box !== document.activeElement) returnTo(box);
  });
}

function boxAbove(target: EventTarget | null): HTMLInputElement | undefined {
  return [...document.querySelectorAll<HTMLInputElement>(boxes)].find(
    (box) => target instanceof Element && target.closest(box.dataset['rows'] ?? ''),
  );
}

/** Its text is selected, so that the next name replaces it. */
function returnTo(box: HTMLInputElement | undefined): void {
  box?.focus();
  box?.select();
}

function filter({ target }: Event): void {
  for (const box of document.querySelectorAll<HTMLInputElement>(boxes)) {
    const typed = foldedText(box.value).split(' ').filter(Boolean);
    const rows = [...document.querySelectorAll<HTMLElement>(box.dataset['rows'] ?? '')];
    for (const row of rows) {
      const name = foldedText((row.querySelector('th, legend') ?? row).textContent ?? '');
      row.hidden = !typed.every((word) => name.includes(word));
    }
    if (typed.length > 0) rows[0]?.closest('details')?.setAttribute('open', '');
    const count = rows.filter((row) => !row.hidden).length;
    showNoMatch(box, typed.length > 0 && count === 0);
    if (box === target && typed.length > 0) announceMatches(count);
  }
}
