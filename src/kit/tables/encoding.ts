import { isUtf8 } from 'node:buffer';

/** What Windows, Mac, DOS and Unix programs write for French. The first wins a tie. */
const singleByte = ['windows-1252', 'macintosh', 'cp850', 'iso-8859-15'] as const;
export type Encoding = 'utf-8' | 'utf-16le' | 'utf-16be' | (typeof singleByte)[number];

export interface Decoder {
  /** A piece may end in the middle of a character. A leading byte-order mark is dropped. */
  write(bytes: Uint8Array): string;
  end(): string;
}

export function bufferOf(bytes: Uint8Array): Buffer {
  return Buffer.from(bytes.buffer, bytes.byteOffset, bytes.byteLength);
}

/** A decoder for a text that arrives in pieces. Invalid bytes become U+FFFD. */
export async function decoderFor(encoding: Encoding): Promise<Decoder> {
  if (encoding === 'utf-8') {
    const utf8 = new TextDecoder();
    return { write: (bytes) => utf8.decode(bytes, { stream: true }), end: () => utf8.decode() };
  }
  const { default: iconv } = await import('iconv-lite');
  const decoder = iconv.getDecoder(encoding);
  // The library reads the five bytes that Windows-1252 leaves undefined as control characters.
  const marked = (text: string): string =>
    encoding === 'windows-1252' ? text.replace(/[\x80-\x9f]/g, '\ufffd') : text;
  return { write: (bytes) => marked(decoder.write(bufferOf(bytes))), end: () => decoder.end() ?? '' };
}

/** The UTF-8 bytes of what `decoderFor` would give. Valid UTF-8 is not copied. */
export async function asUtf8(bytes: Buffer, encoding: Encoding): Promise<Buffer> {
  if (encoding === 'utf-8' && isUtf8(bytes))
    return bytes.subarray(bytes.toString('utf8', 0, 3) === '\ufeff' ? 3 : 0);
  const decoder = await decoderFor(encoding);
  return Buffer.from(decoder.write(bytes) + decoder.end());
}

/** The encoding of a text, or of its beginning. Plain ASCII is reported as UTF-8. */
export async function detectEncoding(sample: Uint8Array): Promise<Encoding> {
  const wide = utf16Of(sample);
  if (wide !== null) return wide;
  return isUtf8(withoutCutCharacter(sample)) ? 'utf-8' : likeliestSingleByte(sample);
}

/** UTF-16 is known by its mark or, since a table begins with Latin letters, by every other byte being zero. */
export function utf16Of(bytes: Uint8Array): 'utf-16le' | 'utf-16be' | null {
  if (bytes[0] === 0xff && bytes[1] === 0xfe) return 'utf-16le';
  if (bytes[0] === 0xfe && bytes[1] === 0xff) return 'utf-16be';
  const head = bytes.subarray(0, 64);
  const zeros = (offset: number): number => head.filter((byte, at) => at % 2 === offset && byte === 0).length;
  const least = Math.max(2, head.length * 0.3);
  if (zeros(1) >= least && zeros(0) === 0) return 'utf-16le';
  return zeros(0) >= least && zeros(1) === 0 ? 'utf-16be' : null;
}

export function withoutCutCharacter(sample: Uint8Array): Uint8Array {
  const tail = sample.subarray(-3);
  const lead = tail.findLastIndex((byte) => byte >= 0xc2);
  const cut = lead >= 0 && tail.subarray(lead).every((byte) => byte >= 0x80);
  return cut ? sample.subarray(0, sample.length - tail.length + lead) : sample;
}

const charactersJudged = 5_000;
const allBytes = Uint8Array.from({ length: 256 }, (_, byte) => byte);

/**
 * Any bytes are valid in a single-byte encoding, so the one that gives the most plausible French wins. General-purpose detectors
 * know neither Mac Roman nor code page 850, and need more text than a short list has.
 */
export async function likeliestSingleByte(bytes: Uint8Array): Promise<Encoding> {
  const places: number[] = [];
  for (let at = 0; at < bytes.length && places.length < charactersJudged; at += 1)
    if ((bytes[at] ?? 0) >= 0x80) places.push(at);
  let best = { encoding: singleByte[0] as Encoding, score: Number.NEGATIVE_INFINITY };
  for (const encoding of singleByte) {
    const alphabet = (await decoderFor(encoding)).write(allBytes);
    const char = (at: number): string => alphabet[bytes[at] ?? 0x20] ?? ' ';
    const score = places.reduce((sum, at) => sum + plausibility(char(at - 1), char(at), char(at + 1)), 0);
    if (score > best.score) best = { encoding, score };
  }
  return best.encoding;
}

const lower = /\p{Ll}/u;
const upper = /\p{Lu}/u;
const letter = /\p{L}/u;

function plausibility(before: string, char: string, after: string): number {
  const [joinsLeft, joinsRight] = [letter.test(before), letter.test(after)];
  if (char === '’') return joinsLeft && joinsRight ? 3 : 1;
  if ('«“‘'.includes(char)) return joinsLeft ? -2 : 2;
  if ('»”…®™€°²©£'.includes(char)) return joinsRight && !(char === '°' && !lower.test(after)) ? -2 : 2;
  if ('–—•·\u00a0'.includes(char)) return joinsLeft && joinsRight ? 1 : 2;
  const small = char.toLowerCase();
  if (!/[à-öø-ÿœšž]/.test(small)) return -3;
  if (!joinsLeft && !joinsRight) return small === 'à' ? 3 : -1;
  const wrongCase =
    small === char ? upper.test(after) : lower.test(before) || (upper.test(before) && lower.test(after));
  if (wrongCase) return -2;
  if (small === 'é') return 4;
  if (small === 'è') return 3;
  return 'àâçêëîïôùûüœ'.includes(small) && (joinsRight || 'àëùû'.includes(small)) ? 2 : 0;
}
