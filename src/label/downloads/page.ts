import { signedDocument } from '#journal/public.ts';
import { sha256 as hashOf } from '#kit/base/ids.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { mediaTypes } from '#kit/files/file-types.ts';
import { type ZipEntry, zipStream } from '#kit/files/zip-stream.ts';
import { download } from '#kit/http/answers.ts';
import { createQueue } from '#kit/http/in-turn.ts';
import { Stop } from '#kit/http/stop.ts';
import type { Screen, Visit } from '#kit/http/visit.ts';
import { renderDocx } from '#kit/pdf/docx.ts';
import { renderPdf } from '#kit/pdf/pdf.ts';
import type { PageHead } from '#kit/pdf/pdf-document.ts';
import { letterheadAt, letterheadOf } from '#people/public.ts';
import { logoBytes } from '#register/public.ts';
import { ownDossier } from '../candidatures/access.page.ts';
import { drawLook } from '../dossier/embeds/look.actions.ts';
import { pictureResponse } from '../dossier/embeds/pictures.page.ts';
import { readableDeposit } from '../filing/deposit.page.tsx';
import { readFiling } from '../filing/queries.ts';
import { pieceLimits } from '../model/completeness.rules.ts';
import { frozenPart } from '../model/deposit-content.rules.ts';
import { blocksOf, filesOf } from '../model/rich-answer.rules.ts';
import type { Printing } from './answer-blocks.component.ts';
import { attachmentsOf, dossierDocument, plainDocument } from './document.component.ts';
import { readDossierFile } from './dossier-file.queries.ts';
import { type Attachment, dossierFileName } from './dossier-file.rules.ts';
import { illustrationsOf, withIllustrations } from './illustrations.component.ts';
import { picturesIn } from './illustrations.rules.ts';
import { downloadWords } from './messages.ts';
import { type DossierVersion, readPrintedDossier } from './queries.ts';

export const formats = ['pdf', 'docx', 'zip'] as const;
export type VersionLoader = (visit: Visit) => Promise<DossierVersion>;

/** The draft as it is now, for its team. */
export async function draftVersion(visit: Visit): Promise<DossierVersion> {
  const candidature = await ownDossier(visit);
  if (candidature.standing === 'historical') throw new Stop('NOT_FOUND');
  const { toFreeze } = await readFiling(visit.ctx, candidature);
  const { title, carrier, call } = toFreeze;
  return { candidature, deposit: null, content: { ...frozenPart(toFreeze), title, carrier, call } };
}

export async function submittedVersion(visit: Visit): Promise<DossierVersion> {
  const { candidature, deposit } = await readableDeposit(visit);
  return { candidature, deposit, content: deposit.content };
}

export function versionPicture(load: VersionLoader): Screen {
  return async (visit) => pictureResponse(visit, filesOf((await load(visit)).content));
}

/** A PDF draws a map from its SVG. */
async function readPrinting(
  visit: Visit,
  { candidature, content, deposit }: DossierVersion,
  format: (typeof formats)[number],
): Promise<Printing> {
  const { look, made } = deposit
    ? { look: deposit.look ?? { colour: null, logo: null, maps: [] }, made: [] }
    : await drawLook(visit, candidature, format === 'pdf' ? [] : blocksOf(content));
  const files = new Map(made);
  for (const { sha256 } of [...filesOf(content), ...look.maps, ...(look.logo ? [look.logo] : [])]) {
    const bytes = files.get(sha256) ?? (await logoBytes(visit.ctx, sha256));
    if (bytes) files.set(sha256, bytes);
  }
  return { lang: visit.lang, look, files };
}

/** The letterhead of the day of filing, with the site's logo if it has none of its own. */
async function coverHead(
  ctx: Ctx,
  { candidature, deposit }: DossierVersion,
  { look, files }: Printing,
): Promise<PageHead> {
  const head = await letterheadAt(ctx, candidature.organisationId, deposit?.at);
  return { ...head, logo: head.logo ?? files.get(look.logo?.sha256 ?? '') ?? null };
}

const queued = createQueue();

export function downloadDossier(format: (typeof formats)[number], load: VersionLoader): Screen {
  return async (visit) => {
    const version = await load(visit);
    return queued(() => fileOf(visit, version, format))(visit);
  };
}

async function fileOf(
  visit: Visit,
  version: DossierVersion,
  format: (typeof formats)[number],
): Promise<Response> {
  const { candidature, deposit, content } = version;
  const { ctx, lang } = visit;
  const printed = await readPrintedDossier(ctx, version);
  const printing = await readPrinting(visit, version, format);
  const isPlain = deposit !== null && (deposit.documentVersion ?? 1) < 3;
  const document = isPlain ? plainDocument(printed, lang) : dossierDocument(printed, printing);
  const head = await (isPlain
    ? letterheadOf(ctx, candidature.organisationId)
    : coverHead(ctx, version, printing));
  const name = `${candidature.slug}-${deposit ? `v${deposit.number}` : downloadWords.draft[lang].toLowerCase()}`;
  const render = { pdf: renderPdf, docx: renderDocx };
  if (format !== 'zip')
    return download(await render[format](document, head), `${name}.${format}`, mediaTypes[format]);
  // Made before the archive starts, so that a failure is an error page and not a cut file.
  const pdf = await renderPdf(document, head);
  const documents: ZipEntry[] = [
    { path: [`${name}.pdf`], content: pdf },
    { path: [`${name}.docx`], content: await renderDocx(document, head) },
  ];
  const files: Attachment[] = attachmentsOf(printed).map(({ number, filename, sha256 }) => ({
    filename: `${number}-${filename}`,
    sha256,
  }));
  if (candidature.isExternal) {
    const plain = await readDossierFile(visit, printed);
    const illustrations = illustrationsOf(content, printing);
    const typeset =
      pdf.length <= pieceLimits.maxBytes ? { filename: `${name}.pdf`, sha256: hashOf(pdf) } : null;
    const file = illustrations ? withIllustrations(plain, illustrations, typeset) : plain;
    for (const { filename, sha256 } of picturesIn(illustrations))
      documents.push({ path: ['images', filename], content: printing.files.get(sha256) ?? null });
    documents.push({
      path: [dossierFileName],
      content: JSON.stringify(await signedDocument(ctx, file), null, 2),
    });
    // A resolution's signed PDF is usually among the attachments already.
    for (const { filename, sha256 } of file.votes.flatMap((one) => one.file ?? []))
      if (!files.some((one) => one.sha256 === sha256))
        files.push({ filename: `${files.length + 1}-${filename}`, sha256 });
  }
  const entries = archiveEntries(ctx, documents, downloadWords.folder[lang], files);
  return download(zipStream(entries), `${name}.zip`, mediaTypes.zip);
}

async function* archiveEntries(
  ctx: Ctx,
  documents: readonly ZipEntry[],
  folder: string,
  files: readonly Attachment[],
): AsyncGenerator<ZipEntry> {
  yield* documents;
  for (const { filename, sha256 } of files)
    yield { path: [folder, filename], content: await ctx.files.get(sha256) };
}
