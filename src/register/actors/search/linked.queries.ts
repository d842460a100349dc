// Who is linked to an organisation, in either direction and at any date, for the directory's filter.
import { type RawBuilder, sql } from 'kysely';
import { cachedByActor } from '../core/cache.queries.ts';
import { linkTables } from '../core/changes.queries.ts';
import { keptByArguments } from '../core/last-change.queries.ts';
import { owned, type Reader } from '../core/territory.queries.ts';
import { listedFor } from '../core/visibility.queries.ts';
import { linkedKey, type OwnFilter } from '../model/own-filters.rules.ts';

export interface LinkedOrganisation {
  readonly slug: string;
  readonly name: string;
  readonly otherNames: readonly string[];
  /** Listed or not: the search leaves out those that its reader may not see. */
  readonly linked: readonly { readonly id: string; readonly rank: number }[];
}

/** The actors `l` that are linked to the actor `a`. */
const linkedActors: RawBuilder<unknown> = sql`register.actor as l where l.id = any(array(
  select from_id from register.standing_relation where to_id = a.id
  union select to_id from register.standing_relation where from_id = a.id))`;

const withSlugs = keptByArguments(
  async (ctx: Reader, slugs: readonly string[]): Promise<LinkedOrganisation[]> => {
    const { rows } = await sql<LinkedOrganisation>`select asked.slug, a.name, a.other_names as "otherNames",
      (select coalesce(json_agg(json_build_object('id', l.id, 'rank', l.rank)), '[]') from ${linkedActors}) as linked
    from register.actor as asked join register.actor as a on a.id = coalesce(asked.survivor_id, asked.id)
    where asked.slug = any(${slugs}::text[]) and asked.visibility = 'public' and ${listedFor(ctx, 'a')}`.execute(
      ctx.db,
    );
    return rows;
  },
);

const none: readonly LinkedOrganisation[] = [];

/** The public organisations that these filters name. A merged one stands for the profile that replaced it. */
export async function askedOrganisations(
  ctx: Reader,
  asked: readonly OwnFilter[],
): Promise<readonly LinkedOrganisation[]> {
  const slugs = asked.flatMap(([name, slug]) => (name === linkedKey ? slug : []));
  return slugs.length === 0 ? none : withSlugs(ctx, slugs);
}

interface LinkTarget extends Omit<LinkedOrganisation, 'linked'> {
  readonly id: string;
  /** Empty unless it is listed and public. */
  readonly ranks: readonly number[];
}

/** Each page of the directory counts about so many links at most. */
const linksMax = 3000;

async function readMostLinked(ctx: Reader): Promise<LinkTarget[]> {
  const { rows } = await sql<LinkTarget>`
    select a.id, a.slug, a.name, a.other_names as "otherNames",
      array(select l.rank from ${linkedActors} and ${listedFor(ctx, 'a')}) as ranks from (
      select a.*, sum(r.count) over (order by r.count desc, a.slug) - r.count as links_before
      from (select to_id, count(*) from register.standing_relation group by 1) as r
      join lateral (select * from register.actor where id = r.to_id limit 1) as a on ${owned(ctx, 'a')}
      order by r.count desc, a.slug limit 100) as a where links_before < ${linksMax}`.execute(ctx.db);
  return rows;
}

/** The organisations that most links go to. */
export const mostLinked = cachedByActor({
  reloadOn: linkTables,
  load: readMostLinked,
  update: async (before, changed, ctx) =>
    before.some(({ id }) => changed.has(id)) ? readMostLinked(ctx) : before,
});
