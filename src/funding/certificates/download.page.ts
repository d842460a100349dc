import { actionContextOf } from '#kit/context/action-context.ts';
import { mediaTypes } from '#kit/files/file-types.ts';
import { type ZipEntry, zipStream } from '#kit/files/zip-stream.ts';
import { download } from '#kit/http/answers.ts';
import { found } from '#kit/http/stop.ts';
import type { Screen, Visit } from '#kit/http/visit.ts';
import { renderPdf } from '#kit/pdf/pdf.ts';
import { letterheadOf } from '#people/public.ts';
import { documentFile } from '../agreements/queries.ts';
import { certificateReference } from '../model/order.rules.ts';
import { certificateDocument, documentName, pieceName } from './document.component.ts';
import { findCertificate, type IssuedCertificate } from './queries.ts';

interface Rendered {
  readonly certificate: IssuedCertificate;
  readonly name: string;
  readonly pdf: Uint8Array;
}

async function render(visit: Visit): Promise<Rendered> {
  const certificate = found(await findCertificate(actionContextOf(visit), visit.params['id']));
  const letterhead = await letterheadOf(visit.ctx, certificate.content.issuerId, certificate.at);
  const pdf = await renderPdf(certificateDocument(certificate, visit.lang), letterhead);
  return { certificate, pdf, name: certificateReference(certificate.order) };
}

export const downloadCertificate: Screen = async (visit) => {
  const { name, pdf } = await render(visit);
  return download(pdf, `${name}.pdf`, mediaTypes.pdf);
};

export const downloadDocuments: Screen = async (visit) => {
  const rendered = await render(visit);
  return download(zipStream(zipEntries(visit, rendered)), `${rendered.name}.zip`, mediaTypes.zip);
};

async function* zipEntries(
  { ctx, lang }: Visit,
  { certificate, name, pdf }: Rendered,
): AsyncGenerator<ZipEntry> {
  yield { path: [`${name}.pdf`], content: pdf };
  for (const one of certificate.documents)
    yield { path: [`${documentName(one, lang)}.pdf`], content: await documentFile(ctx, one.id, 'pdf') };
  for (const [index, piece] of certificate.pieces.entries())
    yield {
      path: [pieceName(certificate, piece, index, lang)],
      content: piece.withdrawal ? null : await ctx.files.get(piece.sha256),
    };
}
