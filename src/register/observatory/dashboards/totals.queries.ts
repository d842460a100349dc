// Sums of public figures: those of the organisations that pass some filters, or with `local=yes` the territory's.
import { memoize } from '#kit/base/memoize.ts';
import { recentResults } from '#kit/base/recent-results.ts';
import type { PartialDate } from '#kit/dates/partial-date.ts';
import { keptByArguments } from '#register/actors/core/last-change.queries.ts';
import { type Reader, readerDay } from '#register/actors/core/territory.queries.ts';
import type { TypedIndicator } from '#register/actors/figures/built-in.rules.ts';
import type { YearFigures } from '#register/actors/figures/data/figures.rules.ts';
import { totalledIndicators } from '#register/actors/figures/indicators.queries.ts';
import { type LatestTotal, latestKnownTotal } from '#register/actors/figures/latest.rules.ts';
import {
  type DirectoryMeasure,
  measureActors,
  measuredActors,
  measureTerritory,
} from '#register/actors/figures/measure.queries.ts';
import { measuredDay } from '#register/actors/figures/measure.rules.ts';
import type { MeasuredActor } from '#register/actors/figures/measured-figures.rules.ts';
import {
  asTerritoryTotal,
  countedYears,
  jobsTotal,
} from '#register/actors/figures/territory-totals.rules.ts';
import { defaultYear, type FigureTotal, totalsOf } from '#register/actors/figures/totals.rules.ts';
import { type ActorFilters, everyActor } from '#register/actors/model/filters.rules.ts';
import { isLocalOnly, withoutLocal } from '#register/actors/model/local-filter.rules.ts';
import type { CountedPerimeter } from '#register/actors/places/in-perimeter.rules.ts';
import { countedPerimeter } from '#register/actors/places/local-rows.queries.ts';

export interface TotalledActor {
  readonly id: string;
  readonly activeUntil: PartialDate | null;
  readonly years: readonly YearFigures[];
}

type Actors = readonly MeasuredActor[];
type Indicators = readonly TypedIndicator[];

function withYears(actors: Actors, yearsOf: (one: MeasuredActor) => TotalledActor['years']): TotalledActor[] {
  return actors
    .filter((one) => one.years.length > 0)
    .map((one) => ({ id: one.id, activeUntil: one.closedOn, years: yearsOf(one) }));
}

const withAllYears = memoize((actors: Actors) => withYears(actors, (one) => one.years));
const withCountedYears = memoize((actors: Actors, perimeter: CountedPerimeter) =>
  withYears(actors, (one) => countedYears(one, perimeter)),
);

/** Those that have a figure, with the figures that count. Without another filter, most edits keep the array, and its totals. */
export async function totalledActors(ctx: Reader, filters: ActorFilters): Promise<readonly TotalledActor[]> {
  const actors = await measuredActors(ctx, withoutLocal(filters));
  return isLocalOnly(filters) ? withCountedYears(actors, await countedPerimeter(ctx)) : withAllYears(actors);
}

const territoryIndicators = memoize((indicators: Indicators) => indicators.map(asTerritoryTotal));

/** The indicators, described as the totals under these filters count them. */
export async function indicatorsFor(ctx: Reader, filters: ActorFilters): Promise<Indicators> {
  const indicators = await totalledIndicators(ctx);
  return isLocalOnly(filters) ? territoryIndicators(indicators) : indicators;
}

export function measureYear(ctx: Reader, filters: ActorFilters, year: number): Promise<DirectoryMeasure> {
  return measureTerritory(ctx, measuredDay(year, readerDay(ctx)), { filters: withoutLocal(filters) });
}

/** By indicator and year. The territory's jobs of a year are those of its report: each company's latest figure by then. */
export const figureTotals = keptByArguments(readFigureTotals);

const yearlyByDay = memoize((_actors: readonly TotalledActor[], _indicators: Indicators) =>
  recentResults<FigureTotal[]>(1),
);

async function readFigureTotals(ctx: Reader, filters: ActorFilters): Promise<FigureTotal[]> {
  const [indicators, actors] = await Promise.all([totalledIndicators(ctx), totalledActors(ctx, filters)]);
  const kept = yearlyByDay(actors, indicators);
  const jobs = indicators.find((one) => one.type === 'headcount');
  if (!jobs || !isLocalOnly(filters)) return kept('', () => totalsOf(actors, indicators));
  const all = await measuredActors(ctx, withoutLocal(filters));
  const perimeter = await countedPerimeter(ctx);
  const today = readerDay(ctx);
  return kept(today ?? '', () => {
    const years = new Set<number>();
    for (const actor of actors)
      for (const one of actor.years) if (one.type === 'headcount') years.add(one.year);
    const yearlyJobs = [...years]
      .sort((a, b) => a - b)
      .map((year) => jobsTotal(measureActors(all, perimeter, measuredDay(year, today)), jobs, year));
    const others = indicators.filter((one) => one !== jobs);
    return [...yearlyJobs, ...totalsOf(actors, others)];
  });
}

/** By indicator's code, the sum of the latest public figures up to this year. For a yearly flow, the year's total. */
export const latestTotals = keptByArguments(readLatestTotals);

type LatestTotals = ReadonlyMap<string, LatestTotal>;

const latestByDay = memoize((_actors: readonly TotalledActor[], _indicators: Indicators) =>
  recentResults<LatestTotals>(4),
);

async function readLatestTotals(ctx: Reader, filters: ActorFilters, year: number): Promise<LatestTotals> {
  const [indicators, actors] = await Promise.all([totalledIndicators(ctx), totalledActors(ctx, filters)]);
  const measured = isLocalOnly(filters) ? await measureYear(ctx, filters, year) : null;
  const totalOf = (indicator: TypedIndicator): LatestTotal =>
    measured && indicator.type === 'headcount'
      ? jobsTotal(measured, indicator, year)
      : latestKnownTotal(actors, indicator, year);
  return latestByDay(actors, indicators)(
    measuredDay(year, readerDay(ctx)),
    () => new Map(indicators.map((one) => [one.code, totalOf(one)])),
  );
}

/** The year that the register's figures are shown for by default, not after this one; null when it holds none. */
export async function lastFigureYear(ctx: Reader, thisYear: number): Promise<number | null> {
  return defaultYear(await figureTotals(ctx, everyActor), await totalledIndicators(ctx), thisYear);
}
