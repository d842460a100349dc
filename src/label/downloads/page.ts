import { signedDocument } from '#journal/public.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { mediaTypes } from '#kit/files/file-types.ts';
import { type ZipEntry, zipStream } from '#kit/files/zip-stream.ts';
import { download } from '#kit/http/answers.ts';
import { createQueue } from '#kit/http/in-turn.ts';
import { Stop } from '#kit/http/stop.ts';
import type { Screen, Visit } from '#kit/http/visit.ts';
import { renderDocx } from '#kit/pdf/docx.ts';
import { renderPdf } from '#kit/pdf/pdf.ts';
import { letterheadOf } from '#people/public.ts';
import { ownDossier } from '../candidatures/access.page.ts';
import { readableDeposit } from '../filing/deposit.page.tsx';
import { readFiling } from '../filing/queries.ts';
import { frozenPart } from '../model/deposit-content.rules.ts';
import { attachmentsOf, dossierDocument } from './document.component.ts';
import { readDossierFile } from './dossier-file.queries.ts';
import { type Attachment, dossierFileName } from './dossier-file.rules.ts';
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
  const document = dossierDocument(printed, lang);
  const head = await letterheadOf(ctx, candidature.organisationId);
  const name = `${candidature.slug}-${deposit ? `v${deposit.number}` : downloadWords.draft[lang].toLowerCase()}`;
  const render = { pdf: renderPdf, docx: renderDocx };
  if (format !== 'zip')
    return download(await render[format](document, head), `${name}.${format}`, mediaTypes[format]);
  // Made before the archive starts, so that a failure is an error page and not a cut file.
  const documents: ZipEntry[] = [
    { path: [`${name}.pdf`], content: await renderPdf(document, head) },
    { path: [`${name}.docx`], content: await renderDocx(document, head) },
  ];
  const files: Attachment[] = attachmentsOf(content).map(({ number, filename, sha256 }) => ({
    filename: `${number}-${filename}`,
    sha256,
  }));
  if (candidature.isExternal) {
    const file = await readDossierFile(visit, printed);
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
