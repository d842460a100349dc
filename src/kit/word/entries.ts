import type { Node } from 'prosemirror-model';
import type { Entry } from '../editor/html-lists.ts';
import { joined } from '../editor/html-table.ts';
import { nodes, paragraphOf, schema } from '../editor/schema.ts';
import type { TextItem } from './reading.ts';

export function withLabel(label: string, content: readonly Node[]): Node[] {
  if (label === '') return [...content];
  return [schema.text(content.length > 0 ? `${label} ` : label), ...content];
}

/** A paragraph for `nestLists`. A label that Totem's lists cannot show, such as « a) », starts its text. */
export function entryOf({ lines, numbered, level }: TextItem): Entry {
  const { depth = 0, label = '' } = numbered ?? {};
  const marker = lines.length > 0 && level === null ? numbered?.marker : undefined;
  const node = paragraphOf(
    withLabel(typeof marker === 'number' ? '' : label, joined(lines, nodes.lineBreak.create())),
  );
  return { node, marker, depth: marker === undefined ? Math.max(0, depth - 1) : depth };
}
