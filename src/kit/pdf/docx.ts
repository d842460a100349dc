import { makeRoomFor } from '../base/job-process.ts';
import { type Brochure, type ImageBlock, isBrochure, plainBlocks } from './brochure.ts';
import { type Dossier, isDossier, pictureFiles } from './dossier.ts';
import { pictureMegabytes } from './large-documents.ts';
import type { Letterhead, PdfBlock, PdfDocument } from './pdf-document.ts';

/** About what a long dossier takes: for the library's objects, and for each megabyte of its pictures. */
const [libraryMegabytes, copiesOfPictures] = [120, 5];

/** The same document as `renderPdf` draws, as a file for Word or LibreOffice. The library is large, so it loads on first use. */
export async function renderDocx(
  document: PdfDocument | Brochure | Dossier,
  letterhead: Letterhead,
): Promise<Uint8Array> {
  if (isDossier(document)) {
    const megabytes = pictureMegabytes(pictureFiles(document));
    if (megabytes > 0) await makeRoomFor(libraryMegabytes + copiesOfPictures * megabytes);
    const { packDossier } = await import('./docx-dossier.ts');
    return packDossier(document, letterhead);
  }
  const { packDocx } = await import('./docx-layout.ts');
  const blocks = isBrochure(document) ? await brochureBlocks(document) : document.blocks;
  return packDocx({ ...document, blocks }, letterhead);
}

async function brochureBlocks({ blocks }: Brochure): Promise<(PdfBlock | ImageBlock)[]> {
  const plain: (PdfBlock | ImageBlock)[] = [];
  for (const block of blocks) {
    if (block.kind === 'map') plain.push({ ...block, png: await pngOf(block.svg) });
    else plain.push(...(block.kind === 'profiles' ? [block] : plainBlocks(block)));
  }
  return plain;
}

/** For word processors that show no SVG. */
async function pngOf(svg: string): Promise<Buffer> {
  const { default: sharp } = await import('sharp');
  return sharp(Buffer.from(svg), { density: 144 }).png().toBuffer();
}
