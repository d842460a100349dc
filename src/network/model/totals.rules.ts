// A territory's totals, from its directory. Its summary and the office's reading both use this.
import { isFictitiousName } from '#champions/public.ts';
import { bracketCounts, companyKinds, departmentOf } from '#register/public.ts';
import type { Directory, Entry, Measure, Total } from './summary.rules.ts';

const yearsKept = 15;

export interface YearValue {
  readonly year: number;
  readonly value: number;
  readonly isLowerBound?: true;
}

type Employer = Pick<Entry, 'jobs' | 'jobBrackets' | 'closedIn'>;

/** The latest of these years up to this one. An organisation that has closed keeps no earlier one. */
function latestYear(years: readonly string[], closedIn: number | null, year: number): number | undefined {
  const carries = closedIn === null || closedIn > year;
  return years.map(Number).findLast((one) => one === year || (carries && one < year));
}

/** The latest exact headcount up to this year. */
export function latestJobs({ jobs, closedIn }: Employer, year: number): YearValue | null {
  const last = latestYear(Object.keys(jobs), closedIn, year);
  return last === undefined ? null : { year: last, value: jobs[last] ?? 0 };
}

/** As on the territory's dashboard: that headcount, or the lower end of a bracket. */
export function minimumJobs(entry: Employer, year: number): YearValue | null {
  const exact = latestJobs(entry, year);
  const last = latestYear(Object.keys(entry.jobBrackets ?? {}), entry.closedIn, year) ?? year;
  const bracket = entry.jobBrackets?.[last];
  if (!bracket || !bracketCounts({ low: bracket.low, high: bracket.high ?? Infinity, year: last }, exact))
    return exact;
  return { year: last, value: bracket.low, isLowerBound: true };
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

const undated = { year: null, known: null, of: null, figureYears: null, date: null } as const;

function counts({ outline, entries }: Directory): Total[] {
  const [cohort] = outline.cohorts;
  const totals: Total[] = [
    { ...undated, measure: 'organisations', definition: 'listed', value: entries.length, path: '/acteurs' },
    {
      ...undated,
      measure: 'companies',
      definition: 'listed_companies',
      value: entries.filter((one) => one.isCompany).length,
      path: `/acteurs?${companyKinds.map((kind) => `kind=${kind}`).join('&')}`,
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
  jobsOf: typeof latestJobs = latestJobs,
): Total[] {
  const values = entries.flatMap((entry): YearValue | [] => {
    if (measure === 'jobs') return jobsOf(entry, year) ?? [];
    const value = entry.raised[year];
    return value === undefined ? [] : { year, value };
  });
  if (values.length === 0) return [];
  const { code, date } = outline.indicators[measure];
  const years = [...new Set(values.map((one) => one.year))];
  const inBrackets = values.filter((one) => one.isLowerBound).length;
  const jobsDefinition = code === 'emplois-salaries' ? 'local_jobs' : 'headcount';
  const query = `annee=${year}${measure === 'jobs' ? '&derniers=oui' : ''}`;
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
      path:
        code === null ? `/acteurs/tableau?annee=${Math.max(...years)}` : `/acteurs/tableau/${code}?${query}`,
    },
  ];
}

function keptYears(thisYear: number): number[] {
  return Array.from({ length: yearsKept }, (_, rank) => thisYear - yearsKept + 1 + rank);
}

/** The jobs of the years in which a bracket counts. */
export function jobsAtLeastOf(directory: Directory, thisYear: number): Total[] {
  if (!directory.entries.some((one) => one.jobBrackets)) return [];
  return keptYears(thisYear)
    .flatMap((year) => yearTotal(directory, 'jobs', year, minimumJobs))
    .filter((one) => one.inBrackets);
}

export interface AllTotals {
  /** Their jobs are the exact headcounts alone. */
  readonly totals: readonly Total[];
  readonly jobsAtLeast?: readonly Total[];
}

/** The totals that pages show, oldest first: jobs count brackets wherever there are some. */
export function shownTotals({ totals, jobsAtLeast = [] }: AllTotals): Total[] {
  const kept = totals.filter(
    (one) => one.measure !== 'jobs' || !jobsAtLeast.some(({ year }) => year === one.year),
  );
  return [...kept, ...jobsAtLeast].sort((a, b) => (a.year ?? 0) - (b.year ?? 0));
}

/** A year without a figure has no total. */
export function totalsOf(directory: Directory, thisYear: number): Total[] {
  const years = keptYears(thisYear);
  return [
    ...counts(directory),
    ...years.flatMap((year) => yearTotal(directory, 'jobs', year)),
    ...years.flatMap((year) => yearTotal(directory, 'raised', year)),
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

export function figuresFor(totals: readonly Total[], years: Years): Figures {
  const latest = (measure: Measure): Total | null =>
    totals
      .filter((one) => one.measure === measure && (one.year ?? 0) <= years.latest)
      .sort((a, b) => (b.year ?? 0) - (a.year ?? 0))[0] ?? null;
  return {
    organisations: latest('organisations'),
    companies: latest('companies'),
    jobs: latest('jobs'),
    raised: totals.find((one) => one.measure === 'raised' && one.year === years.raised) ?? null,
    champions: latest('champions'),
  };
}
