// An answer of syntax 2 in words, for exports, comparisons and sites that read syntax 1.
import type { Lang } from '#kit/base/i18n.ts';
import { formatPartialDate } from '#kit/dates/partial-date.ts';
import { asMarkdown } from '#kit/formats/plain-text.ts';
import { asSyntax1, type Embed } from '#kit/formats/rich-text.ts';
import type { AnswerBlock, RichAnswer, ShownFile } from './rich-answer.rules.ts';

export function pictureName({ id, format }: Omit<ShownFile, 'sha256'>): string {
  return `image-${id}.${format === 'jpeg' ? 'jpg' : format}`;
}

/** Its perimeter, date and source. */
export function perimeterLine(block: AnswerBlock, lang: Lang): string {
  const { remark, source, perimeter } = block[lang];
  const start = remark ? perimeter.charAt(0).toUpperCase() + perimeter.slice(1) : perimeter;
  const day = formatPartialDate(block.day, lang);
  return lang === 'fr'
    ? `${start}, au ${day}. Source\u00a0: ${source}.`
    : `${start}, as of ${day}. Source: ${source}.`;
}

export function sourceLine(block: AnswerBlock, lang: Lang): string {
  return [block[lang].remark, perimeterLine(block, lang)].filter(Boolean).join(' ');
}

/** A caption that was left as proposed follows the reader's language. */
export function blockTitle({ label }: Pick<Embed, 'label'>, block: AnswerBlock, lang: Lang): string {
  const { title, claim = title } = block[lang];
  return ['', block.fr.title, block.en.title].includes(label) ? claim : label;
}

/** The line under a block's title, which says what is counted. It may be blank. */
export function blockCaption(block: AnswerBlock, lang: Lang): string {
  const { title, claim, caption = '' } = block[lang];
  const isNamed = claim !== undefined && block.kind !== 'champions';
  const line = isNamed ? title + (caption && ` (${caption})`) : caption;
  return line.charAt(0).toUpperCase() + line.slice(1);
}

/** What stays beside a block whose source is in a note. It may be blank. */
export function blockCaveat(block: AnswerBlock, lang: Lang): string {
  const { caption, caveat = '', remark } = block[lang];
  // A finding that an earlier release counted has its caption and its caveat in one text.
  return caption === undefined && remark ? remark : caveat;
}

/** What Totem adds is in French, like the rest of a filed version. */
export function plainAnswer({ text, blocks }: Omit<RichAnswer, 'images'>): string {
  const literal = (line: string): string => asMarkdown(line, 'plain');
  return asSyntax1(text, (embed) => {
    const { kind, id, label } = embed;
    if (kind === 'image')
      return literal(`${label || 'Image'} (${id ? pictureName({ id, format: 'jpeg' }) : 'image manquante'})`);
    const block = blocks.find((one) => one.id === id);
    if (!block) return literal(label || id);
    const items = block.fr.items.map(({ label: name, text, note, figures = [] }) => {
      const value = [text, ...figures.map((one) => `${one.label} ${one.value}`)].filter(Boolean).join(' · ');
      return literal(name + (value && `\u00a0: ${value}`) + (note && ` (${note})`));
    });
    return [
      literal(blockTitle(embed, block, 'fr')),
      ...(block.fr.claim ? [literal(block.fr.title)] : []),
      items.map((item) => `- ${item}`).join('\n'),
      ...(block.fr.caveat && !block.fr.remark ? [literal(block.fr.caveat)] : []),
      literal(sourceLine(block, 'fr')),
    ].join('\n\n');
  });
}
