import type { Ctx } from '#kit/context/ctx.ts';
import { civilDay } from '#kit/dates/instant.ts';
import type { Letterhead, PdfDocument } from '#kit/pdf/pdf-document.ts';
import { letterheadOf, renderSource } from '#people/public.ts';
import type { Application } from '../model/application.rules.ts';
import type { DocumentFormat } from '../model/document.rules.ts';
import { managerOn } from '../model/envelope.rules.ts';

/** The letterhead of the manager on the document's day. */
export function managerLetterhead(ctx: Ctx, { call }: Application, at: Date): Promise<Letterhead> {
  return letterheadOf(ctx, managerOn(call.envelope, civilDay(at))?.organisationId ?? null, at);
}

/** A draft is not stored. */
export async function renderDraft(
  ctx: Ctx,
  application: Application,
  document: PdfDocument,
  format: DocumentFormat,
): Promise<Uint8Array> {
  return renderSource(
    ctx,
    { document, head: await managerLetterhead(ctx, application, document.at) },
    format,
  );
}
