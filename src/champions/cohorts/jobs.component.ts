import type { VNode } from 'preact';
import { civilDay } from '#kit/dates/instant.ts';
import type { ChosenCompany } from '#kit/http/label-results.ts';
import type { Visit } from '#kit/http/visit.ts';
import type { Cohort, CohortMember } from '../core/cohort.rules.ts';

/** The members' jobs since their selection. An unnamed member gives no figure, since that could name it. */
export async function cohortJobs(
  visit: Visit,
  cohort: Cohort,
  members: readonly CohortMember[],
): Promise<VNode | null> {
  const chosen = members.map(
    ({ slug, status, elsewhere, joined }, rank): ChosenCompany => ({
      id: String(rank),
      ...(status !== 'unnamed' && (elsewhere ?? { slug })),
      day: joined ? civilDay(joined.at) : cohort.asOf,
      knownOn: civilDay(joined?.at ?? cohort.publishedAt),
    }),
  );
  return (await visit.site.jobsSince?.(visit, 'sinceSelection', chosen)) ?? null;
}
