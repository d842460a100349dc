import type { Lang } from '#kit/base/i18n.ts';
import type { Person } from '#kit/imports/person-columns.ts';
import type { TerritoryEvent } from '../core/rules.ts';
import type { EnteredRegistration } from './fields.rules.ts';

/** Bounds what a flood on the public form can store. */
export const registrationsMax = 5000;

export interface RegistrationValues extends Person {
  readonly id: string;
  /** `removed`: by the team, who can undo it. */
  readonly state: 'registered' | 'waiting' | 'cancelled' | 'removed';
  readonly attended: boolean;
  readonly lang: Lang;
}

type Standing = Pick<RegistrationValues, 'state' | 'attended'>;

/** A registration to write, with what the file said of it. */
export interface ImportedRegistration extends RegistrationValues {
  readonly imported: Standing;
}

export interface Registration extends RegistrationValues {
  readonly seat: number | null;
  readonly rank: number;
  readonly createdAt: Date;
  /** Grows with each change of state, and goes on from the address's earlier registrations. */
  readonly revision: number;
  /** The last import or bulk action, and the values that undo it: null if it added the row. */
  readonly changeId: string | null;
  readonly earlier: (Standing & { readonly imported?: Standing | null }) | null;
  /** What the last file said of it. */
  readonly imported: Standing | null;
}

/** A registration as the team's form holds it. An erased name is blank. */
export function enteredValues(row: RegistrationValues): EnteredRegistration {
  return { ...row, name: row.name ?? '', state: row.state === 'removed' ? 'cancelled' : row.state };
}

export function isActive({ state }: RegistrationValues): boolean {
  return state === 'registered' || state === 'waiting';
}

/** Whether there is a QR code to show at the door. */
export function hasTicket(event: TerritoryEvent, { state }: RegistrationValues): boolean {
  return state === 'registered' && event.state === 'published' && event.venue !== 'online';
}

/** Somebody who came has a seat, even in a full room. If only the check-in gave that seat, undoing it makes them wait again. */
export function withAttendance(row: Registration, attended: boolean): RegistrationValues {
  const wasWaiting = row.attended && row.earlier?.state === 'waiting';
  return { ...row, attended, state: attended ? 'registered' : wasWaiting ? 'waiting' : row.state };
}

/** Gives each registered row the lowest free seat, and each new row the last place in the queue. */
export function placed(
  held: readonly Registration[],
  rows: readonly RegistrationValues[],
): (RegistrationValues & Pick<Registration, 'seat' | 'rank' | 'imported'>)[] {
  const byId = new Map(held.map((row) => [row.id, row]));
  const taken = new Set(held.map((row) => row.seat));
  let seat = 0;
  let rank = held.reduce((last, row) => Math.max(last, row.rank), 0);
  const freeSeat = (): number => {
    do seat += 1;
    while (taken.has(seat));
    return seat;
  };
  return rows.map((row) => ({
    imported: byId.get(row.id)?.imported ?? null,
    ...row,
    seat: row.state === 'registered' ? (byId.get(row.id)?.seat ?? freeSeat()) : null,
    rank: byId.get(row.id)?.rank ?? ++rank,
  }));
}

/** Gives each row its revision. Nobody has seen the state of the row `newId` yet, so its change does not count. */
export function withRevisions<Row extends RegistrationValues>(
  held: readonly Registration[],
  rows: readonly Row[],
  newId?: string,
): (Row & Pick<Registration, 'revision'>)[] {
  const byId = new Map(held.map((row) => [row.id, row]));
  const byAddress = Map.groupBy(held, (row) => row.email ?? row.id);
  return rows.map((row) => {
    const before = byId.get(row.id);
    if (before && (before.state === row.state || row.id === newId))
      return { ...row, revision: before.revision };
    const earlier = (byAddress.get(row.email ?? row.id) ?? []).map((one) => one.revision);
    return { ...row, revision: Math.max(before?.revision ?? -1, ...earlier) + 1 };
  });
}

/** The first of the waiting list, as many as there are free seats. A person whose data was erased cannot be told, and is passed over. */
export function promotions(held: readonly Registration[], capacity: number | null): RegistrationValues[] {
  const free = (capacity ?? Infinity) - held.filter((row) => row.state === 'registered').length;
  return held
    .filter((row) => row.state === 'waiting' && row.name !== null)
    .slice(0, Math.max(0, free))
    .map((row) => ({ ...row, state: 'registered' }));
}
