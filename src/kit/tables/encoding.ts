// The encodings that Totem reads, and their decoders. Nothing here guesses one.
import { isUtf8 } from 'node:buffer';

/** Those that a person or a program may name. */
export const encodings = [
  'windows-1252',
  'macintosh',
  'cp850',
  'iso-8859-15',
  'utf-8',
  'utf-16le',
  'utf-16be',
] as const;
export type Encoding = (typeof encodings)[number];

/** The form field that names the encoding of a file. */
export const encodingField = 'encoding';

export function encodingNamed(name: string | null | undefined): Encoding | undefined {
  return encodings.find((one) => one === name?.toLowerCase());
}

export function sentEncoding(form: { text(name: string): string }): Encoding | undefined {
  return encodingNamed(form.text(encodingField));
}

const marks = { 'utf-8': 'efbbbf', 'utf-16le': 'fffe', 'utf-16be': 'feff' } as const;

/** What the byte-order mark says, if the file begins with one. */
export function declaredEncoding(bytes: Uint8Array): keyof typeof marks | undefined {
  const start = bufferOf(bytes).toString('hex', 0, 3);
  return (['utf-8', 'utf-16le', 'utf-16be'] as const).find((one) => start.startsWith(marks[one]));
}

export interface Decoder {
  /** A piece may end in the middle of a character. A leading byte-order mark is dropped. */
  write(bytes: Uint8Array): string;
  end(): string;
}

export function bufferOf(bytes: Uint8Array): Buffer {
  return Buffer.from(bytes.buffer, bytes.byteOffset, bytes.byteLength);
}

/** A decoder for a text that arrives in pieces. Invalid bytes become U+FFFD, or throw if `fatal`. */
export async function decoderFor(encoding: Encoding, fatal = false): Promise<Decoder> {
  // The one encoding that `TextDecoder` lacks.
  if (encoding === 'cp850') {
    const { default: iconv } = await import('iconv-lite');
    return { write: (bytes) => iconv.decode(bufferOf(bytes), encoding), end: () => '' };
  }
  const decoder = new TextDecoder(encoding, { fatal });
  return { write: (bytes) => decoder.decode(bytes, { stream: true }), end: () => decoder.decode() };
}

export function isInvalidText(error: unknown): boolean {
  return (error as NodeJS.ErrnoException).code === 'ERR_ENCODING_INVALID_ENCODED_DATA';
}

/** The text of a file whose format, such as JSON, is UTF-8 unless it has a byte-order mark. Invalid bytes become U+FFFD. */
export function unicodeText(bytes: Uint8Array): string {
  return new TextDecoder(declaredEncoding(bytes)).decode(bytes);
}

/** The UTF-8 bytes of `unicodeText`. Valid UTF-8 is not copied. */
export function asUtf8(bytes: Buffer): Buffer {
  return isUtf8(bytes) ? bytes.subarray(declaredEncoding(bytes) ? 3 : 0) : Buffer.from(unicodeText(bytes));
}
