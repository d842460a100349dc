// The memory that decoding an image takes, as its header tells.
import type { Metadata } from 'sharp';

/** Zero for an image that is reduced a few lines at a time, as a camera's JPEG is. The others are held whole. */
export function decodingMegabytes(header: Metadata, bytes: Buffer): number {
  return Math.ceil((header.width * header.height * bytesPerPixel(header, bytes)) / 1_000_000);
}

function bytesPerPixel({ format, isProgressive, channels, depth }: Metadata, bytes: Buffer): number {
  if (format === 'jpeg') return isProgressive ? 2 * (samplesPerPixel(bytes) ?? channels) : 0;
  if (format === 'png') return isProgressive ? channels * (depth === 'ushort' ? 2 : 1) : 0;
  // A GIF's decoder may also hold the frame before.
  return format === 'webp' ? 4 : 8;
}

/** From the frame header (ITU-T T.81, B.2.2), since sharp reports any subsampling as 4:2:0. Null if it is not found. */
function samplesPerPixel(jpeg: Buffer): number | null {
  for (let at = 2; at + 10 < jpeg.length && jpeg[at] === 0xff; at += 2 + jpeg.readUInt16BE(at + 2)) {
    const marker = jpeg.readUInt8(at + 1);
    if (marker === 0xc2) {
      const samples = Array.from({ length: jpeg.readUInt8(at + 9) }, (_, component) => {
        const factors = jpeg[at + 11 + 3 * component] ?? 0;
        return (factors >> 4) * (factors & 15);
      });
      return samples.reduce((sum, count) => sum + count, 0) / Math.max(...samples);
    }
    const isTableOrMetadata = marker === 0xc4 || (marker >= 0xdb && marker < 0xff);
    if (!isTableOrMetadata) return null;
  }
  return null;
}
