import { sql } from 'kysely';
import { owned, type Reader } from '#register/actors/core/territory.queries.ts';

export interface GeocodedActor {
  readonly slug: string;
  readonly name: string;
  readonly matched: string;
}

/** The actors geocoded last, so that the team can check what the service matched. */
export async function lastGeocoded(ctx: Reader, limit: number): Promise<GeocodedActor[]> {
  const { rows } = await sql<GeocodedActor>`
    select a.slug, a.name, g.matched from register.geocoding as g join register.actor as a on a.id = g.actor_id
    where a.state = 'listed' and ${owned(ctx, 'a')} order by g.found_at desc, a.sort_name limit ${limit}`.execute(
    ctx.db,
  );
  return rows;
}
