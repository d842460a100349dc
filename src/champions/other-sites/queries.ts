import { type RawBuilder, sql } from 'kysely';
import { cached } from '#journal/public.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { civilDay } from '#kit/dates/instant.ts';
import type { FactSource } from '#register/public.ts';
import { eachOnce, type Listing, type NetworkCompany, networkCompany } from './rules.ts';

type Reader = Pick<Ctx, 'db'>;

interface Row extends Listing {
  readonly siteId: string;
  readonly siteName: string;
  readonly siteUrl: string;
  readonly readAt: Date;
}

async function listingsWhere({ db }: Reader, condition: RawBuilder<unknown>): Promise<Row[]> {
  const { rows } = await sql<Row>`
    select coalesce(siren_id, listing_id) as id, site_id as "siteId", site_name as "siteName", site_url as "siteUrl",
      read_at as "readAt", slug, name, siren, commune, sectors, closed_in as "closedIn", jobs, job_brackets as "jobBrackets", raised,
      coalesce((company).summary, champion -> 'pitch') as pitch, (company).details
    from champions.network_listing where ${condition}`.execute(db);
  return rows;
}

function sourceOf({ siteId, siteName, siteUrl, readAt }: Row): FactSource {
  return {
    slug: siteId,
    title: siteName,
    publisher: siteName,
    url: siteUrl,
    published: null,
    consulted: civilDay(readAt),
    licence: null,
  };
}

const batchSize = 2000;

/** The companies of these sites, each once. */
export const companiesOfSites: (ctx: Reader, siteIds: readonly string[]) => Promise<NetworkCompany[]> =
  cached({
    dependsOn: ['network/directory'],
    limit: 1,
    load: async (ctx, siteIds) => {
      const listings: NetworkCompany[] = [];
      for (const id of siteIds.toSorted()) {
        let after: string | undefined = '';
        while (after !== undefined) {
          const rows: Row[] = await listingsWhere(
            ctx,
            sql`site_id = ${id} and slug > ${after} order by slug limit ${batchSize}`,
          );
          const source = rows[0] && sourceOf(rows[0]);
          if (source) listings.push(...rows.map((row) => networkCompany(row, source)));
          after = rows[batchSize - 1]?.slug;
        }
      }
      return eachOnce(listings);
    },
  });

/** By id, those that a site still publishes. */
export async function networkCompanies(
  ctx: Reader,
  ids: readonly string[],
): Promise<Map<string, NetworkCompany>> {
  if (ids.length === 0) return new Map();
  const rows = await listingsWhere(
    ctx,
    sql`siren_id = any(${ids}::uuid[]) or listing_id = any(${ids}::uuid[]) order by site_id, slug`,
  );
  return new Map(eachOnce(rows.map((row) => networkCompany(row, sourceOf(row)))).map((one) => [one.id, one]));
}

/** Active companies from each site in turn: its champions first, then by latest headcount. */
export const leadingCompanies: (
  ctx: Reader,
  siteIds: readonly string[],
  count: number,
) => Promise<NetworkCompany[]> = cached({
  dependsOn: ['network'],
  load: async (ctx, siteIds, count) => {
    const { rows } = await sql<{ id: string }>`
      with sized as materialized (
        select coalesce(siren_id, listing_id) as id, site_id, slug, champion is null as is_plain,
          (select value::numeric from jsonb_each_text(jobs) order by key desc limit 1) as size
        from champions.network_listing where site_id = any(${siteIds}::uuid[]) and closed_in is null)
      select id from (
        select id, size, row_number() over (partition by site_id order by is_plain, size desc nulls last, slug) as turn from sized) as ranked
      where turn <= ${count} group by id order by min(turn), max(size) desc nulls last, id limit ${count}`.execute(
      ctx.db,
    );
    const companies = await networkCompanies(
      ctx,
      rows.map((row) => row.id),
    );
    return rows.flatMap((row) => companies.get(row.id) ?? []);
  },
});
