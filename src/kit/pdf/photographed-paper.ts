// A field that asks for a PDF also takes photographs of the paper's pages.
import { readFile } from 'node:fs/promises';
import { ok, type Result, refuse } from '../base/result.ts';
import { QueueFull } from '../base/visitor-work.ts';
import { nameForType } from '../files/file-types.ts';
import { chunksOf } from '../files/hashed-file.ts';
import {
  type FileLimits,
  type FileRefusal,
  type IncomingFile,
  receiveFile,
  takesPhotosAsPdf,
} from '../files/incoming-file.ts';
import { type FileFields, readUpload, type UploadedForm, type UploadRefusal } from '../files/multipart.ts';
import { reducedPhoto } from '../files/photo-conversion.ts';
import { pdfOfPhotos } from './photo-pages.ts';

/** What the PDF adds to its pictures, at most. */
const structureBytes = 50_000;

/** Like `readUpload`, but a field for PDFs alone gives one PDF, or nothing. */
export async function readUploadWithPapers(
  request: Request,
  fields: FileFields,
  texts: URLSearchParams,
): Promise<Result<UploadedForm, UploadRefusal>> {
  const read = await readUpload(request, fields, texts);
  if (!read.ok) return read;
  const sent = read.value;
  const joined = new Map<string, IncomingFile[]>();
  const discard = async (): Promise<void> => {
    await Promise.all([sent, ...[...joined.values()].flat()].map((one) => one.discard()));
  };
  for (const [field, limits] of Object.entries(fields)) {
    const pages = sent.files(field);
    if (!takesPhotosAsPdf(limits) || (pages.length <= 1 && pages[0]?.type !== 'jpeg')) continue;
    const pdf = await joinPages(pages, limits).catch(async (error: unknown) => {
      await discard();
      throw error;
    });
    if (!pdf.ok) {
      await discard();
      return refuse(...pdf.refusals.map((code) => ({ field, code })));
    }
    joined.set(field, [pdf.value]);
    await Promise.all(pages.map((page) => page.discard()));
  }
  return ok({ texts, files: (field) => joined.get(field) ?? sent.files(field), discard });
}

/** One PDF, in the order given and named after the first page. The caller discards the pages. */
async function joinPages(
  pages: readonly IncomingFile[],
  limits: FileLimits,
): Promise<Result<IncomingFile, FileRefusal | 'TOO_MANY_FILES'>> {
  const [first] = pages;
  if (!first || pages.some(({ type }) => type !== 'jpeg')) return refuse('TOO_MANY_FILES');
  const pageBytes = (limits.maxBytes - structureBytes) / pages.length;
  const jpegs: Buffer[] = [];
  for (const page of pages) {
    const jpeg =
      page.size > pageBytes ? await reducedPhoto(page, 'jpeg', pageBytes) : ok(await readFile(page.path));
    if (!jpeg.ok) return jpeg;
    jpegs.push(jpeg.value);
  }
  try {
    const pdf = await pdfOfPhotos(jpegs);
    return await receiveFile(chunksOf(pdf), nameForType(first.name, 'pdf'), limits);
  } catch (error) {
    if (error instanceof QueueFull) return refuse('IMAGE_BUSY');
    throw error;
  }
}
