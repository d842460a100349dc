import { firstParagraph } from '#kit/formats/markdown.ts';
import { asMarkdown } from '#kit/formats/plain-text.ts';
import { asSyntax1, richParts } from '#kit/formats/rich-text.ts';

/** The team's list. Any shorter path could be a post's. */
export const postListPath = '/actualites/gestion/liste';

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

/** Without either, a text of syntax 2 reads the same in syntax 1. */
export function hasTableOrPicture(text: string): boolean {
  return richParts(text).some(({ kind }) => kind !== 'text');
}

/** For a feed or the API: a text of syntax 2 in syntax 1, with each picture as a link. */
export function withPicturesLinked(text: string, picturesUrl: string, name: string): string {
  return asSyntax1(text, ({ id, label }) => (id ? `[${literal(label || name)}](${picturesUrl}/${id})` : ''));
}
