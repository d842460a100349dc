// The notice that offers the browser's copy of a form. Nothing is put back unasked, since a draft would save it at once.

import { element } from '../../base/element.island.ts';
import { inLang } from '../../base/i18n.ts';
import { pageLang } from '../background.island.ts';
import { currentValue } from '../unsaved.island.ts';
import { type FormAnswers, type Placement, placements, putBack, unfoldAround } from './answers.island.ts';
import { unsentWords } from './messages.ts';
import { type Copy, removeCopy, writeCopy } from './storage.island.ts';

interface Offer {
  readonly copy: Copy<FormAnswers>;
  /** Absent if the page no longer has it. */
  readonly form: HTMLFormElement | undefined;
  /** Called once the form holds the answers. */
  onRestored(): void;
}

export function showOffer(offer: Offer): void {
  const notice = element('div', {
    class: 'notice unsent',
    role: 'group',
    tabindex: '-1',
    'aria-label': unsentWords.title[pageLang()],
    'data-kind': 'warning',
    'data-copy': offer.copy.id,
  });
  draw(notice, offer);
  const heading = document.querySelector('main > :is(h1, :has(h1))');
  if (offer.form) offer.form.prepend(notice);
  // Above a confirmation, an earlier attempt would read as if this one had failed.
  else if (document.querySelector('main .notice[data-kind=success]'))
    document.querySelector('main')?.append(notice);
  else heading?.after(notice);
  unfoldAround(notice);
}

function isDisputed({ control, merged }: Placement): boolean {
  return control !== undefined && merged === null;
}

function draw(notice: HTMLElement, offer: Offer): void {
  const { copy, form } = offer;
  const w = inLang(unsentWords, pageLang());
  const shown = placements(form, copy.content.answers);
  const replaces = shown.some(isDisputed);
  const canRestore = shown.some((one) => one.control);
  const locale = pageLang() === 'en' ? 'en-GB' : 'fr';
  const timeZone = document.querySelector<HTMLMetaElement>('meta[name=time-zone]')?.content;
  const time = new Date(copy.at).toLocaleString(locale, { dateStyle: 'long', timeStyle: 'short', timeZone });
  const warning = replaces ? w.changed : canRestore ? '' : w.noField;
  const details = element(
    'details',
    {},
    element('summary', {}, w.show),
    element('dl', {}, ...shown.flatMap(lines)),
  );
  details.open = warning !== '';
  const restoring = button(replaces ? w.replace : w.restore, () => restore(notice, offer, shown));
  const discarding = button(w.discard, () => {
    removeCopy(copy);
    notice.remove();
    document.querySelector('main')?.focus({ preventScroll: true });
  });
  notice.replaceChildren(
    element('p', { class: 'notice-title' }, w.title),
    element('p', {}, `${w.copied(time)} ${warning}`),
    copy.content.isSent ? element('p', {}, w.maybeStored) : '',
    details,
    element('p', { class: 'row' }, ...(canRestore ? [restoring] : []), discarding),
  );
}

function button(label: string, onclick: () => void): HTMLElement {
  return Object.assign(
    element('button', { type: 'button', class: 'button', 'data-kind': 'secondary' }, label),
    { onclick },
  );
}

function lines(placement: Placement): HTMLElement[] {
  const { answer, control } = placement;
  const w = inLang(unsentWords, pageLang());
  const textOf = (value: string): string => {
    if (answer.kind === 'box') return value === 'true' ? w.ticked : w.unticked;
    if (!(control instanceof HTMLSelectElement)) return value;
    return [...control.options].find((one) => one.value === value)?.text ?? value;
  };
  const own = [element('dt', {}, answer.label), element('dd', {}, textOf(answer.value))];
  if (!control || !isDisputed(placement)) return own;
  return [...own, element('dt', {}, w.current), element('dd', {}, textOf(currentValue(control)))];
}

function restore(notice: HTMLElement, offer: Offer, shown: readonly Placement[]): void {
  const { copy, form } = offer;
  const latest = placements(form, copy.content.answers);
  const warned = new Set(shown.filter(isDisputed).map((one) => one.answer));
  notice.focus();
  // The form was edited after the notice was drawn.
  if (latest.some((one) => isDisputed(one) && !warned.has(one.answer))) {
    draw(notice, offer);
    return;
  }
  latest.forEach(putBack);
  removeCopy(copy);
  offer.onRestored();
  const answers = latest.filter((one) => !one.control).map((one) => one.answer);
  if (answers.length > 0) {
    const rest = { ...copy, content: { ...copy.content, typingId: copy.id, answers } };
    writeCopy(rest);
    draw(notice, { ...offer, copy: rest });
    return;
  }
  notice.dataset['kind'] = 'info';
  notice.ariaLabel = unsentWords.restored[pageLang()];
  notice.replaceChildren(element('p', {}, notice.ariaLabel));
}
