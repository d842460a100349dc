import { documentCheckpoint, isKeyOutOfReach, withCheckpoint } from '#journal/public.ts';
import { inLang, type Lang } from '#kit/base/i18n.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import type { IssuedKind } from '#kit/context/data-declaration.ts';
import { roleNames } from '#kit/context/viewer.ts';
import { formatDay, formatInstant, inTimeZone } from '#kit/dates/instant.ts';
import type { Screen } from '#kit/http/visit.ts';
import type { PdfBlock, PdfDocument } from '#kit/pdf/pdf-document.ts';
import { issuedDownload } from '#people/documents/actions.ts';
import { findMandate, organisationNameAt, programmeLetterhead } from '#people/public.ts';
import { annexSlot } from '../../model/completeness.rules.ts';
import type { Deposit } from '../candidatures/deposits.queries.ts';
import type { Candidature } from '../candidatures/queries.ts';
import { readableDeposit } from './deposit.page.tsx';
import { depositorErasedAt, filedVersion, nameAsFiled } from './filed-version.queries.ts';
import { receiptWords } from './messages.ts';

/** Everything a receipt is made of. Nothing else enters it: the same deposit gives the same paper. */
export interface ReceiptFacts {
  readonly candidature: Candidature;
  readonly deposit: Deposit;
  /** Null once the person's name was erased. */
  readonly filedBy: string | null;
  /** The depositor's role and organisation, under their names of that day. */
  readonly mandate: string | null;
}

/** The receipt of a deposit: number, moment, who under which mandate, and the fingerprint of all that was frozen. */
export function receiptDocument(lang: Lang, facts: ReceiptFacts): PdfDocument {
  const w = inLang(receiptWords, lang);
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

function pieceBlocks(lang: Lang, { candidature, deposit }: ReceiptFacts): PdfBlock[] {
  const w = inLang(receiptWords, lang);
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

function letterBlocks(lang: Lang, { deposit }: ReceiptFacts): PdfBlock[] {
  const w = inLang(receiptWords, lang);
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
  return `${roleNames[mandate.role][lang]}, ${await organisationNameAt(ctx, mandate.organisationId, at)}`;
}

/** A version that was sent to an outside call has none. */
export const depositReceipt: IssuedKind = {
  name: 'label.receipt',
  issued: `select deposit.id::text, '', deposit.at from label.deposit
    join label.candidature on candidature.id = candidature_id where known_from <> 'never'`,
  formats: ['pdf'],
  stillNamed: 'select id from people.person where name is not null',
  describe: async (ctx, { record, lang }) => {
    const version = await filedVersion(ctx, record);
    if (!version) return null;
    const { candidature, deposit } = version;
    const head = await programmeLetterhead(ctx, deposit.at);
    const filedBy = await nameAsFiled(ctx, deposit);
    const facts = { ...version, filedBy, mandate: await mandateAsFiled(ctx, deposit, lang) };
    const document = inTimeZone(deposit.timeZone, () => receiptDocument(lang, facts));
    const checkpoint = await documentCheckpoint(
      ctx,
      `label/candidature/${candidature.id}`,
      ['candidature.filed'],
      (rows) => rows.find((row) => row.data['number'] === deposit.number),
    );
    return {
      document: withCheckpoint(document, checkpoint),
      head,
      nameIds: filedBy === null ? [] : [deposit.personId],
      erasedAt: await depositorErasedAt(ctx, deposit),
      isIncomplete: checkpoint === null && (await isKeyOutOfReach(ctx)),
    };
  },
};

/** GET /candidatures/:slug/depots/:number/recepisse.pdf: in the reader's language, for the team and for those who examine. */
export const downloadReceipt: Screen = async (visit) => {
  const { candidature, deposit } = await readableDeposit(visit);
  const asked = { record: deposit.id, lang: visit.lang, format: 'pdf' } as const;
  return issuedDownload(visit.ctx, depositReceipt, asked, `recepisse-${candidature.slug}-${deposit.number}`);
};
