// Stored text to the editor's document, through the parser that pages and files use.
import { Mark, type Node } from 'prosemirror-model';
import { highestHeading, inlineTokens, type MarkdownToken, markdownTokens } from '../formats/markdown.ts';
import { withoutLiteralMarks } from '../formats/plain-text.ts';
import type { RichTable } from '../formats/rich-table.ts';
import { type RichPart, richParts, type Syntax } from '../formats/rich-text.ts';
import { marks, nodes, paragraphOf, schema, splitLines } from './schema.ts';

/** How each top-level block was typed. An edited block is another node, and has no entry. */
export const typedSources = new WeakMap<Node, string>();

export function readText(text: string, syntax: Syntax): Node {
  const blocks = readBlocks(text, syntax);
  return nodes.doc.create(null, needsLastParagraph(blocks.at(-1)) ? [...blocks, paragraphOf()] : blocks);
}

/** The cursor could not go below a final table or picture. */
export function needsLastParagraph(last: Node | null | undefined): boolean {
  return !last || last.type.isInGroup('top');
}

export function readBlocks(text: string, syntax: Syntax): Node[] {
  const parts: RichPart[] = syntax === 2 ? richParts(text) : [{ kind: 'text', source: text }];
  const tokens = parts.map((part) => (part.kind === 'text' ? markdownTokens(part.source) : []));
  const highest = highestHeading(tokens.flat());
  return parts.flatMap((part, rank) => {
    if (part.kind === 'text') return textBlocks(part.source, tokens[rank] ?? [], highest);
    const node = part.kind === 'table' ? tableOf(part) : nodes.embed.create(part);
    typedSources.set(node, part.source);
    return node;
  });
}

function textBlocks(source: string, tokens: readonly MarkdownToken[], highest = ''): Node[] {
  const lines = source.split(/\r\n?|\n/);
  const blocks: Node[] = [];
  const open: { token: MarkdownToken; content: Node[] }[] = [];
  let hasHeading = false;
  for (const token of tokens) {
    hasHeading ||= token.type === 'heading_open';
    if (token.nesting === 1) open.push({ token, content: [] });
    const current = open.at(-1);
    if (current && token.type === 'inline') current.content = readInline(token);
    if (!current || token.nesting !== -1) continue;
    open.pop();
    const node = blockOf(current.token, current.content, highest);
    (open.at(-1)?.content ?? blocks).push(node);
    if (open.length > 0) continue;
    // A heading's level depends on the other headings, so they are all written the editor's way.
    const typed = lines.slice(...(current.token.map ?? [])).join('\n');
    if (!hasHeading) typedSources.set(node, typed.trimEnd());
    hasHeading = false;
  }
  return blocks;
}

function blockOf(token: MarkdownToken, content: Node[], highest: string): Node {
  switch (token.tag) {
    case 'p':
      return paragraphOf(content);
    case 'ul':
      return nodes.bullets.create(null, content);
    case 'ol':
      return nodes.numbers.create({ order: Number(token.attrGet('start') ?? 1) }, content);
    case 'li':
      return nodes.item.create(null, content[0]?.isTextblock ? content : [paragraphOf(), ...content]);
    default:
      return nodes.heading.create({ level: token.tag === highest ? 1 : 2 }, content);
  }
}

export function readInline(inline: MarkdownToken | undefined): Node[] {
  const tokens = inline?.children ?? [];
  const open: (Mark | null)[] = [];
  return tokens.flatMap((token, rank) => {
    if (token.nesting === 1) open.push(markOf(token, tokens[rank + 1]?.content));
    if (token.nesting === -1) open.pop();
    if (token.tag === 'br') return nodes.lineBreak.create();
    const text = withoutLiteralMarks(token.content);
    if (text === '') return [];
    return schema.text(
      text,
      open.reduce((set, mark) => mark?.addToSet(set) ?? set, Mark.none),
    );
  });
}

/** A bare address stays text, so that correcting it also corrects where it leads. */
function markOf(token: MarkdownToken, text: string | undefined): Mark | null {
  if (token.tag !== 'a') return (token.tag === 'em' ? marks.italic : marks.bold).create();
  const href = token.attrGet('href');
  return token.markup === 'linkify' && href === text ? null : marks.link.create({ href });
}

export function tableOf({ hasHeader, rows }: RichTable): Node {
  const built = rows.map((cells, y) => {
    const type = hasHeader && y === 0 ? nodes.table_header : nodes.table_cell;
    const content = cells.map(({ text, colspan, rowspan }) =>
      type.create({ colspan, rowspan }, splitLines(readInline(inlineTokens(text)[0])).map(paragraphOf)),
    );
    return nodes.table_row.create(null, content);
  });
  return nodes.table.create({ hasHeader }, built);
}
