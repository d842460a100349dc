// Builds lists from paragraphs that know their level, which is how Word gives them.
import type { Node } from 'prosemirror-model';
import { nodes } from './schema.ts';

/** `next` is for a numbering that is not in digits. */
export type Marker = number | 'next' | 'bullet';

export interface Entry {
  readonly node: Node;
  /** 0 outside lists. */
  readonly depth: number;
  /** Absent from an item's later paragraphs. */
  readonly marker?: Marker | undefined;
}

/** Undefined for a label such as « Axe 1 », which has to stay in the text. */
export function markerOf(label: string): Marker | undefined {
  const number = /^\(?(?:\d+\.)*(\d{1,6})[-.)°/]{0,2}$/.exec(label)?.[1];
  if (number) return Number(number);
  if (/^\(?(?:[a-z]|[ivxl]+)[.)]$/i.test(label)) return 'next';
  return [...label].length <= 1 ? 'bullet' : undefined;
}

export function nestLists(entries: readonly Entry[]): Node[] {
  const blocks: Node[] = [];
  let items: Node[] = [];
  let order: number | null = null;
  const endList = (): void => {
    if (items.length > 0)
      blocks.push((order === null ? nodes.bullets : nodes.numbers).create({ order }, items));
    items = [];
  };
  let end = 0;
  for (const [at, { node, depth, marker }] of entries.entries()) {
    if (at < end) continue;
    if (marker === undefined) {
      endList();
      blocks.push(node);
      continue;
    }
    end = at + 1;
    while (isInItem(entries[end], depth)) end += 1;
    const continues =
      order === null ? marker === 'bullet' : marker === 'next' || marker === order + items.length;
    if (!continues) endList();
    if (items.length === 0) order = marker === 'bullet' ? null : marker === 'next' ? 1 : marker;
    items.push(nodes.item.create(null, [node, ...nestLists(entries.slice(at + 1, end))]));
  }
  endList();
  return blocks;
}

function isInItem(entry: Entry | undefined, depth: number): boolean {
  return (
    entry !== undefined && (entry.depth > depth || (entry.depth === depth && entry.marker === undefined))
  );
}
