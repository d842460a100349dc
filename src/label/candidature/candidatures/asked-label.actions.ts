import type { Tx } from '#kit/db/database.ts';
import type { CandidatureTables } from '../../model/tables.ts';

/** Changes the label that a draft asks for, inside an action that has checked the right to. */
export async function storeAskedLabel(tx: Tx, candidatureId: string, key: string): Promise<void> {
  await tx
    .withTables<CandidatureTables>()
    .updateTable('label.candidature')
    .set({ variant: key })
    .where('id', '=', candidatureId)
    .execute();
}
