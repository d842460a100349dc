import { piecesOf } from '#evidence/public.ts';
import { withdrawPiece } from '#evidence/writes.ts';
import type { ActionContext } from '#kit/context/action-context.ts';
import { readOnly, type Tx } from '#kit/db/database.ts';
import { attachFiles } from '../core/attachments.writes.ts';
import type { Upload } from './rules.ts';

/** Attaches the files of the upload form to the question that it names. Call `storeFiles` before the transaction. */
export async function attachDocuments(
  tx: Tx,
  { ctx, viewer }: ActionContext,
  subject: string,
  { slot, files }: Upload,
): Promise<void> {
  await attachFiles(tx, files, { subject, slot, at: ctx.now(), addedBy: `person/${viewer.personId}` });
}

/** Withdraws one file of a record, or all of them; the retention job deletes their bytes later. Answers how many. */
export async function withdrawDocuments(
  tx: Tx,
  { ctx, viewer }: ActionContext,
  subject: string,
  only: string | null,
): Promise<number> {
  const pieces = await piecesOf({ db: readOnly(tx) }, subject);
  const files = pieces.filter((one) => !one.withdrawal && (only === null || one.id === only));
  for (const { id } of files)
    await withdrawPiece(tx, { pieceId: id, at: ctx.now(), by: `person/${viewer.personId}` });
  return files.length;
}
