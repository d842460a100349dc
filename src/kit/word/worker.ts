// A script of its own, fetched when somebody imports a DOCX in the editor.
import type { Converted, DocxRequest } from '../editor/docx.ts';
import { charactersMax, picturesMax } from '../editor/paste-limits.ts';
import { type WordNotice, wordNotices, wordRefusals } from './messages.ts';
import type { WordPicture } from './model.ts';
import { readWord } from './read-word.ts';
import { wordText } from './word-text.ts';

/** The longest side of a picture that is drawn again. */
const sideMax = 2400;

/** Only what Word shows of it leaves the browser. Null for a file that cannot be decoded. */
async function visiblePart(picture: WordPicture, bytesMax: number): Promise<Blob | null> {
  const { bytes, type, crop, rotation, isMirrored } = picture;
  const file = new Blob([bytes as Uint8Array<ArrayBuffer>], { type });
  const bitmap = await createImageBitmap(file).catch(() => null);
  if (!bitmap) return null;
  try {
    const isAccepted = (type === 'image/png' || type === 'image/jpeg') && file.size <= bytesMax;
    if (isAccepted && !crop && rotation === 0 && !isMirrored) return file;
    const canvas = drawn(bitmap, picture);
    const redrawn = await canvas.convertToBlob({
      type: type === 'image/jpeg' ? type : 'image/png',
      quality: 0.92,
    });
    return redrawn.size <= bytesMax
      ? redrawn
      : await canvas.convertToBlob({ type: 'image/jpeg', quality: 0.85 });
  } finally {
    bitmap.close();
  }
}

function drawn(bitmap: ImageBitmap, { crop, rotation, isMirrored }: WordPicture): OffscreenCanvas {
  const { left = 0, top = 0, right = 0, bottom = 0 } = crop ?? {};
  const [x, y] = [Math.round(bitmap.width * left), Math.round(bitmap.height * top)];
  const across = Math.max(1, Math.round(bitmap.width * (1 - right)) - x);
  const down = Math.max(1, Math.round(bitmap.height * (1 - bottom)) - y);
  const scale = Math.min(1, sideMax / Math.max(across, down));
  const [width, height] = [Math.ceil(across * scale), Math.ceil(down * scale)];
  const canvas =
    rotation % 180 === 0 ? new OffscreenCanvas(width, height) : new OffscreenCanvas(height, width);
  const context = canvas.getContext('2d');
  context?.translate(canvas.width / 2, canvas.height / 2);
  context?.rotate((rotation * Math.PI) / 180);
  context?.scale(isMirrored ? -1 : 1, 1);
  context?.drawImage(bitmap, x, y, across, down, -width / 2, -height / 2, width, height);
  return canvas;
}

async function convert({ file, imageBytes }: DocxRequest): Promise<Converted> {
  const reading = readWord(new Uint8Array(await file.arrayBuffer()));
  if ('refusal' in reading) return { refusal: wordRefusals[reading.refusal] };
  const { blocks } = reading.document;
  const pictures = blocks.flatMap((block) => block.pictures);
  const characters = blocks.reduce((sum, { text }) => sum + text.length, 0);
  if (pictures.length > picturesMax || characters > charactersMax) return { refusal: wordRefusals.tooLarge };
  const notices = new Set<WordNotice>(reading.document.notices);
  // The editor reads the empty id of a picture without a file as the rank 0.
  const files: (Blob | null)[] = [null];
  for (const picture of pictures) files.push(await visiblePart(picture, imageBytes).catch(() => null));
  if (files.includes(null, 1)) notices.add('pictureFormats');
  const text = wordText(blocks, (picture) => {
    const rank = pictures.indexOf(picture) + 1;
    return files[rank] ? String(rank) : null;
  });
  return { text, files, notices: [...notices].map((notice) => wordNotices[notice]) };
}

addEventListener('message', async ({ data }: MessageEvent<DocxRequest>) =>
  postMessage(await convert(data).catch((): Converted => ({ refusal: wordRefusals.damaged }))),
);
