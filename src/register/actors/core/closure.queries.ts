import { sql } from 'kysely';
import { hasArea } from '#kit/context/areas.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { civilDay } from '#kit/dates/instant.ts';
import { among } from '#kit/db/parameters.ts';

/** By id, the names of those of these actors that have closed or left the directory. Renewals, surveys and mailings leave them out by default. */
export async function closedAmong(
  ctx: Pick<Ctx, 'db' | 'now'>,
  actorIds: readonly string[],
): Promise<ReadonlyMap<string, string>> {
  if (actorIds.length === 0) return new Map();
  const { rows } = await sql<{ id: string; name: string }>`select id, name from register.actor
    where ${among('id', actorIds)} and (state = 'withdrawn' or active_until collate "C" <= ${civilDay(ctx.now())})
    order by sort_name`.execute(ctx.db);
  return new Map(rows.map((row) => [row.id, row.name]));
}

/** The ids of those of these actors that only the team sees, such as prospects. */
export async function privateAmong(
  ctx: Pick<Ctx, 'db'>,
  actorIds: readonly string[],
): Promise<ReadonlySet<string>> {
  const { rows } = await sql<{ id: string }>`select id from register.actor
    where ${among('id', actorIds)} and visibility = 'team'`.execute(ctx.db);
  return new Set(rows.map((row) => row.id));
}

/** The ids of those of these actors that are members for last year or later. */
export async function membersAmong(ctx: Ctx, actorIds: readonly string[]): Promise<ReadonlySet<string>> {
  if (!hasArea(ctx, 'members')) return new Set();
  const { rows } = await sql<{ id: string }>`select id from (
      select coalesce(a.survivor_id, a.id) as id from register.membership as m join register.actor as a on a.id = m.actor_id
      where m.deleted_at is null and m.year >= ${Number(civilDay(ctx.now()).slice(0, 4)) - 1}) as member
    where ${among('id', actorIds)}`.execute(ctx.db);
  return new Set(rows.map((row) => row.id));
}
