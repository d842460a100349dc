import { documentCheckpoint, withCheckpoint } from '#journal/public.ts';
import { inLang, type Lang } from '#kit/base/i18n.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { download } from '#kit/http/answers.ts';
import { found as orNotFound, Stop } from '#kit/http/stop.ts';
import type { Screen, Visit } from '#kit/http/visit.ts';
import { renderPdf } from '#kit/pdf/pdf.ts';
import type { PageHead, PdfBlock, PdfDocument } from '#kit/pdf/pdf-document.ts';
import { renderRtf } from '#kit/pdf/rtf.ts';
import { formerNames, letterheadOf } from '#people/public.ts';
import { sittingOf } from '../sittings/request.page.ts';
import { adoptionLine, signatureLines } from './adoption-text.component.ts';
import { minutesOf } from './build.rules.ts';
import { readFullRecord } from './full-record.queries.ts';
import { recordWords } from './messages.ts';
import { findMinutes, findSettled, type MinutesFound } from './queries.ts';
import { checkDemoAccess, mayKeep } from './request.page.ts';
import { type MinutesText, minutesText } from './text.rules.ts';

/** Minutes as a file: their text, its print when it is settled, and, once adopted, by whom, how, and who signed. */
export function minutesDocument(
  lang: Lang,
  text: MinutesText,
  found: MinutesFound,
  footer: string,
  at: Date,
  print: string | null = null,
  adopted = false,
): PdfDocument {
  const w = inLang(recordWords, lang);
  const rehearsal = found.record.sitting.standing === 'rehearsal' ? ` ${w.rehearsalFile}` : '';
  return {
    standard: 'a-2a',
    lang,
    ...text,
    blocks: [
      ...text.blocks.filter((block) => block.kind !== 'signatures'),
      ...(adopted ? adoptionBlocks(lang, text, found) : []),
      ...text.blocks.filter((block) => block.kind === 'signatures'),
      ...(print === null ? [] : [{ kind: 'hash', label: w.print, value: print } as const]),
    ],
    footer: footer + rehearsal,
    at,
  };
}

function adoptionBlocks(lang: Lang, text: MinutesText, found: MinutesFound): PdfBlock[] {
  const { adoption } = found.life;
  if (adoption === null) return [];
  const w = inLang(recordWords, lang);
  const { corrections } = adoption;
  const who = signatureLines(found, text, lang);
  return [
    { kind: 'heading', level: 1, text: w.adoptTitle },
    { kind: 'paragraph', text: adoptionLine(adoption, text, lang) },
    ...(corrections === null
      ? [{ kind: 'paragraph', text: w.noCorrection } as const]
      : [
          { kind: 'heading', level: 2, text: w.corrections } as const,
          { kind: 'paragraph', text: corrections } as const,
        ]),
    ...(who.length === 0
      ? []
      : [{ kind: 'heading', level: 2, text: w.signatures } as const, { kind: 'list', items: who } as const]),
  ];
}

/** GET …/proces-verbal.pdf?version=2: tagged (PDF/A-2a); one settled version gives the same bytes. */
export const downloadMinutesPdf: Screen = async (visit) => {
  const { document, letterhead, name } = await asked(visit);
  return download(await renderPdf(document, letterhead), `${name}.pdf`, 'application/pdf');
};

/** GET …/proces-verbal.rtf?version=2: the same text, to be edited in an office suite. */
export const downloadMinutesRtf: Screen = async (visit) => {
  const { document, letterhead, name } = await asked(visit);
  return download(renderRtf(document, letterhead), `${name}.rtf`, 'application/rtf');
};

/**
 * The version asked for, else the adopted one, else, for the desk, the draft as it is now. What is not published exists
 * for the desk only.
 */
async function asked(visit: Visit): Promise<{ document: PdfDocument; letterhead: PageHead; name: string }> {
  const sitting = await sittingOf(visit);
  const found = await findMinutes(visit.ctx, sitting);
  const keeps = mayKeep(visit, sitting, 'minutes.read');
  if (!keeps && found.state !== 'published') throw new Stop('NOT_FOUND');
  if (found.state !== 'published') await checkDemoAccess(visit, sitting);
  const { adoption } = found.life;
  const text = visit.url.searchParams.get('version');
  const version = text === null ? (adoption?.version ?? null) : Number(text);
  const w = inLang(recordWords, visit.lang);
  const name = `proces-verbal-${sitting.slug}`;
  const { organisationId } = sitting.assembly;
  if (version === null) {
    const draft = minutesText(minutesOf(await readFullRecord(visit.ctx.db, found.record)), visit.lang);
    const document = minutesDocument(visit.lang, draft, found, w.notSettled, visit.ctx.now());
    return { document, letterhead: await letterheadOf(visit.ctx, organisationId), name };
  }
  if (!keeps && version !== adoption?.version) throw new Stop('NOT_FOUND');
  return { ...(await settledFile(visit.ctx, visit.lang, found, version)), name: `${name}-v${version}` };
}

/** One settled version, as it is printed. */
export async function settledFile(
  ctx: Ctx,
  lang: Lang,
  found: MinutesFound,
  version: number,
): Promise<{ document: PdfDocument; letterhead: PageHead }> {
  const w = inLang(recordWords, lang);
  const { record } = found;
  const { sitting } = record;
  const { adoption, versions } = found.life;
  const settled = orNotFound(versions.find((one) => one.version === version));
  const kept = orNotFound(await findSettled(ctx, sitting.id, version));
  const adopted = adoption?.version === version;
  const footer = adopted ? w.adoptedFooter(version) : w.projectFooter(version);
  const at = adopted ? (found.publishedAt ?? adoption.recordedAt) : settled.frozenAt;
  const subject = `council/sitting/${sitting.id}`;
  // By rank: the rows of a closed assembly do not name their version.
  const checkpoint = await (adopted && found.state === 'published'
    ? documentCheckpoint(ctx, subject, ['minutes.published'])
    : documentCheckpoint(ctx, subject, ['minutes.settled'], (rows) => rows[version - 1]));
  const former = found.publishedAt ? await formerNames(ctx.db, [...record.names.keys()], at) : [];
  const issued = { ...found, record: { ...record, names: new Map([...record.names, ...former]) } };
  const document = minutesDocument(lang, kept[lang], issued, footer, at, settled.sha256, adopted);
  const letterhead = await letterheadOf(ctx, sitting.assembly.organisationId, at);
  return { document: withCheckpoint(document, checkpoint, settled.siteUrl ?? ''), letterhead };
}
