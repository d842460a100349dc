// A published directory, in the form that the register's rule measures.
import {
  type Counting,
  type Employer,
  type Headcount,
  isCompanyKind,
  type PublishedHeadcount,
} from '#register/public.ts';
import type { Archived } from './details.rules.ts';
import type { Series } from './member.rules.ts';
import type { Entry, Total } from './summary.rules.ts';

export interface Staffed {
  readonly kind: string;
  readonly communeCode: string | null;
  readonly country?: string | undefined;
  readonly counting?: Counting | undefined;
  readonly headcounts: readonly PublishedHeadcount[];
  readonly localJobs: readonly PublishedHeadcount[];
  /** What the whole directory's total adds, where local jobs may stand in for `headcounts`. */
  readonly listedJobs?: readonly PublishedHeadcount[] | undefined;
}

export interface Organisation extends Staffed, Omit<Employer, 'headcounts' | 'name'> {
  /** Null in a past year, once it has left the directory. */
  readonly name: string | null;
  /** Its commune's code, or its name where the site sends no code. */
  readonly place: string | null;
  readonly listedOn: string | null;
  readonly hasDates: boolean;
}

/** What is known of a territory. */
export interface ReadDirectory {
  readonly id: string;
  readonly name: string;
  readonly url: string | null;
  readonly readOn: string;
  /** Empty without one, as for a site of an earlier release. */
  readonly perimeter: readonly string[];
  readonly organisations: readonly Organisation[];
  readonly archived: Archived;
  /** In a past year: those merged since with the organisation whose slug is `into`. They count again if they are separated. */
  readonly duplicates?: readonly (Organisation & { readonly into: string })[];
  /** A spreadsheet's, in place of organisations. */
  readonly declared: readonly Total[] | null;
  /** With `declared`: from when its growth is counted. */
  readonly growth?: Pick<Series, 'comparableFrom' | 'since'>;
  /** What its territory declared before this directory took over. */
  readonly formerly?: ReadDirectory | undefined;
  /** Of its latest cohort. */
  readonly champions: Total | null;
  /** In a past year: it has left the network since, so only its totals are shown. */
  readonly isRemoved?: boolean;
}

export type ListedEntry = Omit<Entry, 'sectors' | 'raised'>;

/** Its `jobs` and `jobBrackets`, oldest first. */
export function entryHeadcounts({
  jobs,
  jobBrackets,
  details,
}: Pick<Entry, 'jobs' | 'jobBrackets' | 'details'>): Headcount[] {
  const dated = (year: string, value: number, high: number | null): Headcount => ({
    year: Number(year),
    value,
    high,
    enteredOn: details?.jobsEnteredOn[year] ?? null,
  });
  return [
    ...Object.entries(jobs).map(([year, value]) => dated(year, value, value)),
    ...Object.entries(jobBrackets ?? {}).map(([year, { low, high }]) => dated(year, low, high)),
  ].sort((a, b) => a.year - b.year);
}

/** For a site or a baseline that only says whether it is a company. */
export function assumedKind(isCompany: boolean): string {
  return isCompany ? 'sme' : 'other';
}

export function organisationOf(entry: ListedEntry): Organisation {
  const { slug, name, siren, isCompany, details } = entry;
  const listed = entryHeadcounts(entry);
  const { headcounts = listed, localJobs = [] } = details?.staff ?? {};
  const detailed = (one: Headcount): PublishedHeadcount =>
    [...headcounts, ...localJobs].find(
      ({ year, value, high }) => year === one.year && value === one.value && high === one.high,
    ) ?? one;
  return {
    slug,
    name,
    siren,
    kind: details && isCompanyKind(details.kind) === isCompany ? details.kind : assumedKind(isCompany),
    place: details ? details.communeCode : entry.commune,
    communeCode: details?.communeCode ?? null,
    country: details?.country,
    counting: details?.counting,
    foundedOn: details?.foundedOn ?? null,
    closedOn: details?.closedOn ?? entry.closedIn?.toString() ?? null,
    listedOn: details?.listedOn ?? null,
    hasDates: Boolean(details),
    headcounts,
    localJobs,
    listedJobs: localJobs.length > 0 ? listed.map(detailed) : undefined,
  };
}

export function listedJobsOf({ listedJobs, headcounts }: Staffed): readonly PublishedHeadcount[] {
  return listedJobs ?? headcounts;
}

/** What is still public of an organisation that left. One that its site does not give as archived was hidden: it has no figure. */
export function afterLeaving(stored: Staffed, archived: Archived[number] | undefined): Staffed {
  const isPublic = ({ year }: Headcount): boolean => archived?.years.includes(year) ?? false;
  const { kind = stored.kind, communeCode = stored.communeCode, staff } = archived ?? {};
  // An earlier release gives only the years.
  const { headcounts = stored.headcounts.filter(isPublic), localJobs = [] } = staff ?? {};
  const onlyLocal = localJobs.filter(
    (one) => isPublic(one) && !headcounts.some(({ year }) => year === one.year),
  );
  return {
    kind,
    communeCode,
    country: stored.country,
    counting: staff ? archived?.counting : stored.counting,
    headcounts,
    localJobs,
    listedJobs:
      onlyLocal.length > 0 ? [...headcounts, ...onlyLocal].sort((a, b) => a.year - b.year) : undefined,
  };
}

/** Each organisation of either date, once. They are matched by slug, then by SIREN. */
export function* paired<Stored extends Pick<Organisation, 'slug' | 'siren'>>(
  before: readonly Stored[],
  after: readonly Organisation[],
): Generator<[Stored | undefined, Organisation | undefined]> {
  const unmatched = new Map(after.map((one) => [one.slug, one]));
  const missing: Stored[] = [];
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
