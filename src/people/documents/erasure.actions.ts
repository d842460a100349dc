// An erasure outranks the promise that an issued document never changes.
import { sql } from 'kysely';
import { namedInRecords } from '#journal/public.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { declaredDocuments } from '#kit/context/declared-tables.ts';
import { siteMay } from '#kit/context/site-mode.ts';
import { discardedFiles, filesWithErasedNames } from './queries.ts';
import { writeUnjournalled } from './rows.actions.ts';

/**
 * Discards the files that print an erased name, and removes their bytes. It looks at the names, not at the request, so it
 * also follows an expiry and an erasure that a restore applied again.
 */
export async function discardErasedDocuments(ctx: Ctx): Promise<void> {
  const ids: string[] = [];
  for (const kind of declaredDocuments(ctx.data)) ids.push(...(await filesWithErasedNames(ctx, kind)));
  if (ids.length > 0)
    await writeUnjournalled(
      ctx,
      sql`update people.issued_document set discarded_at = ${ctx.now()}, name_ids = '{}'
        where id = any(${ids}::uuid[]) and discarded_at is null`,
    );
  await removeDiscarded(ctx);
}

/** A restored site removes nothing until it is confirmed. Bytes that another record uses, such as an attachment, stay. */
async function removeDiscarded(ctx: Ctx): Promise<void> {
  const files = await discardedFiles(ctx);
  if (files.length === 0 || !(await siteMay(ctx, 'delete'))) return;
  const hashes = files.map((one) => one.hash);
  const used = await namedInRecords(ctx, hashes, ['people.issued_document']);
  for (const { hash, isShared } of files) if (!isShared && !used.has(hash)) await ctx.files.remove(hash);
  await writeUnjournalled(
    ctx,
    sql`update people.issued_document set sha256 = null
      where discarded_at is not null and sha256 = any(${hashes}::text[])`,
  );
}
