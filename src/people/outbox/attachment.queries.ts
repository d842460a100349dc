import type { Ctx } from '#kit/context/ctx.ts';
import { renderSource } from '../documents/render.queries.ts';
import { letterheadOf } from '../letterhead/queries.ts';
import type { MailAttachment } from './attachment.rules.ts';

/** Under the letterhead of its date, so it has the same bytes as the download of that document. */
export async function attachmentPdf(
  ctx: Pick<Ctx, 'db' | 'files'>,
  attachment: MailAttachment,
): Promise<Uint8Array> {
  const at = new Date(attachment.at);
  const head = await letterheadOf(ctx, attachment.issuerId, at);
  return renderSource(ctx, { document: { ...JSON.parse(attachment.content), at }, head }, 'pdf');
}
