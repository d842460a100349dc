import { pieceStream } from '#evidence/public.ts';
import { inLang, type Lang } from '#kit/base/i18n.ts';
import { formatRegistration } from '#kit/base/registration.ts';
import { formatSiret } from '#kit/base/siren.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import type { IssuedKind } from '#kit/context/data-declaration.ts';
import type { DocumentSource } from '#kit/context/issued-shape.ts';
import { formatInstant } from '#kit/dates/instant.ts';
import { found } from '#kit/http/stop.ts';
import type { Visit } from '#kit/http/visit.ts';
import type { PdfBlock, PdfDocument } from '#kit/pdf/pdf-document.ts';
import { answerBlocks } from '#kit/questionnaire/reading/shown.ts';
import { issuedDownload } from '#people/documents/actions.ts';
import { letterheadOf } from '#people/public.ts';
import { applicationSubject, questionsOf } from '../calls/call.rules.ts';
import { callById, findApplication, stateNow } from '../calls/queries.ts';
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

/** A receipt gives the application's status and its latest corrections, so each of those gets its own file. */
export const placeReceipt: IssuedKind = {
  name: 'outreach.receipt',
  issued: `select a.id::text,
      (${stateNow}) || '-' || md5(concat_ws('|', extract(epoch from a.filed_at), a.name, a.siret, a.country,
        a.registration, a.version, a.answers, array(
          select id from evidence.piece where subject = '${applicationSubject('')}' || a.id
            and not exists (select from evidence.piece_withdrawal where piece_id = piece.id) order by id))),
      a.changed_at
    from outreach.application as a where a.filed_at is not null`,
  formats: ['pdf'],
  describe: async (ctx, { record, lang }) => {
    const application = await findApplication(ctx, record);
    const call = application && (await callById(ctx, application.callId));
    return application && call && receiptSource(ctx, { call, application }, lang);
  },
};

export function downloadReceipt({ ctx, lang }: Visit, { call, application }: Held): Promise<Response> {
  const asked = { record: application.id, lang, format: 'pdf' } as const;
  return issuedDownload(ctx, placeReceipt, asked, `recepisse-${call.slug}-${application.number}`);
}

async function receiptSource(ctx: Ctx, { call, application }: Held, lang: Lang): Promise<DocumentSource> {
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
  return { document, head: await letterheadOf(ctx, call.owner.id, at) };
}
