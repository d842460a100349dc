import { open } from 'node:fs/promises';
import { type FileType, mediaTypes } from './file-types.ts';

/** Anything that begins like one of these is that, whatever its name says. */
const signatures = {
  pdf: Buffer.from('%PDF-'),
  png: Buffer.from([0x89, 0x50, 0x4e, 0x47, 0x0d, 0x0a, 0x1a, 0x0a]),
  jpeg: Buffer.from([0xff, 0xd8, 0xff]),
  zip: Buffer.from('PK\u0003\u0004'),
};

/** What a phone, a camera or a scanner writes. */
export type CaptureFormat = 'jpeg' | 'png' | 'webp' | 'heic' | 'tiff' | 'pdf';

export const signatureBytes = 12;

export function captureFormat(head: Buffer): CaptureFormat | null {
  const text = head.toString('latin1', 0, signatureBytes);
  if (/^RIFF.{4}WEBP/s.test(text)) return 'webp';
  if (/^.{4}ftyp(he[iv][cxms]|m[is]f1)/s.test(text)) return 'heic';
  if (text.startsWith('II*\0') || text.startsWith('MM\0*')) return 'tiff';
  const formats = ['jpeg', 'png', 'pdf'] as const;
  return formats.find((one) => text.startsWith(signatures[one].toString('latin1'))) ?? null;
}

/** True when the content of the file at `path` (`isText` from a `TextCheck`) is what `type` declares. */
export async function contentIs(type: FileType, path: string, isText: boolean): Promise<boolean> {
  const file = await open(path);
  try {
    const head = Buffer.alloc(200);
    await file.read(head, 0, head.length, 0);
    const kinds = ['pdf', 'png', 'jpeg', 'zip'] as const;
    const kind = kinds.find((one) => head.subarray(0, signatures[one].length).equals(signatures[one]));
    if (type === 'csv' || type === 'tsv' || type === 'txt') return kind === undefined && isText;
    // These have a parser, which judges the rest.
    if (type === 'xml' || type === 'svg' || type === 'json' || type === 'geojson') return kind === undefined;
    if (type === 'pdf' || type === 'png' || type === 'jpeg' || type === 'zip') return kind === type;
    return kind === 'zip' && officeType(head, await zipNames(path)) === type;
  } finally {
    await file.close();
  }
}

/** Far above what an office document holds: a few dozen entries. */
const zipLimits = { entries: 20_000, nameBytes: 2_000_000 };

/** The names in a zip's directory, without unpacking anything. None when it is damaged or over the limits. */
async function zipNames(path: string): Promise<string[]> {
  const { default: yauzl } = await import('yauzl');
  const names: string[] = [];
  let bytes = 0;
  try {
    for await (const entry of (await yauzl.openPromise(path, { decodeStrings: false })).eachEntry()) {
      bytes += entry.fileNameLength;
      if (names.length === zipLimits.entries || bytes > zipLimits.nameBytes) return [];
      names.push(entry.fileNameRaw.toString());
    }
    return names;
  } catch {
    return [];
  }
}

/**
 * OpenDocument 1.3 part 2 §3.3: the first entry is `mimetype`, stored, so the type stands at byte 38.
 * Office Open XML (ISO/IEC 29500-2): a list of content types, and the parts below `word/`, `xl/` or `ppt/`. A document with
 * macros is another type under the same container, and is refused.
 */
function officeType(head: Buffer, names: readonly string[]): FileType | null {
  if (names.some((name) => /vbaProject\.bin$|^Basic\/|^Scripts\//i.test(name))) return null;
  for (const type of ['odt', 'ods', 'odp'] as const) {
    const first = `mimetype${mediaTypes[type]}`;
    // What follows the type must be the next entry: `…text-master` begins like `…text`.
    if (head.toString('latin1', 30, 32 + first.length) === `${first}PK` && names.includes('content.xml'))
      return type;
  }
  if (!names.includes('[Content_Types].xml')) return null;
  const [only, other] = officeFolders.filter(([folder]) => names.some((name) => name.startsWith(folder)));
  return only && !other ? only[1] : null;
}

const officeFolders = [
  ['word/', 'docx'],
  ['xl/', 'xlsx'],
  ['ppt/', 'pptx'],
] as const;

/** Reads a text as it streams by: UTF-8 from end to end, without the control signs no text holds. */
export class TextCheck {
  readonly #decoder = new TextDecoder('utf-8', { fatal: true });
  #sound = true;

  see(chunk: Uint8Array): void {
    this.#judge(() => this.#decoder.decode(chunk, { stream: true }));
  }

  /** The verdict, once everything was seen. */
  isText(): boolean {
    this.#judge(() => this.#decoder.decode());
    return this.#sound;
  }

  #judge(decode: () => string): void {
    if (!this.#sound) return;
    try {
      // Tab, line feed, form feed and carriage return are the control signs that texts do hold.
      this.#sound = !/[^\P{Cc}\t\n\f\r]/u.test(decode());
    } catch {
      this.#sound = false;
    }
  }
}
