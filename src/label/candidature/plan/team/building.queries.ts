import type { Ctx } from '#kit/context/ctx.ts';
import type { Scope } from '#kit/context/scope.ts';
import { lastDay } from '#kit/dates/calendar.ts';
import { civilDay } from '#kit/dates/instant.ts';
import { earliestDay } from '#kit/dates/partial-date.ts';
import { findScope } from '#people/public.ts';
import { type Actor, type ActorRelation, findActor, isClosedOn, survivorOf } from '#register/public.ts';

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
