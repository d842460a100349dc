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
  { ctx, lang }: Visit,
  version: DossierVersion,
  format: (typeof formats)[number],
): Promise<Response> {
  const { candidature, deposit, content } = version;
  const document = dossierDocument(await readPrintedDossier(ctx, version), lang);
  const head = await letterheadOf(ctx, candidature.organisationId);
  const name = `${candidature.slug}-${deposit ? `v${deposit.number}` : downloadWords.draft[lang].toLowerCase()}`;
  const render = { pdf: renderPdf, docx: renderDocx };
  if (format !== 'zip')
    return download(await render[format](document, head), `${name}.${format}`, mediaTypes[format]);
  // Made before the archive starts, so that a failure is an error page and not a cut file.
  const documents = [
    { path: [`${name}.pdf`], content: await renderPdf(document, head) },
    { path: [`${name}.docx`], content: await renderDocx(document, head) },
  ];
  const entries = archiveEntries(ctx, documents, downloadWords.folder[lang], content);
  return download(zipStream(entries), `${name}.zip`, mediaTypes.zip);
}

async function* archiveEntries(
  ctx: Ctx,
  documents: readonly ZipEntry[],
  folder: string,
  content: DossierVersion['content'],
): AsyncGenerator<ZipEntry> {
  yield* documents;
  for (const { number, filename, sha256 } of attachmentsOf(content))
    yield { path: [folder, `${number}-${filename}`], content: await ctx.files.get(sha256) };
}
