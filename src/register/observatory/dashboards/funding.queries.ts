import { memoize } from '#kit/base/memoize.ts';
import { rowCounter } from '#kit/cache/row-counter.ts';
import { isPartlyWithin, isWithin, type Period } from '#kit/dates/period.ts';
import { keptByArguments } from '#register/actors/core/last-change.queries.ts';
import { byName, type ListedRow } from '#register/actors/core/listed.queries.ts';
import type { Reader } from '#register/actors/core/territory.queries.ts';
import { publicReader } from '#register/actors/core/visibility.queries.ts';
import { type FactsByType, roundKinds } from '#register/actors/figures/data/fact.rules.ts';
import { type Stage, stages } from '#register/actors/figures/data/stage.rules.ts';
import { slugsBasedHere } from '#register/actors/figures/measure.queries.ts';
import type { ActorFilters } from '#register/actors/model/filters.rules.ts';
import { isLocalOnly, localActors } from '#register/actors/model/local-filter.rules.ts';
import { figuresByRank } from '#register/actors/search/figure-filters.queries.ts';
import { passingRows } from '#register/actors/search/passing-rows.queries.ts';
import { stagesByRank } from '#register/actors/search/value-rows.queries.ts';
import type { TermCount } from './dashboard.rules.ts';
import {
  type FundedCompany,
  fundingOfYear,
  type NamedRound,
  roundsDated,
  type YearFunding,
} from './funding.rules.ts';

export const yearFunding = keptByArguments(readFunding);

async function readFunding(ctx: Reader, filters: ActorFilters, year: number): Promise<YearFunding> {
  return fundingOfYear(await companiesFundedIn(ctx, filters, year), year);
}

async function companiesFundedIn(ctx: Reader, filters: ActorFilters, year: number): Promise<FundedCompany[]> {
  const [rows, facts] = await Promise.all([passingRows(ctx, filters), figuresByRank(ctx)]);
  const funded = ranksFundedIn(facts, year);
  const based = funded.size > 0 && isLocalOnly(filters) ? await slugsBasedHere(ctx) : null;
  return (funded.size === 0 ? [] : rows)
    .filter(({ rank, slug }) => funded.has(rank) && (based?.has(slug) ?? true))
    .map(({ slug, name, rank }) => ({ slug, name, rounds: facts.get(rank)?.round ?? [] }));
}

/** Whether the public finds a round of the territory in this year. */
export async function hasPublicRounds(ctx: Reader, year: number): Promise<boolean> {
  return (await yearFunding(publicReader(ctx), localActors, year)).largest.length > 0;
}

export interface PeriodRounds {
  /** The largest first. */
  readonly within: readonly NamedRound[];
  /** How many are dated too vaguely to tell whether they are in the period. */
  readonly vague: number;
}

/** The territory's public rounds that are known in euros. */
export async function periodRounds(ctx: Reader, period: Period): Promise<PeriodRounds> {
  const bySlug = new Map<string, FundedCompany>();
  for (let year = Number.parseInt(period.from, 10); year <= Number.parseInt(period.to, 10); year++)
    for (const one of await companiesFundedIn(ctx, localActors, year)) bySlug.set(one.slug, one);
  const companies = [...bySlug.values()];
  return {
    within: roundsDated(companies, (date) => isWithin(date, period)),
    vague: roundsDated(companies, (date) => isPartlyWithin(date, period)).length,
  };
}

const ranksFundedIn = memoize((facts: ReadonlyMap<number, FactsByType>, year: number): Set<number> => {
  const ranks = new Set<number>();
  for (const [rank, { round }] of facts)
    if (round?.some(({ date }) => date.startsWith(String(year)))) ranks.add(rank);
  return ranks;
});

const stageCounter = memoize((byRank: ReadonlyMap<number, Stage>) =>
  rowCounter<ListedRow>(byName, ({ rank }) => [byRank.get(rank) ?? '']),
);

/** How many of these are at each stage today, as the directory's filter counts them. A stage that none is at is absent. */
export async function countStages(ctx: Reader, rows: readonly ListedRow[]): Promise<TermCount[]> {
  const byStage = stageCounter(await stagesByRank(ctx))(rows);
  return stages.flatMap((code) => {
    const count = byStage.get(code);
    return count ? { code, name: roundKinds[code], isOwn: false, count } : [];
  });
}
