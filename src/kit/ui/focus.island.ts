// Turbo draws a page without loading it, so the browser neither says its title nor resets the focus. This does both.
import { announce } from './announce.island.ts';
import { focusNearestPart, startKeepingPlace, takeNewResult } from './live-focus.island.ts';

/** On a link, a form or an ancestor: the page that it draws at the same path leaves the focus where it was. */
const keepsFocus = '[data-keep-focus]';

/** The link or form that asked for what is about to be drawn. */
interface Cause {
  readonly keepsFocus: boolean;
  readonly isPost: boolean;
  readonly control: Element | null;
  /** From a form's `data-outcome`: the id of what takes the form's place, and then the focus. */
  readonly outcomeId: string | undefined;
}

let cause: Cause | null = null;
let isVisiting = false;
let shown = { body: document.body, path: location.pathname, title: document.title };
let focusedBefore: Element | null = null;
let wasInKeptPart = false;

export function startFocus(): void {
  startKeepingPlace();
  document.addEventListener('turbo:click', (event) => {
    if (!followsInPage(event)) cause = causeOf(event.target, null);
  });
  document.addEventListener('turbo:submit-start', () => {
    isVisiting = false;
  });
  // Not at the start: a live page's refresh may still be drawn while the form is on its way.
  document.addEventListener('turbo:before-fetch-response', ({ target }) => {
    if (target instanceof HTMLFormElement) cause = causeOf(target, submitters.get(target) ?? null);
  });
  document.addEventListener('submit', noteSubmitter, true);
  document.addEventListener('turbo:visit', () => {
    isVisiting = true;
  });
  for (const name of ['turbo:before-render', 'turbo:before-frame-render'])
    document.addEventListener(name, noteFocus);
  // A refused form is drawn without a visit.
  document.addEventListener('turbo:render', () => isVisiting || afterPage());
  document.addEventListener('turbo:load', showFoldedAnchor);
  document.addEventListener('turbo:load', afterPage);
  document.addEventListener('turbo:frame-render', ({ target }) => {
    if (target instanceof HTMLElement) afterFrame(target);
  });
}

/** Turbo would fetch the page again for a link to one of its parts, and a refused form would lose what was typed. */
function followsInPage(event: Event): boolean {
  const href = event.target instanceof Element ? event.target.getAttribute('href') : null;
  if (!href?.startsWith('#')) return false;
  event.preventDefault();
  (event as CustomEvent<{ originalEvent: Event }>).detail.originalEvent.preventDefault();
  history.replaceState(history.state, '', href);
  const target = anchorTarget();
  unfold(target);
  target?.scrollIntoView();
  moveTo(target);
  return true;
}

/** Opens the folds around an element, and tells whether one was closed. */
function unfold(target: HTMLElement | null): boolean {
  const fold = target?.closest<HTMLDetailsElement>('details:not([open])');
  if (!fold) return false;
  fold.open = true;
  unfold(fold);
  return true;
}

/** Turbo cannot scroll to an anchor in a closed fold. */
function showFoldedAnchor(): void {
  const target = anchorTarget();
  if (unfold(target)) target?.scrollIntoView();
}

const submitters = new WeakMap<EventTarget, Element | null>();

function noteSubmitter({ target, submitter }: SubmitEvent): void {
  if (target) submitters.set(target, document.activeElement === submitter ? submitter : null);
}

function causeOf(source: EventTarget | null, control: Element | null): Cause {
  return {
    keepsFocus: source instanceof Element && (control ?? source).closest(keepsFocus) !== null,
    isPost: source instanceof HTMLFormElement && source.getAttribute('method') === 'post',
    control,
    outcomeId: source instanceof HTMLFormElement ? source.dataset['outcome'] : undefined,
  };
}

function noteFocus(): void {
  // A preview from Turbo's cache has already dropped it.
  if (document.activeElement === document.body && focusedBefore) return;
  focusedBefore = document.activeElement;
  wasInKeptPart = Boolean(focusedBefore?.closest(keepsFocus));
}

function afterPage(): void {
  const [asked, before] = [cause, shown];
  cause = null;
  isVisiting = false;
  shown = { body: document.body, path: location.pathname, title: document.title };
  const isRedrawn = before.body !== shown.body;
  const isSamePath = before.path === shown.path;
  const outcome = takeOutcome(document.body);
  const confirmation = takeConfirmation();
  const staysInPlace = isSamePath && (asked ? asked.keepsFocus : wasInKeptPart);
  // On a live desk one act follows another, so the focus stays among its buttons.
  const isDeskAct = asked?.isPost === true && !isRedrawn && 'live' in document.body.dataset;
  const nextItem = document.querySelector<HTMLElement>('.notice [data-focus-on]');
  const receipt = asked?.outcomeId ? document.getElementById(asked.outcomeId) : null;
  const said: (string | undefined)[] = [];
  if (outcome && nextItem && outcome.role !== 'alert') moveToNextItem(nextItem);
  else if (receipt && outcome?.role !== 'alert') {
    moveTo(receipt);
    // Orca often gives a part that has just appeared its role, without its name.
    said.push(...[...receipt.querySelectorAll('p')].map((one) => one.textContent.trim()));
    said.push(...partsSaidOnArrival());
  } else if (outcome && (outcome.role === 'alert' || !(staysInPlace || isDeskAct))) {
    outcome.focus();
    if (before.title !== shown.title) said.push(shown.title);
    if (outcome.role !== 'alert') said.push(...partsSaidOnArrival());
  } else if (staysInPlace || isDeskAct) {
    if (asked || isRedrawn) restoreFocus(asked?.control ?? focusedBefore, isRedrawn);
    said.push(outcome?.textContent ?? confirmation);
  } else if (asked || isRedrawn) {
    moveTo(anchorTarget() ?? document.querySelector('h1') ?? document.querySelector('main'));
    said.push(shown.title, confirmation, ...partsSaidOnArrival());
  }
  if ('live' in document.body.dataset) {
    if (isDeskAct || (focusedBefore && focusedBefore !== document.body)) focusNearestPart();
    said.push(takeNewResult());
  }
  const text = said.filter(Boolean).join('. ').replaceAll('.. ', '. ');
  if (text !== '') announce(text);
  forgetFocus();
}

/** What the focus would pass over, such as a count of results, or an instruction above the heading. */
function partsSaidOnArrival(): string[] {
  // biome-ignore lint/performance/useDomNodeTextContent: what a style hides is not said.
  return [...document.querySelectorAll<HTMLElement>('[data-announced]')].map((one) => one.innerText);
}

/** A confirmation may name the item that opened next, with its heading's id. The focus goes there, and the whole paragraph is said. */
function moveToNextItem(mention: HTMLElement): void {
  moveTo(document.getElementById(mention.dataset['focusOn'] ?? ''));
  announce(mention.closest('p')?.textContent ?? '');
  // It would be wrong once another item is open.
  mention.remove();
}

/** A frame that loads by itself has no cause, and leaves the focus alone. */
function afterFrame(frame: HTMLElement): void {
  const asked = cause;
  if (!asked || isVisiting) return;
  cause = null;
  const outcome = takeOutcome(frame);
  if (outcome && (outcome.role === 'alert' || !asked.keepsFocus)) outcome.focus();
  else if (asked.keepsFocus) restoreFocus(asked.control ?? focusedBefore, true);
  else moveTo(frame.querySelector<HTMLElement>('h1, h2, h3') ?? frame);
  if (outcome && asked.keepsFocus) announce(outcome.textContent);
  forgetFocus();
}

function forgetFocus(): void {
  focusedBefore = null;
  wasInKeptPart = false;
}

/** The confirmation or the errors of a form. They take the focus once, not again after the Back button. */
function takeOutcome(part: HTMLElement): HTMLElement | null {
  const outcome = part.querySelector<HTMLElement>(':is(.notice, .error-summary)[autofocus]');
  outcome?.removeAttribute('autofocus');
  return outcome;
}

function takeConfirmation(): string | undefined {
  const { confirmation } = document.body.dataset;
  delete document.body.dataset['confirmation'];
  return confirmation;
}

function anchorTarget(): HTMLElement | null {
  const id = location.hash.slice(1);
  try {
    return document.getElementById(id) ?? document.getElementById(decodeURIComponent(id));
  } catch {
    return null;
  }
}

/** Turbo has already scrolled, to the anchor or to where the reader was. */
function moveTo(target: HTMLElement | null): void {
  if (!target) return;
  if (target.tabIndex < 0) target.tabIndex = -1;
  target.focus({ preventScroll: true });
}

/** Back to the same control, or in a page drawn anew to its copy, or else to the heading. */
function restoreFocus(control: Element | null, isRedrawn: boolean): void {
  if (document.activeElement !== document.body) return;
  const same = control?.isConnected ? control : isRedrawn && control && copyOf(control);
  if (same instanceof HTMLElement) same.focus({ preventScroll: true });
  if (isRedrawn && document.activeElement === document.body) moveTo(document.querySelector('h1'));
}

function copyOf(control: Element): Element | undefined {
  if (control.id) return document.getElementById(control.id) ?? undefined;
  const describe = (one: Element): string =>
    JSON.stringify([
      one.getAttribute('name'),
      one.matches('[type=checkbox], [type=radio]') && one.getAttribute('value'),
      one.textContent,
    ]);
  const wanted = describe(control);
  return [...document.querySelectorAll(`main ${control.localName}`)].find((one) => describe(one) === wanted);
}
