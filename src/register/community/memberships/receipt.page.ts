import type { Ctx } from '#kit/context/ctx.ts';
import { download } from '#kit/http/answers.ts';
import { found } from '#kit/http/stop.ts';
import type { Visit } from '#kit/http/visit.ts';
import { renderPdf } from '#kit/pdf/pdf.ts';
import { issuedDownload } from '#people/documents/actions.ts';
import { letterheadOf } from '#people/public.ts';
import { readPaymentRequest } from './payment-request.queries.ts';
import { hasAmountDue, requestDocument, requestFileName } from './payment-request.rules.ts';
import { duesReceipt, readReceipts } from './receipt.queries.ts';
import { currentReceipt, type Receipt, receiptFileName, receiptsOf } from './receipt.rules.ts';
import type { Membership } from './rules.ts';

function receiptFile(ctx: Ctx, receipt: Receipt, suffix = ''): Promise<Response> {
  const asked = { record: `${receipt.territoryId}/${receipt.number}`, format: 'pdf' } as const;
  return issuedDownload(ctx, duesReceipt, asked, receiptFileName(receipt).replace(/[.]pdf$/, suffix));
}

/** For the team: one of the membership's receipts, valid or not. */
export async function numberedReceipt(ctx: Ctx, membership: Membership, number: string): Promise<Response> {
  const receipts = await readReceipts(ctx.db, [membership]);
  const receipt = found(receiptsOf(membership, receipts).find((one) => String(one.number) === number));
  return receiptFile(ctx, receipt, receipt === currentReceipt(membership, receipts) ? '' : '-annule');
}

/** The valid receipt or, with `?document=appel`, the request for payment. */
export async function duesDownload({ ctx, url }: Visit, membership: Membership): Promise<Response> {
  if (url.searchParams.get('document') !== 'appel')
    return receiptFile(ctx, found(currentReceipt(membership, await readReceipts(ctx.db, [membership]))));
  const request = await readPaymentRequest(
    ctx,
    found(hasAmountDue(membership) ? membership : null),
    ctx.now(),
  );
  const pdf = await renderPdf(requestDocument(request), await letterheadOf(ctx, found(ctx.territory).id));
  return download(pdf, requestFileName(membership), 'application/pdf');
}
