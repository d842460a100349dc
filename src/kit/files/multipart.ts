import { once } from 'node:events';
import type { Readable } from 'node:stream';
import { setImmediate } from 'node:timers/promises';
import { Busboy, type BusboyHeaders, type BusboyInstance } from '@fastify/busboy';
import { ok, type Result, refuse } from '../base/result.ts';
import { asDiskFull, type DiskFull } from '../db/database-error.ts';
import {
  type FileLimits,
  type FileRefusal,
  type IncomingFile,
  receiveFile,
  sentBytesMax,
  takesPhotosAsPdf,
} from './incoming-file.ts';

/** The file fields of a form and what each takes; `maxCount` is 1 unless said. Read a field for PDFs alone with `readUploadWithPapers`. */
export type FileFields = Readonly<Record<string, FileLimits & { readonly maxCount?: number }>>;

export interface UploadRefusal {
  /** The form field, or null when the whole body is refused. */
  readonly field: string | null;
  readonly code: FileRefusal | 'TOO_MANY_FILES' | 'FORM_UNREADABLE';
  /** The field whose text is over a megabyte. `texts` holds its beginning. */
  readonly cutField?: string;
  /** The type was refused, and the file is a zip or another archive. */
  readonly isArchive?: true;
  /** The type was refused, and the file is a HEIC or TIFF picture, which this field would take once converted. */
  readonly convertTo?: 'jpeg' | 'jpegOrPdf';
}

export interface UploadedForm {
  /** The texts, for `formOf`. */
  readonly texts: URLSearchParams;
  /** What was sent in a file field; a field left empty by the person gives none. */
  files(field: string): readonly IncomingFile[];
  /** Removes every temporary file: call it in a `finally`, whatever became of the form. */
  discard(): Promise<void>;
}

/** The texts of each upload that was read, for whoever keeps a form that is not stored. */
export const uploadedTexts = new WeakMap<Request, URLSearchParams>();

// Room for the texts of a form and the boundaries around its parts.
const textBytesMax = 1_000_000;
const pagesMax = 10;
// Together, the pages of a paper may weigh as much as this many of the heaviest photographs.
const heaviestPagesMax = 3;

/**
 * Reads a multipart/form-data body (RFC 7578) as it arrives, each file to its own temporary place.
 * A body that announces more than its fields may hold is read only up to its first file, one that turns out longer is cut
 * at the ceiling: 200 MB sent to a field of 20 are neither kept nor waited for. Every other refusal waits for the
 * end, so that the person hears all of them at once. After a refusal no temporary file is left, and `texts` holds what was typed.
 */
export async function readUpload(
  request: Request,
  fields: FileFields,
  texts = new URLSearchParams(),
): Promise<Result<UploadedForm, UploadRefusal>> {
  const type = request.headers.get('content-type') ?? '';
  if (!isMultipart(request) || request.body === null) return refuse({ field: null, code: 'FORM_UNREADABLE' });
  const ceiling = Object.values(fields).reduce(
    (sum, one) => sum + sentBytesMax(one) * (takesPhotosAsPdf(one) ? heaviestPagesMax : (one.maxCount ?? 1)),
    textBytesMax,
  );
  const oversized = Number(request.headers.get('content-length') ?? 0) > ceiling;
  const reading = new Reading(fields, texts, oversized);
  await reading.read(request.body, { 'content-type': type }, ceiling);
  uploadedTexts.set(request, texts);
  return reading.outcome();
}

export function isMultipart(request: Request): boolean {
  return /^multipart\/form-data\s*;.*boundary=/i.test(request.headers.get('content-type') ?? '');
}

/** Where to say that the whole is too large: at the one file field there is, else nowhere in particular. */
function soleField(fields: FileFields): string | null {
  const [first, ...others] = Object.keys(fields);
  return first !== undefined && others.length === 0 ? first : null;
}

class Reading {
  readonly #fields: FileFields;
  readonly #texts: URLSearchParams;
  readonly #files = new Map<string, IncomingFile[]>();
  readonly #counts = new Map<string, number>();
  readonly #refusals: UploadRefusal[] = [];
  readonly #receiving: Promise<void>[] = [];
  readonly #abort = new AbortController();
  readonly #oversized: boolean;
  #diskFull: DiskFull | null = null;

  constructor(fields: FileFields, texts: URLSearchParams, oversized: boolean) {
    this.#oversized = oversized;
    this.#texts = texts;
    this.#fields = fields;
  }

  async read(body: ReadableStream<Uint8Array>, headers: BusboyHeaders, ceiling: number): Promise<void> {
    try {
      const parser = this.#parser(headers);
      const { signal } = this.#abort;
      let size = 0;
      for await (const chunk of body) {
        size += chunk.byteLength;
        if (signal.aborted) break;
        // The parser holds back while a file's bytes wait for the disk, and so does this loop, and so does the sender.
        if (!parser.write(chunk)) await once(parser, 'drain', { signal });
        // Lets the parser report the parts of this chunk before another is asked for.
        if (this.#oversized || size > ceiling) await setImmediate();
        if (size > ceiling) this.#stop(soleField(this.#fields), 'FILE_TOO_LARGE');
        if (signal.aborted) break;
      }
      if (this.#oversized) this.#stop(soleField(this.#fields), 'FILE_TOO_LARGE');
      if (!signal.aborted) {
        const finished = once(parser, 'finish', { signal });
        parser.end();
        await finished;
      }
    } catch {
      // A damaged body, a sender that went away, or our own stop, which already said why.
      if (!this.#abort.signal.aborted) this.#stop(null, 'FORM_UNREADABLE');
    }
    await Promise.allSettled(this.#receiving);
  }

  async outcome(): Promise<Result<UploadedForm, UploadRefusal>> {
    const discard = async () => {
      await Promise.all([...this.#files.values()].flat().map((file) => file.discard()));
    };
    if (this.#refusals.length > 0) {
      await discard();
      if (this.#diskFull) throw this.#diskFull;
      return refuse(...this.#refusals);
    }
    return ok({ texts: this.#texts, files: (field) => this.#files.get(field) ?? [], discard });
  }

  #parser(headers: BusboyHeaders): BusboyInstance {
    const limits = { fieldSize: textBytesMax, fields: 500, files: 50, parts: 550, headerPairs: 20 };
    // preservePath: a name with a path in it is refused by name, not quietly shortened.
    const parser = new Busboy({ headers, limits, preservePath: true });
    parser.on('field', (name, value, _, cut) => {
      if (cut) this.#refusals.push({ field: null, code: 'FORM_UNREADABLE', cutField: name });
      this.#texts.append(name, value);
    });
    for (const limit of ['fieldsLimit', 'filesLimit', 'partsLimit'] as const)
      parser.on(limit, () => this.#refusals.push({ field: null, code: 'FORM_UNREADABLE' }));
    parser.on('file', (field, bytes, name) => {
      // The form ends only when the file's bytes are on disk, and its failure is the form's.
      const received = this.#receive(field, bytes, name ?? '').catch((error: unknown) => {
        this.#diskFull ??= asDiskFull(error);
        this.#stop(null, 'FORM_UNREADABLE');
      });
      this.#receiving.push(received);
    });
    parser.on('error', () => this.#stop(null, 'FORM_UNREADABLE'));
    return parser;
  }

  async #receive(field: string, bytes: Readable, name: string): Promise<void> {
    // A body cut short fails the stream of its last file, also one nobody reads: unheard, that would end the process.
    bytes.on('error', () => {});
    if (this.#oversized || this.#abort.signal.aborted)
      return this.#stop(soleField(this.#fields), 'FILE_TOO_LARGE');
    const limits = Object.hasOwn(this.#fields, field) ? this.#fields[field] : undefined;
    const count = (this.#counts.get(field) ?? 0) + 1;
    // What a browser sends for a file field in which nothing was chosen.
    const nothingChosen = name === '';
    if (!nothingChosen) this.#counts.set(field, count);
    const code =
      limits === undefined ? 'FORM_UNREADABLE' : count > countMax(limits) ? 'TOO_MANY_FILES' : null;
    if (nothingChosen || limits === undefined || code !== null) {
      if (!nothingChosen && code !== null) this.#refusals.push({ field, code });
      bytes.resume();
      return;
    }
    const stop = () => bytes.destroy(new Error('the form was given up'));
    this.#abort.signal.addEventListener('abort', stop, { once: true });
    const received = await receiveFile(bytes, name, limits);
    this.#abort.signal.removeEventListener('abort', stop);
    if (received.ok) {
      // By its rank in the form: a picture, which is rewritten, may be ready after the file that follows it.
      const files = this.#files.get(field) ?? [];
      files[count - 1] = received.value;
      this.#files.set(field, files);
    } else if (received.refusals.includes('FILE_TOO_LARGE')) this.#stop(field, 'FILE_TOO_LARGE');
    else {
      const isArchive = /\.(zip|7z|rar|tar|t?gz)$/i.test(name) || undefined;
      const isToConvert = received.refusals.includes('FILE_TO_CONVERT');
      const convertTo = (isToConvert || /\.(hei[cf]|tiff?)$/i.test(name)) && conversionFor(limits);
      for (const code of isToConvert ? (['FILE_TYPE_NOT_ALLOWED'] as const) : received.refusals)
        this.#refusals.push({
          field,
          code,
          ...(isArchive && code === 'FILE_TYPE_NOT_ALLOWED' && { isArchive }),
          ...(convertTo && code === 'FILE_TYPE_NOT_ALLOWED' && { convertTo }),
        });
      bytes.resume();
    }
  }

  /** Gives the whole form up; the first reason is the one that counts. */
  #stop(field: string | null, code: UploadRefusal['code']): void {
    if (this.#abort.signal.aborted) return;
    this.#refusals.push({ field, code });
    this.#abort.abort();
  }
}

function countMax(limits: FileFields[string]): number {
  return takesPhotosAsPdf(limits) ? pagesMax : (limits.maxCount ?? 1);
}

function conversionFor({ allowed }: FileLimits): 'jpeg' | 'jpegOrPdf' | null {
  if (allowed.includes('pdf')) return 'jpegOrPdf';
  return allowed.includes('jpeg') ? 'jpeg' : null;
}
