// Puts blocks at the cursor. Tables, pictures and data blocks only stand at the top level.
import { Fragment, type Node, Slice } from 'prosemirror-model';
import { NodeSelection, Selection, type Transaction } from 'prosemirror-state';
import { isList, nodes, paragraphOf } from './schema.ts';

/** Leaves the cursor after them. */
export function insertBlocks(tr: Transaction, blocks: readonly Node[]): Transaction {
  const [first, last] = [blocks[0], blocks.at(-1)];
  if (!first || !last) return tr;
  const { $from, $to } = tr.selection;
  const hasTop = blocks.some(({ type }) => type.isInGroup('top'));
  if (tr.selection instanceof NodeSelection && $to.depth === 0) return insertAt(tr, $to.pos, blocks);
  if (hasTop && $from.depth > 1 && $to.depth > 1) return insertAt(tr, $to.after(1), blocks);
  if (blocks.length === 1 && isList(first) && $from.depth > 1)
    return tr.replaceSelection(Slice.maxOpen(Fragment.from(first)));
  // Some words copied from a heading join the sentence where they are pasted.
  const joinsSentence = blocks.length === 1 && $from.parent.isTextblock && $from.parentOffset > 0;
  const openness = (block: Node): number =>
    Number(block.type === nodes.paragraph || (joinsSentence && block.isTextblock));
  const endsInTop = last.type.isInGroup('top');
  const content = Fragment.from(endsInTop ? [...blocks, paragraphOf()] : blocks);
  return tr.replaceSelection(new Slice(content, openness(first), endsInTop ? 1 : openness(last)));
}

function insertAt(tr: Transaction, at: number, blocks: readonly Node[]): Transaction {
  const needsParagraph = blocks.at(-1)?.type.isInGroup('top');
  const content = Fragment.from(needsParagraph ? [...blocks, paragraphOf()] : blocks);
  tr.insert(at, content);
  return tr.setSelection(Selection.near(tr.doc.resolve(at + content.size), -1));
}

/** Where the top-level blocks that pass the test start. */
export function positionsOf(doc: Node, test: (block: Node) => boolean): number[] {
  const positions: number[] = [];
  doc.forEach((block, at) => {
    if (test(block)) positions.push(at);
  });
  return positions;
}
