// Whether organisations count in the territory, without reading their figures.
import { sql } from 'kysely';
import { cachedRows, rowsOfActor, type Those, thoseActors } from '../core/cache.queries.ts';
import { countingOf, type ListedRow } from '../core/listed.queries.ts';
import { owned, type Reader } from '../core/territory.queries.ts';
import { listedFor, publicReader } from '../core/visibility.queries.ts';
import { countedPerimeter } from '../places/local-rows.queries.ts';
import { type Standing, standingOf } from './measure.rules.ts';

type Row = Pick<ListedRow, 'id' | 'kind' | 'communeCode' | 'country' | 'counting'>;

async function readRows(ctx: Reader, those: Those): Promise<Row[]> {
  const { rows } = await sql<Row>`
    select id, kind, commune_code as "communeCode", country, ${countingOf(those)} as counting
    from register.actor where ${listedFor(ctx)} and ${owned(ctx)} and ${those('id')} order by id`.execute(
    ctx.db,
  );
  return rows;
}

const allRows = cachedRows(readRows);

/** By id, how each public organisation counts, or each of these. One that only its headcount makes `large` is `whole` here. */
export async function standingFinder(
  ctx: Reader,
  ids?: readonly string[],
): Promise<(id: string) => Standing | undefined> {
  const rows = ids ? await readRows(publicReader(ctx), thoseActors(ids)) : await allRows(ctx);
  const perimeter = await countedPerimeter(ctx);
  return (id) => {
    const [row] = rowsOfActor(rows, id);
    if (!row) return undefined;
    const { kind, communeCode, country, counting } = row;
    return standingOf({ kind, communeCode, country, counting, headcounts: [] }, perimeter);
  };
}
