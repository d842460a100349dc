import type { MinutesSignature } from './checks.rules.ts';

/** The kind under which corrections of an adoption and its signature dates are stored, by sitting. */
export const adoptionKind = 'council/minutes-adoption';

/** The stored content of such a correction, under the names of the columns that it replaces. */
export interface AdoptionCorrection {
  readonly adopting_sitting_id: string;
  readonly corrections: string | null;
  readonly votes_for: number | null;
  readonly votes_against: number | null;
  readonly abstentions: number | null;
  /** By `signatureField`. */
  readonly signed_on: Readonly<Record<string, string>>;
}

/** Names a signature's date, in the correction form and in the stored correction. */
export function signatureField({ capacity, seatId }: MinutesSignature): string {
  return `signedOn-${capacity}-${seatId}`;
}
