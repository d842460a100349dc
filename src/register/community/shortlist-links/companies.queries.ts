// The companies that an address names, and which of them can be asked for an introduction.
import { type RawBuilder, sql } from 'kysely';
import { textList } from '#kit/db/parameters.ts';
import { owned, type Reader } from '#register/actors/core/territory.queries.ts';

/** SQL condition on the actor `a`. A refusal follows a merge of duplicates, but not a purchase. */
export const refusesAll: RawBuilder<boolean> = sql`a.id in (select register.holder(actor_id) from register.introduction_refusal)`;

export interface NamedCompany {
  readonly id: string;
  readonly slug: string;
  readonly name: string;
  /** Those of the given slugs that lead to it. */
  readonly asked: readonly string[];
  /** Why it cannot be asked. */
  readonly obstacle: 'teamOnly' | 'closed' | 'refusesAll' | null;
}

/** The territory's listed companies with these slugs, after merges, in that order. Only a `teamReader` gets team-only ones. */
export async function namedCompanies(ctx: Reader, slugs: readonly string[]): Promise<NamedCompany[]> {
  const { rows } = await sql<NamedCompany>`
    select a.id, a.slug, a.name, array_agg(given.slug) as asked,
      case when a.visibility = 'team' then 'teamOnly' when a.active_until is not null then 'closed'
        when ${refusesAll} then 'refusesAll' end as obstacle
    from unnest(${textList(slugs.filter((slug) => /^[\w-]{1,200}$/.test(slug)))}) with ordinality as given (slug, rank)
    join register.actor as named on named.slug = given.slug
    join register.actor as a on a.id = coalesce(named.survivor_id, named.id)
    where ${owned(ctx, 'a')} and a.state = 'listed' and (a.visibility = 'public' or ${ctx.seesTeamOnly === true})
    group by a.id order by min(given.rank)`.execute(ctx.db);
  return rows;
}

export async function takesRequests(ctx: Reader, slug: string): Promise<boolean> {
  return (await namedCompanies(ctx, [slug]))[0]?.obstacle === null;
}

/** Of these companies, the ids of those that refuse all requests. */
export async function refusingAmong({ db }: Reader, ids: readonly string[]): Promise<Set<string>> {
  const { rows } = await sql<{ id: string }>`
    select a.id from register.actor as a where a.id = any(${ids}::uuid[]) and ${refusesAll}`.execute(db);
  return new Set(rows.map((row) => row.id));
}
