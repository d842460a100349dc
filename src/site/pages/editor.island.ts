// In the page editor: moves a section by dragging it, keeps the focus on the one that moved, and marks the empty ones.

let dragged: HTMLElement | null = null;
/** The button that moved a section, as a selector. */
let pressed: string | null = null;

const rowOf = (target: EventTarget | null): HTMLElement | null =>
  target instanceof Element ? target.closest<HTMLElement>('.outline > [data-part]') : null;

export function startPageEditor(): void {
  document.addEventListener('dragstart', ({ target, dataTransfer }) => {
    dragged = target instanceof Element && target.matches('.outline-row') ? rowOf(target) : null;
    // Firefox starts no drag without data.
    if (dragged) dataTransfer?.setData('application/x-section', dragged.dataset['part'] ?? '');
  });
  for (const name of ['dragenter', 'dragover'] as const) document.addEventListener(name, showDropPlace);
  document.addEventListener('dragend', clearDropPlace);
  document.addEventListener('drop', drop);
  document.addEventListener('submit', ({ submitter }) => {
    const row = submitter?.getAttribute('name') === 'way' && rowOf(submitter);
    pressed = row ? `[data-part="${row.dataset['part']}"] [value=${submitter.getAttribute('value')}]` : null;
  });
  // After the focus was given to the page.
  document.addEventListener('turbo:load', () => setTimeout(focusOpenPart));
  document.addEventListener('preview:ready', markEmptySections);
}

function showDropPlace(event: DragEvent): void {
  const row = rowOf(event.target);
  clearDropPlace();
  if (!dragged || !row || row === dragged) return;
  event.preventDefault();
  row.dataset['drop'] =
    Number(row.dataset['position']) < Number(dragged.dataset['position']) ? 'before' : 'after';
}

function clearDropPlace(): void {
  document.querySelector('.outline > [data-drop]')?.removeAttribute('data-drop');
}

function drop(event: DragEvent): void {
  const [value, form] = [rowOf(event.target)?.dataset['position'], dragged?.querySelector('form')];
  dragged = null;
  if (!value || !form) return;
  event.preventDefault();
  const field = Object.assign(document.createElement('input'), { type: 'hidden', name: 'position', value });
  form.append(field);
  form.requestSubmit();
  field.remove();
}

function focusOpenPart(): void {
  // A section that reached the top has no button to go up.
  const button =
    pressed && (document.querySelector(pressed) ?? document.querySelector(pressed.replace(/ .*/, ' button')));
  pressed = null;
  const target = button || document.querySelector('.outline-name[aria-current]');
  if (!(target instanceof HTMLElement) || document.querySelector('main [role=alert]')) return;
  target.focus({ preventScroll: true });
  target.closest('li')?.scrollIntoView({ block: 'nearest' });
}

function markEmptySections({ target }: Event): void {
  const page = (target as HTMLIFrameElement).contentDocument;
  for (const row of document.querySelectorAll<HTMLElement>('.outline > [data-part]')) {
    const isShown = page?.querySelector(`[data-section="${row.dataset['part']}"]`) !== null;
    row.querySelector('.outline-row > .badge')?.toggleAttribute('hidden', isShown);
  }
}
