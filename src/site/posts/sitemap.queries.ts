// The public posts of every site that the instance serves.
import { type RawBuilder, sql } from 'kysely';
import { hasArea } from '#kit/context/areas.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import type { PageAddress } from '#kit/context/public-pages.ts';
import { hostedTerritories, siteState } from '../core/site.queries.ts';
import { isPublic } from './queries.ts';

async function listed(ctx: Ctx): Promise<RawBuilder<boolean>> {
  const state = await siteState(ctx);
  const sites = hostedTerritories(state).map(({ id }) => id);
  return sql`${hasArea(state, 'posts')}::boolean and kind = 'news' and ${isPublic}
    and (territory_id is null or territory_id = any(${sites}::uuid[]))`;
}

export async function countPublicPosts(ctx: Ctx): Promise<number> {
  const { rows } = await sql<{ count: number }>`
    select count(*)::int from site.post as post where ${await listed(ctx)}`.execute(ctx.db);
  return rows[0]?.count ?? 0;
}

export async function postAddresses(ctx: Ctx, offset: number, limit: number): Promise<PageAddress[]> {
  const { rows } = await sql<PageAddress>`
    select '/actualites/' || slug as path, territory_id as "territoryId",
      (select max(at) from site.post_version where post_id = post.id) as "changedAt"
    from site.post as post where ${await listed(ctx)} order by id offset ${offset} limit ${limit}`.execute(
    ctx.db,
  );
  return rows;
}

/** When each site's list last changed. */
export async function newsChanges(ctx: Ctx): Promise<PageAddress[]> {
  const { rows } = await sql<PageAddress>`
    select '/actualites' as path, territory_id as "territoryId", max(at) as "changedAt"
    from site.post as post join site.post_version on post_id = id where ${await listed(ctx)} group by territory_id`.execute(
    ctx.db,
  );
  return rows;
}
