import type { Ctx } from '#kit/context/ctx.ts';
import { download } from '#kit/http/answers.ts';
import { found } from '#kit/http/stop.ts';
import type { Visit } from '#kit/http/visit.ts';
import { renderPdf } from '#kit/pdf/pdf.ts';
import { letterheadOf } from '#people/public.ts';
import { readPaymentRequest } from './payment-request.queries.ts';
import { hasAmountDue, requestDocument, requestFileName } from './payment-request.rules.ts';
import { readReceipts } from './receipt.queries.ts';
import { currentReceipt, receiptFileName } from './receipt.rules.ts';
import type { Membership } from './rules.ts';

/** Drawn from its stored content, under the letterhead of its day, so it keeps its bytes. */
async function receiptDownload(ctx: Ctx, membership: Membership): Promise<Response> {
  const receipt = found(currentReceipt(membership, await readReceipts(ctx.db, [membership.id])));
  const { document, territoryId, at } = receipt;
  const pdf = await renderPdf({ ...JSON.parse(document), at }, await letterheadOf(ctx, territoryId, at));
  return download(pdf, receiptFileName(receipt), 'application/pdf');
}

/** The receipt or, with `?document=appel`, the request for payment. */
export async function duesDownload({ ctx, url }: Visit, membership: Membership): Promise<Response> {
  if (url.searchParams.get('document') !== 'appel') return receiptDownload(ctx, membership);
  const request = await readPaymentRequest(
    ctx,
    found(hasAmountDue(membership) ? membership : null),
    ctx.now(),
  );
  const pdf = await renderPdf(requestDocument(request), await letterheadOf(ctx, found(ctx.territory).id));
  return download(pdf, requestFileName(membership), 'application/pdf');
}
