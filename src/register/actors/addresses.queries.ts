import { sql } from 'kysely';
import type { Ctx } from '#kit/context/ctx.ts';
import { listedFor } from '../core/visibility.queries.ts';

export interface ActorAddress {
  readonly slug: string;
  readonly territoryId: string;
}

/** How many actors have a public page, in all territories. */
export async function countActorAddresses({ db }: Pick<Ctx, 'db'>): Promise<number> {
  const { rows } = await sql<{ count: number }>`
    select count(*)::int as count from register.actor where ${listedFor({ db })}`.execute(db);
  return rows[0]?.count ?? 0;
}

/** A range of those actors, oldest first. */
export async function actorAddresses(
  { db }: Pick<Ctx, 'db'>,
  offset: number,
  limit: number,
): Promise<ActorAddress[]> {
  const { rows } = await sql<ActorAddress>`
    select slug, territory_id as "territoryId" from register.actor where ${listedFor({ db })}
    order by rank offset ${offset} limit ${limit}`.execute(db);
  return rows;
}
