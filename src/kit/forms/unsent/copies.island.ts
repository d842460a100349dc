// Copies a form's unsaved answers into the browser until the server has stored them. See docs/reference/forms.md.

import { parseTyping, settledCookie, typingField } from '../../http/unsent/names.ts';
import { formOf, isGuarded, isReleased } from '../unsaved.island.ts';
import { changedAnswers, type FormAnswers, formKey, pageKey, placements } from './answers.island.ts';
import { showOffer } from './offer.island.ts';
import {
  type Copy,
  formAuthor,
  randomId,
  readCopies,
  removeCopiesOf,
  removeCopy,
  signedInAuthor,
  signOutForm,
  typingInput,
  writeCopy,
} from './storage.island.ts';

const pauseMs = 300;

/** One form on screen. Each has its own copy, so that two tabs never replace each other's. */
interface Filling {
  readonly id: string;
  readonly author: string;
  readonly page: string;
  readonly bases: ReadonlyMap<string, string>;
  typingId: string;
  isSent: boolean;
}

const fillings = new WeakMap<HTMLFormElement, Filling>();
const pending = new Set<HTMLFormElement>();

export function startCopies(): void {
  for (const name of ['input', 'change']) document.addEventListener(name, noteTyping);
  // After the scripts that may hold the form back, and before Turbo reads it.
  document.addEventListener('submit', noteSubmission, true);
  for (const name of ['visibilitychange', 'turbo:before-render'])
    document.addEventListener(name, copyPending);
  addEventListener('pagehide', copyPending);
  for (const name of ['turbo:load', 'turbo:render', 'turbo:frame-render'])
    document.addEventListener(name, offerCopies);
  // Turbo's copy of a page loses the listeners of its buttons.
  document.addEventListener('turbo:before-cache', () => {
    for (const notice of document.querySelectorAll('[data-copy]')) notice.remove();
  });
}

function isSettled(typingId: string): boolean {
  return document.cookie
    .split('; ')
    .some((one) => one.startsWith(`${settledCookie}=`) && one.includes(typingId));
}

function typingIdOf(form: HTMLFormElement): string {
  return parseTyping(typingInput(form)?.value).id;
}

function fillingOf(form: HTMLFormElement): Filling {
  const known = fillings.get(form);
  if (known && !isSettled(known.typingId)) return known;
  const drawnId = typingIdOf(form);
  const filling: Filling = {
    id: randomId(),
    author: formAuthor(form),
    page: pageKey(),
    bases: new Map(),
    typingId: drawnId === '' || isSettled(drawnId) ? randomId() : drawnId,
    isSent: false,
  };
  fillings.set(form, filling);
  return filling;
}

function noteTyping(event: Event): void {
  const form = formOf(event);
  if (!form?.matches('[method=post]')) return;
  fillingOf(form);
  if (pending.size === 0) setTimeout(copyPending, pauseMs);
  pending.add(form);
}

function copyPending(): void {
  for (const form of pending) if (!isReleased(form)) updateCopy(form);
  pending.clear();
}

function noteSubmission({ target }: Event): void {
  const form = target as HTMLFormElement;
  if (form.matches(signOutForm)) {
    pending.clear();
    removeCopiesOf(signedInAuthor());
  }
  if (!fillings.has(form)) return;
  fillingOf(form).isSent = true;
  updateCopy(form);
}

/** Writes what the form holds and the server does not, or deletes the copy if there is nothing. */
export function updateCopy(form: HTMLFormElement): void {
  pending.delete(form);
  if (!fillings.has(form)) return;
  const { id, author, page, bases, typingId, isSent } = fillingOf(form);
  const answers = changedAnswers(form, bases);
  const hasText = answers.some((one) => one.kind === 'text');
  // The choices made on a live page may be a secret ballot.
  const isWorthKeeping = isGuarded(form)
    ? hasText || !('live' in document.body.dataset)
    : hasText && isSent && author !== '';
  if (answers.length === 0 || !isWorthKeeping) {
    removeCopy({ id, author });
    return;
  }
  const input = typingInput(form) ?? form.appendChild(document.createElement('input'));
  Object.assign(input, { type: 'hidden', name: typingField, value: `${author}.${typingId}` });
  writeCopy<FormAnswers>({
    id,
    author,
    kind: 'form',
    content: { form: formKey(form), page, typingId, answers, isSent },
  });
}

/** Its author agreed to leave. The copy stays if they had tried to save it, and could not. */
export function abandonCopy(form: HTMLFormElement): void {
  const filling = fillings.get(form);
  if (filling?.isSent || 'autosave' in form.dataset || !navigator.onLine) updateCopy(form);
  else if (filling) removeCopy(filling);
}

/** The form already shows these answers, and goes on with their copy. */
function adopt(form: HTMLFormElement, { id, author, content }: Copy<FormAnswers>): void {
  const bases = new Map(content.answers.map(({ key, base }) => [key, base]));
  fillings.set(form, { id, author, bases, page: content.page, typingId: content.typingId, isSent: false });
  updateCopy(form);
}

function offerCopies(): void {
  if (document.documentElement.hasAttribute('data-turbo-preview')) return;
  copyPending();
  const forms = [...document.querySelectorAll<HTMLFormElement>('form[method=post]')];
  for (const copy of readCopies<FormAnswers>('form')) {
    if (isSettled(copy.content.typingId)) removeCopy(copy);
    else
      offerCopy(
        copy,
        forms.filter((form) => formAuthor(form) === copy.author),
      );
  }
}

function offerCopy(copy: Copy<FormAnswers>, ownForms: readonly HTMLFormElement[]): void {
  const { typingId, answers, page } = copy.content;
  if (document.querySelector(`[data-copy="${copy.id}"]`)) return;
  const alike = ownForms.filter((one) => formKey(one) === copy.content.form);
  const form = alike.find((one) => placements(one, answers).some(({ control }) => control)) ?? alike[0];
  const isHeld = placements(form, answers).length === 0;
  const isReceived = ownForms.some(
    (one) => typingIdOf(one) === typingId && typingInput(one)?.hasAttribute('data-received'),
  );
  if (form && isHeld && typingIdOf(form) === typingId) adopt(form, copy);
  if (isReceived || (form && isHeld && fillings.get(form)?.id === copy.id)) return;
  if (isHeld) {
    if (form && !fillings.has(form) && !('unsaved' in form.dataset)) removeCopy(copy);
    return;
  }
  if (!form && (ownForms.length === 0 || page !== pageKey())) return;
  // A form that was drawn again in place has lost these answers: what is typed next gets a copy of its own.
  if (form && fillings.get(form)?.id === copy.id) fillings.delete(form);
  const onRestored = (): void => {
    if (!form) return;
    // Saving it then also ends the post that the server may be keeping.
    if (typingIdOf(form) === '') fillingOf(form).typingId = typingId;
    fillingOf(form).isSent ||= copy.content.isSent;
    updateCopy(form);
  };
  showOffer({ copy, form, onRestored });
}
