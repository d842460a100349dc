import type { Cents } from '#kit/base/money.ts';
import { type Account, type Balances, balancesOf } from './accounts.rules.ts';

/**
 * What each kind of entry moves, as `credited: debited`. An expense is committed, validated, ordered, then paid (décret 2012-1246,
 * art. 29): an order is pending until a payment posts it or a void releases it. A transfer does the reverse in its counterpart.
 * The database holds the same table, `funding.move`.
 */
export const moves = {
  authorisation: { authorised: 'available' },
  appropriation: { funded: 'credits' },
  authorisation_transfer: { available: 'authorised' },
  appropriation_transfer: { credits: 'funded' },
  commitment: { available: 'committed' },
  decommitment: { committed: 'available' },
  validation: { committed: 'payable' },
  order: { payable: 'ordered', credits: 'held' },
  void: { ordered: 'payable', held: 'credits' },
  payment: { ordered: 'outstanding', held: 'spent' },
  /** Made before the award was imported: it has no validation and no order. */
  past_payment: { committed: 'outstanding', credits: 'spent' },
  repayment: { outstanding: 'repaid', returns: 'returned' },
  interest: { returns: 'returned' },
  /** What was sold, at what it had cost; `proceeds` is what it fetched. */
  disposal: { outstanding: 'disposed' },
  proceeds: { returns: 'returned' },
  write_off: { outstanding: 'written_off' },
} as const satisfies Record<string, Partial<Record<Account, Account>>>;
export type EntryKind = keyof typeof moves;

/** An entry as somebody asks for it. */
export interface Posting {
  /** Of idempotency: the same key with the same content is the same entry. */
  readonly key: string;
  readonly kind: EntryKind;
  readonly envelopeId: string;
  /** Above zero, a reversal's too. */
  readonly cents: Cents;
  /** The day on which it counts: balances, closings and exports all read this one. */
  readonly day: string;
  /** The act or the reason behind it. Public. */
  readonly act: string;
  readonly counterpartId?: string | null;
  readonly awardId?: string | null;
  readonly trancheId?: string | null;
  /** Never public. */
  readonly bankReference?: string | null;
  readonly resolves?: string | null;
  readonly reverses?: string | null;
}

export interface SignedPosting extends Posting {
  readonly id: string;
  /** Null: the calendar. */
  readonly personId: string | null;
  readonly at: Date;
}

export interface Entry extends Required<SignedPosting> {
  /** Grows with each entry, not always by one. */
  readonly seq: bigint;
  readonly reversedBy: string | null;
}

export interface Line {
  readonly envelopeId: string;
  readonly account: Account;
  readonly cents: Cents;
}

export function signedCents({ cents, reverses }: Posting): Cents {
  return reverses ? -cents : cents;
}

/** They sum to zero in each envelope. */
export function linesOf(posting: Posting): Line[] {
  const pairs = Object.entries(moves[posting.kind]) as [Account, Account][];
  const side = (envelopeId: string, cents: Cents) =>
    pairs.flatMap(([credit, debit]) => [
      { envelopeId, account: debit, cents },
      { envelopeId, account: credit, cents: -cents },
    ]);
  const { envelopeId, counterpartId } = posting;
  const cents = signedCents(posting);
  return [...side(envelopeId, cents), ...(counterpartId ? side(counterpartId, -cents) : [])];
}

export function balancesAfter(postings: readonly Posting[]): Balances {
  return balancesOf(postings.flatMap(linesOf));
}

/** Everything that was asked, as one text. */
export function contentOf(one: Posting): string {
  const links = [one.counterpartId, one.awardId, one.trancheId, one.resolves, one.reverses];
  return JSON.stringify([
    one.key,
    one.kind,
    one.envelopeId,
    `${one.cents}`,
    one.day,
    one.act,
    one.bankReference,
    links,
  ]);
}

/** The row of the journal that an entry gets. */
export function entryEvent(entry: SignedPosting) {
  return {
    event: 'entry.posted',
    subject: `funding/entry/${entry.id}`,
    topic: `funding/envelope/${entry.envelopeId}`,
  };
}

/** Why this entry cannot be reversed; null when it can. */
export function irreversible(entry: Entry) {
  if (entry.reverses !== null) return 'REVERSAL_OF_REVERSAL';
  if (entry.reversedBy !== null) return 'ALREADY_REVERSED';
  return entry.kind === 'order' || entry.kind === 'void' ? 'ORDER_IS_VOIDED' : null;
}

/** A payment that was not reversed. */
export function isStandingPayment({ kind, reverses, reversedBy }: Entry): boolean {
  return (kind === 'payment' || kind === 'past_payment') && !reverses && !reversedBy;
}
