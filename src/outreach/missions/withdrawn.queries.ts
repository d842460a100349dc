// A mission that was withdrawn, or merged into another, and those that may be merged.
import { sql } from 'kysely';
import type { ActionContext } from '#kit/context/action-context.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { civilDay } from '#kit/dates/instant.ts';
import { isSameCity } from '#label/public.ts';
import { runsMission } from '../core/access.rules.ts';
import type { Mission, MissionPlan } from '../core/model.rules.ts';
import { listMissions } from './queries.ts';

export interface Withdrawal {
  readonly at: Date;
  readonly reason: string;
  /** The slug of the mission that took its place. */
  readonly mergedInto: string | null;
  /** Somebody may hold a link to it: it had a funder, a delegate, a published call or a request for a meeting. */
  readonly wasUsed: boolean;
}

export async function findWithdrawal({ db }: Pick<Ctx, 'db'>, slug: string): Promise<Withdrawal | null> {
  if (!/^[a-z0-9-]+$/.test(slug)) return null;
  const { rows } = await sql<Withdrawal>`
    select at, reason, content ->> 'mergedInto' as "mergedInto",
      exists (select from outreach.delegate_turn where mission = record_id)
        or exists (select from outreach.company_turn where mission = record_id)
        or exists (select from outreach.mission_plan where mission = record_id and award_id is not null)
        or exists (select from outreach.call where mission = record_id and state <> 'draft')
        or exists (select from register.introduction where mission = record_id) as "wasUsed"
    from evidence.latest_correction
    where kind = 'outreach/mission' and record_id = ${slug} and action = 'withdrawn'`.execute(db);
  return rows[0] ?? null;
}

/** The mission that this one was merged into, then the one that this other was merged into, and so on. */
export async function receivingSlugs(ctx: Pick<Ctx, 'db'>, slug: string): Promise<string[]> {
  const next = (await findWithdrawal(ctx, slug))?.mergedInto;
  return next ? [next, ...(await receivingSlugs(ctx, next))] : [];
}

/** The slug of the mission that stands for this one after merges. */
export async function survivingSlug(ctx: Pick<Ctx, 'db'>, slug: string): Promise<string> {
  return (await receivingSlugs(ctx, slug)).at(-1) ?? slug;
}

/** The missions that are merged directly into this one, the earliest first. */
export async function mergedSlugs({ db }: Pick<Ctx, 'db'>, slug: string): Promise<string[]> {
  const { rows } = await sql<{ slug: string }>`select record_id as slug from evidence.latest_correction
    where kind = 'outreach/mission' and action = 'withdrawn' and content ->> 'mergedInto' = ${slug} order by at, record_id`.execute(
    db,
  );
  return rows.map((row) => row.slug);
}

/** This mission and all those that lead to it. */
export async function withMergedSlugs(ctx: Pick<Ctx, 'db'>, slug: string): Promise<string[]> {
  const all = [slug];
  for (const one of await mergedSlugs(ctx, slug)) all.push(...(await withMergedSlugs(ctx, one)));
  return all;
}

export interface Trip extends MissionPlan {
  readonly isWithdrawn: boolean;
  /** It was withdrawn before it ended. */
  readonly isCancelled: boolean;
}

/** The mission that a call or a meeting names, even if it was withdrawn. */
export async function findTrip(ctx: Ctx, slug: string | null): Promise<Trip | null> {
  const plan = slug && (await listMissions(ctx, { withdrawn: true })).find((one) => one.slug === slug);
  if (!plan) return null;
  const withdrawal = await findWithdrawal(ctx, plan.slug);
  const isCancelled = withdrawal !== null && civilDay(withdrawal.at) <= plan.endsOn;
  return { ...plan, isWithdrawn: withdrawal !== null, isCancelled };
}

/** The other missions of the same books that this mandate runs. A fund manager gets those of the same award. */
export async function otherOwnMissions(hand: ActionContext, mission: Mission): Promise<MissionPlan[]> {
  return (await listMissions(hand.ctx)).filter(
    (one) =>
      one.slug !== mission.slug &&
      one.standing === mission.standing &&
      runsMission(hand, { ...one, award: one.award_id === mission.award?.id ? mission.award : null }),
  );
}

/** A territory's mission never goes into the programme's, which would then read its companies' answers. */
export function mayReceive(kept: MissionPlan, other: MissionPlan): boolean {
  return !kept.isProgrammes || other.isProgrammes;
}

export async function mergeableInto(hand: ActionContext, kept: Mission): Promise<MissionPlan[]> {
  return (await otherOwnMissions(hand, kept)).filter((one) => mayReceive(kept, one));
}

export function looksLikeSameTrip(one: MissionPlan, other: MissionPlan): boolean {
  return isSameCity(one, other) && one.startsOn <= other.endsOn && other.startsOn <= one.endsOn;
}
