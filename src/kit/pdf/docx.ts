import { sha256 } from '../base/ids.ts';
import { makeRoomFor } from '../base/job-process.ts';
import { resizeImage } from '../files/images.ts';
import type { ImageFile } from '../files/stored-image.ts';
import {
  type BlockPart,
  type DesignedDocument,
  type DocumentPart,
  isDesigned,
  pictureFiles,
} from './designed-document.ts';
import { pictureMegabytes } from './large-documents.ts';
import type { Letterhead, PdfDocument } from './pdf-document.ts';

/** About what a long dossier takes: for the library's objects, and for each megabyte of its pictures. */
const [libraryMegabytes, copiesOfPictures] = [120, 5];

/** The same document as `renderPdf` draws, as a file for Word or LibreOffice. The library is large, so it loads on first use. */
export async function renderDocx(
  given: PdfDocument | DesignedDocument,
  letterhead: Letterhead,
): Promise<Uint8Array> {
  const document = isDesigned(given) ? await withBitmaps(given) : given;
  const megabytes = isDesigned(document) ? pictureMegabytes(pictureFiles(document)) : 0;
  if (megabytes > 0) await makeRoomFor(libraryMegabytes + copiesOfPictures * megabytes);
  const { packDocx } = await import('./docx-file.ts');
  return packDocx(document, letterhead);
}

/** Puts a JPEG in the place of each SVG, which some word processors do not show. */
async function withBitmaps(document: DesignedDocument): Promise<DesignedDocument> {
  const images = new Map(document.images);
  const bitmapOf = async (svg: string): Promise<{ image?: ImageFile } & Pick<BlockPart, 'breaks'>> => {
    const made = await resizeImage(Buffer.from(svg), {
      width: 1600,
      height: 1600,
      format: 'jpeg',
      hasSiteFont: true,
      findsBreaks: true,
    });
    // Such a file could be stored for good without its drawing, which a later try would give.
    if (!made.ok && made.refusals.some((one) => one === 'IMAGE_BUSY' || one === 'IMAGE_TOO_COMPLEX'))
      throw new Error(`A drawing was not converted for a DOCX: ${made.refusals.join()}`);
    if (!made.ok) return {};
    const { bytes, width, height, breaks } = made.value;
    images.set(sha256(bytes), bytes);
    return { image: { sha256: sha256(bytes), width, height }, breaks };
  };
  const converted = async (part: DocumentPart): Promise<DocumentPart> => {
    if (part.kind !== 'block' || part.block.kind !== 'picture' || !('svg' in part.block.image)) return part;
    const { image, breaks } = part.bitmap
      ? { image: part.bitmap, breaks: undefined }
      : await bitmapOf(part.block.image.svg);
    return image ? { ...part, breaks, block: { ...part.block, image } } : part;
  };
  const opening = await Array.fromAsync(document.opening ?? [], converted);
  return { ...document, opening, blocks: await Array.fromAsync(document.blocks, converted), images };
}
