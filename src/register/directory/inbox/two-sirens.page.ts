// The question that the inbox asks about a likely duplicate with two SIRENs, for one item or for a selection.
import { inLang, type Lang } from '#kit/base/i18n.ts';
import { formatSiren } from '#kit/base/siren.ts';
import { ask } from '#kit/fields/ask.ts';
import { formContent } from '#kit/fields/field-form.ts';
import type { FormField } from '#kit/fields/form-field.ts';
import type { FormContent } from '#kit/forms/form-spec.ts';
import { purchaseWords } from '#register/actors/duplicates/merge.messages.ts';
import { type DuplicateActor, hasTwoSirens } from '#register/actors/model/pair.rules.ts';

/** The likely buyer, or the profile to keep, comes first. */
export type Sides = readonly [DuplicateActor, DuplicateActor];

export interface SirensAnswer {
  readonly is: 'purchase' | 'same';
  readonly sides: Sides;
}

/** Null without an answer, as for a pair that does not have two SIRENs. */
export function sirensField([a, b]: Sides, lang: Lang): FormField<SirensAnswer | null> {
  const w = inLang(purchaseWords, lang);
  const nameOf = ({ name, siren }: DuplicateActor): string =>
    a.name === b.name ? `${name} (${formatSiren(siren ?? '')})` : name;
  const answers = (['purchase', 'same'] as const).flatMap((is): SirensAnswer[] => [
    { is, sides: [a, b] },
    { is, sides: [b, a] },
  ]);
  return ask
    .one(
      w.question(nameOf(a), nameOf(b)),
      answers,
      ({ is, sides: [first, second] }) => ({
        value: `${is}.${first.slug}`,
        label: is === 'purchase' ? w.bought(nameOf(first), nameOf(second)) : w.sameKeeping(nameOf(first)),
      }),
      { kind: 'radio' },
    )
    .ifBlank(null)
    .named(['sirens', ...[a.slug, b.slug].sort()].join('.'));
}

/** A question for each of these pairs that has two SIRENs. A purchase is the suggested answer. */
export function sirensQuestions(pairs: readonly Sides[], lang: Lang): FormContent {
  const asked = pairs.filter(([a, b]) => hasTwoSirens(a, b));
  const values = asked.map((sides): SirensAnswer => ({ is: 'purchase', sides }));
  return formContent(
    ask.each(asked, (sides) => sirensField(sides, lang)),
    { values },
    lang,
  );
}
