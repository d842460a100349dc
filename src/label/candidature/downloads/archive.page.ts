// A dossier's zip. Its files are read one at a time, as they are sent.
import { signedDocument } from '#journal/public.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { isStored } from '#kit/files/file-store.ts';
import type { ZipEntry } from '#kit/files/zip-stream.ts';
import type { Visit } from '#kit/http/visit.ts';
import type { IssuedFile } from '#people/public.ts';
import { attachmentsOf } from './attachments.component.ts';
import { readDossierFile } from './dossier-file.queries.ts';
import { type Attachment, dossierFileName } from './dossier-file.rules.ts';
import { illustrationsOf, withIllustrations } from './illustrations.component.ts';
import { picturesIn } from './illustrations.rules.ts';
import { downloadWords } from './messages.ts';
import type { PrintedDossier } from './queries.ts';
import { type Pictures, pictureHashes } from './source.component.ts';

export interface ArchivedFile {
  readonly path: ZipEntry['path'];
  content(): Promise<ZipEntry['content']>;
}

export interface RenderedDossier {
  /** Without an extension. */
  readonly name: string;
  readonly pdf: IssuedFile;
  readonly docx: IssuedFile;
}

/** Call it before the archive starts, so that a failure is an error page and not a cut file. */
export async function archivedFiles(
  visit: Visit,
  printed: PrintedDossier,
  pictures: Pictures,
  { name, pdf, docx }: RenderedDossier,
): Promise<ArchivedFile[]> {
  const { ctx, lang } = visit;
  const stored = (folder: string, { filename, sha256 }: Attachment): ArchivedFile => ({
    path: [folder, filename],
    content: async () => pictures.made.get(sha256) ?? ctx.files.get(sha256),
  });
  const documents: ArchivedFile[] = [
    { path: [`${name}.pdf`], content: pdf.content },
    { path: [`${name}.docx`], content: docx.content },
  ];
  const files: Attachment[] = attachmentsOf(printed).map(({ number, filename, sha256 }) => ({
    filename: `${number}-${filename}`,
    sha256,
  }));
  if (printed.candidature.isExternal) {
    const plain = await readDossierFile(visit, printed);
    const illustrations = illustrationsOf(
      printed.content,
      pictures.look,
      await keptPictures(ctx, printed, pictures),
    );
    const file = illustrations ? withIllustrations(plain, illustrations) : plain;
    const signed = JSON.stringify(await signedDocument(ctx, file), null, 2);
    documents.push(...picturesIn(illustrations).map((picture) => stored('images', picture)), {
      path: [dossierFileName],
      content: async () => signed,
    });
    // A resolution's signed PDF is usually among the attachments already.
    for (const { filename, sha256 } of file.votes.flatMap((one) => one.file ?? []))
      if (!files.some((one) => one.sha256 === sha256))
        files.push({ filename: `${files.length + 1}-${filename}`, sha256 });
  }
  return [...documents, ...files.map((file) => stored(downloadWords.folder[lang], file))];
}

async function keptPictures(
  ctx: Ctx,
  { content }: PrintedDossier,
  { look, made }: Pictures,
): Promise<Set<string>> {
  const kept = new Set<string>();
  for (const hash of pictureHashes(content, look))
    if (made.has(hash) || (await isStored(ctx.files, hash))) kept.add(hash);
  return kept;
}

export async function* zipEntries(files: readonly ArchivedFile[]): AsyncGenerator<ZipEntry> {
  for (const { path, content } of files) yield { path, content: await content() };
}
