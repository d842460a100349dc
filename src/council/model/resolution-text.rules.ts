import type { PdfBlock } from '#kit/pdf/pdf-document.ts';

export const textParts = ['report', 'visas', 'recitals', 'articles'] as const;

/** The text of a deliberation, as typed, in Markdown. It is in French: only that text has legal effect. */
export type DeliberationText = Readonly<Record<(typeof textParts)[number], string>>;

export interface SavedText extends DeliberationText {
  readonly version: number;
  readonly at: Date;
}

const listItem = /^\s*([-*+]|\d+[.)])\s/;

/** One paragraph for each line, which starts with « Vu » or « Considérant » unless it has its own opening word. */
export function openedWith(word: 'Vu' | 'Considérant', text: string): string {
  return text
    .split('\n')
    .filter((line) => line.trim() !== '')
    .map((line) => {
      if (listItem.test(line)) return line;
      const rest = line.trim().replace(new RegExp(`^${word}\\s+`, 'i'), '');
      if (/^\W*(Vu|Considérant|Attendu|Entendu|Ouï|Sur|Après)[\s*,]/.test(rest)) return rest;
      return `**${word}** ${rest.replace(/^(Le|La|Les|Que)(?= )|^(L|Qu)(?=['’])/, (start) => start.toLowerCase())}`;
    })
    .join('\n\n');
}

/** Numbers the paragraphs as articles; a list belongs to the article above it. A text with its own numbers keeps them. */
export function numberedArticles(text: string): string {
  if (/^[#* ]*Article\s+(\d|premier|unique)/im.test(text))
    return text.replace(/^Article\s+(\d+(er)?|premier|unique)\b( ?[:.])?/gim, '**$&**');
  let rank = 0;
  return text
    .split(/\n\s*\n/)
    .map((paragraph) => {
      if (paragraph === '' || /^[\s#]/.test(paragraph) || listItem.test(paragraph)) return paragraph;
      rank += 1;
      return `**Article ${rank}.** ${paragraph}`;
    })
    .join('\n\n');
}

/** The visas, then the recitals, in Markdown. */
export function groundsOf({ visas, recitals }: DeliberationText): string {
  return [openedWith('Vu', visas), openedWith('Considérant', recitals)].filter(Boolean).join('\n\n');
}

/** No block for an empty text. */
export function markdownBlocks(text: string | null | undefined, under?: 2): PdfBlock[] {
  return text ? [{ kind: 'markdown', text, ...(under && { under }) }] : [];
}

/** What is put to the vote, in Markdown. The report is left out, since a closed session keeps it private. */
export function proposedText(text: DeliberationText): string {
  return [groundsOf(text), numberedArticles(text.articles)].filter(Boolean).join('\n\n');
}
