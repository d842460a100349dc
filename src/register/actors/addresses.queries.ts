import { sql } from 'kysely';
import type { Ctx } from '#kit/context/ctx.ts';
import { listedFor } from '../core/visibility.queries.ts';

const isHosted = sql`territory_id not in (select organisation_id from people.own_site)`;

export interface ActorAddress {
  readonly slug: string;
  readonly territoryId: string;
}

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
): Promise<ActorAddress[]> {
  const { rows } = await sql<ActorAddress>`
    select slug, territory_id as "territoryId" from register.actor where ${listedFor({ db })} and ${isHosted}
    order by rank offset ${offset} limit ${limit}`.execute(db);
  return rows;
}
