import type { Lang } from '#kit/base/i18n.ts';
import { sha256 } from '#kit/base/ids.ts';
import { mediaTypes } from '#kit/files/file-types.ts';
import { TemporaryFile } from '#kit/files/temporary-file.ts';
import { zipStream } from '#kit/files/zip-stream.ts';
import { download } from '#kit/http/answers.ts';
import { createQueue } from '#kit/http/in-turn.ts';
import { Stop } from '#kit/http/stop.ts';
import { streamOf } from '#kit/http/stream-of.ts';
import type { Screen, Visit } from '#kit/http/visit.ts';
import { renderDocx } from '#kit/pdf/docx.ts';
import { oneLargeDocumentAtATime } from '#kit/pdf/large-documents.ts';
import { renderPdf } from '#kit/pdf/pdf.ts';
import { issuedDownload, issuedFile } from '#people/documents/actions.ts';
import type { IssuedFile } from '#people/public.ts';
import { frozenPart } from '../../model/deposit-content.rules.ts';
import { blocksOf, filesOf } from '../../model/rich-answer.rules.ts';
import { ownDossier } from '../candidatures/access.page.ts';
import type { Deposit } from '../candidatures/deposits.queries.ts';
import { drawLook } from '../dossier/embeds/look.actions.ts';
import { svgIn } from '../dossier/embeds/map.rules.ts';
import { pictureResponse } from '../dossier/embeds/pictures.page.ts';
import { readableDeposit } from '../filing/deposit.page.tsx';
import { readFiling } from '../filing/queries.ts';
import { archivedFiles, zipEntries } from './archive.page.ts';
import { attachmentsOf } from './attachments.component.ts';
import { appendixWords, downloadWords } from './messages.ts';
import { type DossierVersion, readPrintedDossier } from './queries.ts';
import {
  completeDossier,
  dossierSource,
  filedDossier,
  filedPictures,
  variantOf,
} from './source.component.ts';

export const formats = ['pdf', 'docx', 'zip'] as const;
export type VersionLoader = (visit: Visit) => Promise<DossierVersion>;

/** The draft as it is now, for its team. */
export async function draftVersion(visit: Visit): Promise<DossierVersion> {
  const candidature = await ownDossier(visit);
  if (candidature.standing === 'historical') throw new Stop('NOT_FOUND');
  const { toFreeze } = await readFiling(visit.ctx, candidature);
  const { title, carrier, call, territory = [], placeNames = [], summary } = toFreeze;
  return {
    candidature,
    deposit: null,
    content: {
      ...frozenPart(toFreeze),
      title,
      carrier,
      call,
      territory,
      placeNames,
      ...(summary && { summary }),
    },
  };
}

export async function submittedVersion(visit: Visit): Promise<DossierVersion> {
  const { candidature, deposit } = await readableDeposit(visit);
  return { candidature, deposit, content: deposit.content };
}

export function versionPicture(load: VersionLoader): Screen {
  return async (visit) => pictureResponse(visit, filesOf((await load(visit)).content));
}

type Format = (typeof formats)[number];

const chunkBytes = 262_144;

const queued = createQueue();

export function downloadDossier(format: Format, load: VersionLoader): Screen {
  return async (visit) => {
    const version = await load(visit);
    const { deposit } = version;
    return queued(() =>
      deposit ? filedFile(visit, version, deposit, format) : draftFile(visit, version, format),
    )(visit);
  };
}

/** The jury's PDF: the dossier, then the pages of its attachments. */
export function downloadComplete(load: VersionLoader): Screen {
  return async (visit) => {
    const version = await load(visit);
    return queued(() => completeFile(visit, version))(visit);
  };
}

async function completeFile(visit: Visit, version: DossierVersion): Promise<Response> {
  const { ctx, lang } = visit;
  const { candidature, deposit } = version;
  const name = `${fileName(version, lang)}-${appendixWords.fileSuffix[lang]}`;
  const printed = await readPrintedDossier(ctx, version);
  if (deposit) {
    const kind = attachmentsOf(printed).length > 0 ? completeDossier : filedDossier;
    return issuedDownload(
      ctx,
      kind,
      { record: deposit.id, ...variantOf(version), lang, format: 'pdf' },
      name,
    );
  }
  const pictures = await drawLook(visit, candidature, []);
  const bytes = await oneLargeDocumentAtATime(async () => {
    const { document, head } = await dossierSource(ctx, printed, pictures, lang, 'complete');
    return renderPdf(document, head);
  });
  return download(bytes, `${name}.pdf`, mediaTypes.pdf);
}

function fileName({ candidature, deposit }: DossierVersion, lang: Lang): string {
  return `${candidature.slug}-${deposit ? `v${deposit.number}` : downloadWords.draft[lang].toLowerCase()}`;
}

async function filedFile(
  visit: Visit,
  version: DossierVersion,
  deposit: Deposit,
  format: Format,
): Promise<Response> {
  const { ctx, lang } = visit;
  const name = fileName(version, lang);
  const asked = { record: deposit.id, ...variantOf(version), lang };
  if (format !== 'zip') return issuedDownload(ctx, filedDossier, { ...asked, format }, name);
  const pdf = await issuedFile(ctx, filedDossier, { ...asked, format: 'pdf' });
  const docx = await issuedFile(ctx, filedDossier, { ...asked, format: 'docx' });
  const printed = await readPrintedDossier(ctx, version);
  const files = await archivedFiles(visit, printed, filedPictures(deposit), { name, pdf, docx });
  return download(
    zipStream(zipEntries(files), { at: deposit.at, zone: deposit.timeZone }),
    `${name}.zip`,
    mediaTypes.zip,
  );
}

/** A draft is not issued, so it is rendered at each download. */
async function draftFile(visit: Visit, version: DossierVersion, format: Format): Promise<Response> {
  const { ctx, lang } = visit;
  const { candidature, content } = version;
  const name = fileName(version, lang);
  const printed = await readPrintedDossier(ctx, version);
  // A PDF draws a map from its SVG, and a DOCX needs it in one language.
  const maps = blocksOf(content).map((one) => (format === 'zip' ? one : { svg: svgIn(one, lang) }));
  const pictures = await drawLook(visit, candidature, format === 'pdf' ? [] : maps);
  const render = (as: 'pdf' | 'docx'): Promise<Uint8Array> =>
    oneLargeDocumentAtATime(async () => {
      const { document, head } = await dossierSource(ctx, printed, pictures, lang);
      return (as === 'pdf' ? renderPdf : renderDocx)(document, head);
    });
  if (format !== 'zip') return download(await render(format), `${name}.${format}`, mediaTypes[format]);
  const rendered = { name, pdf: await onDisk(await render('pdf')), docx: await onDisk(await render('docx')) };
  const files = await archivedFiles(visit, printed, pictures, rendered);
  return download(zipStream(zipEntries(files)), `${name}.zip`, mediaTypes.zip);
}

/** The file frees its disk when it is garbage-collected. */
async function onDisk(bytes: Uint8Array): Promise<IssuedFile> {
  const file = new TemporaryFile('dossier');
  for (let from = 0; from < bytes.length; from += chunkBytes)
    await file.append(bytes.subarray(from, from + chunkBytes));
  return { sha256: sha256(bytes), size: bytes.length, content: async () => streamOf(file.chunks()) };
}
