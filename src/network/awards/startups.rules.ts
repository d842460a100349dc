// Which listing a named startup is, and what its public figures say since it joined.
import type { FundedStartup } from '#funding/public.ts';
import type { StartupOutcome } from '#outreach/public.ts';
import { headcountIn, isExact, measure, perimeterOf } from '#register/public.ts';
import { type ListedEntry, organisationOf } from '../model/directory.rules.ts';
import type { Entry } from '../model/summary.rules.ts';
import { listedTotalRaised, sumOf } from '../model/totals.rules.ts';
import type { Support } from './published.rules.ts';

export interface Listing extends Pick<Support, 'territory' | 'territoryId'> {
  readonly entry: ListedEntry & Pick<Entry, 'raised'>;
  readonly url: string | null;
  readonly isChampion: boolean;
}

export interface Candidate extends Listing {
  /** Within its own directory. */
  readonly isSure: boolean;
}

export interface FoundStartup extends Omit<Support, 'accelerator'> {
  readonly url: string | null;
  readonly outcome: StartupOutcome;
}

/** Its listings, among those of all the directories. Namesakes that no SIREN tells apart give none. */
export function listingsOf({ siren }: FundedStartup, candidates: readonly Candidate[]): Listing[] {
  const sure = candidates.filter((one) => one.isSure);
  const bySiren = sure.filter(({ entry }) => siren !== null && entry.siren === siren);
  if (bySiren.length > 0) return bySiren;
  const possible = candidates.filter(({ entry }) => siren === null || entry.siren === null);
  return new Set(possible.map(({ entry }, rank) => entry.siren ?? rank)).size <= 1 ? sure : [];
}

/** It counts in full, whatever its town. */
function measured({ since, fromYear }: FundedStartup, listing: Listing, today: string): FoundStartup {
  const { entry, territory, territoryId, url, isChampion } = listing;
  const company = {
    ...organisationOf(entry),
    counting: 'whole' as const,
    localJobs: [],
    raised: Object.entries(entry.raised).map(([year, cents]) => ({
      year: Number(year),
      cents: BigInt(cents),
    })),
  };
  const { companies, funds } = measure([company], perimeterOf([]), today);
  const [before, after] = [headcountIn(company.headcounts, fromYear), companies[0]?.jobs ?? null];
  const amounts = [...funds].filter(([year]) => year >= fromYear).map(([, { cents }]) => Number(cents));
  let hasGrown: boolean | null = null;
  if (companies.length === 0) hasGrown = false;
  else if (before && after && after.year > before.year) {
    if (after.value > (before.high ?? Infinity)) hasGrown = true;
    else if ((after.high ?? Infinity) <= before.value) hasGrown = false;
  }
  const jobsOf = (one: typeof before): Support['jobs'] =>
    one && { year: one.year, value: one.value, ...(!isExact(one) && { isLowerBound: true }) };
  return {
    name: entry.name,
    siren: entry.siren,
    closedIn: entry.closedIn,
    territory,
    territoryId,
    url,
    since,
    jobs: jobsOf(after),
    raisedCents: listedTotalRaised(entry),
    outcome: {
      fromYear,
      jobsBefore: jobsOf(before),
      hasGrown,
      raisedCents: amounts.length > 0 ? sumOf(amounts) : null,
      isChampion,
    },
  };
}

/** Of several listings: the latest comparable headcounts, and the most that one says it raised. */
export function foundStartup(
  startup: FundedStartup,
  listings: readonly Listing[],
  today: string,
): FoundStartup | null {
  const all = listings.map((one) => measured(startup, one, today));
  const [best] = all.toSorted(
    (a, b) =>
      Number(a.outcome.hasGrown === null) - Number(b.outcome.hasGrown === null) ||
      (b.jobs?.year ?? 0) - (a.jobs?.year ?? 0),
  );
  if (!best) return null;
  const [raisedCents = null] = all.flatMap((one) => one.outcome.raisedCents ?? []).sort((a, b) => b - a);
  return {
    ...best,
    outcome: { ...best.outcome, raisedCents, isChampion: listings.some((one) => one.isChampion) },
  };
}
