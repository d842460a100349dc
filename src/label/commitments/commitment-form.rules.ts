import { z } from 'zod';
import { readAmount } from '#kit/base/money.ts';
import { ok, type Result, refuse } from '#kit/base/result.ts';
import { isPartialDate, type PartialDate } from '#kit/dates/partial-date.ts';
import { sourceMarks } from '../model/past-step.rules.ts';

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

const text = (most: number) => z.string().trim().max(most, 'TOO_LONG').prefault('');

/** A commitment as its first words; the amount and the date may be unknown (null, never 0). */
export interface CommitmentDraft {
  readonly wording: { readonly fr: string; readonly en: string | null };
  readonly owner: string;
  readonly kind: (typeof commitmentKinds)[number];
  readonly amountCents: bigint | null;
  readonly due: PartialDate | null;
}

/** The fields of a date: `due`, which the pages send, and `due_day`, `due_month` and `due_year`, which programs may send instead. */
export function dateFields(name: string): Record<string, ReturnType<typeof text>> {
  return {
    [name]: text(100),
    [`${name}_day`]: text(2),
    [`${name}_month`]: text(2),
    [`${name}_year`]: text(4),
  };
}

export function dateOf(
  typed: Readonly<Record<string, unknown>>,
  name: string,
): Result<PartialDate | null, 'DUE_INVALID'> {
  const field = (suffix: string): string => String(typed[name + suffix] ?? '');
  const parts = dueFromParts({ day: field('_day'), month: field('_month'), year: field('_year') });
  const whole = field('');
  if (whole === '' || !parts.ok || parts.value !== null) return parts;
  return isPartialDate(whole) ? ok(whole) : refuse('DUE_INVALID');
}

/** Reads a new commitment. Messages are codes of `commitmentRefusals`; every fault at once. */
export const commitmentForm = z
  .object({
    wording: text(1000).refine((words) => words !== '', 'WORDING_REQUIRED'),
    wording_en: text(1000),
    owner: text(200).refine((name) => name !== '', 'OWNER_REQUIRED'),
    kind: z.enum(['', ...commitmentKinds], { error: 'KIND_REQUIRED' }).prefault(''),
    amount: text(40),
    ...dateFields('due'),
  })
  .superRefine((typed, check) => {
    const fault = (field: string, message: string) =>
      check.addIssue({ code: 'custom', path: [field], message });
    if (typed.kind === '') fault('kind', 'KIND_REQUIRED');
    if (!readAmount(typed.amount).ok) fault('amount', 'AMOUNT_INVALID');
    // A result has no price: an amount there would be added to nothing, and read as money.
    else if (typed.amount !== '' && (typed.kind === 'result' || typed.kind === 'trajectory'))
      fault('amount', 'AMOUNT_NOT_FOR_KIND');
    if (!dateOf(typed, 'due').ok) fault('due', 'DUE_INVALID');
  })
  .transform((typed): CommitmentDraft => {
    const [amount, due] = [readAmount(typed.amount), dateOf(typed, 'due')];
    return {
      wording: { fr: typed.wording, en: typed.wording_en === '' ? null : typed.wording_en },
      owner: typed.owner,
      kind: typed.kind === '' ? 'result' : typed.kind,
      amountCents: amount.ok ? amount.value : null,
      due: due.ok ? due.value : null,
    };
  });

/** What happened to a commitment, dated; the first wording stays. */
export interface Amendment {
  readonly kind: (typeof amendmentKinds)[number];
  readonly at: PartialDate | null;
  readonly amountCents: bigint | null;
  readonly due: PartialDate | null;
  readonly words: { readonly fr: string; readonly en: string | null };
  readonly sourceId?: string;
  readonly mark?: (typeof sourceMarks)[number];
}

/** Reads an amendment: an amount now known, another date, the fulfilment, or a note. */
export const amendmentForm = z
  .object({
    what: z.enum(['', ...amendmentKinds], { error: 'WHAT_REQUIRED' }).prefault(''),
    words: text(1000).refine((words) => words !== '', 'WORDS_REQUIRED'),
    words_en: text(1000),
    source: text(40),
    mark: z.enum(sourceMarks, { error: 'CHOICE_UNKNOWN' }).optional(),
    amount: text(40),
    ...dateFields('at'),
    ...dateFields('due'),
  })
  .superRefine((typed, check) => {
    const fault = (field: string, message: string) =>
      check.addIssue({ code: 'custom', path: [field], message });
    const [at, due, amount] = [dateOf(typed, 'at'), dateOf(typed, 'due'), readAmount(typed.amount)];
    if (typed.what === '') fault('what', 'WHAT_REQUIRED');
    if (!at.ok) fault('at', 'DUE_INVALID');
    // An amount or a fulfilment without a date could not be put in order; a note may have none.
    else if (at.value === null && typed.what !== 'note') fault('at', 'AT_REQUIRED');
    if (!amount.ok) fault('amount', 'AMOUNT_INVALID');
    else if (typed.what === 'amount_set' && amount.value === null) fault('amount', 'AMOUNT_REQUIRED');
    else if (typed.what !== 'amount_set' && amount.value !== null) fault('what', 'AMOUNT_OR_OTHER');
    if (!due.ok) fault('due', 'DUE_INVALID');
    else if (typed.what === 'due_changed' && due.value === null) fault('due', 'DUE_REQUIRED');
    else if (typed.what !== 'due_changed' && due.value !== null) fault('what', 'DUE_OR_OTHER');
  })
  .transform((typed): Amendment => {
    const [at, due, amount] = [dateOf(typed, 'at'), dateOf(typed, 'due'), readAmount(typed.amount)];
    return {
      kind: typed.what === '' ? 'note' : typed.what,
      at: at.ok ? at.value : null,
      amountCents: amount.ok ? amount.value : null,
      due: due.ok ? due.value : null,
      words: { fr: typed.words, en: typed.words_en === '' ? null : typed.words_en },
      ...(typed.source !== '' && { sourceId: typed.source }),
      ...(typed.mark && { mark: typed.mark }),
    };
  });
