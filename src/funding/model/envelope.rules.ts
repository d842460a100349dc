import type { Said } from '#kit/base/i18n.ts';
import type { Cents } from '#kit/base/money.ts';

export const axes = ['acceleration', 'attractiveness', 'communities', 'other'] as const;
export type Axis = (typeof axes)[number];

/** Two sets of books that never meet, in a total, a transfer or a file. */
export const standings = ['real', 'rehearsal'] as const;
export type Standing = (typeof standings)[number];

/** A private funder sends transfers to its bank. A public one gives a certificate to its accountant, who pays (décret 2012-1246). */
export const paymentMethods = ['transfer', 'certificate'] as const;
export type PaymentMethod = (typeof paymentMethods)[number];

export interface Management {
  readonly organisationId: string;
  readonly name: string;
  readonly since: string;
  readonly act: string;
}

export interface Envelope {
  readonly id: string;
  readonly slug: string;
  readonly name: Said;
  readonly axis: Axis;
  /** Null: several years. */
  readonly year: number | null;
  readonly standing: Standing;
  /** Who awards and pays. The account is never public, and is not needed to pay by certificate. */
  readonly funder: { readonly name: string; readonly siret: string; readonly iban: string | null };
  readonly paymentMethod: PaymentMethod;
  /** What was announced: an amount, and a day for the first payment. */
  readonly promised: { readonly cents: Cents | null; readonly day: string | null };
  /** Oldest first. */
  readonly managements: readonly Management[];
  readonly closedThrough: string | null;
}

/** Who manages the envelope on that day (FND-05). */
export function managerOn(envelope: Envelope, day: string): Management | null {
  return envelope.managements.findLast((one) => one.since <= day) ?? null;
}

/** The books that `?livres=` names; unasked, the real ones, unless a rehearsal is all there is. */
export function booksShown(asked: string | null, envelopes: readonly Envelope[]): Standing {
  if (asked === 'repetition') return 'rehearsal';
  const onlyRehearsed = envelopes.length > 0 && envelopes.every((one) => one.standing === 'rehearsal');
  return asked !== 'reels' && onlyRehearsed ? 'rehearsal' : 'real';
}

/** Starts the purpose of a rehearsal's award in every export. */
export const rehearsalMark = '[Répétition, fictif] ';
