import type { Tx } from '#kit/db/database.ts';
import type { LabelTables } from '../../model/tables.ts';

/** One row lock per candidature: whoever files at this instant freezes either all of the caller's change or nothing of it. */
export async function lockDraft(tx: Tx, candidatureId: string): Promise<void> {
  await tx
    .withTables<LabelTables>()
    .updateTable('label.candidature')
    .set((set) => ({ version: set('version', '+', 1) }))
    .where('id', '=', candidatureId)
    .execute();
}
