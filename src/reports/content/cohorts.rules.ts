import type { Cohort } from '#champions/public.ts';
import { civilDay } from '#kit/dates/instant.ts';

type Dated = Pick<Cohort, 'asOf' | 'publishedAt'>;

const assessedIn = ({ asOf }: Dated): number => Number(asOf.slice(0, 4));
const publishedIn = ({ publishedAt }: Dated): number => Number(civilDay(publishedAt).slice(0, 4));

/** The last cohort published in the year, or else the last one assessed in it. `cohorts` are the latest first. */
export function cohortOfYear<T extends Dated>(cohorts: readonly T[], year: number): T | undefined {
  return cohorts.find((one) => publishedIn(one) === year) ?? cohorts.find((one) => assessedIn(one) === year);
}

/** The last one that was assessed or published in an earlier year than this one. */
export function cohortBefore<T extends Dated>(cohorts: readonly T[], cohort: T): T | undefined {
  return cohorts
    .slice(cohorts.indexOf(cohort) + 1)
    .find((one) => assessedIn(one) < assessedIn(cohort) || publishedIn(one) < publishedIn(cohort));
}
