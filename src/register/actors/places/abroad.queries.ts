import { sql } from 'kysely';
import { cachedRows, type Those } from '../core/cache.queries.ts';
import { byName } from '../core/listed.queries.ts';
import { owned, type Reader } from '../core/territory.queries.ts';
import { listedFor } from '../core/visibility.queries.ts';
import type { PlaceAbroad } from './abroad.rules.ts';

export interface ActorAbroad {
  readonly id: string;
  readonly slug: string;
  readonly sortName: string;
  readonly city: string | null;
  readonly country: string | null;
}

/** The territory's listed actors that have a city or a country. */
export const actorsAbroad: (ctx: Reader) => Promise<readonly ActorAbroad[]> = cachedRows(
  async (ctx: Reader, those: Those): Promise<ActorAbroad[]> => {
    const { rows } = await sql<ActorAbroad>`
      select id, slug, sort_name as "sortName", city, country from register.actor
      where (city is not null or country is not null) and ${listedFor(ctx)} and ${owned(ctx)} and ${those('id')}`.execute(
      ctx.db,
    );
    return rows;
  },
  { compare: byName, hasTeamCopy: true },
);

/** Null for a territory in France. */
export async function territoryAbroad(
  { db }: Pick<Reader, 'db'>,
  territoryId: string,
): Promise<PlaceAbroad | null> {
  const { rows } = await sql<PlaceAbroad>`
    select city, country from register.map_setting where territory_id = ${territoryId}::uuid and country is not null`.execute(
    db,
  );
  return rows[0] ?? null;
}
