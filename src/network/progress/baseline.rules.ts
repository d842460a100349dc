// Who was in a directory at its label's decision, where, and which year's figure counted.
import {
  type Headcount,
  headcountIn,
  headcountOn,
  isActiveOn,
  isCompanyKind,
  type Measured,
  type PublishedHeadcount,
  perimeterOf,
  type Standing,
  standingOf,
} from '#register/public.ts';
import { listedJobsOf, type Organisation, type ReadDirectory } from '../model/directory.rules.ts';
import { yearOf } from '../model/member.rules.ts';

/** Earlier releases stored none of the optional members. */
export interface Counted extends Pick<Organisation, 'slug' | 'siren' | 'place' | 'country' | 'counting'> {
  readonly isCompany: boolean;
  readonly jobs: Measured | null;
  readonly localJobs?: Measured | undefined;
  /** Only to tell that the baseline was restated. */
  readonly standing?: Standing;
}

/** As it is stored. */
export interface Baseline {
  readonly on: string;
  /** Those that were active. */
  readonly organisations: readonly Counted[];
  /** For a spreadsheet: by measure, the latest year that it gave, and its value then. */
  readonly years?: Readonly<Record<string, number>>;
  readonly values?: Readonly<Record<string, number>>;
}

type Listed = Pick<ReadDirectory, 'organisations' | 'perimeter'>;

function baselineOf(
  listed: Listed,
  on: string,
  choose: (all: readonly Headcount[]) => Measured | null,
): Baseline {
  const perimeter = perimeterOf(listed.perimeter);
  const figureOf = (all: readonly Headcount[]): Measured | null => {
    const one = choose(all);
    return one && { value: one.value, high: one.high, year: one.year };
  };
  const organisations = listed.organisations
    .filter((one) => isActiveOn(one, on))
    .map(
      (one): Counted => ({
        slug: one.slug,
        siren: one.siren,
        isCompany: isCompanyKind(one.kind),
        place: one.place,
        country: one.country,
        counting: one.counting,
        jobs: figureOf(listedJobsOf(one)),
        localJobs: figureOf(one.localJobs) ?? undefined,
        standing: standingOf(one, perimeter),
      }),
    );
  return { on, organisations };
}

/** The directory without what is known to have entered it after this day. A correction stands for the figure that it replaced. */
export function knownOn({ organisations, perimeter }: Listed, day: string): Baseline {
  const listed = organisations.filter((one) => (one.listedOn ?? '') <= day);
  const wasEntered = (one: PublishedHeadcount): boolean =>
    (one.enteredOn ?? '') <= day || one.isCorrected === true;
  return baselineOf({ organisations: listed, perimeter }, day, (all) =>
    headcountIn(all.filter(wasEntered), yearOf(day)),
  );
}

/** For a directory that was filled in after its label: what today's figures say of that day. */
export function describedOn(listed: Listed, day: string): Baseline {
  return baselineOf(listed, day, (all) => headcountOn(all, day) ?? headcountIn(all, yearOf(day)));
}

/** Null where nothing was known on that day. */
export function baselineToFreeze(directory: ReadDirectory, day: string): Baseline | null {
  const baseline = knownOn(directory, day);
  if (!directory.declared) return baseline.organisations.length > 0 ? baseline : null;
  const totals = directory.declared
    .flatMap(({ measure, year, value }) =>
      year !== null && year <= yearOf(day) ? { measure, year, value } : [],
    )
    .sort((a, b) => a.year - b.year);
  const byMeasure = (key: 'year' | 'value'): Record<string, number> =>
    Object.fromEntries(totals.map((one) => [one.measure, one[key]]));
  return totals.length > 0 ? { ...baseline, years: byMeasure('year'), values: byMeasure('value') } : null;
}
