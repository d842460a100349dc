// The numbered notes of a dossier's data blocks, for its page and its files.
import type { Lang } from '#kit/base/i18n.ts';
import { formatPartialDate } from '#kit/dates/partial-date.ts';
import { type AnswerBlock, blocksOf, type Illustrated } from './rich-answer.rules.ts';

export interface BlockNotes {
  /** In reading order. The first has the number 1. */
  readonly texts: readonly string[];
  numberOf(block: AnswerBlock): number;
}

export function noteText(block: AnswerBlock, lang: Lang): string {
  const { definition, perimeter, source } = block[lang];
  const [method, day] = [definition.replaceAll('\n', ' '), formatPartialDate(block.day, lang)];
  return lang === 'fr'
    ? `${method} Périmètre\u00a0: ${perimeter}, au ${day}. Source\u00a0: ${source}.`
    : `${method} Area: ${perimeter}, as of ${day}. Source: ${source}.`;
}

/** Blocks that say the same share a note. Undefined for a version filed without a first page, whose blocks print their own source. */
export function blockNotes(content: Illustrated, lang: Lang): BlockNotes | undefined {
  if (!content.overview) return undefined;
  const texts = [...new Set([...content.overview, ...blocksOf(content)].map((one) => noteText(one, lang)))];
  return { texts, numberOf: (block) => texts.indexOf(noteText(block, lang)) + 1 };
}
