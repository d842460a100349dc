import type { Target } from '#evidence/public.ts';
import { ok, type Result, refuse } from '#kit/base/result.ts';
import { isPartialDate, type PartialDate } from '#kit/dates/partial-date.ts';
import type { sourceMarks } from '../model/past-step.rules.ts';

/**
 * A date as people know it, from three boxes: nothing is « non connue » (null), a year alone is enough, a day needs its
 * month. Years of four digits: « 15 » could be any.
 */
export function dueFromParts(parts: {
  readonly day: string;
  readonly month: string;
  readonly year: string;
}): Result<PartialDate | null, 'DUE_INVALID'> {
  const [day, month, year] = [parts.day.trim(), parts.month.trim(), parts.year.trim()];
  if (day === '' && month === '' && year === '') return ok(null);
  if (year === '' || (day !== '' && month === '')) return refuse('DUE_INVALID');
  const text = [year, month, day]
    .filter((part) => part !== '')
    .map((part, rank) => (rank === 0 ? part : part.padStart(2, '0')))
    .join('-');
  return isPartialDate(text) ? ok(text) : refuse('DUE_INVALID');
}

export const commitmentKinds = ['cash', 'in_kind', 'result', 'trajectory'] as const;
export const amendmentKinds = ['amount_set', 'due_changed', 'fulfilled', 'note'] as const;

/** A commitment as its first words; the amount and the date may be unknown (null, never 0). */
export interface CommitmentDraft {
  readonly wording: { readonly fr: string; readonly en: string | null };
  readonly owner: string;
  readonly kind: (typeof commitmentKinds)[number];
  readonly amountCents: bigint | null;
  readonly due: PartialDate | null;
  /** A correction keeps the target when this is undefined, and removes it when it is null. */
  readonly target?: Target | null | undefined;
  /** Only a dossier file sets or clears it. */
  readonly importedAsProposed?: boolean;
}

/** What happened to a commitment, dated; the first wording stays. */
export interface Amendment {
  readonly kind: (typeof amendmentKinds)[number];
  readonly at: PartialDate | null;
  readonly amountCents: bigint | null;
  readonly due: PartialDate | null;
  readonly words: { readonly fr: string; readonly en: string | null };
  readonly sourceId?: string | undefined;
  readonly mark?: (typeof sourceMarks)[number] | undefined;
}
