// Shows pictures at their width, and side by side. The document stays a flat list, as the stored text is.
import type { Node } from 'prosemirror-model';
import { Plugin } from 'prosemirror-state';
import { Decoration, DecorationSet } from 'prosemirror-view';
import { isArranged, pictureRows, placeRow } from '../formats/picture-rows.ts';
import type { Embed } from '../formats/rich-text.ts';
import { nodes } from './schema.ts';

export function isPicture(node: Node | null | undefined): boolean {
  return node?.type === nodes.embed && node.attrs['kind'] === 'image';
}

/** Where the picture before this position ends. Null if something else comes between them than empty paragraphs, which are not stored. */
export function previousPictureEnd(doc: Node, at: number): number | null {
  const before = doc.resolve(at).nodeBefore;
  if (before?.isTextblock && before.textContent.trim() === '')
    return previousPictureEnd(doc, at - before.nodeSize);
  return isPicture(before) ? at : null;
}

/** Tells a picture's view whether it can join a row. */
export function followsPicture(decorations: readonly Decoration[]): boolean {
  return decorations.some(({ spec }) => spec.followsPicture);
}

function decorationsOf(doc: Node): Decoration[] {
  const blocks: ((Embed & { at: number }) | null)[] = [];
  doc.forEach((node, at) => {
    blocks.push(isPicture(node) ? { ...(node.attrs as Embed), at } : null);
  });
  return pictureRows(blocks, (block) => block).flatMap((items) => {
    const row = items.filter((item) => item !== null);
    return placeRow(row).map(({ picture: { at }, cell, width }) => {
      const look = {
        class: row.length > 1 ? 'editor-sized editor-in-row' : 'editor-sized',
        style: `--cell: ${cell}; --width: ${width}`,
      };
      const spec = { followsPicture: previousPictureEnd(doc, at) !== null };
      return Decoration.node(at, at + 1, isArranged(row) ? look : {}, spec);
    });
  });
}

export const pictureRowsPlugin = new Plugin({
  props: { decorations: ({ doc }) => DecorationSet.create(doc, decorationsOf(doc)) },
});
