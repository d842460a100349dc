// What a file gave that was recorded already, so that undoing an earlier import leaves it. Callers hold the memberships' lock.
import { sql } from 'kysely';
import type { Ctx } from '#kit/context/ctx.ts';
import type { Tx } from '#kit/db/database.ts';
import { rowsAsJson } from '#kit/db/parameters.ts';
import { owned } from '#register/actors/core/territory.queries.ts';
import type { Account } from './balance.rules.ts';
import { passPaymentsOn } from './writes.actions.ts';

/** Each row has only the payments that the file repeated. After a merge, some are recorded on another membership. */
export async function storeRepeats(tx: Tx, changeId: string, rows: readonly Account[]): Promise<void> {
  if (rows.length === 0) return;
  const given = rows.flatMap(({ id, payments }) => [
    { id, payment: null },
    ...payments.map((one) => ({ id: one.membershipId, payment: one.id })),
  ]);
  await sql`update register.membership as m set repeats = coalesce(repeats, '{}') || jsonb_build_object(${changeId}::text, payments)
    from (select id, to_jsonb(array_remove(array_agg(payment), null)) as payments
      from jsonb_to_recordset(${rowsAsJson(given)}::jsonb) as given (id uuid, payment uuid) group by id) as repeated
    where m.id = repeated.id`.execute(tx);
}

/** Before an undo: what it would remove, and a later file gave too, becomes that file's. Answers those memberships. */
export async function keepRepeated(tx: Tx, ctx: Pick<Ctx, 'territory'>, changeId: string): Promise<string[]> {
  // Where a later file built on this change, undoing that file will go back to before both.
  await sql`update register.membership set repeats = nullif(repeats - ${changeId}::text, '{}'),
      earlier = case when earlier ->> 'change' = ${changeId}::text and repeats ? change_id::text
        and earlier -> 'imported' <> 'null' then nullif(earlier -> 'earlier', 'null') else earlier end
    where ${owned(ctx)} and (repeats ? ${changeId}::text or repeats is not null and earlier ->> 'change' = ${changeId}::text)`.execute(
    tx,
  );
  const paid = await passPaymentsOn(tx, ctx, changeId);
  const { rows } = await sql<{ id: string }>`update register.membership
    set change_id = (select key::uuid from jsonb_each(repeats) order by value = '[]', key desc limit 1)
    where ${owned(ctx)} and change_id = ${changeId} and repeats is not null
      and (earlier is null and imported is not null or id = any(${paid}::uuid[])) returning id`.execute(tx);
  return [...paid, ...rows.map((row) => row.id)];
}
