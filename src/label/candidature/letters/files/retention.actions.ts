// Deletes the PDFs of erased signatories, and those of withdrawn letters that were never filed.
import { sql } from 'kysely';
import { runAction } from '#journal/action.ts';
import { namedInRecords } from '#journal/public.ts';
import { ok } from '#kit/base/result.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { ranReleaseAt } from '#kit/context/releases.ts';
import { siteMay } from '#kit/context/site-mode.ts';
import { isStored } from '#kit/files/file-store.ts';
import { everybody } from '#kit/http/route-line.ts';
import { expiredBefore, findRetention } from '#people/public.ts';
import { isFiled } from './erasure.queries.ts';

/** SQL on `label.letter`: the versions that still have their PDF. */
export const hasPdf = `file_sha256 is not null
  and id in (select letter_id from label.letter_signatory where name is not null and file_deleted_at is null)`;

/** Deletes the bytes that no letter has any more, unless another record has the same. */
export async function removeUnusedPdfs(ctx: Ctx): Promise<void> {
  const { rows } = await sql<{
    hash: string;
  }>`select file_sha256 as hash from label.letter where file_sha256 is not null
    except select file_sha256 from label.letter where ${sql.raw(hasPdf)}`.execute(ctx.db);
  const hashes: string[] = [];
  for (const { hash } of rows) if (await isStored(ctx.files, hash)) hashes.push(hash);
  if (hashes.length === 0 || !(await siteMay(ctx, 'delete'))) return;
  const used = await namedInRecords(ctx, hashes, [
    'label.letter',
    'label.letter_offer',
    'people.outbox_message',
  ]);
  for (const hash of hashes) if (!used.has(hash)) await ctx.files.remove(hash);
}

/** The deletion is recorded first, so that the next run completes what a crash interrupted. */
export async function deleteExpiredPdfs(ctx: Ctx): Promise<void> {
  const before = expiredBefore(await findRetention(ctx), 'withdrawnFileDays', ctx.now());
  // Release 0.8 kept these PDFs, so the period runs from the upgrade at the earliest.
  if (before !== null && !(await ranReleaseAt(ctx, 'dca61ab00', before)) && (await siteMay(ctx, 'delete')))
    await runAction<number>(ctx, {
      allowed: everybody(),
      once: null,
      events: (count) =>
        count === 0 ? [] : { event: 'letter_file.deleted', subject: 'people/retention', data: { count } },
      work: async (tx) => {
        const done =
          await sql`update label.letter_signatory set file_deleted_at = ${ctx.now()} where letter_id in (
          select id from label.letter as letter where ${sql.raw(hasPdf)} and not ${isFiled}
            and invitation_id in (select invitation_id from label.letter_revocation where at < ${before}))`.execute(
            tx,
          );
        return ok(Number(done.numAffectedRows));
      },
    });
  await removeUnusedPdfs(ctx);
}
