import { sha256 } from '../base/ids.ts';
import { press } from './pdf-press.ts';

/** One A4 page for each JPEG. Rejects as `press` does. */
export async function pdfOfPhotos(jpegs: readonly Buffer[]): Promise<Uint8Array> {
  const pages = jpegs.map((bytes) => [`${sha256(bytes)}.jpg`, bytes] as const);
  const printed = await press({
    layout: 'photos',
    data: JSON.stringify(pages.map(([name]) => name)),
    files: new Map(pages),
    standard: 'ua-1',
    at: 0,
  });
  if (!printed.ok) throw new Error(`the photographs could not be made into a PDF: ${printed.message}`);
  return printed.bytes;
}
