// The part of its accepted costs that an award pays.
import type { Cents } from '#kit/base/money.ts';
import { approvedAmendments } from './amendment.rules.ts';
import type { Application } from './application.rules.ts';
import { costShare } from './costs.rules.ts';

export interface Rate {
  /** Hundredths of a per cent. For an award's own rate it is rounded, and only shown. */
  readonly share: number;
  /** The award's own rate is `amount` over `limit`, the project's planned cost. */
  readonly own?: { readonly amount: Cents; readonly limit: Cents };
}

/** As amended. An amendment after the final report was accepted does not lower it: what was settled would become a debt. */
function amountForRate(application: Application): Cents {
  const final = application.reports.findLast(
    (one) => one.kind === 'final' && one.review?.outcome === 'accepted',
  );
  const acceptedAt = final?.costReviews[0]?.at;
  let amount = application.proposal?.cents ?? 0n;
  if (!final?.review) return amount;
  for (const { decision, before } of approvedAmendments(application)) {
    const isLater =
      acceptedAt === undefined
        ? decision.day >= final.review.day
        : new Date(decision.at) > new Date(acceptedAt);
    if (isLater && before.terms.cents > amount) amount = before.terms.cents;
  }
  return amount;
}

/** Null where costs do not limit the award. Its own rate never exceeds the call's share. */
export function rateOf(application: Application): Rate | null {
  const share = costShare(application);
  if (share === null) return null;
  if (!application.call.rules.ownRate || !application.proposal) return { share };
  const [amount, limit] = [amountForRate(application), application.costCents];
  if (amount * 10_000n >= limit * BigInt(share)) return { share };
  return { share: Number((amount * 10_000n + limit / 2n) / limit), own: { amount, limit } };
}

/** Rounded down to the cent. */
export function dueAt({ share, own }: Rate, costs: Cents): Cents {
  return own ? (costs * own.amount) / own.limit : (costs * BigInt(share)) / 10_000n;
}
