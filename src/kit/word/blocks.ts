// The items of the body as top-level blocks, written in the stored syntax.
import type { Node } from 'prosemirror-model';
import { type Entry, nestLists } from '../editor/html-lists.ts';
import { joined } from '../editor/html-table.ts';
import { tableOf } from '../editor/read-text.ts';
import { marks, nodes, schema } from '../editor/schema.ts';
import { writeText } from '../editor/write-text.ts';
import { tableSource } from '../formats/rich-table.ts';
import { embedSource } from '../formats/rich-text.ts';
import { entryOf, withLabel } from './entries.ts';
import type { WordBlock, WordPicture } from './model.ts';
import { isUnreadable } from './pictures.ts';
import { type Item, joinOrigins, type Origin, type TableItem, type TextItem } from './reading.ts';

/** A larger table holds data, and is no form. */
const formCellsMax = 2_000;

export const sourceOf = (node: Node): string => writeText(nodes.doc.create(null, node), 2);
export const textOf = (node: Node): string => node.textBetween(0, node.content.size, '\n');

export function blocksOf(items: readonly Item[]): WordBlock[] {
  const groups: (Item | TextItem[])[] = [];
  for (const item of items) {
    const last = groups.at(-1);
    if (item.kind !== 'text' || item.level !== null) groups.push(item);
    else if (Array.isArray(last) && last[0]?.tags.join() === item.tags.join()) last.push(item);
    else groups.push([item]);
  }
  return groups.flatMap((group) => {
    if (Array.isArray(group)) return textBlocks(group);
    if (group.kind === 'gap') return [];
    if (group.kind === 'text') return headingBlock(group);
    if (group.kind === 'table') return tableBlock(group);
    const { pictures, isFromTable } = group;
    return block('pictures', group, {
      ...(isFromTable && { isFromTable }),
      pictures: pictures.filter((picture) => !isUnreadable(picture)),
      source: pictures.filter(isUnreadable).map(withoutFile).join('\n\n'),
      text: pictures
        .map(({ label }) => label)
        .join('\n')
        .trim(),
    });
  });
}

function tableBlock(item: TableItem): WordBlock {
  const whole = block('table', item, { text: textOf(tableOf(item.table)), source: tableSource(item.table) });
  if (item.rows.flat().length > formCellsMax) return whole;
  const rows = item.rows.map((cells) =>
    cells.map(({ items, start, end, rowspan }) => ({ blocks: blocksOf(items), start, end, rowspan })),
  );
  return { ...whole, rows };
}

function withoutFile({ label, widthMm }: WordPicture): string {
  return embedSource({ kind: 'image', id: '', label, width: widthMm });
}

function block(kind: WordBlock['kind'], origin: Origin, own: Partial<WordBlock>): WordBlock {
  const { style, bookmarks, tags, notices = [] } = origin;
  const notes = origin.notes.map(sourceOf);
  return {
    kind,
    level: null,
    text: '',
    number: '',
    source: '',
    pictures: [],
    notes,
    style,
    bookmarks,
    tags,
    notices,
    ...own,
  };
}

function headingBlock(item: TextItem): WordBlock {
  const number = item.numbered?.label ?? '';
  const words = joined(item.lines, schema.text(' ')).map((node) =>
    node.mark(marks.bold.removeFromSet(node.marks)),
  );
  const heading = nodes.heading.create(null, withLabel(number, words));
  const source = sourceOf(heading).replace(/^#+ /, '');
  const { level, hasRoomAfter = false } = item;
  return block('heading', item, { level, number, text: heading.textContent, source, hasRoomAfter });
}

function textBlocks(items: readonly TextItem[]): WordBlock[] {
  const paragraphs = new Map(
    items.map((item) => {
      const { node, ...listed } = entryOf(item);
      return [node, { item, listed }];
    }),
  );
  const paragraphsIn = (node: Node): Node[] =>
    paragraphs.has(node) ? [node] : node.children.flatMap(paragraphsIn);
  const blockOf = (node: Node, isInList: boolean): WordBlock[] => {
    const [text, source, own] = [textOf(node), sourceOf(node), paragraphs.get(node)];
    if (source === '') return [];
    if (own) {
      const { item, listed } = own;
      const { numbered, hasRoomAfter = false } = item;
      const number = numbered?.marker === 'bullet' ? '' : (numbered?.label ?? '');
      return [block('paragraph', item, { text, source, number, hasRoomAfter, ...(isInList && { listed }) })];
    }
    const inner = paragraphsIn(node);
    const origin = joinOrigins(inner.flatMap((one) => paragraphs.get(one)?.item ?? []));
    return [block('list', origin, { text, source, items: inner.flatMap((one) => blockOf(one, true)) })];
  };
  const entries = [...paragraphs].map(([node, { listed }]): Entry => ({ node, ...listed }));
  return nestLists(entries).flatMap((node) => blockOf(node, false));
}
