// A commitment as results show it. The office and a territory's own site apply this rule to the same two records.
import { type Commitment, type CommitmentProgress, commitmentNow, pledgedAmount } from '#evidence/public.ts';
import {
  type CommitmentStanding,
  commitmentStanding,
  type Outcome,
  outcomes,
} from '../../model/commitment-standing.rules.ts';
import type { OfficeCommitment } from '../../model/office-application.rules.ts';
import type { Delivery } from './commitment-facts.rules.ts';
import { commitmentOn, followedOf, hadHappened, hasFinding } from './progress.rules.ts';

export interface PublicCommitment extends CommitmentProgress, Pick<Commitment, 'kind' | 'amountCents'> {
  /** The slug of its application, on the office's site. */
  readonly application: string;
  readonly standing: CommitmentStanding;
  /** The outcome is the territory's own statement, read on its site. */
  readonly isReported: boolean;
  /** What the territory states, where the office found otherwise. */
  readonly otherOutcome: Outcome | null;
  /** What was delivered. Null on a territory's own site, where `path` is null too or leads to the office's. */
  readonly said: Commitment['wording'] | null;
  readonly path: string | null;
}

export type Noted = Pick<Delivery, 'outcome' | 'happened'> & { readonly said?: string };

export function publicCommitment(
  application: string,
  stored: Commitment,
  noted: readonly Noted[],
  day: string,
): PublicCommitment {
  const commitment = commitmentOn(stored, day);
  const deliveries = noted.filter((one) => hadHappened(one.happened, day));
  const followed = followedOf(commitment, deliveries);
  const standing = commitmentStanding(followed, day);
  const outcome = outcomes.find((one) => one === standing) ?? null;
  const said = deliveries.at(-1)?.said;
  const { id, wording, owner, kind, now, reported } = commitment;
  const amount = reportedAmount(commitment);
  return {
    application,
    id,
    wording,
    owner,
    kind,
    amountCents: pledgedAmount(commitment),
    ...(amount && { amount }),
    due: followed.due,
    isPostponed: followed.due !== followed.firstDue,
    standing,
    outcome,
    happened: followed.outcomes.findLast((one) => one.outcome === outcome)?.happened ?? now.fulfilledAt,
    isReported: outcome !== null && !hasFinding(commitment, deliveries),
    otherOutcome: reported && reported.outcome !== outcome ? reported.outcome : null,
    said: said
      ? { fr: said, en: null }
      : (commitment.events.findLast((one) => one.kind === 'fulfilled')?.words ?? null),
    path: `/candidatures/${application}/suivi#engagement-${id}`,
  };
}

function reportedAmount({ now, events }: Commitment): CommitmentProgress['amount'] {
  if (now.amountCents === null) return undefined;
  const set = events.findLast((one) => one.kind === 'amount_set');
  return { cents: Number(now.amountCents), setOn: set?.at ?? null };
}

type Terms = Pick<Commitment, 'amountCents' | 'due'>;

function sentTerms({ amountCents, due }: Terms): OfficeCommitment['now'] {
  return { cents: amountCents === null ? null : Number(amountCents), due };
}

function receivedTerms({ cents, due }: OfficeCommitment['now']): Terms {
  return { amountCents: cents === null ? null : BigInt(cents), due };
}

export function toOfficeCommitment(commitment: Commitment, noted: readonly Noted[]): OfficeCommitment {
  const { id, wording, owner, kind, asOf, now, events, reported } = commitment;
  return {
    id,
    homeId: reported?.id ?? null,
    wording,
    owner,
    kind,
    asOf,
    first: sentTerms(commitment),
    now: sentTerms(now),
    changes: events.flatMap((one) =>
      one.kind === 'note' ? [] : { ...sentTerms(one), kind: one.kind, at: one.at },
    ),
    findings: noted.map(({ outcome, happened }) => ({ outcome, happened })),
  };
}

/** What the office does not send. */
const withoutSources = {
  subject: '',
  amountReason: null,
  dueMark: null,
  dueWords: null,
  source: null,
  mark: 'S',
  note: null,
  publishedAt: null,
} as const;

export function fromOfficeCommitment({ first, now, changes, ...sent }: OfficeCommitment): Commitment {
  const made = { ...sent, ...withoutSources, ...receivedTerms(first) };
  const { id, wording: words, source, mark } = made;
  const events = changes.map((one) => ({ ...one, ...receivedTerms(one), id, words, source, mark }));
  return { ...made, events, now: { ...commitmentNow(made, events), ...receivedTerms(now) } };
}
