import type { Ctx } from '#kit/context/ctx.ts';
import { download } from '#kit/http/answers.ts';
import { found } from '#kit/http/stop.ts';
import { renderPdf } from '#kit/pdf/pdf.ts';
import { letterheadOf } from '#people/public.ts';
import { readReceipts } from './receipt.queries.ts';
import { currentReceipt, receiptFileName } from './receipt.rules.ts';
import type { Membership } from './rules.ts';

/** Drawn from its stored content, under the letterhead of its day, so it keeps its bytes. */
export async function receiptDownload(ctx: Ctx, membership: Membership): Promise<Response> {
  const receipt = found(currentReceipt(membership, await readReceipts(ctx.db, [membership.id])));
  const { document, territoryId, at } = receipt;
  const pdf = await renderPdf({ ...JSON.parse(document), at }, await letterheadOf(ctx, territoryId, at));
  return download(pdf, receiptFileName(receipt), 'application/pdf');
}
