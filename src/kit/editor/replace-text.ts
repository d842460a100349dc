// Takes in a text that changed outside the editor, such as a merge with a colleague's.
import { diffIndices } from 'node-diff3';
import type { Node } from 'prosemirror-model';
import type { EditorState, Transaction } from 'prosemirror-state';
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
): { node: Node; key: string; from: number; to: number }[] {
  let to = start;
  return parent.children.flatMap((node) => {
    to += node.nodeSize;
    const mayBeDropped =
      parent.type === nodes.doc ? node.type.isInGroup('block') : isList(parent) && node === parent.lastChild;
    if (mayBeDropped && node.textContent.trim() === '') return [];
    return { node, key: keyOf(node), from: to - node.nodeSize, to };
  });
}

/** From the end, so that earlier positions hold. */
function replaceChildren(tr: Transaction, start: number, old: Node, fresh: Node): void {
  const [shown, wanted] = [storedChildren(old, start), storedChildren(fresh, 0)];
  const changes = diffIndices(
    shown.map(({ key }) => key),
    wanted.map(({ key }) => key),
  );
  for (const { buffer1, buffer2 } of changes.reverse()) {
    const removed = shown.slice(buffer1[0], buffer1[0] + buffer1[1]);
    const added = wanted.slice(buffer2[0], buffer2[0] + buffer2[1]).map(({ node }) => node);
    if (removed.length !== added.length) {
      const from = removed[0]?.from ?? shown[buffer1[0] - 1]?.to ?? start;
      tr.replaceWith(from, removed.at(-1)?.to ?? from, added);
      continue;
    }
    for (const { node, from, to } of removed.reverse()) {
      const next = added.pop() ?? node;
      if (!node.isLeaf && node.sameMarkup(next)) replaceChildren(tr, from + 1, node, next);
      else tr.replaceWith(from, to, next);
    }
  }
}
