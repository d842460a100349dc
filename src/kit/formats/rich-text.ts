// Syntax 2: Totem's Markdown with tables, pictures and data blocks, each at the top level. The browser uses this file too.
import { inlineTokens, literalMark, type MarkdownToken, markdownTokens } from './markdown.ts';
import { isTableRow, type RichTable, readTable, tableAsList } from './rich-table.ts';

/** 1 is the Markdown of `markdown.ts`. A text that was stored without its syntax is in 1. */
export type Syntax = 1 | 2;

/** In millimetres on paper. The widest picture is as wide as the text. */
export const pictureWidths = { min: 5, max: 170 } as const;

export interface PictureLayout {
  /** In millimetres on paper. Without it, the size follows the file's. */
  readonly width?: number | null;
  /** Whether it shares the row of the picture just before it. */
  readonly isBeside?: boolean;
}

/** `label` is plain text: a picture's description, or a block's caption. A picture with an empty `id` awaits its file. */
export interface Embed extends PictureLayout {
  readonly kind: 'image' | 'block';
  readonly id: string;
  readonly label: string;
}

export type RichPart = ({ readonly kind: 'text' } | ({ readonly kind: 'table' } & RichTable) | Embed) & {
  readonly source: string;
};

const embedLine = /^!\[(.*)\]\((image|block):([\w-]{0,80})\)[ \t]*$/s;

/** The layout ends the id, as in `3f2a--30mm--beside`, so that no line that release 0.8 stored as text becomes a picture. */
const pictureAddress = /^(.*?)(?:--(\d{1,4})mm)?(--beside)?$/;

export function lineKind(line: string): 'text' | 'table' | 'embed' {
  if (isTableRow(line)) return 'table';
  return embedLine.test(line) ? 'embed' : 'text';
}

/** A text part holds everything between two other parts, without the blank lines around it. */
export function richParts(text: string): RichPart[] {
  const groups: { kind: ReturnType<typeof lineKind>; lines: string[] }[] = [];
  for (const line of text.split(/\r\n?|\n/)) {
    const kind = lineKind(line);
    const last = groups.at(-1);
    if (last?.kind === kind && kind !== 'embed') last.lines.push(line);
    else groups.push({ kind, lines: [line] });
  }
  return groups.flatMap(({ kind, lines }): RichPart[] => {
    const isWritten = (line: string): boolean => /[^ \t]/.test(line);
    const source = lines.slice(lines.findIndex(isWritten), lines.findLastIndex(isWritten) + 1).join('\n');
    if (kind === 'text') return source === '' ? [] : [{ kind, source }];
    if (kind === 'table') return [{ kind, source, ...readTable(lines) }];
    const [, label = '', type, address = ''] = embedLine.exec(source) ?? [];
    if (type === 'block') return [{ kind: 'block', id: address, label: label.trim(), source }];
    return [{ kind: 'image', ...readPictureAddress(address), label: label.trim(), source }];
  });
}

/** The nearest width that a picture can have. Null for what is no length. */
export function pictureWidth(millimetres: number | null | undefined): number | null {
  if (!millimetres || millimetres < 0) return null;
  return Math.min(pictureWidths.max, Math.max(pictureWidths.min, Math.round(millimetres)));
}

/** What follows `image:`. */
export function readPictureAddress(address: string): { readonly id: string } & PictureLayout {
  const [, id = '', digits, beside] = pictureAddress.exec(address) ?? [];
  const width = pictureWidth(Number(digits));
  return { id, ...(width && { width }), ...(beside && { isBeside: true }) };
}

export function embedAddress({ kind, id, width, isBeside }: Omit<Embed, 'label'>): string {
  if (kind === 'block') return `block:${id}`;
  const millimetres = pictureWidth(width);
  return `image:${id}${millimetres ? `--${millimetres}mm` : ''}${isBeside ? '--beside' : ''}`;
}

export function embedSource(embed: Embed): string {
  return `![${embed.label.replace(/[\r\n]+/g, ' ').trim()}](${embedAddress(embed)})`;
}

/** Gives each picture, by its rank among the pictures, another layout. Every other character stays. */
export function withPictureLayouts(
  text: string,
  layoutOf: (rank: number) => PictureLayout | undefined,
): string {
  let rank = -1;
  return text.replace(/[^\r\n]+/g, (line) => {
    const [, , type, address = ''] = embedLine.exec(line) ?? [];
    if (type !== 'image') return line;
    rank += 1;
    const changed = embedAddress({ kind: 'image', id: readPictureAddress(address).id, ...layoutOf(rank) });
    return line.replace(/image:[\w-]*(?=\)[ \t]*$)/, changed);
  });
}

/** A text of syntax 1, written so that syntax 2 reads it the same. */
export function toSyntax2(text: string): string {
  return text.replace(/[^\r\n]+/g, (line) => (lineKind(line) === 'text' ? line : literalMark + line));
}

/** For a reader of syntax 1: a table becomes a list, and `describe` writes the Markdown of a picture or a block. */
export function asSyntax1(text: string, describe: (embed: Embed) => string): string {
  return richParts(text)
    .map((part) => {
      if (part.kind === 'text') return part.source;
      return part.kind === 'table' ? tableAsList(part) : describe(part);
    })
    .join('\n\n');
}

/** The characters that a reader sees, spaces included. Marks, addresses of links and line breaks do not count. */
export function visibleLength(text: string, syntax: Syntax = 1): number {
  if (syntax === 1) return lengthOf(markdownTokens(text));
  const lengths = richParts(text).flatMap((part) => {
    if (part.kind === 'text') return visibleLength(part.source);
    if (part.kind !== 'table') return [...part.label].length;
    return part.rows.flat().map((cell) => (cell.text === '' ? 0 : lengthOf(inlineTokens(cell.text))));
  });
  return lengths.reduce((sum, length) => sum + length, 0);
}

function lengthOf(tokens: readonly MarkdownToken[]): number {
  return tokens
    .flatMap(({ children }) => children ?? [])
    .reduce((sum, { content }) => sum + [...content.replaceAll(literalMark, '')].length, 0);
}
