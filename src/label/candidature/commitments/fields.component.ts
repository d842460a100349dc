// What is asked about a commitment. An amount or a date left blank is unknown, never zero.

import type { CitedDeliberation } from '#council/public.ts';
import type { Source, Target } from '#evidence/public.ts';
import type { Cents } from '#kit/base/money.ts';
import type { PartialDate } from '#kit/dates/partial-date.ts';
import { ask } from '#kit/fields/ask.ts';
import type { FormField, Label } from '#kit/fields/form-field.ts';
import { draftCallWords } from '../../call/calls/editor.messages.ts';
import { pastWords } from '../../core/past.messages.ts';
import type { CallIndicator, SourceRef } from '../../model/call-content.rules.ts';
import {
  type Amendment,
  amendmentKinds,
  type CommitmentDraft,
  commitmentKinds,
} from './commitment-form.rules.ts';
import { commitmentWords as w } from './messages.ts';
import { resolutionName } from './resolution.component.tsx';
import { targetField } from './target.component.ts';
import { targetWords } from './target.messages.ts';

/** A date, a month or a year, or null. Whether a blank is allowed may depend on another answer, so the caller checks it. */
export function dateField(
  name: string,
  label: Label,
  { optional = false } = {},
): FormField<PartialDate | null> {
  const date = ask.date(label, { hint: w.dateHint }).codes({ default: 'DUE_INVALID' });
  return (optional ? date.optional() : date.ifBlank(null)).named(name);
}

export function amountField(label: Label, hint?: Label): FormField<Cents | null> {
  return ask.amount(label, { hint, min: 0 }).codes({ default: 'AMOUNT_INVALID' }).optional();
}

/** Posted as `name` and `<name>_en`. */
function wordingField(name: string, french: FormField<string>): FormField<CommitmentDraft['wording']> {
  return ask.group({
    fr: french.named(name),
    en: ask.long(w.wordingEn, { max: 1000 }).optional().named(`${name}_en`),
  });
}

const kindNames = { cash: w.cash, in_kind: w.in_kind, result: w.result, trajectory: w.trajectory };

export const kindField: FormField<CommitmentDraft['kind']> = ask.choice(w.kind, kindNames, {
  among: commitmentKinds,
  width: 'medium',
});

/** A result has no price: an amount there would be added to nothing, and read as money. */
export function hasMisplacedAmount(commitment: Pick<CommitmentDraft, 'kind' | 'amountCents'>): boolean {
  return commitment.amountCents !== null && commitment.kind !== 'cash' && commitment.kind !== 'in_kind';
}

export function commitmentFields(
  indicators: readonly CallIndicator[],
  saved?: Target,
): FormField<CommitmentDraft> {
  return ask
    .group<CommitmentDraft>({
      wording: wordingField(
        'wording',
        ask.long(w.wording, { hint: w.wordingHint, max: 1000 }).codes({ REQUIRED: 'WORDING_REQUIRED' }),
      ),
      owner: ask.text(w.owner, { hint: w.ownerHint, max: 200 }).codes({ REQUIRED: 'OWNER_REQUIRED' }),
      kind: kindField.codes({ default: 'KIND_REQUIRED' }),
      amountCents: amountField(w.amount, w.amountHint).named('amount'),
      due: dateField('due', w.due, { optional: true }),
      ...ask.section(targetWords.title, { target: targetField(indicators, saved) }, { folded: true }),
    })
    .check((draft) => hasMisplacedAmount(draft) && { field: 'amountCents', code: 'AMOUNT_NOT_FOR_KIND' });
}

/** The id of one of the territory's sources, or of one of `votes`. */
export function sourceIdField(
  sources: readonly Source[],
  look: { readonly hint?: Label; readonly prompt?: Label } = {},
  votes: readonly CitedDeliberation[] = [],
): FormField<string> {
  const names = sources.map(
    ({ id, publisher, title }) =>
      [id, { fr: `${publisher}, ${title.fr}`, en: `${publisher}, ${title.en}` }] as const,
  );
  const resolutions = votes.map(
    (vote) => [vote.id, { fr: resolutionName(vote, 'fr'), en: resolutionName(vote, 'en') }] as const,
  );
  return ask.choice(pastWords.source, Object.fromEntries<Label>([...resolutions, ...names]), look);
}

/** How well a source establishes a fact. */
export function markField(look: { readonly prompt?: false } = {}): FormField<SourceRef['mark']> {
  const m = draftCallWords;
  return ask.choice(m.mark, { S: m.markS, P: m.markP, I: m.markI, '?': m['mark?'] }, look);
}

/** An amount now known, another date, the fulfilment, or a note. */
export function amendmentFields(
  sources: readonly Source[],
  votes: readonly CitedDeliberation[] = [],
): FormField<Amendment> {
  const names = {
    amount_set: w.amount_set,
    due_changed: w.due_changed,
    fulfilled: w.fulfilled,
    note: w.note,
  };
  return (
    ask
      .group<Amendment>({
        kind: ask
          .choice(w.what, names, { among: amendmentKinds, width: 'medium' })
          .codes({ default: 'WHAT_REQUIRED' })
          .named('what'),
        at: dateField('at', w.at),
        words: wordingField('words', ask.long(w.words, { max: 1000 }).codes({ REQUIRED: 'WORDS_REQUIRED' })),
        amountCents: amountField(w.amount).named('amount'),
        due: dateField('due', w.newDue, { optional: true }),
        sourceId: sourceIdField(sources, { hint: w.sourceHint, prompt: w.noSource }, votes)
          .codes({ default: 'SOURCE_UNKNOWN' })
          .or(undefined)
          .named('source'),
        mark: markField({ prompt: false }).ifBlank(undefined),
      })
      // An amount or a fulfilment without a date could not be put in order; a note may have none.
      .check(({ kind, at }) => at === null && kind !== 'note' && { field: 'at', code: 'AT_REQUIRED' })
      .check(({ kind, amountCents }) =>
        kind === 'amount_set'
          ? amountCents === null && { field: 'amountCents', code: 'AMOUNT_REQUIRED' }
          : amountCents !== null && { field: 'kind', code: 'AMOUNT_OR_OTHER' },
      )
      .check(({ kind, due }) =>
        kind === 'due_changed'
          ? due === null && { field: 'due', code: 'DUE_REQUIRED' }
          : due !== null && { field: 'kind', code: 'DUE_OR_OTHER' },
      )
  );
}
