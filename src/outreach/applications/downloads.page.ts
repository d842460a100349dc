import { pieceStream } from '#evidence/public.ts';
import { inLang } from '#kit/base/i18n.ts';
import { formatRegistration } from '#kit/base/registration.ts';
import { formatSiret } from '#kit/base/siren.ts';
import { formatInstant } from '#kit/dates/instant.ts';
import { download } from '#kit/http/answers.ts';
import { found } from '#kit/http/stop.ts';
import type { Visit } from '#kit/http/visit.ts';
import { renderPdf } from '#kit/pdf/pdf.ts';
import type { PdfBlock, PdfDocument } from '#kit/pdf/pdf-document.ts';
import { answerBlocks } from '#kit/questionnaire/reading/shown.ts';
import { letterheadOf } from '#people/public.ts';
import { questionsOf } from '../calls/call.rules.ts';
import type { Reading } from './access.page.ts';
import type { Held } from './actions.ts';
import { filedFilesOf } from './files.component.ts';
import { filesOf } from './queries.ts';
import { receiptStates, receiptWords } from './receipt.messages.ts';

export async function downloadFile(
  { ctx }: Visit,
  { call, application, isAuthor }: Reading,
  id: string,
): Promise<Response> {
  const files = await (isAuthor ? filesOf(ctx, application) : filedFilesOf(ctx, call, application));
  return found(await pieceStream(ctx, found(files.find((one) => one.id === id))));
}

export async function downloadReceipt({ ctx, lang }: Visit, { call, application }: Held): Promise<Response> {
  const w = inLang(receiptWords, lang);
  const { name, siret, abroad, number, version, answers, filedAt } = application;
  const files = (await filedFilesOf(ctx, call, application)).map(
    (one) => `${one.filename} (SHA-256 ${one.sha256})`,
  );
  const section = (text: string, blocks: PdfBlock[]): PdfBlock[] =>
    blocks.length > 0 ? [{ kind: 'heading', level: 1, text }, ...blocks] : [];
  const identifier = abroad ? formatRegistration(abroad, lang) : siret && `SIRET ${formatSiret(siret)}`;
  const at = found(filedAt);
  const document: PdfDocument = {
    standard: 'ua-1',
    lang,
    title: w.receipt,
    subtitle: call.title[lang],
    at,
    meta: [
      { label: w.number, value: String(number) },
      { label: w.filedAt, value: formatInstant(at, lang) },
      { label: w.company, value: identifier ? `${name}, ${identifier}` : name },
      { label: w.state, value: receiptStates[application.state][lang] },
    ],
    blocks: [
      { kind: 'paragraph', text: w.receiptNote },
      ...section(w.answers, answerBlocks(questionsOf(call, version), answers, lang)),
      ...section(w.files, files.length > 0 ? [{ kind: 'list', items: files }] : []),
    ],
    footer: w.receipt,
  };
  const pdf = await renderPdf(document, await letterheadOf(ctx, call.owner.id, at));
  return download(pdf, `recepisse-${call.slug}-${number}.pdf`, 'application/pdf');
}
