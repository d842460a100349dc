import { sql } from 'kysely';
import { owned, type Reader } from '../core/territory.queries.ts';
import { readFiguresAs } from '../figure-data/figures.queries.ts';
import { headcountsIn } from './headcounts.rules.ts';

/** The public organisations that were archived or merged, first listed first, with the years of their public headcounts. */
export async function formerlyListed(
  ctx: Reader,
  limit: number,
): Promise<{ slug: string; years: number[] }[]> {
  const { rows } = await sql<{ slug: string; id: string }>`
    select former.slug, a.id from register.actor as former
      join register.actor as a on a.id = coalesce(former.survivor_id, former.id)
    where former.state <> 'listed' and former.visibility = 'public' and a.visibility = 'public' and ${owned(ctx, 'former')}
    order by former.rank limit ${limit}`.execute(ctx.db);
  if (rows.length === 0) return [];
  const years = await readFiguresAs(ctx, 'public', [...new Set(rows.map((row) => row.id))], (figures) =>
    headcountsIn(figures.years).map((one) => one.year),
  );
  return rows.map(({ slug, id }) => ({ slug, years: years.get(id) ?? [] }));
}
