import { sql } from 'kysely';
import { isId } from '#kit/base/ids.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import type { Scope } from '#kit/context/scope.ts';
import type { Tx } from '#kit/db/database.ts';
import { findScope } from '#people/public.ts';
import { siteState } from '../core/site.queries.ts';

/** The territory whose site shows this post. */
export async function postTerritory(ctx: Ctx, id: string): Promise<Scope | null> {
  if (!isId(id)) return null;
  const { rows } = await sql<{
    id: string | null;
  }>`select territory_id as id from site.post where id = ${id}`.execute(ctx.db);
  const territoryId = rows[0] && (rows[0].id ?? (await siteState(ctx)).root?.id);
  return territoryId ? findScope(ctx, 'territory', territoryId) : null;
}

export async function lockPost(tx: Tx, id: string): Promise<void> {
  if (isId(id)) await sql`select from site.post where id = ${id} for update`.execute(tx);
}
