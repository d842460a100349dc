import { inLang, type Lang, type Said } from '#kit/base/i18n.ts';
import { type ActionContext, actionContextOf } from '#kit/context/action-context.ts';
import { may, type Viewer } from '#kit/context/viewer.ts';
import type { PartialDate } from '#kit/dates/partial-date.ts';
import { ask } from '#kit/fields/ask.ts';
import type { FormField } from '#kit/fields/form-field.ts';
import type { Sent } from '#kit/forms/act-screens.tsx';
import type { Question } from '#kit/forms/questions.tsx';
import type { Visit } from '#kit/http/visit.ts';
import { withMandate } from '#kit/http/with-mandate.ts';
import { type PlaceAbroad, placeSaid, readPlaceAbroad } from '#label/public.ts';
import { outreachPermissions, writes } from './access.rules.ts';
import { type Source, type Tie, tieKey } from './fields.rules.ts';
import { refusals, words } from './messages.ts';

export const placeField: FormField<PlaceAbroad> = ask
  .text(words.place, { hint: words.placeHint })
  .parse(readPlaceAbroad, 'PLACE_INVALID', placeSaid);

/** A year, a month or a day. With `past`, one that has begun. */
export function partialDateField(label: Said, options: { past?: boolean } = {}): FormField<PartialDate> {
  return ask.date(label, { ...options, hint: refusals.DATE_INVALID });
}

export function sourceQuestions(lang: Lang): Question[] {
  const w = inLang(words, lang);
  return [
    { kind: 'text', name: 'source', label: w.source, hint: w.sourceHint },
    { kind: 'text', name: 'url', label: w.url, optional: true },
  ];
}

export function placeQuestion(lang: Lang): Question {
  return { kind: 'text', name: 'place', label: words.place[lang], hint: words.placeHint[lang] };
}

export function tieQuestion(ties: readonly Tie[], lang: Lang): Question {
  const w = inLang(words, lang);
  const choices = ties.map((one) => ({
    value: tieKey(one),
    label: `${one.owner ? w.ownFunds(one.owner.name) : (one.title?.[lang] ?? w.untied)}${one.standing === 'rehearsal' ? ` — ${w.rehearsal}` : ''}`,
  }));
  return { kind: 'choice', name: 'tie', label: w.tie, choices };
}

export function partialDateQuestion(name: string, label: Said, lang: Lang): Question {
  return { kind: 'date', name, label: label[lang], hint: refusals.DATE_INVALID[lang] };
}

/** Acts under the mandate that may write for the funding chosen in the form. */
export function handForTie(visit: Visit, ties: readonly Tie[], { form }: Pick<Sent, 'form'>): ActionContext {
  const { call, owner } = ties.find((one) => tieKey(one) === form.text('tie')) ?? {};
  const fits = (viewer: Viewer): boolean =>
    owner
      ? may(viewer, outreachPermissions, 'mission.own', owner.id)
      : writes({ ...actionContextOf(visit), viewer }, call);
  return actionContextOf(withMandate(visit, fits));
}

export function sourceFields({ name, url }: Source): Record<string, string> {
  return { source: name, url: url ?? '' };
}
