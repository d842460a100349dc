// An answer's text, tables, pictures and data, for a PDF or a DOCX.
import type { Lang } from '#kit/base/i18n.ts';
import { sha256 } from '#kit/base/ids.ts';
import type { ImageFile } from '#kit/files/stored-image.ts';
import type { Picture } from '#kit/pdf/brochure.ts';
import type { BlockKeys, DataBlock, DataContent, DossierBlock } from '#kit/pdf/dossier.ts';
import { richTextBlocks } from '#kit/pdf/rich-text-blocks.ts';
import { dotsOf, dotsText, monogramOf } from '#register/public.ts';
import type { BlockNotes } from '../../model/block-notes.rules.ts';
import type { AnswerBlock, Look, RichAnswer } from '../../model/rich-answer.rules.ts';
import {
  blockCaption,
  blockCaveat,
  blockTitle,
  isApart,
  sourceLine,
} from '../../model/rich-answer-text.rules.ts';
import { missingText } from '../dossier/answers/text.component.tsx';
import { colouredMap, svgIn } from '../dossier/embeds/map.rules.ts';
import { embedWords } from '../dossier/embeds/messages.ts';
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
): DossierBlock[] {
  if (!rich) return [{ kind: 'writtenText', text }];
  const { lang } = printing;
  return richTextBlocks(rich.text, (embed): DossierBlock & BlockKeys => {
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
export function dataBlock(block: AnswerBlock, label: string, printing: Printing): DataBlock {
  const { lang, notes } = printing;
  const title = blockTitle({ label }, block, lang);
  if (!notes)
    return { kind: 'data', title, content: contentOf(block, printing), source: sourceLine(block, lang) };
  const apart = block.shape ? block[lang].items.filter(isApart) : [];
  const remarks = apart.map((one) => `${embedWords.notDrawn[lang](one.label)} ${one.text}.`);
  return {
    kind: 'data',
    title,
    noted: { caption: blockCaption(block, lang), number: notes.numberOf(block) },
    content: drawnContent(block, printing),
    source: [...remarks, blockCaveat(block, lang)].filter(Boolean).join(' '),
  };
}

function drawnContent(block: AnswerBlock, printing: Printing): DataContent {
  const { lang, look } = printing;
  const {
    shape,
    [lang]: { items, title },
  } = block;
  const [count = 0, total = 0] = items.map(({ value }) => value ?? 0);
  // Another site's file may give a shape that its values cannot take.
  const isDrawable = shape === 'dots' ? Number.isInteger(total) && total > 0 : !items.every(isApart);
  if (shape && isDrawable) {
    return {
      kind: 'drawing',
      shape,
      items: items.filter((one) => !isApart(one)),
      ...(shape === 'dots' && {
        dots: { ...dotsOf({ count, total }), text: dotsText({ count, total }, lang) },
      }),
      picture: pictureOf(mapImage(block, look, lang), title, printing),
    };
  }
  const content = contentOf(block, printing);
  if (content.kind !== 'profiles') return content;
  return {
    kind: 'ranking',
    items: content.items.map((one, rank) => ({ ...one, figures: items[rank]?.figures ?? [] })),
  };
}

function contentOf(block: AnswerBlock, printing: Printing): DataContent {
  const { lang, look, files } = printing;
  const { items } = block[lang];
  switch (block.kind) {
    case 'figures':
      return { kind: 'figures', items: items.map(({ label, text, note }) => ({ label, value: text, note })) };
    case 'chart':
      return { kind: 'chart', caption: '', bars: items };
    case 'map': {
      const alt = block.isWide ? block[lang].title : embedWords.mapAlt[lang];
      const [svg, picture] = [svgIn(block, lang), pictureOf(mapImage(block, look, lang), alt, printing)];
      return {
        kind: 'map',
        svg: svg ? colouredMap(svg, look.colour) : null,
        picture,
        alt,
        credit: block.credit ?? '',
        places: block.isWide && (svg || picture) ? [] : items,
      };
    }
    case 'champions': {
      const profiles = items.map(({ label, text, note }, rank) => ({
        name: label,
        logo: files.get(block.logos?.[rank]?.sha256 ?? '') ?? null,
        initials: monogramOf(label).letters,
        badge: '',
        detail: text,
        text: note,
        lang,
      }));
      return { kind: 'profiles', items: profiles };
    }
  }
}
