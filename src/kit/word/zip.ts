// Unpacks the parts of a zip one by one. `kit/tables/zip.ts` needs Node, and fflate's own reader neither
// checks a part nor stops one that is larger than it declares.
import { Inflate, strFromU8 } from 'fflate';
import { refuseIf, WordRefused } from './model.ts';

const partsMax = 5_000;
const pieceBytes = 16_384;
const inZip64 = 0xffffffff;

export interface ZipPart {
  readonly size: number;
  read(): Uint8Array;
}

/** By name, in lower case. A read outside the file throws a `RangeError`. */
export function zipParts(bytes: Uint8Array): Map<string, ZipPart> {
  const view = new DataView(bytes.buffer, bytes.byteOffset, bytes.byteLength);
  const short = (at: number): number => view.getUint16(at, true);
  const long = (at: number): number => view.getUint32(at, true);
  let end = bytes.length - 22;
  for (; long(end) !== 0x06054b50; end -= 1) refuseIf(bytes.length - end > 66_000, 'damaged');
  const end64 = end >= 20 && long(end - 20) === 0x07064b50 ? long(end - 12) : null;
  const count = end64 === null ? short(end + 10) : long(end64 + 32);
  refuseIf(count > partsMax, 'tooLarge');
  const parts = new Map<string, ZipPart>();
  let at = long(end64 === null ? end + 16 : end64 + 48);
  for (let rank = 0; rank < count; rank += 1) {
    refuseIf(long(at) !== 0x02014b50, 'damaged');
    refuseIf((short(at + 8) & 1) === 1, 'protected');
    const [method, checksum, nameEnd] = [short(at + 10), long(at + 16), at + 46 + short(at + 28)];
    const extraEnd = nameEnd + short(at + 30);
    let extra = nameEnd;
    while (extra < extraEnd && short(extra) !== 1) extra += 4 + short(extra + 2);
    const [size = 0, packed = 0, header = 0] = [24, 20, 42].map((field) => {
      if (long(at + field) !== inZip64) return long(at + field);
      extra += 8;
      return long(extra - 4) + long(extra) * 2 ** 32;
    });
    const read = (): Uint8Array => {
      const start = header + 30 + short(header + 26) + short(header + 28);
      const stored = bytes.subarray(start, start + packed);
      const content = method === 0 ? new Uint8Array(stored) : inflated(stored, size);
      refuseIf(content.length !== size || crc32(content) !== checksum, 'damaged');
      return content;
    };
    const name = strFromU8(bytes.subarray(at + 46, nameEnd));
    parts.set(name.replaceAll('\\', '/').toLowerCase(), { size, read });
    at = extraEnd + short(at + 32);
  }
  return parts;
}

function inflated(packed: Uint8Array, size: number): Uint8Array {
  const content = new Uint8Array(size);
  let length = 0;
  const stream = new Inflate((piece) => {
    content.set(piece, length);
    length += piece.length;
  });
  try {
    for (let at = 0; at < packed.length; at += pieceBytes)
      stream.push(packed.subarray(at, at + pieceBytes), at + pieceBytes >= packed.length);
  } catch {
    throw new WordRefused('damaged');
  }
  return content;
}

const crcTable = Int32Array.from({ length: 256 }, (_, byte) => {
  let value = byte;
  for (let bit = 0; bit < 8; bit += 1) value = (value >>> 1) ^ (value & 1 ? 0xedb88320 : 0);
  return value;
});

function crc32(bytes: Uint8Array): number {
  let value = -1;
  for (let at = 0; at < bytes.length; at += 1)
    value = (value >>> 8) ^ (crcTable[(value ^ (bytes[at] ?? 0)) & 255] ?? 0);
  return ~value >>> 0;
}
