import { sql } from 'kysely';
import type { Ctx } from '#kit/context/ctx.ts';
import type { PageAddress } from '#kit/context/public-pages.ts';
import { profileChangedAt } from '#register/actors/actors/addresses.queries.ts';
import { owned } from '#register/actors/core/territory.queries.ts';
import { listedFor } from '#register/actors/core/visibility.queries.ts';
import { addressOf, everyActor } from '#register/actors/model/filters.rules.ts';

interface Row {
  readonly facet: 'domain' | 'commune' | null;
  readonly value: string;
  readonly changedAt: Date | null;
}

/** The directory, and that of each sector and town, takes the latest date of its public profiles. */
export async function directoryChanges(ctx: Ctx): Promise<PageAddress[]> {
  const { rows } = await sql<Row>`
    with profile as materialized (
      select commune_code, domains || subdomains as sectors, ${profileChangedAt} as at
      from register.actor as a where ${owned(ctx)} and ${listedFor({ db: ctx.db })})
    select 'commune' as facet, commune_code as value, max(at) as "changedAt" from profile
    where commune_code is not null group by commune_code
    union all select 'domain', sector, max(at) from profile, unnest(sectors) as sector group by sector
    union all select null, '', max(at) from profile`.execute(ctx.db);
  return rows.map(({ facet, value, changedAt }) => ({
    path: facet ? addressOf('/acteurs', { filters: { ...everyActor, [facet]: [value] } }) : '/acteurs',
    changedAt,
  }));
}
