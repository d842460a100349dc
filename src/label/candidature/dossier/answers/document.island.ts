// In a dossier's document, opens a question's editor in place and adds an offered block to its text.
import { visit } from '@hotwired/turbo';
import { announce } from '#kit/ui/announce.island.ts';

const questionPart = '.dossier-question';

/** By frame, the text of the paragraph that was clicked, where the cursor goes. */
const clickedTexts = new WeakMap<Element, string | undefined>();

export function startDossierDocument(): void {
  document.addEventListener('click', (event) => {
    if (!(event.target instanceof Element)) return;
    const offer = event.target.closest<HTMLElement>('.answer-offers [data-line]');
    if (offer) addBlock(event, offer);
    else if (event.target.closest('.closed-answer')) openEditor(event, event.target);
  });
  document.addEventListener('turbo:frame-load', ({ target }) => {
    if (target instanceof Element && clickedTexts.has(target)) focusEditor(target);
  });
  // Such as the sign-in page, after the session has ended.
  document.addEventListener('turbo:frame-missing', (event) => {
    const address = addressOf(event.target);
    if (!address) return;
    event.preventDefault();
    visit(address, { action: 'advance' });
  });
  document.addEventListener('focusin', followFocus);
  document.addEventListener('input', ({ target }) => {
    const link = outlineLinkOf(target);
    if (link?.dataset['state'] !== 'to-do') return;
    link.dataset['state'] = 'in-progress';
    link.querySelector('.visually-hidden')?.remove();
  });
  document.addEventListener('turbo:load', showOpenQuestion);
}

function addressOf(target: EventTarget | null): string | undefined {
  return target instanceof Element
    ? target.closest<HTMLElement>(questionPart)?.dataset['address']
    : undefined;
}

/** For an element of a question's editor. */
function outlineLinkOf(target: EventTarget | null): HTMLElement | null {
  const part = target instanceof Element ? target.closest('.answer-editor')?.closest(questionPart) : null;
  const id = part?.getAttribute('aria-labelledby');
  return id ? document.querySelector(`.dossier-outline a[href="#${CSS.escape(id)}"]`) : null;
}

/** A reload, or a sign-in, then comes back to the question that was being written. */
function followFocus({ target }: Event): void {
  const [link, address] = [outlineLinkOf(target), addressOf(target)];
  if (!link || address === location.pathname) return;
  history.replaceState(history.state, '', address);
  document.querySelector('.dossier-outline [aria-current]')?.removeAttribute('aria-current');
  link.ariaCurrent = 'location';
}

function openEditor(event: Event, clicked: Element): void {
  const isReading = clicked.closest('a, summary') || getSelection()?.isCollapsed === false;
  const [frame, address] = [clicked.closest('turbo-frame'), addressOf(clicked)];
  if (!frame || !address || (isReading && !clicked.closest('button'))) return;
  event.preventDefault();
  clickedTexts.set(frame, clicked.closest('p, li, td')?.textContent.trim());
  // After a failure, Turbo would not fetch the same address again.
  frame.removeAttribute('src');
  frame.setAttribute('src', address);
}

function focusEditor(frame: Element): void {
  // Turbo must not load it again over what is typed.
  frame.removeAttribute('src');
  const editor = frame.querySelector<HTMLElement>('.editor-text') ?? frame.querySelector('textarea');
  editor?.focus();
  const paragraph = [...(editor?.querySelectorAll('p') ?? [])].find(
    (one) => one.textContent.trim() === clickedTexts.get(frame),
  );
  if (paragraph) getSelection()?.collapse(paragraph, paragraph.childNodes.length);
}

function addBlock(event: Event, offer: HTMLElement): void {
  const form = offer.closest('form');
  const field = form?.querySelector<HTMLTextAreaElement>('textarea[name=text]');
  if (!field) return;
  event.preventDefault();
  field.value = [field.value.trimEnd(), offer.dataset['line']].filter(Boolean).join('\n\n');
  field.dispatchEvent(new Event('input', { bubbles: true }));
  announce(offer.textContent);
  (form?.querySelector<HTMLElement>('.editor-text') ?? field).focus({ preventScroll: true });
  offer.remove();
}

/** Turbo draws a page from its top, and drops the anchor of a form's redirection. */
function showOpenQuestion(): void {
  const heading = document.querySelector<HTMLElement>(`${questionPart} > h3[autofocus]`);
  if (!heading || location.hash !== '' || document.querySelector('main .error-summary')) return;
  const focused = document.activeElement;
  if (focused !== heading && heading.parentElement?.contains(focused)) return;
  if (focused?.matches('.notice')) announce(focused.textContent);
  heading.scrollIntoView();
  heading.focus({ preventScroll: true });
}
