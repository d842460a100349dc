// Makes blocks from pieces of others, for a reader that takes a form's questions out of their paragraphs, lists and tables.
import type { Node } from 'prosemirror-model';
import { nestLists } from '../editor/html-lists.ts';
import { type PastedCell, pastedTable } from '../editor/html-table.ts';
import { readBlocks, tableOf } from '../editor/read-text.ts';
import { isList, paragraphOf } from '../editor/schema.ts';
import { tableSource } from '../formats/rich-table.ts';
import { sourceOf, textOf } from './blocks.ts';
import type { WordBlock, WordCell } from './model.ts';

/** A paragraph is cut once for each of its lines and labels. */
const readNodes = new WeakMap<object, Node | undefined>();

/** A copy, since the editor keeps the source of a block that it has read. */
function paragraphIn(block: WordBlock<unknown>): Node {
  const node = readNodes.get(block) ?? readBlocks(block.source, 2)[0];
  readNodes.set(block, node);
  return paragraphOf(node?.isTextblock ? node.children : []);
}

/** The part of a paragraph or a heading between two offsets of its text, as a paragraph. Nothing if it is blank. */
export function sliced<Picture>(block: WordBlock<Picture>, from: number, to?: number): WordBlock<Picture>[] {
  const part = block.text.slice(from, to);
  const text = part.trim();
  if (text === '') return [];
  if (text === block.text) return [block];
  const { listed, ...whole } = block;
  const paragraph = paragraphIn(block);
  // Writing a text cleans a few of its characters, which moves the others.
  const found = textOf(paragraph).indexOf(text, Math.max(0, from - 2));
  const start = Math.min(found < 0 ? from : found, paragraph.content.size);
  const node = paragraph.cut(start, Math.min(start + text.length, paragraph.content.size));
  const isLast = block.text.slice(to ?? block.text.length).trim() === '';
  return [
    {
      ...whole,
      kind: 'paragraph',
      level: null,
      text,
      source: sourceOf(node),
      notes: block.notes.filter((note) => text.includes(/\(note [^)]*\)/.exec(note)?.[0] ?? '')),
      hasRoomAfter: isLast && Boolean(block.hasRoomAfter),
      ...(from === 0 ? listed && { listed } : { number: '' }),
    },
  ];
}

/** Puts the paragraphs that came from a list back in lists. */
export function withLists<Picture>(blocks: readonly WordBlock<Picture>[]): WordBlock<Picture>[] {
  const own = new Map<Node, WordBlock<Picture>>();
  const entries = blocks.map((block) => {
    const node = block.listed ? paragraphIn(block) : paragraphOf([]);
    own.set(node, block);
    return { node, depth: 0, ...block.listed };
  });
  const blocksIn = (node: Node): WordBlock<Picture>[] => {
    const block = own.get(node);
    return block ? [block] : node.children.flatMap(blocksIn);
  };
  return nestLists(entries).flatMap((node) => {
    const items = blocksIn(node);
    const [first] = items;
    if (!first || !isList(node)) return items;
    const { listed: _, ...whole } = first;
    const notes = items.flatMap((item) => item.notes);
    return { ...whole, kind: 'list', text: textOf(node), source: sourceOf(node), notes, items };
  });
}

/** Some rows of a table as a table of their own, then their pictures. */
export function tableOfRows<Picture>(
  table: WordBlock<Picture>,
  rows: readonly (readonly WordCell<Picture>[])[],
): WordBlock<Picture>[] {
  const cells = rows.flat();
  const edges = [...new Set(cells.flatMap(({ start, end }) => [start, end]))].sort((a, b) => a - b);
  const freeFromRow: number[] = [];
  const rectangle = rows.map((row, y) => {
    let column = 0;
    return row.flatMap(({ blocks, start, end, rowspan }): PastedCell[] => {
      const [left, right] = [edges.indexOf(start), edges.indexOf(end)];
      const gaps = edges.slice(column, left).filter((_, rank) => (freeFromRow[column + rank] ?? 0) <= y);
      for (column = left; column < right; column += 1) freeFromRow[column] = y + rowspan;
      const content = blocks.flatMap(({ kind, source }) =>
        kind === 'pictures' ? [] : readBlocks(source, 2),
      );
      return [
        ...gaps.map(() => ({ blocks: [], colspan: 1, rowspan: 1 })),
        { blocks: content, colspan: right - left, rowspan: Math.min(rowspan, rows.length - y) },
      ];
    });
  });
  const hasHeader = rows.length > 1 && Boolean(rows[0]?.slice(1).every(({ blocks }) => blocks.length > 0));
  const made = pastedTable(rectangle, hasHeader);
  const inner = cells.flatMap(({ blocks }) => blocks);
  const hasLines = inner.some(({ kind }) => kind === 'table' || kind === 'list');
  return [
    {
      ...table,
      rows,
      text: textOf(tableOf(made)),
      source: tableSource(made),
      notes: inner.flatMap(({ kind, notes }) => (kind === 'pictures' ? [] : notes)),
      notices: hasLines ? ['cellLines'] : [],
    },
    ...inner.filter(({ kind }) => kind === 'pictures'),
  ];
}
