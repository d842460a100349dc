// What a screen reader is told after a change in the editor, where the browser tells it nothing.
import type { Node } from 'prosemirror-model';
import { type EditorState, NodeSelection } from 'prosemirror-state';
import { isInTable, selectedRect, TableMap } from 'prosemirror-tables';
import { type InLang, inLang } from '../base/i18n.ts';
import { pageLang } from '../forms/background.island.ts';
import { currentList, hasMark } from './commands.ts';
import { words } from './dom.ts';
import { spokenWords } from './messages.ts';
import { marks, nodes } from './schema.ts';

/** More are counted, and not named. */
const namedMax = 3;

function said(): InLang<typeof spokenWords> {
  return inLang(spokenWords, pageLang());
}

/** Empty when there is nothing to say, as after most keys. */
export function describeChange(before: EditorState, after: EditorState): string {
  const isEdited = before.doc !== after.doc;
  const blocks = isEdited ? blockChanges(before.doc, after.doc) : [];
  const format = blocks.length === 0 ? formatChanges(before, after) : [];
  return [...blocks, ...format, placeChange(before, after, blocks.length > 0)].filter(Boolean).join(' ');
}

/** The name of a table, a picture or a data block. */
export function blockName(block: Node): string {
  if (block.type === nodes.table) {
    const { height, width } = TableMap.get(block);
    return said().table(height, width);
  }
  const { kind, label } = block.attrs;
  return [kind === 'image' ? words().picture : said().data, label].filter(Boolean).join(', ');
}

function blockChanges(before: Node, after: Node): string[] {
  const blocksOf = (doc: Node): Node[] => doc.children.filter(({ type }) => type.isInGroup('top'));
  const [old, fresh] = [blocksOf(before), blocksOf(after)];
  const gone = old.filter((block) => !fresh.includes(block));
  const come = fresh.filter((block) => !old.includes(block));
  const kindsOf = (blocks: Node[]): string => blocks.map(({ attrs }) => attrs['kind'] ?? 'table').join();
  // A block whose cell or caption was edited is another node of the same kind.
  if (kindsOf(gone) === kindsOf(come)) return [];
  const names = (blocks: Node[]): string =>
    blocks.length > namedMax ? said().blocks(blocks.length) : blocks.map(blockName).join(' ; ');
  return [
    ...(gone.length > 0 ? [said().removed(names(gone))] : []),
    ...(come.length > 0 ? [said().inserted(names(come))] : []),
  ];
}

function formatChanges(before: EditorState, after: EditorState): string[] {
  const { from, to } = after.selection;
  const hasStayed = from === before.selection.from && to === before.selection.to;
  const isSameSize = before.doc.content.size === after.doc.content.size;
  const changes = (['bold', 'italic'] as const).flatMap((name) => {
    const isOn = hasMark(after, marks[name]);
    if (!hasStayed || !isSameSize || isOn === hasMark(before, marks[name])) return [];
    return isOn ? said().on(words()[name]) : said().off(words()[name]);
  });
  const kind = before.doc === after.doc ? null : lineKind(after);
  return kind && kind !== lineKind(before) ? [...changes, `${kind}.`] : changes;
}

function lineKind(state: EditorState): string {
  const { parent, depth } = state.selection.$from;
  if (parent.type === nodes.heading)
    return parent.attrs['level'] === 1 ? words().heading : words().subheading;
  const list = currentList(state)?.node;
  if (!list) return said().paragraph;
  return said().level(list.type === nodes.bullets ? words().bullets : words().numbers, Math.floor(depth / 2));
}

interface Place {
  /** The rank of the table or of the selected block in the document. */
  readonly rank: number;
  readonly name: string;
  readonly cell?: { readonly key: string; readonly text: string };
}

function placeOf(state: EditorState): Place | null {
  const { selection } = state;
  const rank = selection.$from.index(0);
  if (selection instanceof NodeSelection) return { rank, name: blockName(selection.node) };
  if (!isInTable(state)) return null;
  const { table, map, top, left, bottom, right } = selectedRect(state);
  const textAt = (row: number): string =>
    table.nodeAt(map.map[row * map.width + left] ?? 0)?.textContent ?? '';
  const header = table.attrs['hasHeader'] && top > 0 ? textAt(0) : '';
  const parts = [said().column(left + 1), header, said().row(top + 1), textAt(top) === '' && said().empty];
  if (bottom === map.height && right === map.width) parts.push(said().lastCell);
  const cell = { key: `${left} ${top}`, text: `${parts.filter(Boolean).join(', ')}.` };
  return { rank, name: blockName(table), cell };
}

function placeChange(before: EditorState, after: EditorState, isNamed: boolean): string {
  const [old, place] = [placeOf(before), placeOf(after)];
  if (!place) return '';
  if (!place.cell)
    return old?.rank === place.rank && !old.cell && !isNamed ? '' : said().selected(place.name);
  if (old?.rank === place.rank && old.name === place.name)
    return old.cell?.key === place.cell.key ? '' : place.cell.text;
  return isNamed ? place.cell.text : `${place.name}. ${place.cell.text}`;
}
