// The totals of a whole directory. Its summary and the office's reading both use this.

import { isFictitiousName } from '#kit/formats/fictitious.ts';
import { companyKinds, departmentOf, headcountIn } from '#register/public.ts';
import { entryHeadcounts } from './directory.rules.ts';
import type { Directory, Entry, Measure, Total } from './summary.rules.ts';

const yearsKept = 15;

export interface YearValue {
  readonly year: number;
  readonly value: number;
  readonly isLowerBound?: true;
}

type Employer = Pick<Entry, 'jobs' | 'jobBrackets' | 'closedIn'>;

/** Its headcount in any year. An organisation that has closed keeps no earlier one. */
function jobsByYear(
  { jobs, jobBrackets, closedIn }: Employer,
  withBrackets: boolean,
): (year: number) => YearValue | null {
  const all = entryHeadcounts({ jobs, jobBrackets: withBrackets ? jobBrackets : null });
  return (year) => {
    const isOpen = closedIn === null || closedIn > year;
    const one = headcountIn(isOpen ? all : all.filter((figure) => figure.year === year), year);
    if (!one) return null;
    const figure = { year: one.year, value: one.value };
    return jobs[one.year] === one.value ? figure : { ...figure, isLowerBound: true };
  };
}

/** The latest exact headcount up to this year. */
export function latestJobs(entry: Employer, year: number): YearValue | null {
  return jobsByYear(entry, false)(year);
}

/** As on the territory's dashboard: that headcount, or the lower end of a bracket. */
export function minimumJobs(entry: Employer, year: number): YearValue | null {
  return jobsByYear(entry, true)(year);
}

/** Exact to the six decimals that a figure may have. */
export function sumOf(values: readonly number[]): number {
  const sum = values.reduce((all, one) => all + one, 0);
  return Number.isInteger(sum) ? sum : Number(sum.toFixed(6));
}

export function withoutFictitious({ outline, entries }: Directory): Directory {
  return { outline, entries: entries.filter((one) => !isFictitiousName(one.name)) };
}

/** Without the champions that are not in the directory, such as those hidden since their cohort was published. */
export function withListedChampions({ outline, entries }: Directory): Directory {
  const slugs = new Set(entries.map((one) => one.slug));
  const champions = outline.champions.filter((one) => slugs.delete(one.slug));
  return { outline: { ...outline, champions }, entries };
}

/** For a territory that has not said its perimeter: the department of most of its organisations. */
export function mainDepartment(communeCodes: readonly (string | null)[]): string[] {
  const codes = communeCodes
    .filter((code) => code !== null)
    .filter((code) => /^(\d{5}|2[AB]\d{3})$/.test(code));
  return [...Map.groupBy(codes, departmentOf)]
    .sort(([a, first], [b, second]) => second.length - first.length || a.localeCompare(b))
    .slice(0, 1)
    .map(([department]) => department);
}

export const companiesPath = `/acteurs?${companyKinds.map((kind) => `kind=${kind}`).join('&')}`;

export function totalPath(
  { indicators }: Directory['outline'],
  measure: 'jobs' | 'raised',
  year: number,
  lastFigure: number,
): string {
  const { code } = indicators[measure];
  if (code === null) return `/acteurs/tableau?annee=${lastFigure}`;
  return `/acteurs/tableau/${code}?annee=${year}${measure === 'jobs' ? '&derniers=oui' : ''}`;
}

const undated = { year: null, known: null, of: null, figureYears: null, date: null } as const;

export function countsOf({ outline, entries }: Directory): Total[] {
  const [cohort] = outline.cohorts;
  const totals: Total[] = [
    { ...undated, measure: 'organisations', definition: 'listed', value: entries.length, path: '/acteurs' },
    {
      ...undated,
      measure: 'companies',
      definition: 'listed_companies',
      value: entries.filter((one) => one.isCompany).length,
      path: companiesPath,
    },
  ];
  if (cohort)
    totals.push({
      ...undated,
      measure: 'champions',
      definition: 'latest_cohort',
      value: outline.champions.length,
      date: cohort.asOf,
      path: `/champions?cohort=${cohort.slug}`,
    });
  return totals;
}

function yearTotal(
  { outline, entries }: Directory,
  measure: 'jobs' | 'raised',
  year: number,
  values: readonly YearValue[],
): Total[] {
  if (values.length === 0) return [];
  const { code, date } = outline.indicators[measure];
  const years = [...new Set(values.map((one) => one.year))];
  const inBrackets = values.filter((one) => one.isLowerBound).length;
  const jobsDefinition = code === 'emplois-salaries' ? 'local_jobs' : 'headcount';

  return [
    {
      measure,
      definition: measure === 'jobs' ? jobsDefinition : 'rounds',
      year,
      value: sumOf(values.map((one) => one.value)),
      known: values.length,
      of: entries.length,
      ...(inBrackets > 0 && { inBrackets }),
      figureYears: { first: Math.min(...years), last: Math.max(...years) },
      date,
      path: totalPath(outline, measure, year, Math.max(...years)),
    },
  ];
}

export function keptYears(thisYear: number): number[] {
  return Array.from({ length: yearsKept }, (_, rank) => thisYear - yearsKept + 1 + rank);
}

function jobTotals(directory: Directory, thisYear: number, withBrackets: boolean): Total[] {
  const employers = directory.entries.map((entry) => jobsByYear(entry, withBrackets));
  return keptYears(thisYear).flatMap((year) =>
    yearTotal(
      directory,
      'jobs',
      year,
      employers.flatMap((jobsIn) => jobsIn(year) ?? []),
    ),
  );
}

/** The jobs of the years in which a bracket counts. */
export function jobsAtLeastOf(directory: Directory, thisYear: number): Total[] {
  if (!directory.entries.some((one) => one.jobBrackets)) return [];
  return jobTotals(directory, thisYear, true).filter((one) => one.inBrackets);
}

export interface AllTotals {
  /** Their jobs are the exact headcounts alone. */
  readonly totals: readonly Total[];
  readonly jobsAtLeast?: readonly Total[];
  readonly territoryTotals?: readonly Total[];
}

/** What pages show: the territory's companies, jobs and funds, where they were measured. */
export function shownTotals(all: AllTotals): Total[] {
  if (!all.territoryTotals) return wholeTotals(all);
  return [
    ...all.totals.filter(({ measure }) => measure === 'organisations' || measure === 'champions'),
    ...all.territoryTotals,
  ];
}

/** Those of the whole directory, oldest first: jobs count brackets wherever there are some. */
export function wholeTotals({ totals, jobsAtLeast = [] }: AllTotals): Total[] {
  const kept = totals.filter(
    (one) => one.measure !== 'jobs' || !jobsAtLeast.some(({ year }) => year === one.year),
  );
  return [...kept, ...jobsAtLeast].sort((a, b) => (a.year ?? 0) - (b.year ?? 0));
}

/** A year without a figure has no total. */
export function totalsOf(directory: Directory, thisYear: number): Total[] {
  const years = keptYears(thisYear);
  const raisedIn = (year: number): YearValue[] =>
    directory.entries.flatMap(({ raised: { [year]: value } }) =>
      value === undefined ? [] : { year, value },
    );
  return [
    ...countsOf(directory),
    ...jobTotals(directory, thisYear, false),
    ...years.flatMap((year) => yearTotal(directory, 'raised', year, raisedIn(year))),
  ];
}

/** The years that a view of the network shows. */
export interface Years {
  /** Figures are the latest up to this one. */
  readonly latest: number;
  /** Funds raised are those of this year alone. */
  readonly raised: number;
}

export type Figures = Readonly<Record<Measure, Total | null>>;

/** The latest up to that year. Funds raised are those of the year alone. */
export function figureIn(totals: readonly Total[], measure: string, year: number): Total | null {
  const counts = (one: Total): boolean =>
    measure === 'raised' ? one.year === year : (one.year ?? 0) <= year;
  return (
    totals
      .filter((one) => one.measure === measure && counts(one))
      .sort((a, b) => (b.year ?? 0) - (a.year ?? 0))[0] ?? null
  );
}

/** A site gives the jobs of every year up to its reading, so an earlier year's do not replace those that it lacks. */
export function withJobsFrom(totals: readonly Total[], year: number): Total[] {
  return totals.filter((one) => one.measure !== 'jobs' || (one.year ?? 0) >= year);
}

export function figuresFor(totals: readonly Total[], { latest, raised }: Years): Figures {
  return {
    organisations: figureIn(totals, 'organisations', latest),
    companies: figureIn(totals, 'companies', latest),
    jobs: figureIn(totals, 'jobs', latest),
    raised: figureIn(totals, 'raised', raised),
    champions: figureIn(totals, 'champions', latest),
  };
}

/** Of the funds raised. As on a dashboard: the latest year known for at least half as many organisations as the best of the last three. Years under a tenth of the best of all are passed over. */
export function usualYear(totals: readonly Total[], latest: number): number {
  const raised = totals.filter((one) => one.measure === 'raised');
  const weights = [...Map.groupBy(raised, (one) => one.year ?? 0)]
    .filter(([year]) => year <= latest)
    .map(([year, totals]) => ({ year, weight: sumOf(totals.map((one) => one.known ?? 1)) }))
    .filter(({ weight }, _rank, all) => all.every((other) => weight * 10 >= other.weight))
    .sort((a, b) => b.year - a.year)
    .slice(0, 3);
  const best = Math.max(0, ...weights.map((one) => one.weight));
  return weights.find((one) => one.weight * 2 >= best)?.year ?? latest;
}

/** All that a company raised, in cents, as its page on its territory's site gives it. */
export function listedTotalRaised({ raised, details }: Pick<Entry, 'raised' | 'details'>): number | null {
  const years = Object.values(raised);
  return details?.totalRaised?.cents ?? (years.length > 0 ? sumOf(years) : null);
}
