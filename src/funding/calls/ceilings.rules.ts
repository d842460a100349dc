import { type Cents, sumCents } from '#kit/base/money.ts';
import { addMonths } from '#kit/dates/calendar.ts';
import type { Objection } from '#kit/http/objection.ts';
import { approvedAmendments } from '../model/amendment.rules.ts';
import {
  type Application,
  type Award,
  type DeMinimisRegime,
  isAward,
  isImported,
  type Partner,
  type Proposal,
  type Request,
} from '../model/application.rules.ts';
import { awardTotals } from '../model/application-state.rules.ts';
import { legalUnitOf } from '../model/beneficiary.rules.ts';
import type { Call, Threshold } from '../model/call.rules.ts';
import { aidAmount, aidRepaid, countedAid, regimeOf } from '../model/de-minimis.rules.ts';
import { balancesAfter } from '../model/entry.rules.ts';

/** So many hundredths of a per cent of an amount, rounded down: a ceiling is never passed by rounding. */
export function shareOf(cents: Cents, share: number): Cents {
  return (cents * BigInt(share)) / 10_000n;
}

/** An agreement is signed for a yearly amount that exceeds 23,000 € (loi 2000-321, art. 10; décret 2001-495, art. 1). */
export const legalThreshold: Threshold = { cents: 2_300_000, operator: 'above' };

/** Among these applications, those of the same legal unit in the same books. */
function ofBeneficiary<T extends Application>(
  request: Request & { readonly call: Call },
  all: readonly T[],
): T[] {
  return all.filter(
    (one) =>
      legalUnitOf(one) === legalUnitOf(request) &&
      one.call.envelope.standing === request.call.envelope.standing,
  );
}

const committed = (award: Award): Cents => awardTotals(award).committed;

/** The highest amount of its accepted agreement and amendments. A later release does not lower it, unless it cancels the award. */
export function signedAmount(award: Award): Cents {
  const { agreedOn, proposal } = award;
  if (agreedOn === null || committed(award) === 0n) return committed(award);
  const replaced = approvedAmendments(award).filter((one) => one.decision.day >= agreedOn);
  let highest: Cents = committed(award);
  for (const { cents } of [proposal, ...replaced.map((one) => one.before.terms)])
    if (cents > highest) highest = cents;
  return highest;
}

/** Do the grants of this funder to this beneficiary, in the year of this one, reach the threshold? `awards` holds this one too. */
export function reachesThreshold(
  award: Award,
  awards: readonly Award[],
  inKind: Cents = 0n,
  amountOf: (award: Award) => Cents = committed,
): boolean {
  const bundle = ({ instrument, call, decision }: Award) =>
    [instrument, call.envelope.funder.siret.slice(0, 9), decision.day.slice(0, 4)].join();
  const yearly =
    inKind +
    sumCents(
      ofBeneficiary(award, awards)
        .filter((one) => bundle(one) === bundle(award))
        .map(amountOf),
    );
  const { cents, operator } = award.call.rules.threshold;
  return award.instrument === 'grant' && (operator === 'above' ? yearly > cents : yearly >= cents);
}

/**
 * The de minimis ceiling on the day of an award: 200,000 € over three fiscal years, taken as calendar years (regulation 1407/2013,
 * art. 3), then from 2024 300,000 € over any three years (regulation 2023/2831, art. 3).
 * Farming has 20,000 € over three fiscal years, then 50,000 € over any three years (regulation 1408/2013, art. 3, amended by 2024/3118).
 * Fishing has 30,000 € over three fiscal years (regulation 717/2014, art. 3).
 */
export function deMinimisOn(day: string, regime: DeMinimisRegime = 'general') {
  const [fiscal, rolling] = [`${Number(day.slice(0, 4)) - 2}-01-01`, addMonths(day, -36)];
  if (regime === 'fishing') return { limit: 3_000_000n, since: fiscal, text: '717/2014' };
  if (regime === 'farming')
    return day < '2024-12-16'
      ? { limit: 2_000_000n, since: fiscal, text: '1408/2013' }
      : { limit: 5_000_000n, since: rolling, text: '1408/2013' };
  return day < '2024-01-01'
    ? { limit: 20_000_000n, since: fiscal, text: '1407/2013' }
    : { limit: 30_000_000n, since: rolling, text: '2023/2831' };
}

/** What an award's holder was granted from that day on. An increase and a transfer count from their amendment's date. */
function grantedSince(award: Award, since: string): Cents {
  const whole = aidAmount(award);
  const isTransferred = approvedAmendments(award).some(
    ({ decision, holder, before }) =>
      decision.day >= since && legalUnitOf(holder) !== legalUnitOf(before.holder),
  );
  if (award.decision.day >= since || isTransferred) return whole;
  const days = Map.groupBy(
    award.entries.filter((one) => one.day >= since),
    (one) => one.day,
  );
  const changes = [...days.values()].map((entries) => awardTotals({ entries }).committed);
  const increases = sumCents(changes.filter((cents) => cents > 0n));
  if (increases > whole) return whole;
  return increases;
}

export interface DeMinimisCount {
  /** The awards in these books over three years, plus what this application declares or the manager established. */
  readonly total: Cents;
  /** How much of `total` was awarded to linked companies. */
  readonly linked: Cents;
  /** The application of the same undertaking that declares the most, if that is more than this one does. */
  readonly higher: Application | null;
  /** How much of that declaration is not in `total`, as long as the manager has not explained it. */
  readonly unexplained: Cents;
}

/**
 * The de minimis aid that a beneficiary and its linked companies have received apart from this application (regulation 2023/2831,
 * art. 2(2) and 3(2)); null if its call asks for no declaration.
 * A declaration gives no dates, so all of it may still count until three years after it was made.
 * The general ceiling counts the aid of every regime (art. 5). A lower one leaves out only what is stated to be of another regime.
 */
export function deMinimisCount(
  application: Application,
  all: readonly Application[],
  day: string,
  regime: DeMinimisRegime = regimeOf(application),
): DeMinimisCount | null {
  const { id, deMinimisCents: declared, deMinimisCheck: check } = application;
  if (declared === null) return null;
  const { since } = deMinimisOn(day, regime);
  const { standing } = application.call.envelope;
  const linked = all.filter((one) => one.isLinked && one.call.envelope.standing === standing);
  const others = [...ofBeneficiary(application, all), ...linked].filter(
    (one) =>
      one.id !== id &&
      one.deMinimisCents !== null &&
      (regime === 'general' || (one.deMinimisBasis?.regime ?? regime) === regime),
  );
  const aidOf = (some: readonly Application[]): Cents =>
    sumCents(some.filter(isAward).map((one) => countedAid(one, grantedSince(one, since))));
  const [higher = null] = others
    .filter(
      (one) => !isImported(application) && one.filedOn >= since && (one.deMinimisCents ?? 0n) > declared,
    )
    .sort((a, b) => Number((b.deMinimisCents ?? 0n) - (a.deMinimisCents ?? 0n)));
  const counted = check && check.countedCents > declared ? check.countedCents : declared;
  const highest = higher?.deMinimisCents ?? 0n;
  const isExplained = highest <= counted || (check !== null && highest <= check.highestCents);
  return {
    total: counted + aidOf(others),
    linked: aidOf(others.filter((one) => one.isLinked)),
    higher,
    unexplained: isExplained ? 0n : highest - counted,
  };
}

export type CeilingRefusal =
  'OVER_CAP' | 'OVER_DE_MINIMIS' | 'DE_MINIMIS_UNEXPLAINED' | 'REGIME_REQUIRED' | 'NOT_MINORITY';

/**
 * The ceilings that count what the beneficiary has already received: the cap of the track, de minimis, the fund's stake (FND-03, FND-06).
 */
export function ceilingsPassed(
  application: Application,
  terms: Pick<Proposal, 'cents' | 'stake'>,
  others: readonly Application[],
  day: string,
): Objection<CeilingRefusal>[] {
  const { call, track } = application;
  const earlier = ofBeneficiary(application, others)
    .filter(isAward)
    .filter((one) => one.id !== application.id);
  const found: Objection<CeilingRefusal>[] = [];
  const { name = '', maxCents = null } = call.rules.tracks[track] ?? {};
  const inTrack =
    terms.cents +
    sumCents(earlier.filter((one) => one.call.id === call.id && one.track === track).map(committed));
  if (maxCents !== null && inTrack > maxCents)
    found.push({ field: null, code: 'OVER_CAP', amount: inTrack, limit: BigInt(maxCents), text: name });
  for (const regime of new Set([regimeOf(application), 'general'] as const)) {
    const received = deMinimisCount(application, others, day, regime);
    if (!received) break;
    const { limit, text } = deMinimisOn(day, regime);
    const amount = countedAid(application, terms.cents - aidRepaid(application)) + received.total;
    if (amount > limit) found.push({ field: null, code: 'OVER_DE_MINIMIS', amount, limit, text });
    // No amount: the other declaration may be in an envelope that this manager cannot read.
    else if (amount + received.unexplained > limit)
      found.push({ field: null, code: 'DE_MINIMIS_UNEXPLAINED', limit });
  }
  const share = call.rules.stakeBelow;
  const held = earlier
    .filter((one) => one.call.envelope.id === call.envelope.id)
    .reduce((sum, one) => sum + stakeHeld(one), 0);
  if (share !== null && terms.stake !== null && terms.stake + held >= share)
    found.push({ field: 'stake', code: 'NOT_MINORITY', share });
  return found;
}

/** The stake that was decided, less what was cancelled or sold, in proportion to cost. */
function stakeHeld(award: Award): number {
  const kept = awardTotals(award).committed - balancesAfter(award.entries).disposed;
  return Number((BigInt(award.proposal.stake ?? 0) * kept) / award.proposal.cents);
}

/** Private euros for one public euro, in hundredths; `partial` when some partner's amount is not known, null when none is (FND-23). */
export function leverageOf(publicCents: Cents, partners: readonly Partner[]) {
  const known = partners.flatMap((one) => one.cents ?? []);
  if (known.length === 0 || publicCents === 0n) return null;
  const privateCents = sumCents(known);
  return {
    privateCents,
    hundredths: Number((privateCents * 100n) / publicCents),
    partial: known.length < partners.length,
  };
}
