// Merges two people's edits of one text: by line, and by cell in a table. The browser uses this file too.
import { type Piece, pieceOf, piecesOf, rowOf, sourceOf, textOf } from './merge-pieces.ts';
import {
  bothAdditions,
  followMoves,
  isChangedByBoth,
  isSame,
  joinedSlots,
  movedTexts,
  orphans,
  type Slot,
  type Stretch,
  separate,
  slotsOf,
  type Versions,
  withLooseProse,
  without,
} from './merge-slots.ts';
import { isDashRow, rowCells } from './rich-table.ts';
import { embedSource, richParts } from './rich-text.ts';

/** Comparing takes a time that grows with the square of the lines. */
const linesMax = 3000;

/** A passage that both changed, each in their own way. */
export interface Dispute extends Versions<string> {
  /** The line above it, or its table's first row. */
  readonly context: string;
}

/** With `both`, mine comes first. */
export type Choice = 'mine' | 'theirs' | 'both';
type Choose = (dispute: Dispute) => Choice;
/** The merge of a slot. It is put off, since the slot may become a part of a wider dispute. */
type Merge = (choose: Choose, context: string) => Piece[];

function mapVersions<From, To>(
  { base, mine, theirs }: Versions<From>,
  change: (one: From) => To,
): Versions<To> {
  return { base: change(base), mine: change(mine), theirs: change(theirs) };
}

/** Whichever changed, or mine if both did. */
function changedOne<Value>({ base, mine, theirs }: Versions<Value>): Value {
  return mine === base ? theirs : mine;
}

function isDisputed<Value>({ base, mine, theirs }: Versions<Value>): boolean {
  return mine !== base && theirs !== base && mine !== theirs;
}

/** `choose` is asked about each dispute, in the order of the text. */
export function mergeByChoice(texts: Versions<string>, choose: Choose): string {
  const lines = mapVersions(texts, (text) => text.trimEnd().split(/\r\n?|\n/));
  const whole = mapVersions(lines, (all) => all.join('\n'));
  if (!isDisputed(whole)) return whole.mine === whole.base ? texts.theirs : texts.mine;
  const isTooLong = Object.values(lines).some(({ length }) => length > linesMax);
  if (!isTooLong && !Object.values(whole).includes(''))
    return textOf(mergePieces(mapVersions(lines, piecesOf), choose));
  const choice = choose({ ...whole, context: '' });
  return choice === 'both' ? [whole.mine, whole.theirs].filter(Boolean).join('\n\n') : whole[choice];
}

/** `text` has what merges once, and each disputed passage twice. */
export function withBothEdits(texts: Versions<string>): {
  readonly text: string;
  readonly disputes: Dispute[];
} {
  const disputes: Dispute[] = [];
  const text = mergeByChoice(texts, (dispute) => {
    disputes.push(dispute);
    return 'both';
  });
  return { text, disputes };
}

/** Null when both changed the same line or cell, or one renamed a row that the other changed: the writer must then be asked. */
export function mergeTexts(base: string, mine: string, theirs: string): string | null {
  const { text, disputes } = withBothEdits({ base, mine, theirs });
  return disputes.length > 0 ? null : text;
}

function mergePieces(versions: Versions<Piece[]>, choose: Choose): Piece[] {
  const slots = slotsOf(versions);
  const tangled = [...followMoves(slots), ...movedTexts(slots), ...orphans(slots)];
  const merges = slots.map(mergeOf);
  const disputed: Stretch[] = [];
  for (const [rank, merge] of merges.entries())
    if (!merge && rank > (disputed.at(-1)?.[1] ?? -1)) disputed.push(withLooseProse(slots, [rank, rank]));
  for (const [first, last] of separate([...tangled, ...disputed])) {
    merges.fill(null, first, last + 1);
    merges[first] = (ask, context) => settled(joinedSlots(slots.slice(first, last + 1)), ask, context);
  }
  const merged: Piece[] = [];
  for (const merge of merges) {
    const above = merged[0]?.kind === 'row' ? merged[0] : merged.at(-1);
    merged.push(...(merge?.(choose, above ? (sourceOf(above).split('\n', 1)[0] ?? '') : '') ?? []));
  }
  return merged;
}

function settled(slot: Slot, choose: Choose, context: string): Piece[] {
  if (!isChangedByBoth(slot)) return isSame(slot.base, slot.mine) ? slot.theirs : slot.mine;
  const passages = mapVersions(slot, (pieces) =>
    pieces.map((piece, rank) => (rank > 0 ? piece.before || '\n\n' : '') + sourceOf(piece)).join(''),
  );
  const choice = choose({ ...passages, context });
  if (choice !== 'both') return slot[choice];
  return [...slot.mine, ...without(slot.theirs, slot.mine)];
}

/** Null if the writer must choose between the two versions of the whole slot. */
function mergeOf(slot: Slot): Merge | null {
  const [[base], [mine], [theirs]] = [slot.base, slot.mine, slot.theirs];
  if (base && mine && theirs) return mergeOfEdits({ base, mine, theirs });
  if (!isChangedByBoth(slot)) return (choose) => settled(slot, choose, '');
  const added = base ? null : bothAdditions(slot);
  return added && (() => added);
}

function mergeOfEdits(pieces: Versions<Piece>): Merge | null {
  const part = <Name extends keyof Piece>(name: Name): Versions<Piece[Name]> =>
    mapVersions(pieces, (piece) => piece[name]);
  const marked = changedOne(part('marker')) === pieces.mine.marker ? pieces.mine : pieces.theirs;
  const around = { before: changedOne(part('before')), after: changedOne(part('after')) };
  const placed = (piece: Piece): Piece[] => [{ ...piece, ...around }];
  const { kind } = pieces.base;
  if (!isDisputed(part('key'))) {
    const edited = pieces.mine.key === pieces.base.key ? pieces.theirs : pieces.mine;
    const { marker, listStart } = edited.marker && marked.marker ? marked : edited;
    return () => placed({ ...edited, marker, listStart });
  }
  if (kind === 'row') return mergeOfCells(pieces);
  if (kind === 'table') {
    const tables = mapVersions(part('body'), tableOf);
    if (!keepsColumns(tables)) return null;
    return (choose) => placed(pieceOf(mergeTables(tables, choose))).filter(({ body }) => body !== '');
  }
  const source = kind === 'embed' ? mergedEmbed(part('body')) : null;
  return source === null ? null : () => placed(pieceOf(source));
}

/** A picture's file, caption, width and row are changed apart, but a caption is never given to another picture. */
function mergedEmbed(sources: Versions<string>): string | null {
  const { base, mine, theirs } = mapVersions(sources, (source) =>
    richParts(source).find((part) => 'id' in part),
  );
  if (!base || mine?.kind !== base.kind || theirs?.kind !== base.kind) return null;
  const captionsReplaced = (one: typeof base, other: typeof base): boolean =>
    base.id !== '' && one.id !== base.id && other.id === base.id && other.label !== base.label;
  if (captionsReplaced(mine, theirs) || captionsReplaced(theirs, mine)) return null;
  const names = ['id', 'label', 'width', 'isBeside'] as const;
  const values = names.map((name) => ({ name, base: base[name], mine: mine[name], theirs: theirs[name] }));
  if (values.some((one) => isDisputed(one))) return null;
  return embedSource({ ...base, ...Object.fromEntries(values.map((one) => [one.name, changedOne(one)])) });
}

/** One writer renamed the row, so what the other changed in it may be about something else. */
function isRenamedUnderEdit(columns: readonly Versions<string>[]): boolean {
  // The name comes second after a row's number, or after a cell that is joined to the one above.
  const nameRank = /^(\d{1,3}\.?|\^\^)$/.test(columns[0]?.base ?? '') ? 1 : 0;
  const name = columns[nameRank];
  if (!name?.base) return false;
  const hasOwnEdit = (cell: Versions<string>, side: keyof Slot): boolean =>
    cell.mine !== cell.theirs && cell[side] !== cell.base;
  const others = columns.filter((cell) => cell !== name);
  return (
    (hasOwnEdit(name, 'mine') && others.some((cell) => hasOwnEdit(cell, 'theirs'))) ||
    (hasOwnEdit(name, 'theirs') && others.some((cell) => hasOwnEdit(cell, 'mine')))
  );
}

/** The cells that only one of them changed are in both versions of a disputed row, unless it was renamed. */
function mergeOfCells(rows: Versions<Piece>): Merge {
  const cells = mapVersions(rows, ({ body }) => rowCells(body));
  const length = Math.max(...Object.values(cells).map((row) => row.length));
  const columns = Array.from({ length }, (_, x) => mapVersions(cells, (row) => row[x] ?? ''));
  const rowFor = (side: keyof Slot): Piece[] => [
    rowOf(`| ${columns.map((cell) => (isDisputed(cell) ? cell[side] : changedOne(cell))).join(' | ')} |`),
  ];
  const slot = isRenamedUnderEdit(columns)
    ? mapVersions(rows, (row) => [row])
    : { base: rowFor('base'), mine: rowFor('mine'), theirs: rowFor('theirs') };
  return (choose, context) => settled(slot, choose, context);
}

interface Table {
  readonly rows: Piece[];
  /** The line below the header, or nothing. */
  readonly dashes: string;
}

function tableOf(source: string): Table {
  const lines = source.split('\n');
  const [dashes = ''] = lines[1] && isDashRow(lines[1]) ? lines.splice(1, 1) : [];
  return { rows: lines.map(rowOf), dashes };
}

/** Rows cannot be merged once one writer has added, removed or moved a column, or joined cells down. */
function keepsColumns(tables: Versions<Table>): boolean {
  const grids = mapVersions(tables, ({ rows }) => rows.map(({ body }) => rowCells(body)));
  const shapes = mapVersions(grids, (grid) =>
    [
      Math.max(...grid.map(({ length }) => length)),
      grid.flat().filter((cell) => cell === '^^').length,
    ].join(),
  );
  const [names = []] = grids.base;
  const hasMoved = ([first = []]: string[][]): boolean =>
    first.some(
      (name, x) =>
        name !== '' && name !== names[x] && names.includes(name) && first[names.indexOf(name)] !== name,
    );
  return (
    shapes.mine === shapes.base &&
    shapes.theirs === shapes.base &&
    !hasMoved(grids.mine) &&
    !hasMoved(grids.theirs)
  );
}

function mergeTables(tables: Versions<Table>, choose: Choose): string {
  const lines = mergePieces(
    mapVersions(tables, ({ rows }) => rows),
    choose,
  ).map(sourceOf);
  const hasHeader = changedOne(mapVersions(tables, ({ dashes }) => dashes !== ''));
  if (hasHeader && lines.length > 0) lines.splice(1, 0, tables.mine.dashes || tables.theirs.dashes);
  return lines.join('\n');
}
