// A baseline against a later directory. One rule counts both dates, so neither a new rule nor a correction shows as a change.
import {
  type ComparedCompany,
  countsAsCompany,
  findTerritory,
  headcountIn,
  isActiveOn,
  isExact,
  jobsIn,
  type Measured,
  type PublishedHeadcount,
  type Standing,
} from '#register/public.ts';
import { archivedKey } from '../model/details.rules.ts';
import {
  afterLeaving,
  assumedKind,
  listedJobsOf,
  type Organisation,
  paired,
  type ReadDirectory,
  type Staffed,
} from '../model/directory.rules.ts';
import { yearOf } from '../model/member.rules.ts';
import { duplicatesAmong } from '../model/merges.rules.ts';
import type { Baseline, Counted } from './baseline.rules.ts';

export interface Question {
  readonly day: string;
  readonly unit: 'jobs' | 'organisations';
  /** False for a definition of the whole directory, which ignores local jobs. */
  readonly isLocal: boolean;
  readonly standingOf: (one: Staffed, place: string | null) => Standing;
}

/** Why a baseline is no longer the total that was frozen. */
export type Restatement = 'counting' | 'correction' | 'local_jobs';

export interface Comparison {
  readonly companies: readonly ComparedCompany[];
  readonly withheld: number;
  readonly restated: readonly Restatement[];
}

interface Start {
  readonly figure: Measured | null;
  readonly reason?: Restatement | 'hidden' | undefined;
}

/** A frozen value is given only while it is public. Otherwise that year's public value replaces it, if there is one. */
function frozenToday(frozen: Measured, all: readonly PublishedHeadcount[], on: string): Start {
  const shown = all.find((one) => one.year === frozen.year);
  if (!shown || (isExact(frozen) && !isExact(shown) && !shown.isCorrected))
    return { figure: null, reason: 'hidden' };
  if (shown.value === frozen.value && shown.high === frozen.high) return { figure: frozen };
  const isPublic = isExact(frozen) && shown.others?.includes(frozen.value);
  // The running year's headcount may be measured again; a past year's can only be corrected.
  if (isPublic && frozen.year >= yearOf(on)) return { figure: frozen };
  // Another source's older value shows only because the frozen one no longer does.
  if (!isPublic && !shown.isCorrected && shown.enteredOn !== null && shown.enteredOn < on)
    return { figure: null, reason: 'hidden' };
  return { figure: shown, reason: 'correction' };
}

function startingJobs(
  { jobs, localJobs }: Counted,
  one: Staffed,
  standing: Standing,
  on: string,
  { day, isLocal }: Question,
): Start {
  if (!isLocal) return jobs ? frozenToday(jobs, listedJobsOf(one), on) : { figure: null };
  if (localJobs) return frozenToday(localJobs, one.localJobs, on);
  if (!headcountIn(one.localJobs, yearOf(day)))
    return jobs && standing === 'whole' ? frozenToday(jobs, one.headcounts, on) : { figure: null };
  // Local jobs are never subtracted from a whole headcount.
  const early = one.localJobs.filter(
    ({ year, enteredOn }) => year <= (jobs?.year ?? 0) || (enteredOn ?? '') <= on,
  );
  const figure = headcountIn(early, yearOf(on));
  // An earlier release may have stored local jobs as the headcount.
  if (jobs && figure?.year === jobs.year && figure.others?.includes(jobs.value))
    return frozenToday(jobs, early, on);
  return { figure, reason: figure?.value === jobs?.value ? undefined : 'local_jobs' };
}

function asStored({ isCompany, counting, jobs }: Counted): Staffed {
  const headcounts = jobs ? [{ ...jobs, enteredOn: null }] : [];
  return { kind: assumedKind(isCompany), communeCode: null, counting, headcounts, localJobs: [] };
}

/** With today's kind and choice, and the place that it had then, if that was known. */
function standingThen({ place, country }: Counted, one: Staffed, { standingOf }: Question): Standing {
  const communeCode = place !== null && findTerritory(place) ? place : null;
  const wasPlaced = communeCode !== null || (country !== undefined && country !== 'FR');
  return standingOf(wasPlaced ? { ...one, communeCode, country } : one, place ?? one.communeCode);
}

function countsOtherwise(then: Counted, standing: Standing, { unit, isLocal }: Question): boolean {
  if (!isLocal) return false;
  const counts = (one: Standing): boolean =>
    unit !== 'jobs' || then.localJobs ? countsAsCompany(one) : one === 'whole' && then.jobs !== null;
  return counts(then.standing ?? (then.isCompany ? 'whole' : 'not_company')) !== counts(standing);
}

function presentFigure(
  now: Organisation,
  standing: Standing,
  { day, unit, isLocal }: Question,
): Measured | null {
  const year = yearOf(day);
  if (unit !== 'jobs') return { value: 1, high: 1, year };
  return isLocal ? jobsIn(now, standing, year) : headcountIn(listedJobsOf(now), year);
}

/** A duplicate that was merged since did not leave. Its figures stand for those that its survivor lacked. */
function withoutDuplicates(
  all: readonly Counted[],
  directory: Pick<ReadDirectory, 'organisations' | 'archived'>,
): readonly Counted[] {
  const merged = duplicatesAmong(
    all.map(({ slug }) => slug),
    directory.archived,
  );
  if (merged.size === 0) return all;
  for (const { slug } of directory.organisations) merged.delete(slug);
  const bySurvivor = Map.groupBy(all, ({ slug }) => merged.get(slug));
  return (bySurvivor.get(undefined) ?? []).map((one) => {
    const { jobs, localJobs } =
      [one, ...(bySurvivor.get(one.slug) ?? [])].find((each) => each.jobs ?? each.localJobs) ?? one;
    return { ...one, jobs, localJobs };
  });
}

export function compareWith(
  { on, organisations: frozen }: Baseline,
  directory: Pick<ReadDirectory, 'organisations' | 'archived'>,
  question: Question,
): Comparison {
  const { day, unit, standingOf } = question;
  const archived = new Map(directory.archived.map((one) => [one.key, one]));
  const organisations = withoutDuplicates(frozen, directory);
  const restated = new Set<Restatement>(organisations.length < frozen.length ? ['correction'] : []);
  let withheld = 0;
  /** Null if it did not count. */
  const startOf = (then: Counted, now: Organisation | undefined): Start | null => {
    const one = now ?? afterLeaving(asStored(then), archived.get(archivedKey(then.slug)));
    const standing = standingThen(then, one, question);
    if (countsOtherwise(then, standing, question)) restated.add('counting');
    if (!countsAsCompany(standing)) return null;
    if (unit !== 'jobs') return { figure: { value: 1, high: 1, year: yearOf(on) } };
    const start = startingJobs(then, one, standing, on, question);
    if (start.reason === 'hidden') withheld += 1;
    else if (start.reason) restated.add(start.reason);
    return start;
  };
  // A later import does not change a past year, unless there was no directory then.
  const isListedLater = ({ listedOn }: Organisation): boolean =>
    listedOn !== null && yearOf(listedOn) > yearOf(day);
  const existed = !directory.organisations.every(isListedLater);
  const companies: ComparedCompany[] = [];
  for (const [then, now] of paired(organisations, directory.organisations)) {
    if (existed && !then && now && isListedLater(now)) continue;
    const start = then ? startOf(then, now) : null;
    const standing = now && isActiveOn(now, day) ? standingOf(now, now.place) : 'excluded';
    const isThere = now !== undefined && countsAsCompany(standing);
    if (!start && !isThere) continue;
    companies.push({
      slug: now?.name ? now.slug : null,
      name: now?.name ?? null,
      siren: (now ?? then)?.siren ?? null,
      wasThere: start !== null,
      isThere,
      before: start?.figure ?? null,
      after: isThere ? presentFigure(now, standing, question) : null,
      isFoundedSince: !start && (now?.foundedOn ?? '') > on,
    });
  }
  return { companies, withheld, restated: [...restated].sort() };
}
