import { documentCheckpoint, isKeyOutOfReach, withCheckpoint } from '#journal/public.ts';
import { inLang, type Lang } from '#kit/base/i18n.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import type { IssuedKind } from '#kit/context/data-declaration.ts';
import type { DocumentSource } from '#kit/context/issued-shape.ts';
import { download } from '#kit/http/answers.ts';
import { found as orNotFound, Stop } from '#kit/http/stop.ts';
import type { Screen, Visit } from '#kit/http/visit.ts';
import { renderPdf } from '#kit/pdf/pdf.ts';
import type { PdfBlock, PdfDocument } from '#kit/pdf/pdf-document.ts';
import { renderRtf } from '#kit/pdf/rtf.ts';
import { issuedDownload } from '#people/documents/actions.ts';
import { formerNames, letterheadOf } from '#people/public.ts';
import { sittingOf } from '../sittings/request.page.ts';
import { adoptionKind } from './adoption.rules.ts';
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

/** GET …/proces-verbal.pdf?version=2: tagged (PDF/A-2a). */
export const downloadMinutesPdf: Screen = (visit) => downloadMinutes(visit, 'pdf');

/** GET …/proces-verbal.rtf?version=2: the same text, to be edited in an office suite. */
export const downloadMinutesRtf: Screen = (visit) => downloadMinutes(visit, 'rtf');

/**
 * The version asked for, else the adopted one, else, for the desk, the draft as it is now. What is not published exists
 * for the desk only.
 */
async function downloadMinutes(visit: Visit, format: 'pdf' | 'rtf'): Promise<Response> {
  const { ctx, lang } = visit;
  const sitting = await sittingOf(visit);
  const found = await findMinutes(ctx, sitting);
  const keeps = mayKeep(visit, sitting, 'minutes.read');
  if (!keeps && found.state !== 'published') throw new Stop('NOT_FOUND');
  if (found.state !== 'published') await checkDemoAccess(visit, sitting);
  const { adoption } = found.life;
  const text = visit.url.searchParams.get('version');
  const version = text === null ? (adoption?.version ?? null) : Number(text);
  const name = `proces-verbal-${sitting.slug}`;
  if (version !== null) {
    if (!keeps && version !== adoption?.version) throw new Stop('NOT_FOUND');
    const asked = { record: minutesRecord(sitting.id, version), lang, format };
    return issuedDownload(ctx, settledMinutes, asked, `${name}-v${version}`);
  }
  const draft = minutesText(minutesOf(await readFullRecord(ctx.db, found.record)), lang);
  const document = minutesDocument(lang, draft, found, recordWords.notSettled[lang], ctx.now());
  const letterhead = await letterheadOf(ctx, sitting.assembly.organisationId);
  return format === 'pdf'
    ? download(await renderPdf(document, letterhead), `${name}.pdf`, 'application/pdf')
    : download(renderRtf(document, letterhead), `${name}.rtf`, 'application/rtf');
}

export function minutesRecord(sittingId: string, version: number): string {
  return `${sittingId}/${version}`;
}

/** A version gets a new file when it is adopted, with each signature, and with each correction of those. */
export const settledMinutes: IssuedKind = {
  name: 'council.minutes',
  issued: `select settled.sitting_id || '/' || settled.version,
      case when adoption.sitting_id is null then ''
        else 'adopted-' || (select count(*) from council.minutes_signature where sitting_id = settled.sitting_id)
          || '-' || (select count(*) from evidence.correction
            where kind = '${adoptionKind}' and record_id = settled.sitting_id::text) end,
      coalesce(adoption.recorded_at, settled.frozen_at)
    from council.minutes_version as settled left join council.minutes_adoption as adoption using (sitting_id, version)`,
  formats: ['pdf', 'rtf'],
  stillNamed: 'select id from people.person where name is not null',
  describe: async (ctx, { record, lang }) => {
    const [id = '', version] = record.split('/');
    return settledSource(ctx, lang, await findMinutes(ctx, { id }), Number(version));
  },
};

/** The text names its people itself, and the law keeps it. Only the signers' names are read from their accounts. */
function signerIds({ life, record }: MinutesFound): string[] {
  return record.sitting.seats
    .filter(
      ({ id, personId }) => life.signatures.some((one) => one.seatId === id) && record.names.get(personId),
    )
    .map((seat) => seat.personId);
}

async function settledSource(
  ctx: Ctx,
  lang: Lang,
  found: MinutesFound,
  version: number,
): Promise<DocumentSource> {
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
  return {
    document: withCheckpoint(document, checkpoint, settled.siteUrl ?? ''),
    head: await letterheadOf(ctx, sitting.assembly.organisationId, at),
    nameIds: adopted ? signerIds(found) : [],
    isIncomplete: checkpoint === null && (await isKeyOutOfReach(ctx)),
  };
}
