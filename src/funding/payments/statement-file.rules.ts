import { buffer } from 'node:stream/consumers';
import { ok, type Result, refuse } from '#kit/base/result.ts';
import { withPauses } from '#kit/base/sequence.ts';
import type { Objection } from '#kit/http/objection.ts';
import { wholeText } from '#kit/tables/decode-text.ts';
import { type Encoding, unicodeText } from '#kit/tables/encoding.ts';
import { SheetFault } from '#kit/tables/sheet.ts';
import { isZip, openZip } from '#kit/tables/zip.ts';
import { type CamtRefusal, readCamt053 } from './camt-053.rules.ts';
import { type CfonbRefusal, looksLikeCfonb120, readCfonb120 } from './cfonb-120.rules.ts';
import type { Statement, StatementFormat } from './statement.rules.ts';

export type StatementFileRefusal =
  | CamtRefusal
  | CfonbRefusal
  | 'EXPORT_NOT_READ'
  | 'NOT_A_STATEMENT'
  | 'ZIP_DAMAGED'
  | 'ZIP_ENCRYPTED'
  | 'ZIP_TOO_LARGE'
  | 'ZIP_NESTED'
  | 'ZIP_WITHOUT_STATEMENT'
  | 'ZIP_FILE_REFUSED';
type Read<Value> = Result<Value, Objection<StatementFileRefusal>>;

interface NamedFile {
  readonly name: string;
  readonly bytes: Buffer;
}

/** A file as the bank wrote it, and what it states. */
export interface StatementFile {
  readonly bytes: Buffer;
  readonly format: StatementFormat;
  readonly statements: readonly Statement[];
}

export const zipLimits = { files: 1000, unpackedBytes: 10_000_000 } as const;

const refused = (code: StatementFileRefusal, text = ''): Read<never> =>
  refuse({ field: 'files', code, text });
const isWorkbook = (name: string): boolean => /\.(xlsx?|ods)$/i.test(name);

/** Reads an upload by its content: banks give these files any extension. One refused statement refuses a whole zip. Throws `UnknownEncoding`. */
export async function readStatementFiles(
  upload: NamedFile,
  encoding?: Encoding,
): Promise<Read<StatementFile[]>> {
  if (!isZip(upload.bytes) || isWorkbook(upload.name)) {
    const read = await readOne(upload, encoding);
    return read.ok ? ok([read.value]) : read;
  }
  const members = await unzip(upload.bytes);
  if (!members.ok) return members;
  const files: StatementFile[] = [];
  for await (const member of withPauses(members.value)) {
    const read = await readOne(member, encoding);
    if (read.ok) files.push(read.value);
    // A PDF copy, a notice or a manifest may come with the statements.
    else if (!read.refusals.every(({ code }) => code === 'NOT_A_STATEMENT' || code === 'NOT_CAMT'))
      return refuse(...read.refusals, { field: 'files', code: 'ZIP_FILE_REFUSED', text: member.name });
  }
  return files.length > 0 ? ok(files) : refused('ZIP_WITHOUT_STATEMENT');
}

async function readOne({ name, bytes }: NamedFile, encoding?: Encoding): Promise<Read<StatementFile>> {
  // Each format begins in ASCII, and an XML file declares its own encoding.
  const head = unicodeText(bytes.subarray(0, 4000)).replaceAll('\0', '').trimStart();
  if (looksLikeCfonb120(head)) {
    const text = await wholeText(bytes, encoding);
    if (text === null) return refused('NOT_A_STATEMENT');
    const read = readCfonb120(text);
    return read.ok ? ok({ bytes, format: 'cfonb120', statements: read.value }) : read;
  }
  if (/^OFXHEADER|<\?OFX|<OFX>/i.test(head)) return refused('EXPORT_NOT_READ', 'OFX');
  if (/^!Type:/i.test(head)) return refused('EXPORT_NOT_READ', 'QIF');
  if (/^:20:/m.test(head) && /^:60[FM]:/m.test(head)) return refused('EXPORT_NOT_READ', 'MT940');
  if (isWorkbook(name) || /\.[ct]sv$/i.test(name))
    return refused('EXPORT_NOT_READ', name.slice(name.lastIndexOf('.') + 1).toUpperCase());
  if (isZip(bytes)) return refused('ZIP_NESTED');
  const isXml = /\.xml$/i.test(name) || (head.startsWith('<') && !/^<(!doctype )?html/i.test(head));
  if (!isXml) return refused('NOT_A_STATEMENT');
  const read = await readCamt053(bytes);
  return read.ok ? ok({ bytes, format: 'camt.053', statements: read.value }) : read;
}

const zipFaults: Readonly<Record<string, StatementFileRefusal>> = {
  SHEET_ZIP_ENCRYPTED: 'ZIP_ENCRYPTED',
  SHEET_ZIP_TOO_LARGE: 'ZIP_TOO_LARGE',
  SHEET_ZIP_TOO_MANY_PARTS: 'ZIP_TOO_LARGE',
  SHEET_ZIP_SWELLS: 'ZIP_TOO_LARGE',
};

/** The files of a zip in the order of their names, without folders, hidden files and PDFs. */
async function unzip(bytes: Buffer): Promise<Read<NamedFile[]>> {
  try {
    const archive = await openZip(bytes, { bytes: zipLimits.unpackedBytes });
    if (archive.names.length > zipLimits.files) return refused('ZIP_TOO_LARGE');
    const files: NamedFile[] = [];
    for (const path of archive.names.toSorted(new Intl.Collator('en', { numeric: true }).compare)) {
      const name = path.slice(path.lastIndexOf('/') + 1);
      if (name === '' || name.startsWith('.') || /\.pdf$/i.test(name)) continue;
      files.push({ name: name.slice(-200), bytes: await buffer(archive.read(path)) });
    }
    return ok(files);
  } catch (error) {
    if (error instanceof SheetFault) return refused(zipFaults[error.code] ?? 'ZIP_DAMAGED');
    throw error;
  }
}
