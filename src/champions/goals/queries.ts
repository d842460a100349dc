import { sql } from 'kysely';
import type { Ctx } from '#kit/context/ctx.ts';
import { publicBrackets } from '#register/public.ts';
import { cohortCompanies, listCohorts } from '../cohorts/queries.ts';
import type { Cohort } from '../core/cohort.rules.ts';
import { type Goal, type GoalContent, type Progress, progressOf } from './goal.rules.ts';

type Reader = Pick<Ctx, 'db' | 'territory'>;

/** A territory's goals in force, oldest first. */
export async function listGoals({ db }: Reader, territoryId: string): Promise<Goal[]> {
  const { rows } = await sql<{ id: string; content: GoalContent }>`
    select id, content from champions.goal
    where owner_id = ${territoryId} and id not in (select goal_id from champions.goal_withdrawal)
    order by added_at, id`.execute(db);
  return rows.map(({ id, content }) => ({ ...content, id }));
}

export interface FollowedGoal {
  readonly goal: Goal;
  /** At each of the territory's cohorts since the starting year, latest first. */
  readonly steps: readonly (Progress & { readonly cohort: Cohort })[];
}

export async function followGoals(ctx: Reader): Promise<FollowedGoal[]> {
  const goals = ctx.territory ? await listGoals(ctx, ctx.territory.id) : [];
  if (goals.length === 0) return [];
  const own = (await listCohorts(ctx)).filter((one) => one.owner.id === ctx.territory?.id);
  const cohorts = await Promise.all(
    own.map(async (cohort) => {
      const companies = await cohortCompanies(ctx, cohort);
      const ids = companies.map((one) => one.member.actorId);
      const brackets = await publicBrackets(ctx, goals.some((goal) => goal.fact === 'headcount') ? ids : []);
      const members = companies.map(({ member, actor, facts }) => ({
        ...actor,
        facts,
        brackets: brackets.get(member.actorId),
      }));
      return { cohort, members };
    }),
  );
  return goals.map((goal) => ({
    goal,
    steps: cohorts
      .filter(({ cohort }) => cohort.year >= goal.startYear)
      .map(({ cohort, members }) => ({ cohort, ...progressOf(goal, cohort, members) })),
  }));
}
