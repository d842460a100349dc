// An answer's text, tables, pictures and data, for a PDF or a DOCX.
import type { Lang } from '#kit/base/i18n.ts';
import { sha256 } from '#kit/base/ids.ts';
import type { ImageFile } from '#kit/files/stored-image.ts';
import {
  type BlockKeys,
  type BlockPart,
  blockPart,
  type DocumentPart,
  type Picture,
} from '#kit/pdf/designed-document.ts';
import { richTextBlocks } from '#kit/pdf/rich-text-blocks.ts';
import type { BlockNotes } from '../../model/block-notes.rules.ts';
import type { AnswerBlock, Look, RichAnswer } from '../../model/rich-answer.rules.ts';
import { missingText } from '../dossier/answers/text.component.tsx';
import { svgIn } from '../dossier/embeds/map.rules.ts';
import { embedWords } from '../dossier/embeds/messages.ts';
import { storedBlock } from '../dossier/embeds/stored-block.rules.ts';
import { keyOfEmbed } from '../dossier/word/keys.rules.ts';

export interface Printing {
  readonly lang: Lang;
  readonly look: Look;
  /** By hash. A lost file is absent. */
  readonly files: ReadonlyMap<string, Buffer>;
  /** Without them, each data block prints its own source. */
  readonly notes?: BlockNotes | undefined;
}

export function pictureOf(image: ImageFile | undefined, alt: string, { files }: Printing): Picture | null {
  const jpeg = image && files.get(image.sha256);
  return image && jpeg ? { jpeg, width: image.width, height: image.height, alt, credit: '' } : null;
}

/** A map as a JPEG. */
export function mapImage(block: AnswerBlock, { maps }: Look, lang: Lang = 'fr'): ImageFile | undefined {
  const svg = svgIn(block, lang);
  return svg ? maps.find(({ id }) => id === sha256(svg)) : block.picture;
}

export function writtenBlocks(
  text: string,
  rich: RichAnswer | undefined,
  printing: Printing,
): DocumentPart[] {
  if (!rich) return [{ kind: 'writtenText', text }];
  const { lang } = printing;
  return richTextBlocks(rich.text, (embed): DocumentPart & BlockKeys => {
    const { kind, id, label } = embed;
    const embedKey = keyOfEmbed(embed);
    const block = kind === 'block' && rich.blocks.find((one) => one.id === id);
    if (block) return { ...dataBlock(block, label, printing), embedKey };
    const image = rich.images.find((one) => kind === 'image' && one.id === id);
    const picture = pictureOf(image, label || embedWords.picture[lang], printing);
    if (picture)
      return { kind: 'writtenPicture', picture: Object.assign(picture, { embedKey }), caption: label };
    return { kind: 'paragraph', muted: true, text: missingText(embed, lang), embedKey };
  });
}

/** `label` is the caption that its writer typed, if any. */
export function dataBlock(
  block: AnswerBlock,
  label: string,
  { lang, look, files, notes }: Printing,
): BlockPart {
  const bitmap = mapImage(block, look, lang);
  return {
    ...blockPart(storedBlock(block, lang, { label, colour: look.colour }), notes?.numberOf(block)),
    ...(bitmap && files.has(bitmap.sha256) && { bitmap }),
  };
}
