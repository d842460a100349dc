import type { Lang } from '#kit/base/i18n.ts';
import type { Reader } from '#register/actors/core/territory.queries.ts';
import { latestWords } from '#register/actors/figures/latest.rules.ts';
import { lowerBoundWords } from '#register/actors/figures/lower-bounds.rules.ts';
import { territoryWords } from '#register/actors/figures/territory-definitions.rules.ts';
import type { FigureTotal } from '#register/actors/figures/totals.rules.ts';
import type { ActorFilters } from '#register/actors/model/filters.rules.ts';
import { passingRows } from '#register/actors/search/passing-rows.queries.ts';
import { type KeyTotal, keyTotals } from '../dashboards/key-totals.queries.ts';
import { figureTotals, latestTotals, measureYear } from '../dashboards/totals.queries.ts';
import type { FileTotals } from './totals.rules.ts';

function jobsOf(
  { indicator, total, isHeadline }: KeyTotal,
  exact: FigureTotal | undefined,
): FileTotals['jobs'] {
  const definition = (lang: Lang): string =>
    [indicator.definition[lang], latestWords.rule[lang](total.year), lowerBoundWords.rule[lang]].join(' ');
  return {
    atLeast: Number(total.sum),
    inBrackets: total.inBrackets ?? 0,
    exact: exact?.sum && !exact.inBrackets ? Number(exact.sum) : null,
    known: total.known,
    isHeadline,
    definition: { fr: definition('fr'), en: definition('en') },
    sources: [...total.sources],
    readOn: total.readOn,
  };
}

function raisedOf(
  { indicator, total, isHeadline }: KeyTotal,
  yearly: readonly FigureTotal[],
): FileTotals['raised'] {
  return yearly.flatMap(({ code, year, sum, known, sources, readOn }) => {
    if (code !== indicator.code || sum === null) return [];
    return {
      year,
      amountCents: sum,
      known,
      isHeadline: isHeadline && year === total.year,
      definition: indicator.definition,
      sources: [...sources],
      readOn,
    };
  });
}

async function territoryTotals(
  ctx: Reader,
  filters: ActorFilters,
  thisYear: number,
): Promise<FileTotals['territory']> {
  const { perimeter, companies, withoutTown, jobs, funds } = await measureYear(ctx, filters, thisYear);
  const w = territoryWords;
  const definition = (lang: Lang): string =>
    [w.companiesDefinition, w.jobsDefinition, w.headcount, lowerBoundWords.rule, w.publicOnly]
      .map((one) => one[lang])
      .join(' ');
  return {
    perimeter: [...perimeter.codes],
    companies: companies.length,
    withoutTown,
    jobs,
    raised: [...funds]
      .sort(([a], [b]) => a - b)
      .map(([year, { cents, known }]) => ({ year, amountCents: String(cents), known })),
    definition: { fr: definition('fr'), en: definition('en') },
  };
}

/** The directory's jobs and the funds raised each year, then the territory's. */
export async function fileTotals(ctx: Reader, filters: ActorFilters, thisYear: number): Promise<FileTotals> {
  const totals = await keyTotals(ctx, filters, thisYear);
  const jobs = totals.find((one) => one.indicator.type === 'headcount');
  const raised = totals.find((one) => one.indicator.type === 'round');
  const exact = await latestTotals(ctx, filters, thisYear);
  return {
    organisations: (await passingRows(ctx, filters)).length,
    jobs: jobs ? jobsOf(jobs, exact.get(jobs.indicator.code)) : null,
    raised: raised ? raisedOf(raised, await figureTotals(ctx, filters)) : [],
    territory: await territoryTotals(ctx, filters, thisYear),
  };
}
