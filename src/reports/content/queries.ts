import {
  type Cohort,
  type CohortWithMembers,
  followGoals,
  listCohorts,
  membersOf,
  withoutTeamOnlyNames,
} from '#champions/public.ts';
import { countParticipants, eventsHeld, eventYear } from '#events/public.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { civilDay } from '#kit/dates/instant.ts';
import { isWithin, type Period, wholeYear } from '#kit/dates/period.ts';
import { type TerritoryCommitment, territoryCommitments } from '#label/public.ts';
import { type HeldMission, missionsHeld } from '#outreach/public.ts';
import { readRanking } from '#register/parts.tsx';
import {
  type Actor,
  acceptedIntroductions,
  actorLogos,
  countSubscribers,
  introductionYear,
  listedActors,
  membershipYear,
  type RegisterYear,
  registerYear,
  type StoredLogo,
  type SurveyResults,
  surveyResults,
  viewsByMonth,
} from '#register/public.ts';
import type { Draft, Edition } from '../core/rules.ts';
import { cohortBefore, cohortOfYear, reportedYears } from './cohorts.rules.ts';

/** Everything that a report of one year draws on, confidential values included. */
export interface YearData {
  readonly year: number;
  /** Set unless the report is annual. What has a date is then read for it, and the rest for `year`. */
  readonly period: Period | undefined;
  readonly today: string;
  /** The report's last day, or today if it is not over. */
  readonly until: string;
  readonly register: RegisterYear;
  readonly members: Awaited<ReturnType<typeof membershipYear>>;
  readonly events: Awaited<ReturnType<typeof eventYear>>;
  readonly eventsHeld: Awaited<ReturnType<typeof eventsHeld>>;
  readonly participants: number | null;
  /** Today's, since a list keeps no history: null for any year but the report's, and in a report of long ago. */
  readonly subscribers: number | null;
  readonly missions: readonly HeldMission[];
  readonly introductions: Awaited<ReturnType<typeof introductionYear>>;
  /** The whole months in which views were counted. */
  readonly views: Awaited<ReturnType<typeof viewsByMonth>>;
  readonly survey: SurveyResults | null;
  /** The territory's cohort of the year and the one before it, with every member as published. */
  readonly cohort: CohortWithMembers | null;
  readonly earlierCohort: CohortWithMembers | null;
  /** Of the cohort's members that the public directory lists, by slug. */
  readonly profiles: ReadonlyMap<string, Actor>;
  /** The slugs of the active organisations, the leading ones first. */
  readonly ranked: readonly string[];
  readonly logos: ReadonlyMap<string, StoredLogo>;
  readonly goals: Awaited<ReturnType<typeof followGoals>>;
  readonly commitments: readonly TerritoryCommitment[];
}

/** A reader of a report's year and of earlier ones. What they have in common is read once. */
export async function yearReader(
  ctx: Ctx,
  territoryId: string,
  editions: readonly Edition[],
  draft: Draft,
): Promise<(year: number) => Promise<YearData>> {
  const cohorts = (await listCohorts(ctx)).filter((one) => one.owner.id === territoryId);
  const [reportedIn, goals] = [reportedYears(cohorts, editions), await followGoals(ctx)];
  const picked = cohorts.find((one) => one.slug === draft.settings.cohort);
  // A picked cohort is compared with an earlier one only.
  const candidates = picked ? cohorts.slice(cohorts.indexOf(picked) + 1) : cohorts;
  return (year) => {
    const cohort = picked && year === draft.year ? picked : cohortOfYear(candidates, year, reportedIn);
    return readYear(ctx, territoryId, year, {
      cohorts,
      cohort,
      goals,
      period: draft.settings.period,
      isReported: year === draft.year,
    });
  };
}

interface SharedData extends Pick<YearData, 'goals' | 'period'> {
  readonly cohorts: readonly Cohort[];
  readonly cohort: Cohort | undefined;
  readonly isReported: boolean;
}

async function readYear(
  ctx: Ctx,
  territoryId: string,
  year: number,
  { cohorts, cohort, goals, period, isReported }: SharedData,
): Promise<YearData> {
  const today = civilDay(ctx.now());
  const days = period ?? wholeYear(year);
  const until = isWithin(today, days) || today < days.from ? today : days.to;
  const earlier = cohort && cohortBefore(cohorts, cohort);
  const members = cohort ? withoutTeamOnlyNames(await membersOf(ctx, cohort)) : [];
  const listed = members.filter((one) => one.status === 'listed').map((one) => one.slug);
  const held = await eventsHeld(ctx, days);
  return {
    year,
    period,
    today,
    until,
    register: await registerYear(ctx, year),
    members: await membershipYear(ctx, year),
    events: await eventYear(ctx, days),
    eventsHeld: held,
    participants: await countParticipants(ctx, held),
    subscribers: isReported && today <= `${year + 1}-12-31` ? await countSubscribers(ctx) : null,
    missions: await missionsHeld(ctx, territoryId, days.from, until),
    introductions: period
      ? {
          accepted: await acceptedIntroductions(ctx, period),
          answered: 0,
          meeting: null,
          contract: null,
          investment: null,
        }
      : await introductionYear(ctx, year),
    views: (await viewsByMonth(ctx)).filter(({ month, fr }) => fr !== null && isWithin(month, days)),
    survey: period ? null : await surveyResults(ctx, year),
    cohort: cohort ? { ...cohort, members } : null,
    earlierCohort: earlier
      ? { ...earlier, members: withoutTeamOnlyNames(await membersOf(ctx, earlier)) }
      : null,
    profiles: new Map((await listedActors(ctx, listed)).map((one) => [one.slug, one])),
    ranked: isReported && cohort ? (await readRanking(ctx)).ranked.map((one) => one.slug) : [],
    logos: await actorLogos(ctx, listed),
    goals,
    commitments: await territoryCommitments(ctx, territoryId, until),
  };
}
