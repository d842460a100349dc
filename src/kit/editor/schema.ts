// What the editor's documents may hold: nothing that the stored Markdown cannot.
import { type Node, type NodeSpec, Schema } from 'prosemirror-model';
import { bulletList, listItem, orderedList } from 'prosemirror-schema-list';
import { tableNodes } from 'prosemirror-tables';
import { type Embed, embedAddress } from '../formats/rich-text.ts';

const tables = tableNodes({ tableGroup: 'top', cellContent: 'paragraph+', cellAttributes: {} });

/** A picture or a data block, as `Embed` has it. `upload` names the file that is being sent, and is not stored. */
const embed: NodeSpec = {
  group: 'top',
  atom: true,
  attrs: {
    kind: { default: 'image' },
    id: { default: '' },
    label: { default: '' },
    width: { default: null },
    isBeside: { default: false },
    upload: { default: 0 },
  },
  toDOM: ({ attrs }) => ['figure', { 'data-embed': embedAddress(attrs as Embed) }, attrs['label']],
};

export const schema = new Schema({
  nodes: {
    doc: { content: '(block | top)+' },
    paragraph: { group: 'block', content: 'inline*', parseDOM: [{ tag: 'p' }], toDOM: () => ['p', 0] },
    heading: {
      group: 'block',
      content: 'text*',
      defining: true,
      attrs: { level: { default: 1 } },
      parseDOM: [1, 2].map((level) => ({ tag: `h${level + 1}`, attrs: { level } })),
      toDOM: ({ attrs }) => [`h${attrs['level'] + 1}`, 0],
    },
    bullets: { ...bulletList, group: 'block', content: 'item+' },
    numbers: { ...orderedList, group: 'block', content: 'item+' },
    item: { ...listItem, content: '(paragraph | heading) block*' },
    ...tables,
    table: {
      ...tables.table,
      attrs: { hasHeader: { default: true } },
      toDOM: ({ attrs }) => [
        'div',
        { class: 'editor-table' },
        ['table', { 'data-header': String(attrs['hasHeader']) }, ['tbody', 0]],
      ],
    },
    embed,
    text: { group: 'inline' },
    lineBreak: {
      group: 'inline',
      inline: true,
      selectable: false,
      linebreakReplacement: true,
      leafText: () => '\n',
      parseDOM: [{ tag: 'br' }],
      toDOM: () => ['br'],
    },
  },
  marks: {
    link: {
      attrs: { href: {} },
      inclusive: false,
      parseDOM: [{ tag: 'a[href]', getAttrs: (link) => ({ href: link.getAttribute('href') }) }],
      toDOM: ({ attrs }) => ['a', { href: attrs['href'], title: attrs['href'], 'data-turbo': 'false' }, 0],
    },
    bold: { parseDOM: [{ tag: 'strong' }, { tag: 'b' }], toDOM: () => ['strong', 0] },
    italic: { parseDOM: [{ tag: 'em' }, { tag: 'i' }], toDOM: () => ['em', 0] },
  },
});

export const { nodes, marks } = schema;

export function isList({ type }: Node): boolean {
  return type === nodes.bullets || type === nodes.numbers;
}

export function listDepth(node: Node): number {
  if (node.isTextblock || node.type === nodes.table) return 0;
  return Number(isList(node)) + node.children.reduce((most, child) => Math.max(most, listDepth(child)), 0);
}

export function paragraphOf(content: readonly Node[] = []): Node {
  return nodes.paragraph.create(null, content);
}

/** The inline nodes between line breaks. */
export function splitLines(content: readonly Node[]): Node[][] {
  const lines: Node[][] = [[]];
  for (const node of content) {
    if (node.isText) lines.at(-1)?.push(node);
    else lines.push([]);
  }
  return lines;
}
