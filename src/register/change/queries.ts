import { sql } from 'kysely';
import { owned, type Reader } from '../core/territory.queries.ts';
import { companyKinds } from '../figure-data/fact.rules.ts';
import { readFiguresAs } from '../figure-data/figures.queries.ts';
import { headcountsIn, type ListedEmployer } from './headcounts.rules.ts';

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

/** The public organisations of any territory that have one of these slugs or SIRENs. A merged one is its survivor, unless that bought it. */
export async function publicEmployers(
  { db }: Reader,
  slugs: readonly string[],
  sirens: readonly string[],
): Promise<Record<'bySlug' | 'bySiren', ReadonlyMap<string | null, readonly ListedEmployer[]>>> {
  const { rows } = await sql<Omit<ListedEmployer, 'headcounts'> & { id: string; askedSlug: string }>`
    select a.id, asked.slug as "askedSlug", a.slug, a.name, a.siren, a.active_from as "foundedOn",
      a.active_until as "closedOn", a.state = 'listed' as "isListed", a.kind = any(${companyKinds}::text[]) as "isCompany"
    from register.actor as asked join register.actor as a on a.id = coalesce(asked.survivor_id, asked.id)
    where (asked.slug = any(${slugs}::text[]) or asked.siren = any(${sirens}::text[])) and a.visibility = 'public'
      and (asked.id = a.id or register.holder(asked.id) = a.id)
    order by a.slug`.execute(db);
  const ids = [...new Set(rows.map((row) => row.id))];
  const headcounts =
    ids.length === 0 ? null : await readFiguresAs({ db }, 'public', ids, ({ years }) => headcountsIn(years));
  const found = rows.map((row) => ({ ...row, headcounts: headcounts?.get(row.id) ?? [] }));
  return {
    bySlug: Map.groupBy(found, (one) => one.askedSlug),
    bySiren: Map.groupBy(found, (one) => one.siren),
  };
}
