import { sql } from 'kysely';
import { runAction } from '#journal/action.ts';
import { ok, type Result } from '#kit/base/result.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import type { Tx } from '#kit/db/database.ts';
import { those } from '#kit/http/route-line.ts';
import { found } from '#kit/http/stop.ts';
import { registerPermissions } from '#register/actors/core/permissions.ts';
import type { ImportSource } from '#register/actors/model/import-plan.rules.ts';
import type { ListCounts, ListedAmount } from './counts.rules.ts';
import type { CitedAmount } from './hidden.queries.ts';

export interface NewBenchmark {
  readonly id: string;
  readonly territoryId: string;
  readonly source: ImportSource;
  readonly isPublic: boolean;
  readonly counts: ListCounts | null;
  readonly amounts?: readonly ListedAmount[];
  readonly replaces: readonly string[];
}

/** Unless it is invented, it has the id of its import, and is read once that import is applied. */
export async function storeBenchmark(tx: Tx, one: NewBenchmark): Promise<void> {
  const { id, counts, replaces, amounts = [] } = one;
  if (counts === null && replaces.length === 0) return;
  await sql`insert into register.benchmark (id, territory_id, import_id, replaces, source, is_public, counts, amounts)
    values (${id}::uuid, ${one.territoryId}::uuid, ${counts?.invented ? null : id}::uuid, ${[...replaces]}::uuid[],
      ${JSON.stringify(one.source)}::jsonb, ${one.isPublic}, ${counts && JSON.stringify(counts)}::jsonb,
      ${JSON.stringify(amounts)}::jsonb)`.execute(tx);
}

export async function storeCitedAmounts(
  tx: Tx,
  importId: string,
  amounts: readonly CitedAmount[],
): Promise<void> {
  await sql`update register.benchmark set amounts = amounts || ${JSON.stringify(amounts)}::jsonb
    where import_id = ${importId}::uuid`.execute(tx);
}

export async function removeBenchmark(tx: Tx, importId: string): Promise<void> {
  await sql`delete from register.benchmark where import_id = ${importId}::uuid`.execute(tx);
}

/** With no code, peers are proposed again. */
export function choosePeers(ctx: Ctx, codes: readonly string[]): Promise<Result<null, never>> {
  const { id } = found(ctx.territory);
  return runAction<null, never>(ctx, {
    allowed: those(registerPermissions, 'actor.edit'),
    once: null,
    events: () => ({ event: 'peers.set', subject: `register/peers/${id}`, data: { codes } }),
    work: async (tx) => {
      await sql`update register.perimeter set peers = ${[...codes]}::text[]
        where territory_id = ${id}::uuid`.execute(tx);
      return ok(null);
    },
  });
}
