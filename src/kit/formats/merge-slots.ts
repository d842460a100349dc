// Lays two edits of a sequence of pieces side by side, and finds the stretches that cannot simply be added up.
import { laterRanks, wordsOf } from './align.ts';
import type { Piece } from './merge-pieces.ts';
import { rowCells } from './rich-table.ts';

export interface Versions<Value> {
  readonly base: Value;
  readonly mine: Value;
  readonly theirs: Value;
}

/** One piece of the base, or the place between two, with what each writer has there. */
export interface Slot {
  readonly base: Piece[];
  mine: Piece[];
  theirs: Piece[];
}

export const sides = ['mine', 'theirs'] as const;

export function isSame(a: readonly Piece[], b: readonly Piece[]): boolean {
  return a.length === b.length && a.every((piece, rank) => piece.key === b[rank]?.key);
}

export function isChangedByBoth({ base, mine, theirs }: Slot): boolean {
  return !isSame(base, mine) && !isSame(base, theirs) && !isSame(mine, theirs);
}

/** The odd slots hold the base's pieces. */
export function slotsOf(versions: Versions<readonly Piece[]>): Slot[] {
  const empty = (base: Piece[] = []): Slot => ({ base, mine: [], theirs: [] });
  const slots = [empty(), ...versions.base.flatMap((piece) => [empty([piece]), empty()])];
  for (const side of sides) {
    const ranks = laterRanks(versions.base, versions[side]);
    const origins = new Map(ranks.map((rank, origin) => [rank, origin]));
    let gap = 0;
    for (const [rank, piece] of versions[side].entries()) {
      const origin = origins.get(rank);
      slots[origin === undefined ? gap : 2 * origin + 1]?.[side].push(piece);
      if (origin !== undefined) gap = 2 * origin + 2;
    }
  }
  return slots;
}

export function joinedSlots(slots: readonly Slot[]): Slot {
  return {
    base: slots.flatMap(({ base }) => base),
    mine: slots.flatMap(({ mine }) => mine),
    theirs: slots.flatMap(({ theirs }) => theirs),
  };
}

/** The ranks of its first and last slots. */
export type Stretch = [first: number, last: number];

function ranksByKey(slots: readonly Slot[], side: keyof Slot): Map<string, number[]> {
  const ranks = new Map<string, number[]>();
  for (const [rank, slot] of slots.entries())
    for (const { key } of slot[side]) ranks.set(key, [...(ranks.get(key) ?? []), rank]);
  return ranks;
}

/**
 * Takes one writer's edit of a piece to where the other moved it. Gives the stretches that would still
 * have a piece twice, or bring a deleted one back.
 */
export function followMoves(slots: readonly Slot[]): Stretch[] {
  const places = {
    base: ranksByKey(slots, 'base'),
    mine: ranksByKey(slots, 'mine'),
    theirs: ranksByKey(slots, 'theirs'),
  };
  const stretches: Stretch[] = [];
  for (const [side, other] of [sides, ['theirs', 'mine'] as const])
    for (const [key, [to = 0, ...copies]] of places[side]) {
      const [from, ...others] =
        places.base.get(key) ??
        (places[other].has(key) && isRowWithText(slots[to], side) ? places[other].get(key) : []) ??
        [];
      const [origin, target] = [slots[from ?? to], slots[to]];
      if (from === undefined || from === to || copies.length + others.length > 0 || !origin || !target)
        continue;
      const isThereToo = places[other].get(key)?.includes(to);
      if (isThereToo || (places.base.has(key) && isSame(origin.base, origin[other]))) continue;
      const [edited] = origin[other];
      if (!edited || places[other].has(key) || origin[side].length > 0) {
        stretches.push([Math.min(from, to), Math.max(from, to)]);
        continue;
      }
      target[side] = target[side].map((piece) =>
        piece.key === key ? { ...edited, before: piece.before, after: piece.after } : piece,
      );
      origin[other] = origin.base;
    }
  return stretches;
}

function isRowWithText(slot: Slot | undefined, side: keyof Slot): boolean {
  return slot?.[side].some((piece) => piece.kind === 'row' && nameOf(piece) !== '') ?? false;
}

/** With this share of the words that a piece lost, another piece is taken to hold its text. */
const movedShare = 0.6;
/** Each changed piece is compared with each other one. A text with more of them was written again. */
const changedMax = 200;

function wordsBeyond(pieces: readonly Piece[], others: readonly Piece[]): Set<string> {
  const known = new Set(others.flatMap((piece) => [...wordsOf(piece)]));
  return new Set(pieces.flatMap((piece) => [...wordsOf(piece)]).filter((word) => !known.has(word)));
}

/**
 * From a piece that both changed to where one of them put its text, by joining, splitting, moving or making a list of it.
 * A choice about the piece alone would keep that text twice.
 */
export function movedTexts(slots: readonly Slot[]): Stretch[] {
  return sides.flatMap((side) => {
    const changed = slots.flatMap((slot, rank) =>
      isSame(slot.base, slot[side]) || isSame(slot.mine, slot.theirs)
        ? []
        : { rank, pieces: slot[side], gained: wordsBeyond(slot[side], slot.base) },
    );
    if (changed.length > changedMax) return [];
    return slots.flatMap((slot, from): Stretch[] => {
      const { base, mine, theirs } = slot;
      const kept = slot[side];
      const kind = base[0]?.kind;
      if (!kind || isSame(base, mine) || isSame(base, theirs)) return [];
      const lost = [...wordsBeyond(base, kept)];
      const mayBeOtherHalf = (rank: number, pieces: readonly Piece[]): boolean =>
        (kind === 'item' || kind === 'table') &&
        Math.abs(rank - from) === 1 &&
        pieces.some((piece) => piece.kind === kind);
      const [target] = changed
        .filter(({ rank, pieces }) => kept.length === 0 || mayBeOtherHalf(rank, pieces))
        .filter(({ gained }) => lost.filter((word) => gained.has(word)).length > movedShare * lost.length)
        .sort((a, b) => Math.abs(a.rank - from) - Math.abs(b.rank - from));
      return target ? [[Math.min(from, target.rank), Math.max(from, target.rank)]] : [];
    });
  });
}

/** What one writer added under a list item that the other deleted. */
export function orphans(slots: readonly Slot[]): Stretch[] {
  return slots.flatMap((slot, rank): Stretch[] =>
    sides.flatMap((side): Stretch[] => {
      const depth = slot[side][0]?.indent.length ?? 0;
      if (slot.base.length > 0 || depth === 0) return [];
      const parent = slots.findLastIndex(
        (one, at) => at < rank && one[side].some(({ indent }) => indent.length < depth),
      );
      const { base = [], mine = [], theirs = [] } = slots[parent] ?? {};
      return base.length > 0 && mine.length !== theirs.length ? [[parent, rank]] : [];
    }),
  );
}

/** A row's first cell, or an item's text. */
function nameOf({ kind, body }: Piece): string {
  return kind === 'row' ? (rowCells(body)[0] ?? '') : body.trim();
}

export function without(pieces: readonly Piece[], others: readonly Piece[]): Piece[] {
  const keys = new Set(others.map(({ key }) => key));
  return pieces.filter(({ key }) => !keys.has(key));
}

/** What both added at one place, each piece once. Null if they may be two versions of the same thing. */
export function bothAdditions({ mine, theirs }: Slot): Piece[] | null {
  const [own, other] = [without(mine, theirs), without(theirs, mine)];
  const hasProse = (pieces: readonly Piece[]): boolean =>
    pieces.some(({ kind }) => kind === 'prose' || kind === 'table');
  if (own.length === 0 || other.length === 0) return own.length === 0 ? theirs : mine;
  if (hasProse(own) && hasProse(other)) return null;
  const [ownNames, otherNames] = [own.map(nameOf).filter(Boolean), other.map(nameOf).filter(Boolean)];
  if (ownNames.some((a) => otherNames.some((b) => a.startsWith(b) || b.startsWith(a)))) return null;
  return comesFirst(own, theirs) ? [...own, ...theirs] : [...theirs, ...own];
}

/** What continues the list above comes first, the deepest before the others, and what opens the list below comes last. */
function comesFirst(a: readonly Piece[], b: readonly Piece[]): boolean {
  const depth = ([first]: readonly Piece[]): number => first?.indent.length ?? 0;
  const pull = (pieces: readonly Piece[]): number =>
    Number(pieces[0]?.before === '\n') - Number(pieces.at(-1)?.after === '\n');
  return (depth(a) - depth(b) || pull(a) - pull(b)) > 0;
}

/** Prose that was added or deleted beside a disputed line may be a part of it: a paragraph was split, or two were joined. */
export function withLooseProse(slots: readonly Slot[], [first, last]: Stretch): Stretch {
  const isLoose = (slot: Slot | undefined): boolean => {
    if (!slot || [...slot.base, ...slot.mine, ...slot.theirs].some(({ kind }) => kind !== 'prose'))
      return false;
    return slot.base.length === 0 || slot.mine.length === 0 || slot.theirs.length === 0;
  };
  let [from, to] = [first, last];
  if (slots[first]?.base[0]?.kind === 'prose') while (isLoose(slots[from - 1])) from -= 1;
  if (slots[last]?.base[0]?.kind === 'prose') while (isLoose(slots[to + 1])) to += 1;
  return [from, to];
}

/** In order, and joined where they overlap. */
export function separate(stretches: readonly Stretch[]): Stretch[] {
  const apart: Stretch[] = [];
  for (const [first, last] of stretches.toSorted(([a], [b]) => a - b)) {
    const previous = apart.at(-1);
    if (previous && first <= previous[1]) previous[1] = Math.max(previous[1], last);
    else apart.push([first, last]);
  }
  return apart;
}
