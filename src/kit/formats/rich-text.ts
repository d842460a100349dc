// Syntax 2: Totem's Markdown with tables, pictures and data blocks, each at the top level. The browser uses this file too.
import { inlineTokens, literalMark, type MarkdownToken, markdownTokens } from './markdown.ts';
import { isTableRow, type RichTable, readTable, tableAsList } from './rich-table.ts';

/** 1 is the Markdown of `markdown.ts`. A text that was stored without its syntax is in 1. */
export type Syntax = 1 | 2;

/** `label` is plain text: a picture's description, or a block's caption. A picture with an empty `id` awaits its file. */
export interface Embed {
  readonly kind: 'image' | 'block';
  readonly id: string;
  readonly label: string;
}

export type RichPart = ({ readonly kind: 'text' } | ({ readonly kind: 'table' } & RichTable) | Embed) & {
  readonly source: string;
};

const embedLine = /^!\[(.*)\]\((image|block):([\w-]{0,80})\)[ \t]*$/s;

function kindOf(line: string): 'text' | 'table' | 'embed' {
  if (isTableRow(line)) return 'table';
  return embedLine.test(line) ? 'embed' : 'text';
}

/** A text part holds everything between two other parts, without the blank lines around it. */
export function richParts(text: string): RichPart[] {
  const groups: { kind: ReturnType<typeof kindOf>; lines: string[] }[] = [];
  for (const line of text.split(/\r\n?|\n/)) {
    const kind = kindOf(line);
    const last = groups.at(-1);
    if (last?.kind === kind && kind !== 'embed') last.lines.push(line);
    else groups.push({ kind, lines: [line] });
  }
  return groups.flatMap(({ kind, lines }): RichPart[] => {
    const isWritten = (line: string): boolean => /[^ \t]/.test(line);
    const source = lines.slice(lines.findIndex(isWritten), lines.findLastIndex(isWritten) + 1).join('\n');
    if (kind === 'text') return source === '' ? [] : [{ kind, source }];
    if (kind === 'table') return [{ kind, source, ...readTable(lines) }];
    const [, label = '', type, id = ''] = embedLine.exec(source) ?? [];
    return [{ kind: type === 'image' ? 'image' : 'block', id, label: label.trim(), source }];
  });
}

export function embedSource({ kind, id, label }: Embed): string {
  return `![${label.replace(/[\r\n]+/g, ' ').trim()}](${kind}:${id})`;
}

/** A text of syntax 1, written so that syntax 2 reads it the same. */
export function toSyntax2(text: string): string {
  return text.replace(/[^\r\n]+/g, (line) => (kindOf(line) === 'text' ? line : literalMark + line));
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
