import { inLang } from '#kit/base/i18n.ts';
import { formatAmount } from '#kit/base/money.ts';
import { ranReleaseAt } from '#kit/context/releases.ts';
import { download } from '#kit/http/answers.ts';
import { Stop } from '#kit/http/stop.ts';
import type { Screen } from '#kit/http/visit.ts';
import type { PdfBlock, PdfDocument } from '#kit/pdf/pdf-document.ts';
import { documentSlots } from '#kit/questionnaire/files.ts';
import { answerBlocks } from '#kit/questionnaire/reading/shown.ts';
import { receivedSaid } from '../applications/filing.component.tsx';
import { renderIssued } from '../applications/issued.queries.ts';
import type { Reading } from '../applications/list.component.tsx';
import { isImported, type Request, revivedStatements } from '../model/application.rules.ts';
import { formatIdentity } from '../model/beneficiary.rules.ts';
import { callCitation } from '../model/call.rules.ts';
import { questionnaireOf } from '../model/questionnaire.rules.ts';
import { privateReading } from './exchanges.page.tsx';
import { correctionsOf } from './queries.ts';
import { receiptWords } from './receipt.messages.ts';

/** GET /financements/dossiers/:id/recepisse.pdf */
export const downloadReceipt: Screen = async (visit) => {
  const reading = await privateReading(visit);
  if (isImported(reading.application)) throw new Stop('NOT_FOUND');
  return download(await receiptPdf(reading), `recepisse-${reading.application.id}.pdf`, 'application/pdf');
};

/** The application as it was submitted, before any correction. */
export async function receiptPdf({ visit, application, pieces }: Reading): Promise<Uint8Array> {
  const { ctx, lang } = visit;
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
  const document: PdfDocument = {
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
  return renderIssued(visit, application, document, 'pdf');
}
