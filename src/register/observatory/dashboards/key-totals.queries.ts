// The totals that present a directory today, on the home page, in the press kit and in its JSON file.
import { memoize } from '#kit/base/memoize.ts';
import { isOutsideYear } from '#register/actors/actors/active-years.rules.ts';
import type { ListedRow } from '#register/actors/core/listed.queries.ts';
import type { Reader } from '#register/actors/core/territory.queries.ts';
import type { TypedIndicator } from '#register/actors/figures/built-in.rules.ts';
import { companyKinds } from '#register/actors/figures/data/fact.rules.ts';
import { isHeadline } from '#register/actors/figures/headline.rules.ts';
import { carriesOver, type LatestTotal } from '#register/actors/figures/latest.rules.ts';
import { localJobsCode } from '#register/actors/figures/measured-figures.rules.ts';
import { type FigureTotal, latestTotal, quoted } from '#register/actors/figures/totals.rules.ts';
import type { ActorFilters } from '#register/actors/model/filters.rules.ts';
import { isLocalOnly } from '#register/actors/model/local-filter.rules.ts';
import { passingRows } from '#register/actors/search/passing-rows.queries.ts';
import { figureTotals, indicatorsFor, latestTotals, measureYear } from './totals.queries.ts';

export interface KeyTotal {
  readonly indicator: TypedIndicator;
  readonly total: FigureTotal;
  /** The same total, if it adds each organisation's latest figure rather than one year's. */
  readonly latest: LatestTotal | undefined;
  /** Always true of the territory's own indicators, which may concern few organisations by their nature. */
  readonly isHeadline: boolean;
}

const companiesIn = memoize(
  (rows: readonly ListedRow[], year: number): number =>
    rows.filter((row) => companyKinds.includes(row.kind) && !isOutsideYear(row, year)).length || rows.length,
);

async function countCompanies(ctx: Reader, filters: ActorFilters, year: number): Promise<number> {
  if (isLocalOnly(filters)) return (await measureYear(ctx, filters, year)).companies.length;
  return companiesIn(await passingRows(ctx, filters), year);
}

/** One for each indicator that has a sum. */
export async function keyTotals(ctx: Reader, filters: ActorFilters, thisYear: number): Promise<KeyTotal[]> {
  const [yearly, latestByCode, indicators, companies] = await Promise.all([
    figureTotals(ctx, filters),
    latestTotals(ctx, filters, thisYear),
    indicatorsFor(ctx, filters),
    countCompanies(ctx, filters, thisYear),
  ]);
  const past = yearly.filter((one) => one.year <= thisYear);
  return indicators.flatMap((indicator): KeyTotal[] => {
    const { code, type } = indicator;
    // The territory's jobs already hold them.
    if (type === null && code === localJobsCode && isLocalOnly(filters)) return [];
    const carried = carriesOver(indicator) ? latestByCode.get(code) : undefined;
    const latest = carried && quoted(carried);
    const total = latest ?? latestTotal(past, code);
    if (!total || total.sum === null) return [];
    const isCovered = type === null || isHeadline(type, { known: total.known, companies });
    // « au moins 0 » says nothing.
    return [{ indicator, total, latest, isHeadline: isCovered && !(total.inBrackets && total.sum === '0') }];
  });
}
