import type { Tx } from '#kit/db/database.ts';
import type { LivingTables } from '../model/tables.ts';
import type { AskedChange } from './corrections.rules.ts';

export async function storeCorrection(
  tx: Tx,
  correction: LivingTables['register.correction'],
  changes: readonly AskedChange[],
): Promise<void> {
  const db = tx.withTables<LivingTables>();
  await db.insertInto('register.correction').values(correction).execute();
  if (changes.length === 0) return;
  const rows = changes.map(({ field, item, before, after }) => ({
    correction_id: correction.id,
    field,
    item,
    before: before === null ? null : JSON.stringify(before),
    after: JSON.stringify(after),
  }));
  await db.insertInto('register.correction_field').values(rows).execute();
}
