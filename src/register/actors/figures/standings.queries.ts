// Whether organisations count in the territory, without reading their figures.
import { sql } from 'kysely';
import { type Those, thoseActors } from '../core/cache.queries.ts';
import { countingOf, type ListedRow, listedRows } from '../core/listed.queries.ts';
import { owned, type Reader } from '../core/territory.queries.ts';
import { listedFor, publicReader } from '../core/visibility.queries.ts';
import { countedPerimeter } from '../places/local-rows.queries.ts';
import { type Standing, standingOf } from './measure.rules.ts';

type Row = Pick<ListedRow, 'id' | 'kind' | 'communeCode' | 'country' | 'counting'>;

async function readRows(ctx: Reader, those: Those): Promise<Row[]> {
  const { rows } = await sql<Row>`
    select id, kind, commune_code as "communeCode", country, ${countingOf(those)} as counting
    from register.actor where ${listedFor(ctx)} and ${owned(ctx)} and ${those('id')}`.execute(ctx.db);
  return rows;
}

/** By id, how each public organisation counts, or each of these. One that only its headcount makes `large` is `whole` here. */
export async function readStandings(reader: Reader, ids?: readonly string[]): Promise<Map<string, Standing>> {
  const ctx = publicReader(reader);
  const rows = ids ? await readRows(ctx, thoseActors(ids)) : await listedRows(ctx);
  const perimeter = await countedPerimeter(ctx);
  const standings = new Map<string, Standing>();
  for (const { id, kind, communeCode, country, counting } of rows)
    standings.set(id, standingOf({ kind, communeCode, country, counting, headcounts: [] }, perimeter));
  return standings;
}
