// The one rule for a territory's companies, jobs and funds. It takes plain data, so a territory and the office both run it.
import { isClosedOn } from '../core/closure.rules.ts';
import {
  type Absence,
  absenceOf,
  type CountedPerimeter,
  type Located,
  townSide,
} from '../places/in-perimeter.rules.ts';
import { isCompanyKind } from './data/fact.rules.ts';
import { headcountIn, type YearHeadcount } from './data/headcount-choice.rules.ts';

/** Totem's own threshold. It applies to the earliest headcount, so that growing past it removes nobody. */
export const largeEmployerFrom = 500;

export interface Dated {
  readonly foundedOn: string | null;
  readonly closedOn: string | null;
}

export interface Employing<Jobs extends YearHeadcount = YearHeadcount> extends Located {
  readonly kind: string;
  /** Public headcounts of the whole organisation, oldest first. */
  readonly headcounts: readonly Jobs[];
  /** Public figures of its jobs in the territory, oldest first. */
  readonly localJobs: readonly Jobs[];
}

export interface Measurable<Jobs extends YearHeadcount = YearHeadcount> extends Employing<Jobs>, Dated {
  /** Public funds raised, in cents, one item a year. */
  readonly raised: readonly { readonly year: number; readonly cents: bigint }[];
}

/**
 * How an organisation counts. `whole`: with its headcount and its funds. `large`: with its local jobs and its funds.
 * `local_site`: with its local jobs. Any other is counted apart.
 */
export type Standing = 'whole' | 'large' | 'local_site' | 'not_company' | Absence;

export function standingOf(one: Omit<Employing, 'localJobs'>, perimeter: CountedPerimeter): Standing {
  if (!isCompanyKind(one.kind)) return 'not_company';
  if (one.counting === 'whole' || one.counting === 'local_site') return one.counting;
  const isLarge = one.kind === 'large_company' || (one.headcounts[0]?.value ?? 0) >= largeEmployerFrom;
  return absenceOf(one, perimeter) ?? (isLarge ? 'large' : 'whole');
}

export function countsAsCompany(standing: Standing): boolean {
  return standing === 'whole' || standing === 'large' || standing === 'local_site';
}

/** A company of the territory itself, not the site of one from elsewhere: its funds count, and it can be featured. */
export function isBasedHere(standing: Standing): boolean {
  return standing === 'whole' || standing === 'large';
}

/** A founding or a closure that is dated by a year or a month counts from its start. */
export function isActiveOn({ foundedOn, closedOn }: Dated, day: string): boolean {
  return (foundedOn ?? '') <= day && !isClosedOn(closedOn, day);
}

/** The figure that an organisation brings to the territory's jobs in a year; null if it is unknown or counted apart. */
export function jobsIn<Jobs extends YearHeadcount>(
  one: Pick<Employing<Jobs>, 'headcounts' | 'localJobs'>,
  standing: Standing,
  year: number,
): Jobs | null {
  if (!countsAsCompany(standing)) return null;
  return (
    headcountIn(one.localJobs, year) ?? (standing === 'whole' ? headcountIn(one.headcounts, year) : null)
  );
}

export interface JobsTotal {
  /** Brackets count at their lower end. Null when no figure is known. */
  readonly minimum: number | null;
  /** Null too when a bracket has no upper end. */
  readonly maximum: number | null;
  readonly known: number;
  readonly inBrackets: number;
  readonly years: { readonly first: number; readonly last: number } | null;
}

export function addJobs(figures: readonly YearHeadcount[]): JobsTotal {
  if (figures.length === 0) return { minimum: null, maximum: null, known: 0, inBrackets: 0, years: null };
  const sums = { minimum: 0, maximum: 0, inBrackets: 0 };
  const years = { first: Infinity, last: -Infinity };
  for (const { value, high, year } of figures) {
    sums.minimum += value;
    sums.maximum += high ?? Infinity;
    if (value !== high) sums.inBrackets += 1;
    years.first = Math.min(years.first, year);
    years.last = Math.max(years.last, year);
  }
  // A figure has at most six decimals.
  const rounded = (sum: number): number => Number(sum.toFixed(6));
  return {
    minimum: rounded(sums.minimum),
    maximum: Number.isFinite(sums.maximum) ? rounded(sums.maximum) : null,
    known: figures.length,
    inBrackets: sums.inBrackets,
    years,
  };
}

export interface MeasuredLine<One extends Measurable> {
  readonly organisation: One;
  readonly standing: Standing;
  /** Null if they are unknown or counted apart. */
  readonly jobs: One['headcounts'][number] | null;
}

export interface TerritoryMeasure<One extends Measurable> {
  /** The active companies that count. */
  readonly companies: readonly MeasuredLine<One>[];
  /** How many of them count although neither a town nor the team places them. */
  readonly withoutTown: number;
  readonly jobs: JobsTotal;
  /** How many large employers are missing from `jobs`, because their local jobs are not known. */
  readonly largeWithoutJobs: number;
  /** By year. A company that has closed since keeps what it raised. */
  readonly funds: ReadonlyMap<number, { readonly cents: bigint; readonly known: number }>;
  /** The other organisations: those whose standing does not count, and the companies that are not active. */
  readonly apart: readonly MeasuredLine<One>[];
}

/** `lastLines` has each organisation's last line, by position. It is updated, and an unchanged line is used again to save memory. */
export function measure<One extends Measurable>(
  organisations: readonly One[],
  perimeter: CountedPerimeter,
  day: string,
  lastLines: MeasuredLine<One>[] = [],
): TerritoryMeasure<One> {
  const thisYear = Number(day.slice(0, 4));
  const companies: MeasuredLine<One>[] = [];
  const apart: MeasuredLine<One>[] = [];
  const funds = new Map<number, { cents: bigint; known: number }>();
  let withoutTown = 0;
  let largeWithoutJobs = 0;
  const lineOf = (
    organisation: One,
    standing: Standing,
    jobs: MeasuredLine<One>['jobs'],
  ): MeasuredLine<One> => {
    const at = companies.length + apart.length;
    const last = lastLines[at];
    if (last?.organisation === organisation && last.standing === standing && last.jobs === jobs) return last;
    const line = { organisation, standing, jobs };
    lastLines[at] = line;
    return line;
  };
  for (const organisation of organisations) {
    const standing = standingOf(organisation, perimeter);
    if (isBasedHere(standing))
      for (const { year, cents } of organisation.raised) {
        const before = funds.get(year) ?? { cents: 0n, known: 0 };
        if (year <= thisYear) funds.set(year, { cents: before.cents + cents, known: before.known + 1 });
      }
    if (countsAsCompany(standing) && isActiveOn(organisation, day)) {
      const jobs = jobsIn(organisation, standing, thisYear);
      companies.push(lineOf(organisation, standing, jobs));
      if (standing === 'large' && !jobs) largeWithoutJobs += 1;
      if (!organisation.counting && townSide(organisation, perimeter) === 'unknown') withoutTown += 1;
    } else apart.push(lineOf(organisation, standing, null));
  }
  const known = companies.map((one) => one.jobs).filter((jobs) => jobs !== null);
  return { companies, withoutTown, jobs: addJobs(known), largeWithoutJobs, funds, apart };
}

/** A year is measured on its last day, and the current one today. */
export function measuredDay(year: number, today: string | null): string {
  return today?.startsWith(String(year)) ? today : `${year}-12-31`;
}
