// The rule for every text file: it is read as it declares, else as UTF-8, else as somebody named. Otherwise that must be asked.
import { type ByteSource, piecesOf, sourceOf } from './byte-source.ts';
import { declaredEncoding, decoderFor, type Encoding, isInvalidText } from './encoding.ts';
import { type ReadingNotes, SheetFault } from './sheet.ts';

export interface DecodedText {
  readonly notes: Omit<ReadingNotes, 'separator'>;
  /** The text in pieces, with line feeds as the only line ends. */
  pieces(): AsyncGenerator<string, void, undefined>;
}

export interface Reading {
  readonly encoding: Encoding;
  /** A line of the file, or a part of a long one. */
  readonly text: string;
}

/** A declared form answers it with its question (`kit/forms/encoding/question.tsx`), and a command by naming `--encoding`. */
export class UnknownEncoding extends Error {
  readonly readings: readonly Reading[];
  /** In a file that is partly UTF-8, the line at which the encoding changes. */
  readonly changesAt: number | null;
  constructor(readings: readonly Reading[], changesAt: number | null = null) {
    super('the encoding of a text is not known');
    this.readings = readings;
    this.changesAt = changesAt;
  }
}

/** `named` serves only for a text that is not UTF-8 and declares nothing. Throws `UnknownEncoding` or a `SheetFault`. */
export async function decodeText(bytes: ByteSource, named?: Encoding): Promise<DecodedText> {
  const encoding = await encodingOf(bytes, named);
  return { notes: { encoding }, pieces: () => cleaned(decoded(bytes, encoding)) };
}

/** The same for a short file, with its line ends as they are. Null if it is not a text. */
export async function wholeText(bytes: Uint8Array, named?: Encoding): Promise<string | null> {
  try {
    const decoder = await decoderFor(await encodingOf(sourceOf(bytes), named));
    return decoder.write(bytes) + decoder.end();
  } catch (error) {
    if (!(error instanceof SheetFault)) throw error;
    return null;
  }
}

/** For a text that arrives as a stream, from a piece that may end in the middle of a character. */
export function encodingOfStart(piece: Uint8Array, named?: Encoding): Promise<Encoding> {
  return encodingOf(sourceOf(piece), named, 'start');
}

async function encodingOf(
  bytes: ByteSource,
  named?: Encoding,
  part: 'whole' | 'start' = 'whole',
): Promise<Encoding> {
  const head = bytes.read(0, 64);
  const declared = declaredEncoding(head);
  if (declared && (declared !== 'utf-8' || named)) return declared;
  // UTF-16 without accents is valid UTF-8, with a zero beside each letter.
  const hasZeros = head.includes(0);
  if (!hasZeros && (await isAllUtf8(bytes, part))) return 'utf-8';
  if (named) return named;
  throw hasZeros ? await utf16Question(bytes) : await accentQuestion(bytes);
}

async function isAllUtf8(bytes: ByteSource, part: 'whole' | 'start'): Promise<boolean> {
  const decoder = await decoderFor('utf-8', true);
  try {
    for await (const piece of piecesOf(bytes)) decoder.write(piece);
    if (part === 'whole') decoder.end();
    return true;
  } catch (error) {
    if (!isInvalidText(error)) throw error;
    return false;
  }
}

async function* decoded(bytes: ByteSource, encoding: Encoding): AsyncGenerator<string, void, undefined> {
  const decoder = await decoderFor(encoding);
  for await (const piece of piecesOf(bytes)) yield decoder.write(piece);
  yield decoder.end();
}

/** The first line of these bytes in each encoding. Two encodings that give the same text are one reading. */
async function readingsOf(bytes: Uint8Array, offered: readonly Encoding[]): Promise<Reading[]> {
  const readings: Reading[] = [];
  for (const encoding of offered) {
    const [line = ''] = (await decoderFor(encoding))
      .write(bytes)
      .trim()
      .split(/[\r\n]/);
    const text = line.replaceAll('\t', ' ').replace(/\p{Cc}/gu, '\ufffd');
    if (readings.every((one) => one.text !== text)) readings.push({ encoding, text });
  }
  return readings;
}

async function utf16Question(bytes: ByteSource): Promise<Error> {
  const all = await readingsOf(bytes.read(0, 200), ['utf-16le', 'utf-16be']);
  const readings = all.filter(({ text }) => /\w\w/.test(text) && !text.includes('\ufffd'));
  return readings.length > 0 ? new UnknownEncoding(readings) : new SheetFault('SHEET_NOT_TEXT');
}

async function accentQuestion(bytes: ByteSource): Promise<UnknownEncoding> {
  const changesAt = await lineOfChange(bytes);
  // These bytes are the only ones that tell ISO-8859-15 from Windows-1252.
  const line = (await lineWith(bytes, /[¤¦¨´¸¼½¾]/)) ?? (await lineWith(bytes, /[\x80-\xff]/));
  const offered: Encoding[] = declaredEncoding(bytes.read(0, 3))
    ? []
    : ['windows-1252', 'macintosh', 'cp850', 'iso-8859-15'];
  if (changesAt !== null) offered.push('utf-8');
  return new UnknownEncoding(await readingsOf(line ?? Buffer.alloc(0), offered), changesAt);
}

/** The first line that has such a byte, from 60 bytes before it to 60 after. */
async function lineWith(bytes: ByteSource, byte: RegExp): Promise<Buffer | null> {
  for await (const piece of piecesOf(bytes)) {
    const text = piece.toString('latin1');
    const at = text.search(byte);
    if (at < 0) continue;
    const start = Math.max(at - 60, text.lastIndexOf('\n', at) + 1, text.lastIndexOf('\r', at) + 1);
    return piece.subarray(start, at + 60);
  }
  return null;
}

/** The line by which a file has had both an accent in UTF-8 and bytes that are not UTF-8. Refuses a file that is not a text. */
async function lineOfChange(bytes: ByteSource): Promise<number | null> {
  let [line, hasInvalid, hasAccent] = [1, false, declaredEncoding(bytes.read(0, 3)) !== undefined];
  for await (const piece of cleaned(decoded(bytes, 'utf-8')))
    for (const [sign] of piece.matchAll(/[\n\xa0-\xff\ufffd]/g)) {
      if (sign === '\n') line += 1;
      else if (sign === '\ufffd') hasInvalid = true;
      else hasAccent = true;
      if (hasInvalid && hasAccent) return line;
    }
  return null;
}

// biome-ignore lint/suspicious/noControlCharactersInRegex: these are what tells a binary file from a text
const controls = /[\u0000-\u0008\u000e-\u0019\u001b-\u001f]/g;

/** Unifies line ends, and drops byte-order marks and DOS's end-of-file mark. A stray control character is tolerated. */
async function* cleaned(pieces: AsyncIterable<string>): AsyncGenerator<string, void, undefined> {
  let afterReturn = false;
  let [length, strays] = [0, 0];
  for await (const piece of pieces) {
    if (piece === '') continue;
    length += piece.length;
    strays += piece.match(controls)?.length ?? 0;
    if (strays * 100 > length || piece.includes('\u0000')) throw new SheetFault('SHEET_NOT_TEXT');
    const text: string = afterReturn && piece.startsWith('\n') ? piece.slice(1) : piece;
    afterReturn = text.endsWith('\r');
    yield text.replace(/\r\n?/g, '\n').replaceAll('\ufeff', '').replaceAll('\u001a', '');
  }
}
