// The editor's document to stored text. A block that was not edited keeps its source.
import type { Node } from 'prosemirror-model';
import { cleanCharacters } from '../formats/clean-characters.ts';
import { cleanPlainText, startsWithBullet } from '../formats/clean-text.ts';
import { literalMark } from '../formats/markdown.ts';
import { literalStarts } from '../formats/plain-text.ts';
import { type RichTable, tableSource } from '../formats/rich-table.ts';
import { type Embed, embedSource, type Syntax, toSyntax2 } from '../formats/rich-text.ts';
import { typedSources } from './read-text.ts';
import { isList, nodes, splitLines } from './schema.ts';
import { writeInline } from './write-inline.ts';

/** The text is written at each keystroke, which changes one paragraph or cell. */
const inlineSources = new WeakMap<Node, string>();

export function inlineSource(node: Node): string {
  const paragraphs = node.isTextblock ? [node] : node.children;
  const source =
    inlineSources.get(node) ??
    writeInline(
      paragraphs.flatMap((one) => splitLines(one.children)),
      !node.isTextblock,
    );
  inlineSources.set(node, source);
  return source;
}

export function writeText(doc: Node, syntax: Syntax): string {
  const sources: string[] = [];
  let previous: Node | undefined;
  for (const block of doc.children) {
    const source = keptSource(block, previous, syntax) ?? blockSource(block, sources.at(-1));
    if (source === '') continue;
    sources.push(syntax === 2 && !block.type.isInGroup('top') ? toSyntax2(source) : source);
    previous = block;
  }
  return sources.join('\n\n');
}

/** Unless it would join the list above, or the server's cleaner would make it read otherwise than the editor shows. */
function keptSource(block: Node, previous: Node | undefined, syntax: Syntax): string | undefined {
  const source = typedSources.get(block);
  if (source === undefined) return undefined;
  if (previous && isList(previous) && (isList(block) || /^\s/.test(source))) return undefined;
  return syntax === 1 || cleanPlainText(source, 2) === source ? source : undefined;
}

function blockSource(block: Node, above = ''): string {
  if (isList(block)) return listSource(block, above);
  if (block.type === nodes.table) return tableSource(richTable(block));
  if (block.type === nodes.embed) {
    const embed = block.attrs as Embed;
    return embedSource({
      ...embed,
      label: cleanCharacters(embed.label).replace(/[^\S\u00a0\u202f]|\u0085/g, ' '),
    });
  }
  const source = inlineSource(block);
  if (block.type === nodes.heading)
    return source && `${'#'.repeat(block.attrs['level'] + 1)} ${source.replace(/#$/, `#${literalMark}`)}`;
  return literalStarts(source).replace(/.+/g, (line) => (startsWithBullet(line) ? literalMark + line : line));
}

/** Two lists of bullets that follow each other stay apart only if their signs differ. */
function listSource(list: Node, above: string): string {
  const bullet = /^ *-(?:\s|$)/.test(above) ? '*' : '-';
  const items = list.children.map(itemSource);
  return items
    .slice(0, items.findLastIndex(Boolean) + 1)
    .map((item, rank) => {
      const marker = list.type === nodes.numbers ? `${list.attrs['order'] + rank}. ` : `${bullet} `;
      return marker + (item || literalMark).replace(/\n(?=.)/g, `\n${' '.repeat(marker.length)}`);
    })
    .join('\n');
}

function itemSource(item: Node): string {
  let [text, above] = ['', ''];
  for (const block of item.children) {
    const source = blockSource(block, above);
    if (source === '') continue;
    // Only a list that starts at 1 may follow a paragraph without a blank line.
    const gap = isList(block) && (block.attrs['order'] ?? 1) === 1 ? '\n' : '\n\n';
    text += (text && gap) + source;
    above = source;
  }
  return text;
}

export function richTable(table: Node): RichTable {
  const rows = table.children.map((row) =>
    row.children.map((cell) => ({
      text: inlineSource(cell),
      colspan: cell.attrs['colspan'],
      rowspan: cell.attrs['rowspan'],
    })),
  );
  return { hasHeader: table.attrs['hasHeader'], rows };
}
