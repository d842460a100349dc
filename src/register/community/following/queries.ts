import { type RawBuilder, sql } from 'kysely';
import type { Ctx } from '#kit/context/ctx.ts';
import { readLink, unsubscribeLinkKind } from '#people/public.ts';
import { owned } from '#register/actors/core/territory.queries.ts';
import { followedSearchLinkKind } from './link-kind.rules.ts';
import { type FollowedSearch, followLimits } from './rules.ts';

type Reader = Pick<Ctx, 'db' | 'territory' | 'now'>;

/** The searches `f` that meet the condition and have not ended, the longest unchecked first. */
async function searchesWhere(
  ctx: Reader,
  which: RawBuilder<unknown>,
  limit: number,
): Promise<FollowedSearch[]> {
  const { rows } = await sql<FollowedSearch>`
    select f.id, f.email, f.lang, f.search, f.checked_at as "checkedAt", f.expires_at as "expiresAt",
      jsonb_build_object('id', t.id, 'slug', t.slug, 'name', t.name, 'main', t.id = register.main_territory()) as territory
    from register.followed_search as f join people.organisation as t on t.id = f.territory_id
    where f.expires_at > ${ctx.now()} and (${which}) order by f.checked_at, f.id limit ${limit}`.execute(
    ctx.db,
  );
  return rows;
}

/** The territory's search that this secret opens: that of its confirmation, or that of one of its monthly mails. */
export async function findByLink(ctx: Reader, secret: string): Promise<FollowedSearch | null> {
  const own = await readLink<{ id: string }>(ctx, followedSearchLinkKind, secret);
  const mailed = own ? null : await readLink<{ message_id: string }>(ctx, unsubscribeLinkKind, secret);
  if (!own && !mailed) return null;
  const which = own ? sql`f.id = ${own.row.id}` : sql`${mailed?.row.message_id}::uuid = any(f.message_ids)`;
  return (await searchesWhere(ctx, sql`${owned(ctx, 'f')} and ${which}`, 1))[0] ?? null;
}

export function confirmedSearchesOf(ctx: Reader, email: string): Promise<FollowedSearch[]> {
  const which = sql`${owned(ctx, 'f')} and f.email = ${email} and f.checked_at is not null`;
  return searchesWhere(ctx, which, followLimits.searchesPerAddress);
}

/** In every territory, those that were last checked a month ago or more. */
export function dueSearches(ctx: Reader, limit: number): Promise<FollowedSearch[]> {
  return searchesWhere(ctx, sql`f.checked_at <= ${ctx.now()}::timestamptz - interval '1 month'`, limit);
}

/** When the territory takes another request; null if it does now. */
export async function territoryRetryAt(ctx: Reader): Promise<Date | null> {
  const { rows } = await sql<{ retryAt: Date }>`
    select at + interval '24 hours' as "retryAt" from register.followed_search
    where ${owned(ctx)} and checked_at is null and at > ${ctx.now()}::timestamptz - interval '24 hours'
    order by at desc offset ${followLimits.unconfirmedRequests - 1} limit 1`.execute(ctx.db);
  return rows[0]?.retryAt ?? null;
}
