import { crc32 } from 'node:zlib';

// Only the container is rewritten: the compressed picture is copied, so nothing is decoded and no quality is lost.

/**
 * The picture without the metadata that can say where it was taken: EXIF (but for the orientation), XMP, IPTC, makers' blocks, and
 * whatever follows the picture (phones append a second picture or a video there). A picture that has none comes back unchanged.
 */
export function withoutLocation(type: 'jpeg' | 'png', bytes: Buffer): Buffer {
  const kept = new KeptBytes(bytes);
  if (type === 'jpeg') cleanJpeg(bytes, kept);
  else cleanPng(bytes, kept);
  return kept.result();
}

/** Copies a file except for the ranges that are replaced, which come in order. A replacement is never the longer. */
class KeptBytes {
  readonly #source: Buffer;
  readonly #target: Buffer;
  #read = 0;
  #written = 0;

  constructor(source: Buffer) {
    this.#source = source;
    this.#target = Buffer.alloc(source.length);
  }

  replace(start: number, end: number, by: Buffer | null = null): void {
    this.#written += this.#source.copy(this.#target, this.#written, this.#read, start);
    if (by !== null && by.length <= end - start) this.#written += by.copy(this.#target, this.#written);
    this.#read = end;
  }

  result(): Buffer {
    this.replace(this.#source.length, this.#source.length);
    return this.#target.subarray(0, this.#written);
  }
}

const exifHeader = Buffer.from('Exif\0\0', 'latin1');

/** The application segments that a decoder needs for the right colours, by marker. */
const colourSegments: Readonly<Record<number, string>> = { 224: 'JFIF', 226: 'ICC_PROFILE', 238: 'Adobe' };

/** ITU-T T.81, annex B. Like a decoder, it skips stray bytes between segments and accepts a file that is cut short. */
function cleanJpeg(bytes: Buffer, kept: KeptBytes): void {
  let at = bytes.indexOf(0xff, 2);
  while (at !== -1 && at + 1 < bytes.length) {
    const marker = bytes.readUInt8(at + 1);
    if (marker === 0xd9) {
      kept.replace(at + 2, bytes.length);
      return;
    }
    // Padding, a stuffed byte and restart markers have no length.
    const bare = marker === 0xff || marker < 0xc0 || (marker >= 0xd0 && marker <= 0xd8);
    if (bare || at + 4 > bytes.length) {
      at = bytes.indexOf(0xff, at + 1);
      continue;
    }
    const end = Math.min(at + 2 + Math.max(bytes.readUInt16BE(at + 2), 2), bytes.length);
    const content = bytes.subarray(at + 4, end);
    const needed = colourSegments[marker];
    const isColour = needed !== undefined && content.toString('latin1', 0, needed.length) === needed;
    if (marker >= 0xe0 && marker <= 0xef && !isColour)
      kept.replace(at, end, marker === 0xe1 ? orientationSegment(content) : null);
    at = bytes.indexOf(0xff, end);
  }
}

function orientationSegment(content: Buffer): Buffer | null {
  const tiff = content.toString('latin1', 0, 4) === 'Exif' ? orientationOnly(content) : null;
  if (tiff === null) return null;
  return Buffer.concat([Buffer.from([0xff, 0xe1, 0, 2 + exifHeader.length + tiff.length]), exifHeader, tiff]);
}

/** The keywords under which editors copy EXIF, XMP and IPTC into a PNG's text chunks. */
const metadataKeyword = /^(xml:|xmp|exif|iptc|raw profile)|gps|location|latitude|longitude/i;

/** PNG, third edition, §5. `caBX` holds content credentials, which repeat the EXIF. */
function cleanPng(bytes: Buffer, kept: KeptBytes): void {
  for (let at = 8; at + 8 <= bytes.length;) {
    const type = bytes.toString('latin1', at + 4, at + 8);
    const contentEnd = at + 8 + bytes.readUInt32BE(at);
    const content = bytes.subarray(at + 8, contentEnd);
    const end = Math.min(contentEnd + 4, bytes.length);
    if (type === 'IEND') {
      kept.replace(end, bytes.length);
      return;
    }
    const keyword = /^(tEXt|zTXt|iTXt)$/.test(type) ? content.toString('latin1', 0, 80).split('\0')[0] : '';
    if (type === 'eXIf') kept.replace(at, end, orientationChunk(content));
    else if (/^(exIf|zxIf|zXIf|caBX)$/.test(type) || metadataKeyword.test(keyword ?? ''))
      kept.replace(at, end);
    at = end;
  }
}

function orientationChunk(content: Buffer): Buffer | null {
  const tiff = orientationOnly(content);
  if (tiff === null) return null;
  const typed = Buffer.concat([Buffer.from('eXIf'), tiff]);
  const checksum = Buffer.alloc(4);
  checksum.writeUInt32BE(crc32(typed));
  return Buffer.concat([Buffer.from([0, 0, 0, tiff.length]), typed, checksum]);
}

const orientationTag = 0x0112;

/** A TIFF block that holds this EXIF's orientation and nothing else; null when the picture needs no turning. */
function orientationOnly(exif: Buffer): Buffer | null {
  const tiff = exif.toString('latin1', 0, 4) === 'Exif' ? exif.subarray(exifHeader.length) : exif;
  if (tiff.length < 8) return null;
  const view = new DataView(tiff.buffer, tiff.byteOffset, tiff.length);
  const little = tiff.toString('latin1', 0, 2) === 'II';
  const directory = view.getUint32(4, little);
  if (directory + 2 > tiff.length) return null;
  const end = Math.min(directory + 2 + 12 * view.getUint16(directory, little), tiff.length);
  for (let at = directory + 2; at + 12 <= end; at += 12) {
    if (view.getUint16(at, little) !== orientationTag) continue;
    const isLong = view.getUint16(at + 2, little) === 4;
    const value = isLong ? view.getUint32(at + 8, little) : view.getUint16(at + 8, little);
    if (value < 2 || value > 8) return null;
    // Header; one entry: the tag, one short, its value; no further directory.
    return Buffer.from(
      `4d4d002a00000008 0001 0112000300000001000${value}0000 00000000`.replaceAll(' ', ''),
      'hex',
    );
  }
  return null;
}
