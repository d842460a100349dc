import { type CellValue, sameValue } from '#kit/fields/field.ts';
import type { Field, StoredActor } from './field.rules.ts';

/**
 * One cell of a change. Three keys are not columns: `added`; `archived`, whose value is the reason, or null once restored;
 * and `confirmed`, whose value is the confirmation's id. Nor are the `recordKeys`.
 */
export interface ChangedCell {
  readonly actorId: string;
  readonly key: string;
  readonly before: CellValue;
  readonly value: CellValue;
  /** For a year's headcount, turnover or funds raised: the facts and figures that it replaced. */
  readonly replaced?: readonly string[] | undefined;
  /** For a need: an undo cannot publish its earlier value, which this side hid. */
  readonly hiddenBy?: 'team' | 'company';
  /** With one of the `recordKeys`: the contact, the note or the membership. */
  readonly recordId?: string;
  /** For a membership: it was not typed, but follows from another cell of the row. */
  readonly isImplied?: true;
  /** For a contact: its addresses, by which an erasure finds the change. */
  readonly about?: string;
  /** For a successor's name: the predecessor's details that went with it. */
  readonly cleared?: { readonly phone: string | null; readonly jobTitle: string | null } | undefined;
}

export type CellPlace = Pick<ChangedCell, 'actorId' | 'key'>;

/** The cell of a saved contact or note holds its values as JSON; that of a deleted one, the deletion's id. */
const recordKeys = [
  'contactAdded',
  'contactEdited',
  'contactDeleted',
  'noteAdded',
  'noteEdited',
  'noteDeleted',
  'membershipChanged',
] as const;

export type Effect = 'edited' | 'added' | 'archived' | 'restored' | 'confirmed' | (typeof recordKeys)[number];
export type Counts = Partial<Record<Effect, number>>;

export function isRecordKey(key: string): key is (typeof recordKeys)[number] {
  return recordKeys.some((one) => one === key);
}

export function effectOf({ key, value }: ChangedCell): Effect {
  if (key === 'archived') return value === null ? 'restored' : 'archived';
  return key === 'added' || key === 'confirmed' || isRecordKey(key) ? key : 'edited';
}

export function addedActors(cells: readonly ChangedCell[]): Set<string> {
  return new Set(cells.filter((one) => one.key === 'added').map((one) => one.actorId));
}

/** The cells of a new organisation do not count as edits. */
export function countsOf(cells: readonly ChangedCell[]): Counts {
  const added = addedActors(cells);
  const counted = cells.filter((one) => one.key === 'added' || !added.has(one.actorId));
  return Object.fromEntries([...Map.groupBy(counted, effectOf)].map(([effect, all]) => [effect, all.length]));
}

export function placeKey({ actorId, key }: CellPlace): string {
  return `${actorId} ${key}`;
}

/** The cells that differ between two readings of an actor. */
export function changedCells(
  fields: readonly Field[],
  before: Pick<StoredActor, 'values'>,
  after: Pick<StoredActor, 'id' | 'values'>,
): ChangedCell[] {
  return fields
    .map((field) => ({
      actorId: after.id,
      key: field.key,
      before: field.read(before),
      value: field.read(after),
    }))
    .filter((cell) => !sameValue(cell.before, cell.value));
}

/** A page's address with the line that says what a change did. */
export function withChange(address: string, changeId: string | null): string {
  return `${address}${address.includes('?') ? '&' : '?'}modification=${changeId ?? 'aucune'}`;
}
