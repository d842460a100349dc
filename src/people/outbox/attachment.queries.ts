import { buffer } from 'node:stream/consumers';
import type { Ctx } from '#kit/context/ctx.ts';
import { renderSource } from '../documents/render.queries.ts';
import { letterheadOf } from '../letterhead/queries.ts';
import { type MailAttachment, storedAttachmentBytesMax } from './attachment.rules.ts';

/** A PDF is under the letterhead of its date, like the download of that document. */
export async function attachmentBytes(
  ctx: Pick<Ctx, 'db' | 'files'>,
  attachment: MailAttachment,
): Promise<Uint8Array | null> {
  if ('sha256' in attachment) {
    const stream = await ctx.files.get(attachment.sha256);
    const bytes = stream && (await buffer(stream));
    return bytes && bytes.length <= storedAttachmentBytesMax ? bytes : null;
  }
  if ('text' in attachment) return Buffer.from(attachment.text);
  const at = new Date(attachment.at);
  const head = attachment.head ?? (await letterheadOf(ctx, attachment.issuerId, at));
  return renderSource(ctx, { document: { ...JSON.parse(attachment.content), at }, head }, 'pdf');
}
