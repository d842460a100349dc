// The items of the body as top-level blocks, written in the stored syntax.
import type { Node } from 'prosemirror-model';
import { type Entry, nestLists } from '../editor/html-lists.ts';
import { joined } from '../editor/html-table.ts';
import { tableOf } from '../editor/read-text.ts';
import { isList, marks, nodes, schema } from '../editor/schema.ts';
import { writeText } from '../editor/write-text.ts';
import { tableSource } from '../formats/rich-table.ts';
import { embedSource } from '../formats/rich-text.ts';
import { entryOf, withLabel } from './entries.ts';
import type { WordBlock, WordPicture } from './model.ts';
import { isUnreadable } from './pictures.ts';
import { type Item, joinOrigins, type Origin, type TextItem } from './reading.ts';

const sourceOf = (node: Node): string => writeText(nodes.doc.create(null, node), 2);
const textOf = (node: Node): string => node.textBetween(0, node.content.size, '\n');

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
    if (group.kind === 'table')
      return block('table', group, { text: textOf(tableOf(group.table)), source: tableSource(group.table) });
    const { pictures } = group;
    return block('pictures', group, {
      pictures: pictures.filter((picture) => !isUnreadable(picture)),
      source: pictures.filter(isUnreadable).map(withoutFile).join('\n\n'),
      text: pictures
        .map(({ label }) => label)
        .join('\n')
        .trim(),
    });
  });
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
  return block('heading', item, { level: item.level, number, text: heading.textContent, source });
}

function textBlocks(items: readonly TextItem[]): WordBlock[] {
  const itemOf = new Map<Node, TextItem>();
  const entries = items.map((item): Entry => {
    const entry = entryOf(item);
    itemOf.set(entry.node, item);
    return entry;
  });
  const itemsIn = (node: Node): TextItem[] => {
    const item = itemOf.get(node);
    return item ? [item] : node.children.flatMap(itemsIn);
  };
  return nestLists(entries).flatMap((node) => {
    const source = sourceOf(node);
    if (source === '') return [];
    return block(isList(node) ? 'list' : 'paragraph', joinOrigins(itemsIn(node)), {
      text: textOf(node),
      source,
    });
  });
}
