import { sql } from 'kysely';
import type { Ctx } from '#kit/context/ctx.ts';
import type { Tx } from '#kit/db/database.ts';
import { announcing } from '#people/writes.ts';
import { isUntold } from './announcements.queries.ts';
import { membershipKey } from './mail-topics.queries.ts';
import { membershipsById } from './queries.ts';
import { readReceipts } from './receipt.queries.ts';
import { outdatedReceipts } from './receipt.rules.ts';

type Scoped = Pick<Ctx, 'territory'>;

/** If the member holds a receipt that these payments contradict, the job mails the one that replaces it. */
export async function noteOutdatedReceipts(tx: Tx, ctx: Scoped, id: string): Promise<void> {
  const rows = await membershipsById({ db: tx, territory: ctx.territory }, [id]);
  const keptId = rows[0]?.passedTo;
  if (keptId) return noteOutdatedReceipts(tx, ctx, keptId);
  const receipts = await readReceipts(tx, rows);
  const isOutdated = rows.some((row) => outdatedReceipts(row, receipts).length > 0);
  await sql`update register.membership
    set announced = case when ${isOutdated}::boolean then 'changed' when paid then 'paid' else 'member' end
    where id = ${id} and ${isOutdated ? sql`not (${isUntold})` : sql`announced = 'changed'`}`.execute(tx);
}

/** The same for those of these memberships that have a receipt, and whose mail has left. */
export async function noteMailedReceipts(tx: Tx, ctx: Scoped, ids: readonly string[]): Promise<void> {
  if (ids.length === 0) return;
  const { rows } = await sql<{ id: string }>`select distinct receipt.membership_id as id
    from people.outbox_message as m, jsonb_array_elements(m.about) as one
    join register.dues_receipt as receipt on receipt.membership_id::text = one ->> 'id'
    where m.state = 'sent' and ${announcing(ids.map(membershipKey))}`.execute(tx);
  for (const { id } of rows) await noteOutdatedReceipts(tx, ctx, id);
}
