import { sql } from 'kysely';
import { isId } from '#kit/base/ids.ts';
import type { ReadDb } from '#kit/db/database.ts';
import { ownedActor, type Reader } from './territory.queries.ts';

type DecisionTable = 'register.unit_decision' | 'register.reference_decision';

/** The decisions of one action. They follow each other, so the last one and their number identify them. */
export interface DecisionBatch {
  readonly lastId: string;
  readonly count: number;
}

/** The batch in the parameters `lot` and `n` of an address or a form; null when they are missing or unreadable. */
export function readBatch(lastId: string | null, count: string | null): DecisionBatch | null {
  return lastId !== null && isId(lastId) && /^[1-9]\d{0,5}$/.test(count ?? '')
    ? { lastId, count: Number(count) }
    : null;
}

/** The batch that this transaction has just stored. It must hold the lock on values. */
export async function storedBatch(
  db: ReadDb,
  table: DecisionTable,
  mandateId: string,
  count: number,
): Promise<DecisionBatch> {
  const { rows } = await sql<{ id: string }>`
    select id from ${sql.table(table)} where mandate_id = ${mandateId}::uuid order by rank desc limit 1`.execute(
    db,
  );
  return { lastId: rows[0]?.id ?? '', count };
}

/** The decisions of a batch, undone or not; none for another territory's. */
export async function batchIds(
  ctx: Reader,
  table: DecisionTable,
  { lastId, count }: DecisionBatch,
): Promise<string[]> {
  const { rows } = await sql<{ id: string }>`
    select d.id from ${sql.table(table)} as d join ${sql.table(table)} as last on last.id = ${lastId}::uuid
    where d.mandate_id = last.mandate_id and d.at = last.at and d.rank <= last.rank and ${ownedActor(ctx, 'd.actor_id')}
    order by d.rank desc limit ${count}`.execute(ctx.db);
  return rows.map((row) => row.id);
}
