import { type RawBuilder, sql } from 'kysely';
import type { Ctx } from '#kit/context/ctx.ts';
import type { PageAddress } from '#kit/context/public-pages.ts';
import { listedFor } from '../core/visibility.queries.ts';

const isHosted = sql`territory_id not in (select organisation_id from people.own_site)`;

/** SQL on the actor `a`. What was entered while it was team-only takes the date on which it became public. */
export const profileChangedAt: RawBuilder<Date | null> = sql`greatest(a.public_since,
  (select max(entered_at) from register.field_value where actor_id = a.id))`;

/** How many actors have a public page, in all territories. */
export async function countActorAddresses({ db }: Pick<Ctx, 'db'>): Promise<number> {
  const { rows } = await sql<{ count: number }>`
    select count(*)::int as count from register.actor where ${listedFor({ db })} and ${isHosted}`.execute(db);
  return rows[0]?.count ?? 0;
}

/** A range of those actors, oldest first. */
export async function actorAddresses(
  { db }: Pick<Ctx, 'db'>,
  offset: number,
  limit: number,
): Promise<PageAddress[]> {
  const { rows } = await sql<PageAddress>`
    select '/acteurs/' || slug as path, territory_id as "territoryId",
      ${profileChangedAt} as "changedAt"
    from (select id, slug, territory_id, rank, public_since from register.actor where ${listedFor({ db })} and ${isHosted}
      order by rank offset ${offset} limit ${limit}) as a order by rank`.execute(db);
  return rows;
}
