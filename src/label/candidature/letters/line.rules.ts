// A request for a letter may name a funding line of the plan. The letter then answers that line, and adds no other.
import type { Commitment } from '#evidence/public.ts';
import type { PartialDate } from '#kit/dates/partial-date.ts';
import type { LetterContent, LetterPromise } from './letter.rules.ts';

/** The line as it was asked. `id` is its commitment's. Cents are a text; null is unknown. */
export interface AskedLine {
  readonly id: string;
  readonly funder: string;
  readonly kind: 'cash' | 'in_kind';
  readonly wording: string;
  readonly amountCents: string | null;
  readonly due: PartialDate | null;
}

/** Null for a commitment that is neither in cash nor in kind. */
export function askedLineOf({ id, owner, kind, wording, now }: Commitment): AskedLine | null {
  if (kind !== 'cash' && kind !== 'in_kind') return null;
  return {
    id,
    funder: owner,
    kind,
    // The letter's field has one line.
    wording: wording.fr.replace(/\s*\n\s*/g, ' '),
    amountCents: now.amountCents?.toString() ?? null,
    due: now.due,
  };
}

/** What the signatory is asked to confirm. */
export function askedPromise({ kind, wording, amountCents, due }: AskedLine): LetterPromise {
  return { kind, wording, amountCents: amountCents === null ? null : BigInt(amountCents), due };
}

export function promisesFunding({ promise }: Pick<LetterContent, 'promise'>): boolean {
  return promise !== null && promise.kind !== 'result';
}

/** A filed or imported letter does not say which line it answered, but the line took its words and its amount. */
export function repeatsPromise(
  promise: LetterPromise,
  commitment: { readonly kind: string; readonly wording: { readonly fr: string } },
  amountCents: bigint | null,
): boolean {
  const { kind, wording } = commitment;
  return kind === promise.kind && wording.fr === promise.wording && amountCents === promise.amountCents;
}
