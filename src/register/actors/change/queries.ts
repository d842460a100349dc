import { sql } from 'kysely';
import { type Counting, countingKey } from '../core/counting.rules.ts';
import { owned, type Reader } from '../core/territory.queries.ts';
import { companyKinds } from '../figures/data/fact.rules.ts';
import { keptConfidential, readFiguresAs } from '../figures/data/figures.queries.ts';
import { localJobsCode } from '../figures/measured-figures.rules.ts';
import { headcountsIn, type ListedEmployer } from './headcounts.rules.ts';
import { type PublishedJobs, publishedJobs } from './published-jobs.rules.ts';

/** By actor's id, the years in which a figure of jobs was replaced or withdrawn, and none is confidential. */
export async function correctedJobYears(ctx: Reader): Promise<Map<string, number[]>> {
  const { rows } = await sql<{ id: string; years: number[] }>`
    select id, jsonb_agg(year::int) as years from (
      select coalesce(a.survivor_id, a.id) as id, year from (
        select actor_id, left(date, 4) as year, confidential,
          id in (select fact_id from register.company_fact_withdrawal) as corrected
        from register.company_fact as f where type = 'headcount'
        union all
        select actor_id, left(period, 4) collate "C", ${keptConfidential},
          replaces is not null or exists (select from register.figure_withdrawal where figure_id = f.id)
        from register.actor_figure as f
        where indicator_id in (select id from register.indicator where topic = 'headcount' or code = ${localJobsCode})
      ) as figure join register.actor as a on a.id = figure.actor_id
      where ${owned(ctx, 'a')} group by 1, 2 having bool_or(corrected) and not bool_or(confidential)
    ) as one group by id`.execute(ctx.db);
  return new Map(rows.map((row) => [row.id, row.years]));
}

interface FormerOrganisation extends PublishedJobs {
  readonly slug: string;
  /** The slug of the profile that it was merged into, whose kind and figures it then has. */
  readonly survivor: string | null;
  readonly kind: string;
  readonly counting: Counting | null;
  readonly communeCode: string | null;
  /** Those of its public headcounts. */
  readonly years: number[];
}

/** The public organisations that were archived or merged, first listed first, with their public jobs. */
export async function formerlyListed(ctx: Reader, limit: number): Promise<FormerOrganisation[]> {
  const { rows } = await sql<Omit<FormerOrganisation, 'years' | keyof PublishedJobs> & { id: string }>`
    select former.slug, nullif(a.slug, former.slug) as survivor, a.id, a.kind, a.commune_code as "communeCode", 
      (select value #>> '{}' from register.standing_own_value where actor_id = a.id and field = ${countingKey}) as counting
    from register.actor as former join register.actor as a on a.id = coalesce(former.survivor_id, former.id)
    where former.state <> 'listed' and former.visibility = 'public' and a.visibility = 'public' and ${owned(ctx, 'former')}
    order by former.rank limit ${limit}`.execute(ctx.db);
  if (rows.length === 0) return [];
  const figures = await readFiguresAs(
    ctx,
    'public',
    [...new Set(rows.map((row) => row.id))],
    (one) => one.years,
  );
  const corrected = await correctedJobYears(ctx);
  return rows.map(({ id, ...row }) => {
    const years = figures.get(id) ?? [];
    return {
      ...row,
      ...publishedJobs(years, corrected.get(id)),
      years: headcountsIn(years).map((one) => one.year),
    };
  });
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
