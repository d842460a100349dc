import { piecesOf } from '#evidence/public.ts';
import { inLang, type Lang } from '#kit/base/i18n.ts';
import { formatAmount } from '#kit/base/money.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import type { IssuedKind } from '#kit/context/data-declaration.ts';
import { issuedBefore09, ranReleaseAt } from '#kit/context/releases.ts';
import type { Screen } from '#kit/http/visit.ts';
import type { PdfBlock, PdfDocument } from '#kit/pdf/pdf-document.ts';
import { documentSlots } from '#kit/questionnaire/files.ts';
import { answerBlocks } from '#kit/questionnaire/reading/shown.ts';
import { issuedDownload } from '#people/documents/actions.ts';
import { receivedSaid } from '../applications/filing.component.tsx';
import { managerLetterhead } from '../applications/issued.queries.ts';
import { applicationsById } from '../applications/queries.ts';
import { requestBlocks } from '../calls/request-blocks.component.ts';
import { type Application, type Request, revivedStatements } from '../model/application.rules.ts';
import { formatIdentity } from '../model/beneficiary.rules.ts';
import { callCitation } from '../model/call.rules.ts';
import { applicationSubject } from '../model/paths.rules.ts';
import { questionnaireOf } from '../model/questionnaire.rules.ts';
import { privateReading } from './exchanges.page.tsx';
import { correctionsOf } from './queries.ts';
import { receiptWords } from './receipt.messages.ts';

/** An imported award was never submitted here. */
export const applicationReceipt: IssuedKind = {
  name: 'funding.receipt',
  issued: `select application.id::text, '', application.at from funding.application
    join funding.call on call.id = call_id where call.rules -> 'imported' is distinct from 'true'`,
  formats: ['pdf'],
  describe: async (ctx, { record, lang }) => {
    const [application] = await applicationsById(ctx, [record]);
    if (!application) return null;
    const document = await receiptDocument(ctx, application, lang);
    return { document, head: await managerLetterhead(ctx, application, document.at) };
  },
};

/** GET /financements/dossiers/:id/recepisse.pdf */
export const downloadReceipt: Screen = async (visit) => {
  const { id } = (await privateReading(visit)).application;
  const asked = { record: id, lang: visit.lang, format: 'pdf' } as const;
  return issuedDownload(visit.ctx, applicationReceipt, asked, `recepisse-${id}`);
};

/** The application as it was submitted, before any correction. */
async function receiptDocument(ctx: Ctx, application: Application, lang: Lang): Promise<PdfDocument> {
  const pieces = await piecesOf(ctx, applicationSubject(application.id));
  const w = inLang(receiptWords, lang);
  const { id, call, filedAt } = application;
  const earlier = (await correctionsOf(ctx, id)).toReversed().map((one) => revivedStatements(one.previous));
  const filed: Request = Object.assign({}, application, ...earlier);
  const { title, beneficiary } = filed;
  const rows = documentSlots(questionnaireOf(call.rules), pieces).flatMap(({ slot, text }) =>
    pieces
      .filter((one) => one.slot === slot && !one.withdrawal)
      .map((one) => [text[lang], one.filename, one.sha256]),
  );
  const blocks: PdfBlock[] = [{ kind: 'paragraph', text: w.receiptNote }];
  if (call.envelope.standing === 'rehearsal') blocks.push({ kind: 'note', text: w.rehearsal });
  // A replacement attests no more than its original did.
  if (!(await issuedBefore09(ctx, filedAt))) blocks.push(...requestBlocks(call, filed, lang));
  if (rows.length > 0)
    blocks.push({
      kind: 'table',
      caption: w.documents,
      head: [w.document, w.files, w.checksum],
      rows,
    });
  const isWithoutAnswers = await ranReleaseAt(ctx, '27228120', filedAt);
  const answers = isWithoutAnswers ? [] : answerBlocks(questionnaireOf(call.rules), filed.replies, lang);
  if (answers.length > 0) blocks.push({ kind: 'heading', level: 1, text: w.answers }, ...answers);
  return {
    standard: 'ua-1',
    lang,
    title: w.receipt,
    subtitle: title,
    at: filedAt,
    meta: [
      { label: w.reference, value: id },
      { label: w.received, value: receivedSaid(application, lang) },
      { label: w.organisation, value: `${beneficiary}, ${formatIdentity(filed, lang)}` },
      { label: w.asked, value: formatAmount(filed.askedCents, lang) },
      { label: w.callVersion, value: callCitation(call, lang) },
      ...(call.rules.contact ? [{ label: w.contact, value: call.rules.contact }] : []),
    ],
    blocks,
    footer: w.receipt,
  };
}
