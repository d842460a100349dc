// Shows pictures at their width, and side by side. The document stays a flat list, as the stored text is.
import type { Node } from 'prosemirror-model';
import { Plugin, type PluginView } from 'prosemirror-state';
import { Decoration, DecorationSet, type EditorView } from 'prosemirror-view';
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

/** The room for a picture's tools closes when the focus leaves. During a click, that would move the button away from the pointer. */
function keepRoomDuringClicks(view: EditorView): PluginView {
  const listening = new AbortController();
  const options = { capture: true, signal: listening.signal };
  const keep = (): void => {
    for (const picture of view.dom.querySelectorAll<HTMLElement>('.editor-in-row'))
      picture.style.marginBlockEnd = getComputedStyle(picture).marginBlockEnd;
  };
  const release = (): void => {
    for (const picture of view.dom.querySelectorAll<HTMLElement>('.editor-embed'))
      picture.style.marginBlockEnd = '';
  };
  addEventListener('mousedown', keep, options);
  // A drag or an open list ends without `mouseup`.
  for (const name of ['mouseup', 'dragend', 'keydown']) addEventListener(name, release, options);
  return { destroy: () => listening.abort() };
}

export const pictureRowsPlugin = new Plugin({
  view: keepRoomDuringClicks,
  props: { decorations: ({ doc }) => DecorationSet.create(doc, decorationsOf(doc)) },
});
