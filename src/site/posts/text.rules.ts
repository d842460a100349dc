import { firstParagraph } from '#kit/formats/markdown.ts';
import { asMarkdown } from '#kit/formats/plain-text.ts';

/** The beginning of a post, for search results and link previews. */
export function summaryOf(text: string): string {
  return shortened(firstParagraph(text), 200);
}

/** A text on one line, cut after a whole word where it is longer than `lengthMax`. */
export function shortened(text: string, lengthMax: number): string {
  const line = text.replace(/[\p{Cc} ]+/gu, ' ').trim();
  if (line.length <= lengthMax) return line;
  return `${line
    .slice(0, lengthMax)
    .replace(/ \S{0,30}$/, '')
    .toWellFormed()}…`;
}

/** Markdown that shows this text as it is, on one line. */
export function literal(text: string): string {
  return asMarkdown(text.replace(/\s+/g, ' '), 'plain');
}
