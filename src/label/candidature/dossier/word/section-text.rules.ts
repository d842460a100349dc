// A section of a Word file in syntax 2.
import { type Embed, embedSource } from '#kit/formats/rich-text.ts';
import { readPictureName } from '#kit/pdf/docx-marks.ts';
import type { UploadedBlock, UploadedPicture } from '#kit/word/read-child.ts';
import { wordText } from '#kit/word/word-text.ts';
import type { KnownEmbeds, Section } from './sections.rules.ts';

/** Null for a picture that could not be stored. */
export type PictureIds = (picture: UploadedPicture) => string | null;

export interface Pictures {
  readonly idOf: PictureIds;
  readonly embeds: KnownEmbeds;
  /** The alternative texts that the export gives to a picture without a caption. */
  readonly defaultLabels: readonly string[];
}

/** With Word's level. */
export function headingSource({ level, source }: UploadedBlock): string {
  const inline = level === null ? source.replaceAll('**', '') : source;
  return `${'#'.repeat(Math.min(6, Math.max(1, level ?? 1)))} ${inline.replaceAll('\n', ' ')}`;
}

export function sectionText({ heading, content }: Section, pictures: Pictures): string {
  const pieces: (string | UploadedBlock[])[] = [];
  for (const one of content) {
    const last = pieces.at(-1);
    const row = 'id' in one ? [one] : exportedRow(one, pictures);
    if (row) pieces.push(...row.map(embedSource), 'id' in one ? '' : one.source);
    else if ('id' in one) continue;
    else if (one.level !== null) pieces.push(headingSource(one));
    else if (Array.isArray(last)) last.push({ ...one, notes: [] });
    else pieces.push([{ ...one, notes: [] }]);
  }
  const sources = pieces.map((piece) =>
    Array.isArray(piece) ? wordText(piece, (picture) => pictures.idOf(picture as UploadedPicture)) : piece,
  );
  const notes = [heading, ...content].flatMap((one) => (one && 'notes' in one ? one.notes : []));
  return [...sources, ...notes].filter(Boolean).join('\n\n');
}

/** The pictures that Totem exported keep their stored size and row, unless those were changed in Word. */
function exportedRow(block: UploadedBlock, { idOf, embeds, defaultLabels }: Pictures): Embed[] | null {
  if (!block.pictures.some(({ name }) => readPictureName(name))) return null;
  return block.pictures.flatMap((picture, rank): Embed[] => {
    const [id, exported] = [idOf(picture), readPictureName(picture.name)];
    if (id === null) return [];
    const stored = embeds.get(exported?.key ?? '');
    // The export copies a caption into the alternative text, where it stays once the caption is deleted.
    const isCaptionDeleted = exported !== null && !picture.hasCaption && Boolean(stored?.label);
    const read: Embed = {
      kind: 'image',
      id,
      label: isCaptionDeleted ? '' : picture.label,
      width: picture.widthMm,
      isBeside: rank > 0,
    };
    if (!exported || !stored) return [read];
    const isUnlabelled = stored.label === '' && defaultLabels.includes(read.label);
    return [
      {
        ...read,
        label: isUnlabelled ? '' : read.label,
        width: Math.abs(picture.widthMm - exported.widthMm) < 1 ? (stored.width ?? null) : picture.widthMm,
        isBeside: exported.isBeside === rank > 0 ? (stored.isBeside ?? false) : rank > 0,
      },
    ];
  });
}
