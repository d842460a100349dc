import { sql } from 'kysely';
import { runAction } from '#journal/action.ts';
import { namedInRecords } from '#journal/public.ts';
import { ok, type Result } from '#kit/base/result.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import type { ErasedPerson } from '#kit/context/declaration-shape.ts';
import { siteMay } from '#kit/context/site-mode.ts';
import type { Tx } from '#kit/db/database.ts';
import { isStored } from '#kit/files/file-store.ts';
import { those } from '#kit/http/route-line.ts';
import { supportPermissions } from '../../core/permissions.ts';
import type { StoredLetter } from '../letter.rules.ts';

/** Deletes the PDFs whose signatories were erased, unless another record has the same bytes. */
export async function removeErasedPdfs(ctx: Ctx): Promise<void> {
  const { rows } = await sql<{ hash: string }>`
    select file_sha256 as hash from label.letter join label.letter_signatory on letter_id = id
    where file_sha256 is not null group by file_sha256 having count(name) = 0`.execute(ctx.db);
  const hashes: string[] = [];
  for (const { hash } of rows) if (await isStored(ctx.files, hash)) hashes.push(hash);
  if (hashes.length === 0 || !(await siteMay(ctx, 'delete'))) return;
  const used = await namedInRecords(ctx, hashes, ['label.letter', 'label.letter_offer']);
  for (const hash of hashes) if (!used.has(hash)) await ctx.files.remove(hash);
}

/** A letter that the team added, or that was imported, may lack its signatory's address. Their full name finds it. */
export async function eraseSignatoryByName(tx: Tx, { terms }: ErasedPerson): Promise<void> {
  await sql`update label.letter_signatory set name = null
    where lower(name) in (select lower(term) from unnest(${terms}::text[]) as term)
      and letter_id in (select id from label.letter where added_by is not null or origin is not null)`.execute(
    tx,
  );
}

/** For a signatory without an address, whom the administrator's search cannot find. */
export async function eraseSignatory(
  ctx: Ctx,
  { candidatureId, invitationId }: StoredLetter,
): Promise<Result<null, never>> {
  const done = await runAction<null>(ctx, {
    allowed: those(supportPermissions, 'letter.manage'),
    once: null,
    events: {
      event: 'letter_signatory.erased',
      subject: `label/draft/${candidatureId}`,
      data: { invitation: invitationId },
    },
    work: async (tx) => {
      await sql`update label.letter_signatory set name = null
        where letter_id in (select id from label.letter where invitation_id = ${invitationId})`.execute(tx);
      return ok(null);
    },
  });
  await removeErasedPdfs(ctx);
  return done;
}
