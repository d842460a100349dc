import { sql } from 'kysely';
import { isId } from '#kit/base/ids.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import type { Scope } from '#kit/context/scope.ts';
import { findScope } from '#people/public.ts';

export async function territoryOfEvent(ctx: Pick<Ctx, 'db'>, id: string): Promise<Scope | null> {
  if (!isId(id)) return null;
  const { rows } = await sql<{
    id: string;
  }>`select territory_id as id from events.event where id = ${id}`.execute(ctx.db);
  return rows[0] ? findScope(ctx, 'territory', rows[0].id) : null;
}
