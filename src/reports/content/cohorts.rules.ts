import type { Cohort } from '#champions/public.ts';
import { civilDay } from '#kit/dates/instant.ts';
import { formatPartialDate } from '#kit/dates/partial-date.ts';
import { currentEdition, type Edition, entriesOf, type Note } from '../core/rules.ts';

type Dated = Pick<Cohort, 'asOf' | 'publishedAt'>;

const assessedIn = ({ asOf }: Dated): number => Number(asOf.slice(0, 4));
const publishedIn = ({ publishedAt }: Dated): number => Number(civilDay(publishedAt).slice(0, 4));

/**
 * A year's cohort. `cohorts` are the latest first, and none is the answer for two years. A cohort belongs to the published report
 * that `reportedIn` names; else to the year of its publication, or of its reference date if it was entered years later. One that a
 * later assessment replaced there goes to the year of its reference date, if that year has none.
 */
export function cohortOfYear<T extends Dated>(
  cohorts: readonly T[],
  year: number,
  reportedIn: ReadonlyMap<T, number> = new Map(),
): T | undefined {
  const yearOf = (one: T): number =>
    reportedIn.get(one) ?? (publishedIn(one) > assessedIn(one) + 1 ? assessedIn(one) : publishedIn(one));
  const lastOf = (wanted: number): T | undefined => cohorts.find((one) => yearOf(one) === wanted);
  const isReplaced = (one: T): boolean =>
    !reportedIn.has(one) && assessedIn(lastOf(yearOf(one)) ?? one) !== assessedIn(one);
  return lastOf(year) ?? cohorts.find((one) => assessedIn(one) === year && isReplaced(one));
}

export function cohortShown(
  cohorts: readonly Cohort[],
  { content, publishedAt }: Edition,
): Cohort | undefined {
  const entry = entriesOf(content).find((one) => one.key === 'cohort');
  if (entry?.cohortId) return cohorts.find((one) => one.id === entry.cohortId);
  return entry && cohorts.find((one) => one.publishedAt <= publishedAt && isFormerlyNoted(one, entry.note));
}

/** An edition of release 0.11 or earlier names its cohort only in its note: by its title, and by its reference date. */
function isFormerlyNoted({ title, asOf }: Cohort, { source, perimeter }: Note): boolean {
  return `${source.fr}, `.startsWith(`${title.fr}, `) && perimeter.fr.includes(formatPartialDate(asOf, 'fr'));
}

/** For each cohort that a report in force shows, the year of the first one that did. */
export function reportedYears(cohorts: readonly Cohort[], editions: readonly Edition[]): Map<Cohort, number> {
  const inForce = editions.filter((one) => one === currentEdition(editions, one.year));
  const years = new Map<Cohort, number>();
  for (const edition of inForce.sort((a, b) => a.publishedAt.getTime() - b.publishedAt.getTime())) {
    const cohort = cohortShown(cohorts, edition);
    if (cohort && !years.has(cohort)) years.set(cohort, edition.year);
  }
  return years;
}

/** The last one that was assessed or published in an earlier year than this one. */
export function cohortBefore<T extends Dated>(cohorts: readonly T[], cohort: T): T | undefined {
  return cohorts
    .slice(cohorts.indexOf(cohort) + 1)
    .find((one) => assessedIn(one) < assessedIn(cohort) || publishedIn(one) < publishedIn(cohort));
}
