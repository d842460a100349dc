import { inLang, type Said } from '#kit/base/i18n.ts';
import { actionContextOf } from '#kit/context/action-context.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { may, type Viewer } from '#kit/context/viewer.ts';
import type { PartialDate } from '#kit/dates/partial-date.ts';
import { ask } from '#kit/fields/ask.ts';
import type { FormField } from '#kit/fields/form-field.ts';
import type { ActScreens } from '#kit/forms/act-screens.tsx';
import type { Visit } from '#kit/http/visit.ts';
import { withMandate } from '#kit/http/with-mandate.ts';
import { type PlaceAbroad, placeSaid, readPlaceAbroad } from '#label/public.ts';
import { outreachPermissions, writes } from './access.rules.ts';
import { refusals, words } from './messages.ts';
import type { Tie } from './model.rules.ts';

export const placeField: FormField<PlaceAbroad> = ask
  .text(words.place, { hint: words.placeHint })
  .parse(readPlaceAbroad, 'PLACE_INVALID', placeSaid);

/** A year, a month or a day. With `past`, one that has begun. */
export function partialDateField(label: Said, options: { past?: boolean } = {}): FormField<PartialDate> {
  return ask.date(label, { ...options, hint: refusals.DATE_INVALID });
}

export function tieField(ties: readonly Tie[]): FormField<Tie> {
  return ask.one(words.tie, ties, ({ id, title, standing, owner }, lang) => {
    const w = inLang(words, lang);
    const name = title?.[lang] ?? (owner ? w.ownFunds(owner.name) : w.untied);
    return {
      value: id ?? owner?.id ?? standing,
      label: standing === 'rehearsal' ? `${name} — ${w.rehearsal}` : name,
    };
  });
}

/** The context of the mandate that may write for this funding. */
export function ctxForTie(visit: Visit, { call, owner, holderId = owner?.id }: Tie): Ctx {
  const fits = (viewer: Viewer): boolean =>
    holderId
      ? may(viewer, outreachPermissions, 'mission.hold', holderId)
      : writes({ ...actionContextOf(visit), viewer }, call);
  return withMandate(visit, fits).ctx;
}

/** Several forms without files at one path, chosen by a parameter of the address. Each posts to an address that keeps it. */
export function byParameter(
  name: string,
  forms: Readonly<Record<string, ActScreens>>,
  usual: ActScreens,
): ActScreens {
  const byValue = new Map(Object.entries(forms));
  const asked = ({ url }: Visit): ActScreens => byValue.get(url.searchParams.get(name) ?? '') ?? usual;
  return {
    upload: false,
    show: (visit) => asked(visit).show(visit),
    post: (visit) => asked(visit).post(visit),
  };
}

/** Asked beside a text whose French changed after it was translated. */
export function englishCheckField(isOutdated: boolean): FormField<boolean> {
  return ask.tick(words.englishStillRight, { hint: words.frenchChanged }).ifBlank(false).askedIf(isOutdated);
}
