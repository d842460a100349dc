import type { Tx } from '#kit/db/database.ts';
import type { OutsideVote } from './outside.rules.ts';
import type { OutsideTables } from './outside.tables.ts';

/** Adds a version: the first, a correction, a withdrawal or its undoing. */
export async function storeOutsideVote(
  tx: Tx,
  { pieceId, content, ...vote }: OutsideVote,
  at: Date,
): Promise<void> {
  await tx
    .withTables<OutsideTables>()
    .insertInto('council.outside_vote')
    .values({ ...vote, content: JSON.stringify(content), piece_id: pieceId, at })
    .execute();
}
