// Lists uploaded to the register, which may hold people's names and addresses.

import { sql } from 'kysely';
import { namedInRecords } from '#journal/public.ts';
import { record } from '#journal/record.ts';
import { ok } from '#kit/base/result.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { siteMay } from '#kit/context/site-mode.ts';
import type { Tx } from '#kit/db/database.ts';
import { temporaryCopy } from '#kit/files/temporary-file.ts';
import { sheetsHold } from '#kit/tables/search-sheets.ts';

async function fileMentions(ctx: Ctx, sha256: string, addresses: readonly string[]): Promise<boolean> {
  const bytes = await ctx.files.get(sha256);
  if (bytes === null) return false;
  const file = await temporaryCopy(bytes);
  return sheetsHold(file, addresses).finally(() => file.close());
}

/** Discards the lists that are not imported yet and hold one of these addresses. Call `removeDiscardedUploads` after the commit. */
export async function discardUploadsWith(tx: Tx, ctx: Ctx, addresses: readonly string[]): Promise<void> {
  if (addresses.length === 0) return;
  const { rows } = await sql<{ team: string; sha256: string }>`
    select distinct organisation_id as team, sha256 from register.kept_import_file as f
    where (select coalesce(bool_or(i.state = 'draft'), true) from register.import as i
      where i.organisation_id = f.organisation_id and i.file_sha256 = f.sha256 and i.state <> 'abandoned')`.execute(
    tx,
  );
  for (const { team, sha256 } of rows) {
    if (!(await fileMentions(ctx, sha256, addresses))) continue;
    await sql`select register.abandon_import(id) from register.import
      where organisation_id = ${team} and file_sha256 = ${sha256} and state = 'draft'`.execute(tx);
    await sql`select register.discard_import_file(${team}, ${sha256}, ${ctx.now()})`.execute(tx);
  }
}

const importTables = ['register.import', 'register.import_file', 'register.company_fact_import'];

/** Removes the bytes of the lists discarded since this moment, unless another record uses the same bytes. */
export async function removeDiscardedUploads(ctx: Ctx, since: Date): Promise<void> {
  const discarded = sql<{ sha256: string }>`
    select distinct sha256 from register.import_file join register.import_file_deletion as d on d.file_id = id
    where d.at >= ${since} and sha256 not in (select sha256 from register.kept_import_file)`;
  const hashes = (await discarded.execute(ctx.db)).rows.map((row) => row.sha256);
  if (hashes.length === 0 || !(await siteMay(ctx, 'delete'))) return;
  const used = await namedInRecords(ctx, hashes, importTables);
  // A form's version check belongs to the action's own transaction, which has committed.
  const { beforeWrite: _, ...unchecked } = ctx;
  await record(unchecked, [], async (tx) => {
    // A new upload of the same bytes is either seen here, or stores them again after this transaction.
    await sql`lock table register.import_file in share mode`.execute(tx);
    for (const { sha256 } of (await discarded.execute(tx)).rows)
      if (hashes.includes(sha256) && !used.has(sha256)) await ctx.files.remove(sha256);
    return ok(null);
  });
}
