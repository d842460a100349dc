import { buffer } from 'node:stream/consumers';
import { sql } from 'kysely';
import { record } from '#journal/record.ts';
import { ok } from '#kit/base/result.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import type { RetentionOptions } from '#kit/context/declaration-shape.ts';
import { siteMay } from '#kit/context/site-mode.ts';
import { expiredBefore, findRetention } from '#people/public.ts';
import { type StoredFile, unusedFiles } from './retention.queries.ts';

/** Their bytes are held in memory meanwhile. */
const batchSize = 5;

/**
 * Deletes a batch of the files withdrawn before this moment that nothing uses. Answers how many; call it until that is zero.
 *
 * An upload stores its bytes before it writes its row, and stores nothing when they are there already. One of the same bytes
 * could so be under way unseen: `pause` lets it finish, and a file that is in use again is put back. The bytes go before the
 * deletion is recorded, so that the next run completes what a crash interrupted.
 */
async function deleteWithdrawnFiles(
  ctx: Ctx,
  withdrawnBefore: Date,
  pause: () => Promise<void>,
): Promise<number> {
  const batch = (await unusedFiles(ctx, withdrawnBefore)).slice(0, batchSize);
  if (batch.length === 0) return 0;
  const removed = new Map<StoredFile, Buffer>();
  let deleted: StoredFile[] = [];
  try {
    for (const file of batch) {
      const bytes = await ctx.files.get(file.sha256);
      if (bytes) removed.set(file, await buffer(bytes));
      await ctx.files.remove(file.sha256);
    }
    await pause();
    const unused = new Set((await unusedFiles(ctx, withdrawnBefore)).map((file) => file.sha256));
    deleted = batch.filter((file) => unused.has(file.sha256));
  } finally {
    for (const [file, bytes] of removed)
      if (!deleted.includes(file)) await ctx.files.put(file.sha256, bytes, file.mediaType);
  }
  await recordDeletion(
    ctx,
    deleted.flatMap((file) => file.pieceIds),
  );
  return deleted.length;
}

async function recordDeletion(ctx: Ctx, pieceIds: readonly string[]): Promise<void> {
  await record<string[], never>(
    ctx,
    (ids) => ids.map((id) => ({ event: 'piece.deleted', subject: `evidence/piece/${id}` })),
    async (tx) => {
      const { rows } = await sql<{ piece_id: string }>`
        insert into evidence.piece_deletion (piece_id, deleted_at)
        select id::uuid, ${ctx.now()} from jsonb_array_elements_text(${JSON.stringify(pieceIds)}::jsonb) as id
        on conflict do nothing returning piece_id`.execute(tx);
      return ok(rows.map((row) => row.piece_id));
    },
  );
}

/** Deletes the withdrawn files that are past their period. Answers how many. */
export async function deleteExpiredFiles(ctx: Ctx, { pause, signal }: RetentionOptions): Promise<number> {
  if (!(await siteMay(ctx, 'delete'))) return 0;
  const before = expiredBefore(await findRetention(ctx), 'withdrawnFileDays', ctx.now());
  let files = 0;
  while (before !== null && !signal?.aborted) {
    const deleted = await deleteWithdrawnFiles(ctx, before, pause);
    if (deleted === 0) break;
    files += deleted;
  }
  return files;
}
