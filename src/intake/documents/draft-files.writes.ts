import type { ActionContext } from '#kit/context/action-context.ts';
import type { Tx } from '#kit/db/database.ts';
import { slotOf } from '#kit/questionnaire/files.ts';
import type { ChosenFiles } from '#kit/questionnaire/form-fields.ts';
import { attachFiles } from '../core/attachments.writes.ts';

/** Attaches each file to the question at which it was chosen. Call `storeFiles` before the transaction. */
export async function attachChosenFiles(
  tx: Tx,
  { ctx, viewer }: ActionContext,
  subject: string,
  chosen: ChosenFiles,
): Promise<void> {
  const [at, addedBy] = [ctx.now(), `person/${viewer.personId}`];
  for (const [key, files] of chosen)
    await attachFiles(tx, files, { subject, slot: slotOf(key), at, addedBy });
}
