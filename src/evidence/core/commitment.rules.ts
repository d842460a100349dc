import type { Said } from '#kit/base/i18n.ts';
import type { PartialDate } from '#kit/dates/partial-date.ts';
import type { ReportedCommitment } from './commitment-report.rules.ts';
import type { Mark, Source } from './figure.rules.ts';

/**
 * Months between a planned date and what happened, counted from calendar months only, so that an unknown day adds no false
 * precision (GRE-14): planned 2015-01, happened 2015-08-26 → 7, to be shown with « environ ». Negative when early.
 * Null when a date is unknown, or known to the year only: the months could not be counted.
 */
export function slippageMonths(planned: PartialDate | null, happened: PartialDate | null): number | null {
  const from = monthOf(planned);
  const to = monthOf(happened);
  return from === null || to === null ? null : to - from;
}

function monthOf(date: PartialDate | null): number | null {
  const match = /^(\d{4})-(\d{2})/.exec(date ?? '');
  return match ? Number(match[1]) * 12 + Number(match[2]) : null;
}

/** Money to pay; something lent or staff seconded; a result to reach; a direction to keep. */
export const commitmentKinds = ['cash', 'in_kind', 'result', 'trajectory'] as const;
export type CommitmentKind = (typeof commitmentKinds)[number];
export type CommitmentEventKind = 'amount_set' | 'due_changed' | 'fulfilled' | 'note';

/** Words kept in the language they were said in, with a translation when there is one. */
export interface Wording {
  readonly fr: string;
  readonly en: string | null;
}

/** What was added to a commitment later, with its own date and source. The first wording never changes. */
export interface CommitmentEvent {
  readonly id: string;
  readonly at: PartialDate | null;
  readonly kind: CommitmentEventKind;
  readonly amountCents: bigint | null;
  readonly due: PartialDate | null;
  readonly words: Wording;
  readonly source: Source | null;
  readonly mark: Mark;
  /** The resolution that is its source. */
  readonly resolutionId?: string;
}

/** The value that a commitment promises for an indicator. */
export interface Target {
  /** A key that the commitment's subject understands. */
  readonly indicator: string;
  readonly name: Said;
  readonly value: number;
  /** Where a directory measures it, only the territory's companies count. Earlier targets count the whole directory. */
  readonly isLocal?: true | undefined;
}

/** A commitment as it was made, before any event. */
export interface CommitmentMade {
  readonly id: string;
  readonly subject: string;
  readonly wording: Wording;
  readonly owner: string;
  readonly kind: CommitmentKind;
  readonly amountCents: bigint | null;
  readonly amountReason: Said | null;
  readonly due: PartialDate | null;
  readonly dueMark: Mark | null;
  readonly dueWords: Said | null;
  readonly asOf: PartialDate | null;
  readonly source: Source | null;
  readonly mark: Mark;
  readonly note: Said | null;
  readonly target?: Target;
  /** Null while only those who may read the subject's draft may read it. */
  readonly publishedAt: Date | null;
}

/** Where a commitment stands once its events are read in order. */
export interface CommitmentNow {
  readonly amountCents: bigint | null;
  readonly due: PartialDate | null;
  readonly state: 'pledged' | 'fulfilled';
  readonly fulfilledAt: PartialDate | null;
  /** Months between the first promised date and the fulfilment; null when either is unknown. */
  readonly slippageMonths: number | null;
}

/** What a commitment said when its resolution was confirmed. */
export interface VotedTerms extends Pick<CommitmentMade, 'wording' | 'owner' | 'kind' | 'due' | 'target'> {
  readonly amountCents: string | null;
}

export type Commitment = CommitmentMade & {
  readonly events: readonly CommitmentEvent[];
  readonly now: CommitmentNow;
  /** What the territory says of it on its own site. */
  readonly reported?: ReportedCommitment;
  /** The resolution that voted it. Null if none did, and absent until somebody has said. */
  readonly resolutionId?: string | null;
  readonly votedTerms?: VotedTerms;
  /** Its dossier file said that it was only proposed to a council. */
  readonly importedAsProposed?: true;
};

/**
 * Reads a commitment with its events, in their order: the last amount and the last due date win, the first wording stays
 * (GRE-13). The slippage is counted from the date promised first, so that moving the date does not erase the delay.
 */
export function commitmentNow(made: CommitmentMade, events: readonly CommitmentEvent[]): CommitmentNow {
  const amount = events.findLast((event) => event.kind === 'amount_set');
  const due = events.findLast((event) => event.kind === 'due_changed');
  const fulfilled = events.find((event) => event.kind === 'fulfilled');
  return {
    amountCents: amount ? amount.amountCents : made.amountCents,
    due: due ? due.due : made.due,
    state: fulfilled ? 'fulfilled' : 'pledged',
    fulfilledAt: fulfilled?.at ?? null,
    slippageMonths: slippageMonths(made.due, fulfilled?.at ?? null),
  };
}

/** The amount to show. The one that the territory reports counts unless another was set here since the pledge. */
export function pledgedAmount({ amountCents, now, reported }: Commitment): bigint | null {
  return reported?.amount && now.amountCents === amountCents
    ? BigInt(reported.amount.cents)
    : now.amountCents;
}

/** One sum: `total` is null as soon as one part is unknown; what is known is said apart, with how many parts are missing. */
export interface Sum {
  readonly total: bigint | null;
  readonly known: bigint;
  readonly knownCount: number;
  readonly unknownCount: number;
}

interface Counted {
  readonly kind: CommitmentKind;
  readonly amountCents: bigint | null;
}

/**
 * Adds amounts in cents; unknown is not zero, so one unknown makes the total unknown (GRE-13).
 * No amount at all also gives null: nothing promised is not « 0 € promised ».
 */
export function sumAmounts(amounts: readonly (bigint | null)[]): Sum {
  const known = amounts.filter((amount) => amount !== null);
  const sum = known.reduce((total, amount) => total + amount, 0n);
  return {
    total: amounts.length > 0 && known.length === amounts.length ? sum : null,
    known: sum,
    knownCount: known.length,
    unknownCount: amounts.length - known.length,
  };
}

/** Two books that are never added together: money, and what is lent or done without money (GRE-15, L13, FND-13). */
export function sumByBook(commitments: readonly Counted[]): { readonly cash: Sum; readonly inKind: Sum } {
  const of = (kind: CommitmentKind) =>
    sumAmounts(commitments.filter((one) => one.kind === kind).map((one) => one.amountCents));
  return { cash: of('cash'), inKind: of('in_kind') };
}
