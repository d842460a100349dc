export interface CopyReview {
  /** `reopened` withdraws the review before it. */
  readonly outcome: 'accepted' | 'rejected' | 'reopened';
  readonly reasons: string | null;
  readonly day: string;
}

/** A signed agreement that the beneficiary sent. A new copy replaces the earlier ones. */
export interface SignedCopy {
  /** From 1. */
  readonly number: number;
  readonly day: string;
  /** ISO 8601. */
  readonly at: string;
  readonly reviews: readonly CopyReview[];
}

export type CopyState = 'waiting' | 'accepted' | 'rejected';

/** The state of the last copy. Null without one: none was required, or the award was accepted before copies were reviewed. */
export function copyState(copies: readonly SignedCopy[]): CopyState | null {
  const copy = copies.at(-1);
  if (!copy) return null;
  const outcome = copy.reviews.at(-1)?.outcome ?? 'reopened';
  return outcome === 'reopened' ? 'waiting' : outcome;
}

export function blocksPayment(copies: readonly SignedCopy[]): boolean {
  return (copyState(copies) ?? 'accepted') !== 'accepted';
}

/** Changes with each new copy and each review. A form sends it back, to show which one its author saw. */
export function copyVersion(copies: readonly SignedCopy[]): string {
  return `${copies.length}.${copies.at(-1)?.reviews.length ?? 0}`;
}

/** Where a copy's files are kept. The first copy comes with the acceptance of the award. */
export function copySlot(number: number): string {
  return number === 1 ? 'agree' : `agree-${number}`;
}
