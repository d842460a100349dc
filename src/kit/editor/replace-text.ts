// Takes in a text that changed outside the editor, such as a merge with a colleague's.
import type { Node } from 'prosemirror-model';
import type { EditorState, Transaction } from 'prosemirror-state';
import { laterRanks } from '../formats/align.ts';
import type { Syntax } from '../formats/rich-text.ts';
import { readText } from './read-text.ts';
import { isList, nodes } from './schema.ts';
import { inlineSource } from './write-text.ts';

/** Replaces only what differs, so that the cursor stays and Undo still undoes the writer's own changes. */
export function replaceText({ doc, tr }: EditorState, text: string, syntax: Syntax): Transaction {
  replaceChildren(tr, 0, doc, readText(text, syntax));
  return tr.setMeta('addToHistory', false);
}

/** The same for two nodes that are stored alike: a space just typed at the end of a line does not count. */
function keyOf(node: Node): string {
  if (node.isInline) return JSON.stringify(node);
  const content = node.isTextblock ? inlineSource(node) : storedChildren(node, 0).map(({ key }) => key);
  return `${node.type.name}${JSON.stringify({ ...node.attrs, upload: 0 })}(${content})`;
}

/** Empty paragraphs and a list's empty last item are not stored, but the cursor may be in one. */
function storedChildren(
  parent: Node,
  start: number,
): { node: Node; kind: string; key: string; from: number; to: number }[] {
  let to = start;
  return parent.children.flatMap((node) => {
    to += node.nodeSize;
    const mayBeDropped =
      parent.type === nodes.doc ? node.type.isInGroup('block') : isList(parent) && node === parent.lastChild;
    if (mayBeDropped && node.textContent.trim() === '') return [];
    return { node, kind: node.type.name, key: keyOf(node), from: to - node.nodeSize, to };
  });
}

/** From the end, so that earlier positions hold. */
function replaceChildren(tr: Transaction, start: number, old: Node, fresh: Node): void {
  const [shown, wanted] = [storedChildren(old, start), storedChildren(fresh, 0)];
  const ranks = laterRanks(shown, wanted);
  // What lies between two kept nodes is replaced in one step: a list or a row cannot be empty meanwhile.
  const replaceBetween = (kept: number, end: number, next: number, wantedEnd: number): void => {
    const removed = shown.slice(kept + 1, end);
    const added = wanted.slice(next + 1, wantedEnd).map(({ node }) => node);
    const from = removed[0]?.from ?? shown[kept]?.to ?? start;
    if (removed.length + added.length > 0) tr.replaceWith(from, removed.at(-1)?.to ?? from, added);
  };
  let [end, wantedEnd] = [shown.length, wanted.length];
  for (const [rank, { node, key, from, to }] of [...shown.entries()].reverse()) {
    const later = ranks[rank] ?? -1;
    const next = wanted[later];
    if (!next) continue;
    replaceBetween(rank, end, later, wantedEnd);
    [end, wantedEnd] = [rank, later];
    if (key === next.key) continue;
    if (!node.isLeaf && node.sameMarkup(next.node)) replaceChildren(tr, from + 1, node, next.node);
    else tr.replaceWith(from, to, next.node);
  }
  replaceBetween(-1, end, -1, wantedEnd);
}
