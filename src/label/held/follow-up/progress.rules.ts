import { type Commitment, commitmentNow, pledgedAmount } from '#evidence/public.ts';
import { earliestDay, type PartialDate } from '#kit/dates/partial-date.ts';
import type { CopiedFact } from '../../model/audit-copy.rules.ts';
import type { FollowedCommitment } from '../../model/commitment-standing.rules.ts';

type Outcomes = FollowedCommitment['outcomes'];

/** Whether an outcome was recorded on this site. */
export function hasFinding({ now }: Commitment, deliveries: Outcomes): boolean {
  return deliveries.length > 0 || now.state === 'fulfilled';
}

/** What the territory reports from its own site counts only where no outcome, or no new date, was recorded here. */
export function followedOf(commitment: Commitment, deliveries: Outcomes): FollowedCommitment {
  const { due, now } = commitment;
  const reported = hasFinding(commitment, deliveries) ? undefined : commitment.reported;
  return {
    firstDue: due,
    due:
      reported && (reported.isPostponed || reported.due !== null) && now.due === due ? reported.due : now.due,
    amountKnown: pledgedAmount(commitment) === null ? 'no' : 'yes',
    state: now.state,
    fulfilledAt: now.fulfilledAt,
    outcomes: reported?.outcome ? [{ outcome: reported.outcome, happened: reported.happened }] : deliveries,
  };
}

export function hadHappened(date: PartialDate | null, day: string): boolean {
  return date === null || earliestDay(date) <= day;
}

/** The commitment without what happened after this day. */
export function commitmentOn({ reported, ...commitment }: Commitment, day: string): Commitment {
  const events = commitment.events.filter((one) => hadHappened(one.at, day));
  const now = events.length < commitment.events.length ? commitmentNow(commitment, events) : commitment.now;
  const then = { ...commitment, events, now };
  if (!reported) return then;
  const amount = hadHappened(reported.amount?.setOn ?? null, day) ? reported.amount : undefined;
  if (hadHappened(reported.happened ?? reported.readOn, day))
    return { ...then, reported: { ...reported, amount } };
  const amountOnly = { ...reported, outcome: null, happened: null, due: null, isPostponed: false };
  return amount ? { ...then, reported: amountOnly } : then;
}

const reportedTexts = {
  kept: 'Tenu',
  partly_kept: 'Tenu en partie',
  not_kept: 'Non tenu',
  void: 'Caduc',
  postponed: 'Reporté',
} as const;

/** The territory's report as an audit freezes it: in French, like the other facts. */
export function copiedReport({ reported }: Commitment): CopiedFact[] {
  if (!reported || (reported.outcome === null && !reported.isPostponed)) return [];
  const { outcome, happened, site, readOn } = reported;
  const said = `${reportedTexts[outcome ?? 'postponed']}, selon le territoire.`;
  return [{ at: happened ?? readOn, said, source: { name: `${site.name}, ${readOn}`, url: site.url } }];
}
