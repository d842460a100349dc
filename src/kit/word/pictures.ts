// A picture's file, and the description that a person gave it.
import { strFromU8 } from 'fflate';
import type { WordPicture } from './model.ts';
import { type Place, type Reading, spend } from './reading.ts';

const signatures: readonly (readonly [RegExp, WordPicture['type']])[] = [
  [/^\x89PNG/, 'image/png'],
  [/^\xff\xd8\xff/, 'image/jpeg'],
  [/^GIF8/, 'image/gif'],
  [/^RIFF.{4}WEBP/s, 'image/webp'],
  [/^BM/, 'image/bmp'],
  [/^(II\*|MM.\*)/s, 'image/tiff'],
];

/** A picture in a format that cannot be kept has no bytes, and its type means nothing. No block holds it. */
export const isUnreadable = ({ bytes }: Pick<WordPicture, 'bytes'>): boolean => bytes.length === 0;

/** Undefined when the document does not hold it. That has a notice, and so has an unreadable one. */
export function pictureFile(
  id: string | undefined,
  { part }: Place,
  reading: Reading,
): Pick<WordPicture, 'bytes' | 'type'> | undefined {
  const related = part.relationships.get(id ?? '');
  const bytes = related && !related.isExternal ? reading.file.file(related.target) : undefined;
  const start = strFromU8(bytes?.subarray(0, 12) ?? new Uint8Array(), true);
  const type = signatures.find(([signature]) => signature.test(start))?.[1];
  if (!bytes || !type) {
    reading.notices.add(bytes ? 'pictureFormats' : 'linkedPictures');
    return bytes && { bytes: new Uint8Array(), type: 'image/png' };
  }
  spend(reading, 'pictures');
  if (type === 'image/jpeg') eraseExif(bytes);
  return { bytes, type };
}

/** Word crops and turns the stored pixels. A decoder that obeyed the camera's orientation would cut another side. */
function eraseExif(jpeg: Uint8Array): void {
  let at = 2;
  while (jpeg[at] === 0xff && jpeg[at + 1] !== 0xda) {
    const end = at + 2 + (jpeg[at + 2] ?? 0) * 256 + (jpeg[at + 3] ?? 0);
    if (jpeg[at + 1] === 0xe1) jpeg.fill(0, at + 4, end);
    at = end;
  }
}

const notWrittenByAPerson = [
  /générée? automatiquement|généré par l.IA|automatically generated|AI-generated content/i,
  /(générée avec un niveau de|description generated with \w+( \w+)?) confi|automatisch (generiert|gegenereerd)/i,
  /generada automáticamente|generata automaticamente|gerada automaticamente/i,
  /^(une image contenant|a picture containing|ein bild, das|résultat (de recherche )?d.images|image result for)/i,
  /^(afficher l.image|see the source image|image associée|related image)/i,
  /^(image|picture|graphique|graphic|imagen|grafik)\s*\d*$/i,
  // Paths, addresses and names of files.
  /\b[a-z]:[\\/]|\\\S+\\|\\\\|^~?\/\S+\/|:Users:|\b(https?|file):\/|^(cid|data|blob):/i,
  /\.(png|jpe?g|gif|bmp|tiff?|webp|svg|emf|wmf|heic|pdf|eps)$/i,
];

const descriptionMax = 2000;

export function writtenDescription(...texts: readonly (string | undefined)[]): string {
  const lines = texts.map((text = '') =>
    text
      .slice(0, descriptionMax)
      .replace(/[ \t\r\n]+/g, ' ')
      .trim(),
  );
  const written = lines.map((line) => line.replace(/^(Description\s?: )+/, ''));
  return written.find((line) => line !== '' && !notWrittenByAPerson.some((sign) => sign.test(line))) ?? '';
}
