import { actionContextOf } from '#kit/context/action-context.ts';
import type { IssuedKind } from '#kit/context/data-declaration.ts';
import { mediaTypes } from '#kit/files/file-types.ts';
import { type ZipEntry, zipStream } from '#kit/files/zip-stream.ts';
import { download } from '#kit/http/answers.ts';
import { found } from '#kit/http/stop.ts';
import type { Screen, Visit } from '#kit/http/visit.ts';
import { issuedBytes, issuedDownload } from '#people/documents/actions.ts';
import { letterheadOf } from '#people/public.ts';
import { awardDocument } from '../agreements/queries.ts';
import { certificateReference } from '../model/order.rules.ts';
import { certificateDocument, documentName, pieceName } from './document.component.ts';
import { certificateOf, findCertificate, type IssuedCertificate } from './queries.ts';

/** An order has one certificate at a time: its last version. */
export const paymentCertificate: IssuedKind = {
  name: 'funding.certificate',
  issued: 'select order_id::text, max(version)::text, max(at) from funding.certificate group by order_id',
  formats: ['pdf'],
  describe: async (ctx, { record, lang }) => {
    const certificate = await certificateOf(ctx, record);
    if (!certificate) return null;
    const head = await letterheadOf(ctx, certificate.content.issuerId, certificate.at);
    return { document: certificateDocument(certificate, lang), head };
  },
};

async function askedCertificate(visit: Visit): Promise<IssuedCertificate> {
  return found(await findCertificate(actionContextOf(visit), visit.params['id']));
}

export const downloadCertificate: Screen = async (visit) => {
  const { order } = await askedCertificate(visit);
  const asked = { record: order.id, lang: visit.lang, format: 'pdf' } as const;
  return issuedDownload(visit.ctx, paymentCertificate, asked, certificateReference(order));
};

export const downloadDocuments: Screen = async (visit) => {
  const certificate = await askedCertificate(visit);
  const { order, at } = certificate;
  const pdf = await issuedBytes(visit.ctx, paymentCertificate, {
    record: order.id,
    lang: visit.lang,
    format: 'pdf',
  });
  const archive = zipStream(zipEntries(visit, certificate, pdf), { at });
  return download(archive, `${certificateReference(order)}.zip`, mediaTypes.zip);
};

async function* zipEntries(
  { ctx, lang }: Visit,
  certificate: IssuedCertificate,
  pdf: Uint8Array,
): AsyncGenerator<ZipEntry> {
  yield { path: [`${certificateReference(certificate.order)}.pdf`], content: pdf };
  for (const one of certificate.documents)
    yield {
      path: [`${documentName(one, lang)}.pdf`],
      content: await issuedBytes(ctx, awardDocument, { record: one.id, format: 'pdf' }),
    };
  for (const [index, piece] of certificate.pieces.entries())
    yield {
      path: [pieceName(certificate, piece, index, lang)],
      content: piece.withdrawal ? null : await ctx.files.get(piece.sha256),
    };
}
