import { sql } from 'kysely';
import { cached } from '#journal/public.ts';
import { owned, type Reader, territoriesCached } from '../core/territory.queries.ts';
import type { TownCentres } from './search-areas.rules.ts';

const importedCentres = cached({
  dependsOn: ['register/contours'],
  key: (ctx: Reader) => ctx.territory?.id ?? '',
  limit: territoriesCached,
  load: async (ctx: Reader): Promise<TownCentres> => {
    const { rows } = await sql<{ code: string; lon: number; lat: number }>`
      select distinct on (c.commune_code) c.commune_code as code, c.lon, c.lat
      from register.contour as c join register.contour_set as s on s.id = c.set_id where s.territory_id is null or ${owned(ctx, 's')}
      order by c.commune_code, (c.shape is null), s.imported_at desc, s.id desc`.execute(ctx.db);
    return new Map(rows.map(({ code, lon, lat }) => [code, [lon, lat]]));
  },
});

/** What these values of the town filter need: nothing, unless one is a distance. */
export async function centresFor(ctx: Reader, values: readonly string[]): Promise<TownCentres> {
  return values.some((value) => /^(near|maybe)-/.test(value)) ? importedCentres(ctx) : new Map();
}
