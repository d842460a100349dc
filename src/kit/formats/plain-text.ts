// Converts a text that was typed before its field took Markdown into Markdown that reads the same.
import { isLinkAddress, isWebAddress, literalMark, markdownTokens } from './markdown.ts';

/** What was understood besides paragraphs: `[text](address)`, and lines that start with `- ` or `1. `. */
export type PlainSyntax = 'plain' | 'links' | 'links_and_lists';

interface Span {
  readonly text: string;
  readonly address?: string;
  /** A web address that stands for itself. */
  readonly isBare?: true;
}

/** The text as Markdown. Without a syntax it is Markdown already. With `plain`, only literal marks are added. */
export function asMarkdown(text: string, syntax: PlainSyntax | undefined): string {
  if (syntax === undefined) return text;
  return text.replace(/[^\r\n]+(?:\r?\n[^\r\n]*\S[^\r\n]*)*/g, (paragraph) => {
    if (syntax !== 'links_and_lists') return literalLines(paragraph, syntax);
    let wasItem: boolean | null = null;
    return paragraph.replace(/[^\r\n]+/g, (line) => {
      const marker = /^(-|\d{1,2}\.) /.exec(line)?.[0] ?? '';
      // Markdown would join a list and the line next to it.
      const gap = wasItem === (marker === '') ? '\n' : '';
      wasItem = marker !== '';
      return gap + marker + literalLines(line.slice(marker.length), syntax, line !== paragraph);
    });
  });
}

/** The text as it was typed, for where it is not rendered. */
export function withoutLiteralMarks(text: string): string {
  return text.replaceAll(literalMark, '');
}

/** Changes the lines no more than they need. `isPart`: they have neighbours that their signs could pair with. */
function literalLines(lines: string, syntax: PlainSyntax, isPart = false): string {
  const spans = spansOf(lines, syntax);
  const written = (write: (span: Span) => string): string => literalStarts(spans.map(write).join(''));
  const candidates = [
    ...(isPart ? [] : [literalStarts(lines)]),
    written((span) => (span.isBare ? span.text : spanMarkdown(span))),
  ];
  return (
    candidates.find((one) => readsAs(one, spans)) ??
    written((span) => (syntax === 'plain' ? literalSigns(span.text) : spanMarkdown(span)))
  );
}

function spansOf(text: string, syntax: PlainSyntax): Span[] {
  if (syntax === 'plain') return withBareLinks(text);
  const parts = text.split(/\[([^[\]\n]+)\]\(((?:[^\s()]|\([^\s()]*\))+)\)/);
  return parts.flatMap((part, at): Span[] => {
    if (at % 3 === 0) return withBareLinks(part);
    if (at % 3 === 2) return [];
    const address = parts[at + 1] ?? '';
    return [isLinkAddress(address) ? { text: part, address } : { text: `[${part}](${address})` }];
  });
}

function withBareLinks(text: string): Span[] {
  // The punctuation that follows an address belongs to the sentence.
  const parts = text.split(/(https?:\/\/[^\s<>"«»]*[^\s<>"«».,;:!?)\]’'…])/);
  return parts.map((part, at) =>
    at % 2 === 1 && isWebAddress(part) ? { text: part, address: part, isBare: true } : { text: part },
  );
}

function spanMarkdown({ text, address }: Span): string {
  if (address === undefined) return literalSigns(text);
  return `[${literalSigns(text)}](${address.replace(/[\\()<>]|&(?=#?\w+;)/g, '\\$&')})`;
}

function literalSigns(text: string): string {
  return text.replace(/[*_[\]]|(?:https?|ftp|mailto):/gi, `$&${literalMark}`);
}

/** Keeps each line's indent, and keeps it from starting a heading or a list. */
export function literalStarts(lines: string): string {
  return lines
    .replace(/^(?:#{1,6}|[-+*]|\d{1,9}[.)])(?=[ \t]|$)/gm, `$&${literalMark}`)
    .replace(/^(?=[ \t]+\S)/gm, literalMark);
}

/** Whether this Markdown shows exactly these texts, and links each address. */
function readsAs(markdown: string, spans: readonly Span[]): boolean {
  const tokens = markdownTokens(markdown).flatMap(({ children }) => children ?? []);
  const shown = tokens.map(({ type, content }) => (type === 'text' ? content : '')).join('');
  const links = tokens
    .filter(({ type }) => type === 'link_open')
    .map((token) => String(token.attrGet('href')));
  const signs = (text: string): string => withoutLiteralMarks(text).replace(/\s/g, '');
  return (
    signs(shown) === signs(spans.map(({ text }) => text).join('')) &&
    spans.every(({ address }) => !address || links.includes(address))
  );
}
