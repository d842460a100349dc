import { documentCheckpoint, withCheckpoint } from '#journal/public.ts';
import { inLang, type Lang } from '#kit/base/i18n.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { ranReleaseAt } from '#kit/context/releases.ts';
import { roleNames } from '#kit/context/viewer.ts';
import { formatDay, formatInstant } from '#kit/dates/instant.ts';
import { download } from '#kit/http/answers.ts';
import type { Screen } from '#kit/http/visit.ts';
import { renderPdf } from '#kit/pdf/pdf.ts';
import type { PageHead, PdfBlock, PdfDocument } from '#kit/pdf/pdf-document.ts';
import { findMandate, organisationNameAt, personName, programmeLetterhead } from '#people/public.ts';
import type { Deposit } from '../candidatures/deposits.queries.ts';
import type { Candidature } from '../candidatures/queries.ts';
import { annexSlot } from '../model/completeness.rules.ts';
import { readableDeposit } from './deposit.page.tsx';
import { firstReceiptWords, legacyReceiptWords } from './legacy-receipt.messages.ts';
import { receiptWords } from './messages.ts';
import { firstReceiptRoles, receiptRoles } from './receipt-roles.messages.ts';

/** Everything a receipt is made of. Nothing else enters it: the same deposit gives the same paper. */
export interface ReceiptFacts {
  readonly candidature: Candidature;
  readonly deposit: Deposit;
  /** Null once the person's name was erased. */
  readonly filedBy: string | null;
  /** The depositor's role and organisation, under their names of that day. */
  readonly mandate: string | null;
  readonly head: PageHead;
}

const wordsOf = (lang: Lang, { head, deposit }: Pick<ReceiptFacts, 'head' | 'deposit'>) =>
  inLang(
    {
      ...receiptWords,
      ...(deposit.documentVersion === null && firstReceiptWords),
      ...(head === 'legacy' && legacyReceiptWords),
    },
    lang,
  );

/** The receipt of a deposit: number, moment, who under which mandate, and the fingerprint of all that was frozen. */
export function receiptDocument(lang: Lang, facts: ReceiptFacts): PdfDocument {
  const w = wordsOf(lang, facts);
  const { candidature, deposit, mandate } = facts;
  const { content } = deposit;
  const rehearsal = candidature.standing === 'rehearsal';
  return {
    standard: 'ua-1',
    lang,
    title: w.title,
    subtitle: w.subtitle(content.title[lang], deposit.number),
    at: deposit.at,
    meta: [
      { label: w.number, value: `${content.candidature} / ${deposit.number}` },
      { label: w.at, value: w.time(formatInstant(deposit.at, lang), deposit.at.toISOString()) },
      { label: w.by, value: facts.filedBy ?? w.erased },
      { label: w.mandate, value: mandate ?? w.unknown },
      { label: w.call, value: w.callVersion(candidature.call.name[lang], content.call.version) },
      { label: w.carrier, value: content.carrier },
    ],
    blocks: [
      ...(rehearsal ? [{ kind: 'note', text: w.rehearsal } as const] : []),
      { kind: 'hash', label: w.hashLabel, value: deposit.sha256 },
      { kind: 'paragraph', text: w.hashHelp },
      ...pieceBlocks(lang, facts),
      ...letterBlocks(lang, facts),
      { kind: 'heading', level: 2, text: w.attests },
      { kind: 'quote', text: content.attests },
    ],
    footer: w.footer,
  };
}

function pieceBlocks(lang: Lang, { candidature, deposit, head }: ReceiptFacts): PdfBlock[] {
  const w = wordsOf(lang, { head, deposit });
  const nameOf = (slot: string) =>
    candidature.call.content.pieces.find((one) => one.slot === slot)?.name[lang] ??
    (slot === annexSlot ? w.annex : slot);
  const rows = deposit.content.pieces.flatMap(({ slot, piece }) =>
    'given' in piece ? piece.given.map((one) => [nameOf(slot), one.filename, one.sha256]) : [],
  );
  const blanks = deposit.content.pieces.flatMap(({ slot, piece }) =>
    'blank' in piece ? [w.blank(nameOf(slot), piece.blank === '' ? w.unknown : piece.blank)] : [],
  );
  return [
    { kind: 'heading', level: 2, text: w.pieces },
    rows.length === 0
      ? { kind: 'paragraph', text: w.noPieces }
      : { kind: 'table', caption: w.pieces, head: [w.slot, w.file, w.print], rows },
    ...(blanks.length === 0
      ? []
      : [{ kind: 'heading', level: 3, text: w.blanks } as const, { kind: 'list', items: blanks } as const]),
  ];
}

function letterBlocks(lang: Lang, { deposit, head }: ReceiptFacts): PdfBlock[] {
  const w = wordsOf(lang, { head, deposit });
  const rows = deposit.content.letters.map((one) => [
    one.structure,
    formatDay(new Date(one.signedAt), lang),
    one.sha256,
  ]);
  return [
    { kind: 'heading', level: 2, text: w.letters },
    rows.length === 0
      ? { kind: 'paragraph', text: w.noLetters }
      : { kind: 'table', caption: w.letters, head: [w.structure, w.signed, w.print], rows },
  ];
}

async function mandateAsFiled(ctx: Ctx, { mandateId, at }: Deposit, lang: Lang): Promise<string | null> {
  const mandate = await findMandate(ctx, mandateId);
  if (!mandate) return null;
  const names = (await ranReleaseAt(ctx, '27228120', at)) ? firstReceiptRoles : receiptRoles;
  const role = names[mandate.role] ?? roleNames[mandate.role];
  return `${role[lang]}, ${await organisationNameAt(ctx, mandate.organisationId, at)}`;
}

/**
 * GET /candidatures/:slug/depots/:number/recepisse.pdf: the receipt of a deposit, in the reader's language, for the team and
 * for those who examine. Drawn from what was frozen, so the same bytes whenever it is asked for.
 */
export const downloadReceipt: Screen = async (visit) => {
  const { ctx, lang } = visit;
  const { candidature, deposit } = await readableDeposit(visit);
  const { number } = deposit;
  const names = await personName(ctx, [deposit.personId]);
  const head = await programmeLetterhead(ctx, deposit.at);
  const document = receiptDocument(lang, {
    head,
    candidature,
    deposit,
    filedBy: names.get(deposit.personId) ?? null,
    mandate: await mandateAsFiled(ctx, deposit, lang),
  });
  const checkpoint = await documentCheckpoint(
    ctx,
    `label/candidature/${candidature.id}`,
    ['candidature.filed'],
    (rows) => rows.find((row) => row.data['number'] === number),
  );
  return download(
    await renderPdf(withCheckpoint(document, checkpoint), head),
    `recepisse-${candidature.slug}-${number}.pdf`,
    'application/pdf',
  );
};
