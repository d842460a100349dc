// How a territory's companies, jobs and funds changed, and how much of a sum one company makes.
import { memoize } from '#kit/base/memoize.ts';
import { isExact } from '#register/actors/change/split.rules.ts';
import {
  countsAsCompany,
  isActiveOn,
  isBasedHere,
  jobsIn,
  type Measurable,
  type TerritoryMeasure,
} from '#register/actors/figures/measure.rules.ts';

type Measure = TerritoryMeasure<Measurable>;

const spans = [1, 3, 5];

/** Foundings less closures, over the shortest of those spans of years in which they differ. */
export function companiesChange(measured: Measure, day: string): { change: number; years: number } | null {
  const lines = [...measured.companies, ...measured.apart].filter((one) => countsAsCompany(one.standing));
  for (const years of spans) {
    const then = `${Number(day.slice(0, 4)) - years}${day.slice(4)}`;
    const change =
      measured.companies.length - lines.filter((one) => isActiveOn(one.organisation, then)).length;
    if (change !== 0) return { change, years };
  }
  return null;
}

export interface JobsChange {
  readonly year: number;
  readonly companies: number;
  readonly before: number;
  readonly after: number;
}

/** Of the companies with an exact figure for a year and for the one before: the latest year that has at least half as many as the best. */
export function jobsChange({ companies }: Measure): JobsChange | null {
  const byYear = new Map<number, JobsChange>();
  for (const { organisation, standing, jobs } of companies)
    for (const year of jobs ? [jobs.year, jobs.year - 1] : []) {
      const [before, after] = [year - 1, year].map((one) => jobsIn(organisation, standing, one));
      if (before?.year !== year - 1 || after?.year !== year || !isExact(before) || !isExact(after)) continue;
      const sum = byYear.get(year) ?? { companies: 0, before: 0, after: 0 };
      byYear.set(year, {
        year,
        companies: sum.companies + 1,
        before: sum.before + before.value,
        after: sum.after + after.value,
      });
    }
  const years = [...byYear.values()].sort((a, b) => b.year - a.year);
  const most = Math.max(...years.map((one) => one.companies));
  return years.find((one) => one.companies * 2 >= most && one.before > 0) ?? null;
}

/** The largest part's share, if it is over a third. */
function dominantShare(parts: readonly number[]): number | null {
  const share = parts.reduce((a, b) => Math.max(a, b), 0) / parts.reduce((a, b) => a + b, 0);
  return share > 1 / 3 ? share : null;
}

export const largestEmployerShare = memoize(({ companies }: Measure): number | null =>
  dominantShare(companies.map((one) => one.jobs?.value ?? 0)),
);

export function largestRaiserShare({ companies, apart }: Measure, year: number): number | null {
  return dominantShare(
    [...companies, ...apart].map(({ organisation, standing }) =>
      isBasedHere(standing) ? Number(organisation.raised.find((one) => one.year === year)?.cents ?? 0) : 0,
    ),
  );
}
