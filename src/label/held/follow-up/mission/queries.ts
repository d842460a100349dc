import { sql } from 'kysely';
import type { Ctx } from '#kit/context/ctx.ts';
import type { Scope } from '#kit/context/scope.ts';
import { lastDay } from '#kit/dates/calendar.ts';
import { civilDay } from '#kit/dates/instant.ts';
import { earliestDay, type PartialDate } from '#kit/dates/partial-date.ts';
import { findScope } from '#people/public.ts';
import { type Actor, type ActorRelation, findActor, isClosedOn, survivorOf } from '#register/public.ts';

export interface LocalTeam {
  readonly leaderName: string | null;
  readonly leaderTitle: string | null;
  readonly leaderSince: PartialDate | null;
  /** Its slug in the directory. */
  readonly building: string | null;
  readonly source: { readonly name: string; readonly url: string | null } | null;
}

export async function readLocalTeam(ctx: Pick<Ctx, 'db'>, candidatureId: string): Promise<LocalTeam> {
  const { rows } = await sql<LocalTeam>`
    select leader_name as "leaderName", leader_title as "leaderTitle", leader_since as "leaderSince",
      building_slug as building, source
    from label.local_team where candidature_id = ${candidatureId}`.execute(ctx.db);
  return rows[0] ?? { leaderName: null, leaderTitle: null, leaderSince: null, building: null, source: null };
}

export interface Building {
  readonly territory: Scope;
  readonly actor: Actor;
  readonly occupants: readonly ActorRelation[];
}

function isCurrent({ from, fromDate, untilDate }: ActorRelation, today: string): boolean {
  const hasArrived = fromDate === null || earliestDay(fromDate) <= today;
  const hasLeft = untilDate !== null && lastDay(untilDate) < today;
  return hasArrived && !hasLeft && !isClosedOn(from.activeUntil, today);
}

/** As the public directory shows it today, after any merge. */
export async function readBuilding(
  ctx: Ctx,
  organisationId: string,
  slug: string | null,
): Promise<Building | null> {
  const territory = slug && (await findScope(ctx, 'territory', organisationId));
  if (!slug || !territory) return null;
  const reader = { db: ctx.db, territory };
  const profile = await findActor(reader, (await survivorOf(reader, slug)) ?? slug);
  if (!profile) return null;
  const { actor, relations } = profile;
  const today = civilDay(ctx.now());
  const located = relations.filter(
    (one) => one.type === 'located_in' && one.to.slug === actor.slug && isCurrent(one, today),
  );
  return { territory, actor, occupants: [...new Map(located.map((one) => [one.from.slug, one])).values()] };
}
