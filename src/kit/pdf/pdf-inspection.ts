// Whether an uploaded PDF's pages can be put in another PDF. Only the compiler's process runs this, on the whole file.
import { inflateSync } from 'node:zlib';
import { chunksOf } from '../files/hashed-file.ts';
import { readPdfFault } from '../files/pdf-fault.ts';

export type UnreadablePdf = 'damaged' | 'encrypted' | 'tooLarge' | 'covered';

export interface ReadablePdf {
  readonly pages: number;
  /** Of the file, or of its pages once copied if that is more. */
  readonly bytes: number;
  /** It has an electronic signature, a filled field or a drawing, which a page's copy leaves out. */
  readonly hasAnnotations: boolean;
}

export type InspectedPdf = ReadablePdf | { readonly fault: UnreadablePdf };

/** For all the files that one document takes. The compiler has half a minute. */
export const appendedPagesMax = 300;

/** Pictures are copied as they are. The compiler unpacks the rest, which a small file can make huge. */
const unpackedBytesMax = 48_000_000;

const annotation =
  /\/Subtype\s*\/(Widget|Stamp|Ink|FreeText|Text|Line|PolyLine|Highlight|Underline|StrikeOut|Caret)\b/;
/** People hide a passage under such a shape. A page's copy leaves the shape out, and would show the passage. */
const shape = /\/Subtype\s*\/(Square|Circle|Polygon|Redact)\b/;

/** `copy` makes a PDF of these pages of the file and answers its size, or throws the compiler's message. */
export async function inspectPdf(
  file: Buffer,
  copy: (pages: readonly number[]) => number,
): Promise<InspectedPdf> {
  const { fault } = await readPdfFault(chunksOf(file));
  if (fault) return { fault: fault === 'pdfEncrypted' ? 'encrypted' : 'damaged' };
  const scanned = scan(file);
  if (!scanned) return { fault: 'tooLarge' };
  const { hasAnnotations, hasShapes } = scanned;
  if (hasShapes) return { fault: 'covered' };
  try {
    const pages = countPages(copy);
    if (pages > appendedPagesMax) return { fault: 'tooLarge' };
    if (pages === 0) return { fault: 'damaged' };
    const bytes = copy(Array.from({ length: pages }, (_, rank) => rank + 1));
    return { pages, bytes: Math.max(bytes, file.length), hasAnnotations };
  } catch {
    return { fault: 'damaged' };
  }
}

/** The compiler gives the number of pages only when it refuses one. */
function countPages(copy: (pages: readonly number[]) => number): number {
  try {
    copy([appendedPagesMax + 1]);
    return appendedPagesMax + 1;
  } catch (error) {
    return Number(/only has (\d+) page/.exec(String(error))?.[1] ?? 0);
  }
}

/** Null if its streams unpack to too much. */
function scan(file: Buffer): Record<'hasAnnotations' | 'hasShapes', boolean> | null {
  const text = file.toString('latin1');
  let hasAnnotations = annotation.test(text);
  let hasShapes = shape.test(text);
  let room = unpackedBytesMax;
  for (const { 0: keyword, index } of text.matchAll(/(?<!end)stream\r?\n?/g)) {
    const dictionary =
      text
        .slice(Math.max(0, index - 2000), index)
        .split(/\bobj\b/)
        .at(-1) ?? '';
    if (/\/Subtype\s*\/Image\b/.test(dictionary)) continue;
    const unpacked = unpack(file.subarray(index + keyword.length), room);
    if (!unpacked) return null;
    room -= unpacked.length;
    const objects = dictionary.includes('/ObjStm') ? unpacked.toString('latin1') : '';
    hasAnnotations ||= annotation.test(objects);
    hasShapes ||= shape.test(objects);
  }
  return { hasAnnotations, hasShapes };
}

/** Through every layer of compression. Empty for a stream that has none, and null beyond `room`. */
function unpack(stream: Buffer, room: number, layers = 8): Buffer | null {
  try {
    const bytes = inflateSync(stream, { maxOutputLength: Math.max(1, room) });
    const inner = layers > 0 ? unpack(bytes, room, layers - 1) : null;
    return inner?.length === 0 ? bytes : inner;
  } catch (error) {
    return error instanceof RangeError ? null : Buffer.alloc(0);
  }
}
