import { addPiece, type NewPiece } from '#evidence/writes.ts';
import { newId } from '#kit/base/ids.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import type { Tx } from '#kit/db/database.ts';
import { mediaTypes } from '#kit/files/file-types.ts';
import type { IncomingFile } from '#kit/files/incoming-file.ts';

/** Call it before the transaction that attaches the files, so that no row ever lacks its bytes. */
export async function storeFiles(ctx: Pick<Ctx, 'files'>, files: readonly IncomingFile[]): Promise<void> {
  for (const file of files) await ctx.files.put(file.sha256, await file.open(), mediaTypes[file.type]);
}

/** Attaches stored files to one slot of a record. Answers their ids. */
export async function attachFiles(
  tx: Tx,
  files: readonly IncomingFile[],
  place: Pick<NewPiece, 'subject' | 'slot' | 'at' | 'addedBy'>,
): Promise<string[]> {
  const ids: string[] = [];
  for (const { name: filename, size: bytes, sha256, type } of files) {
    const id = newId(place.at);
    await addPiece(tx, { ...place, id, filename, bytes, sha256, mediaType: mediaTypes[type] });
    ids.push(id);
  }
  return ids;
}
