// A directory at its label's decision, set against the same directory later.
import {
  type ComparedCompany,
  type Employer,
  type Headcount,
  headcountIn,
  headcountOn,
  isActiveOn,
  isExact,
  type Measured,
} from '#register/public.ts';
import { type Archived, archivedKey } from '../model/details.rules.ts';
import { yearOf } from '../model/member.rules.ts';
import type { Entry } from '../model/summary.rules.ts';

export interface Organisation extends Employer {
  readonly isCompany: boolean;
  /** Its commune's code, or its name where the site sends no code. */
  readonly place: string | null;
  readonly listedOn: string | null;
  readonly hasDates: boolean;
}

export type ListedEntry = Omit<Entry, 'sectors' | 'raised'>;

export function organisationOf(entry: ListedEntry): Organisation {
  const { slug, name, siren, isCompany, details } = entry;
  const dated = (year: string, value: number, high: number | null): Headcount => ({
    year: Number(year),
    value,
    high,
    enteredOn: details?.jobsEnteredOn[year] ?? null,
  });
  return {
    slug,
    name,
    siren,
    isCompany,
    place: details ? details.communeCode : entry.commune,
    foundedOn: details?.foundedOn ?? null,
    closedOn: details?.closedOn ?? entry.closedIn?.toString() ?? null,
    listedOn: details?.listedOn ?? null,
    hasDates: Boolean(details),
    headcounts: [
      ...Object.entries(entry.jobs).map(([year, value]) => dated(year, value, value)),
      ...Object.entries(entry.jobBrackets ?? {}).map(([year, { low, high }]) => dated(year, low, high)),
    ].sort((a, b) => a.year - b.year),
  };
}

interface Counted extends Pick<Organisation, 'slug' | 'siren' | 'isCompany' | 'place'> {
  readonly jobs: Measured | null;
}

/** As it is stored. */
export interface Baseline {
  readonly on: string;
  /** Those that were active. */
  readonly organisations: readonly Counted[];
  /** For a spreadsheet: by measure, the latest year that it gave. */
  readonly years?: Readonly<Record<string, number>>;
}

function baselineOf(
  listed: readonly Organisation[],
  on: string,
  jobsOf: (one: Organisation) => Measured | null,
): Baseline {
  const organisations = listed
    .filter((one) => isActiveOn(one, on))
    .map((one): Counted => {
      const { slug, siren, isCompany, place } = one;
      const jobs = jobsOf(one);
      return {
        slug,
        siren,
        isCompany,
        place,
        jobs: jobs && { value: jobs.value, high: jobs.high, year: jobs.year },
      };
    });
  return { on, organisations };
}

/** The directory without what is known to have entered it after this day. */
export function knownOn(organisations: readonly Organisation[], day: string): Baseline {
  const listed = organisations.filter((one) => (one.listedOn ?? '') <= day);
  const wasEntered = (one: Headcount): boolean => (one.enteredOn ?? '') <= day;
  return baselineOf(listed, day, (one) => headcountIn(one.headcounts.filter(wasEntered), yearOf(day)));
}

/** For a directory that was filled in after its label: what today's figures say of that day. */
export function describedOn(organisations: readonly Organisation[], day: string): Baseline {
  return baselineOf(
    organisations,
    day,
    ({ headcounts }) => headcountOn(headcounts, day) ?? headcountIn(headcounts, yearOf(day)),
  );
}

export interface Question {
  readonly day: string;
  readonly unit: 'jobs' | 'organisations';
  readonly includes: (one: Pick<Organisation, 'isCompany' | 'place'>) => boolean;
}

export interface Comparison {
  readonly companies: readonly ComparedCompany[];
  readonly withheld: number;
}

/** What became of a frozen headcount. */
function standingOf(frozen: Measured, now: Organisation, on: string): 'public' | 'corrected' | 'hidden' {
  const shown = now.headcounts.find((one) => one.year === frozen.year);
  if (!shown || (isExact(frozen) && !isExact(shown))) return 'hidden';
  if (shown.value === frozen.value && shown.high === frozen.high) return 'public';
  // Another source's older value shows only because the frozen one no longer does.
  if (shown.enteredOn !== null && shown.enteredOn < on) return 'hidden';
  // The running year's headcount may be measured again; a past year's can only be corrected.
  return frozen.year < yearOf(on) ? 'corrected' : 'public';
}

/** Each organisation of either date, once. They are matched by slug, then by SIREN. */
function* paired(
  before: readonly Counted[],
  after: readonly Organisation[],
): Generator<[Counted | undefined, Organisation | undefined]> {
  const unmatched = new Map(after.map((one) => [one.slug, one]));
  const missing: Counted[] = [];
  for (const then of before) {
    const now = unmatched.get(then.slug);
    if (unmatched.delete(then.slug)) yield [then, now];
    else missing.push(then);
  }
  const slugs = new Map([...unmatched.values()].map((one) => [one.siren, one.slug]));
  for (const then of missing) {
    const slug = (then.siren && slugs.get(then.siren)) ?? '';
    yield [then, unmatched.get(slug)];
    unmatched.delete(slug);
  }
  for (const now of unmatched.values()) yield [undefined, now];
}

/** A frozen headcount counts only while it is public: that of an organisation that left is, if its site says that it was archived. */
export function compareWith(
  { on, organisations }: Baseline,
  directory: { readonly organisations: readonly Organisation[]; readonly archived: Archived },
  { day, unit, includes }: Question,
): Comparison {
  const archived = new Map(directory.archived.map((one) => [one.key, one.years]));
  const [first, last] = [
    { value: 1, high: 1, year: yearOf(on) },
    { value: 1, high: 1, year: yearOf(day) },
  ];
  const standing = (
    { slug, jobs }: Counted,
    now: Organisation | undefined,
  ): ReturnType<typeof standingOf> => {
    if (unit !== 'jobs' || jobs === null) return 'public';
    if (now) return standingOf(jobs, now, on);
    return archived.get(archivedKey(slug))?.includes(jobs.year) ? 'public' : 'hidden';
  };
  const before = (then: Counted): Measured | null => (unit === 'jobs' ? then.jobs : first);
  const after = (now: Organisation): Measured | null =>
    unit === 'jobs' ? headcountIn(now.headcounts, last.year) : last;
  // A later import does not change a past year, unless there was no directory then.
  const isListedLater = ({ listedOn }: Organisation): boolean =>
    listedOn !== null && yearOf(listedOn) > last.year;
  const existed = !directory.organisations.every(isListedLater);
  const companies: ComparedCompany[] = [];
  let withheld = 0;
  for (const [then, now] of paired(organisations, directory.organisations)) {
    if (existed && !then && now && isListedLater(now)) continue;
    const wasThere = then !== undefined && includes(then);
    const isThere = now !== undefined && includes(now) && isActiveOn(now, day);
    if (!wasThere && !isThere) continue;
    const frozen = wasThere ? standing(then, now) : null;
    if (frozen === 'hidden') withheld += 1;
    companies.push({
      slug: now?.slug ?? null,
      name: now?.name ?? null,
      siren: (now ?? then)?.siren ?? null,
      wasThere,
      isThere,
      before: wasThere && frozen !== 'hidden' ? before(then) : null,
      after: isThere ? after(now) : null,
      isFoundedSince: !wasThere && (now?.foundedOn ?? '') > on,
      isCorrected: frozen === 'corrected',
    });
  }
  return { companies, withheld };
}
