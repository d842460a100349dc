import type { Cents } from '#kit/base/money.ts';
import type { Objection } from '#kit/http/objection.ts';
import type { ImportRow } from '#kit/imports/cells.ts';
import { storedActs } from '../ledger/acts.rules.ts';
import type { Account } from '../model/accounts.rules.ts';
import { pendingAmendment } from '../model/amendment.rules.ts';
import type { Application, Proposal } from '../model/application.rules.ts';
import type { Identity } from '../model/beneficiary.rules.ts';
import type { Instrument } from '../model/call.rules.ts';
import { moves as accountsMoved, type Entry } from '../model/entry.rules.ts';

export interface ImportSource {
  readonly envelopeId: string;
  /** Absent from the upload of an earlier release: its investments are not followed, and their terms are not read. */
  readonly followUp?: { readonly yearlyReportOn: string | null };
}

export type InvestmentTerms = Pick<Proposal, 'stake' | 'partners'>;

export interface PastAward extends Identity {
  /** For a recorded award, only if the file gives what it lacks. */
  readonly terms?: InvestmentTerms | undefined;
  readonly line: number;
  /** The hash of the row that added it. With a version, it keeps two imports from adding one award at once. */
  readonly key: string;
  readonly beneficiary: string;
  readonly purpose: string;
  /** The whole text, where `purpose` was cut to the length of a title. */
  readonly description?: string;
  readonly reference: string;
  readonly territory: string;
  readonly instrument: Instrument;
  readonly isDeMinimis: boolean;
  readonly day: string;
}

/** A ledger entry of an award, before it is shared among tranches. */
export interface Move {
  readonly kind: 'commitment' | 'decommitment' | 'past_payment' | 'repayment';
  readonly cents: Cents;
  readonly day: string;
  /** A payment that the file does not date, and that takes the day of its award. */
  readonly isUndated?: boolean;
}

/** An award that an import adds, or what it adds to a recorded one. */
export interface PlannedAward extends PastAward {
  readonly recordedId: string | null;
  readonly moves: readonly Move[];
  readonly version: number;
  /** The organisation that an earlier import into this envelope made for the same beneficiary. */
  readonly organisationId: string | null;
}

/** Stored with each award. */
export const storedWords = {
  act: 'Aide antérieure',
  territory: 'Non renseigné',
  unnamed: 'Bénéficiaire non communiqué',
  noBankReference: 'Non renseignée (import)',
  paid: 'Versé avant l’import',
  undated: storedActs.undated,
  balance: 'Solde restant dû',
  partners: 'Non nommés / Not named',
  followed: storedActs.followed,
  amended: storedActs.amended,
  undone: storedActs.undone,
  source: (file: string, line: number, hash: string): string =>
    `Importée du fichier « ${file} », ligne ${line}.\nImported from the file “${file}”, row ${line}.\nSHA-256 ${hash}`,
} as const;

/** A payment as a row states it. Totem's own list gives no day. */
export interface StatedPayment {
  readonly cents: Cents;
  readonly day: string | null;
  readonly isUndated?: boolean;
}

export interface AwardRow extends Omit<PastAward, 'instrument'> {
  readonly cells: ImportRow;
  /** Its identifier in the file, where that makes it another award than the rows like it. */
  readonly rowId?: string;
  /** Null if the file does not say. */
  readonly instrument: Instrument | null;
  /** Below zero for a row that takes something back. */
  readonly cents: Cents;
  readonly payments: readonly StatedPayment[];
  /** Null unless the row says that its payment was not made. Then the payments that it names, which are not in `payments`. */
  readonly notMade: readonly StatedPayment[] | null;
}

export interface EarlierImport {
  readonly key: string;
  readonly version: number;
  readonly awardId: string;
}

export type RowFault =
  | 'REFUSED'
  | 'PENDING'
  | 'IN_KIND'
  | 'NOT_EUROS'
  | 'LEFT_OUT'
  | 'REHEARSAL'
  | 'RESEMBLES'
  | 'DIFFERS'
  | 'AMENDED_TWICE'
  | 'BELOW_PAID'
  | 'NOTHING_TO_REDUCE'
  | 'KNOWN_OTHER_AMOUNT'
  | 'NO_BENEFICIARY'
  | 'NO_PURPOSE'
  | 'TOO_LONG'
  | 'SIRET_INVALID'
  | 'AMOUNT_INVALID'
  | 'PAID_INVALID'
  | 'PAID_ABOVE'
  | 'DAY_INVALID'
  | 'PAID_DAY_INVALID'
  | 'PAID_BEFORE'
  | 'DAY_TO_COME'
  | 'DE_MINIMIS_INVALID'
  | 'STAKE_INVALID'
  | 'PRIVATE_MONEY_INVALID'
  | 'PERIOD_CLOSED'
  | 'OVER_ENVELOPE'
  | 'OVER_CREDITS'
  | 'OWN_ORGANISATION'
  | 'KNOWN'
  | 'REPEATED';

export type Movement = 'HAS_LATER_IMPORT' | 'HAS_AMENDMENT' | 'HAS_RECOVERY' | 'HAS_ENTRY' | 'HAS_REPORT';

export const earliestDay = '1990-01-01';

/** The ledger needs a day: a month or a year is not enough. */
export function dayOf(date: string | null | false | undefined): string | null {
  return date && date.length === 10 && date >= earliestDay ? date : null;
}

export function sumOf(moves: readonly Move[], kind: Move['kind']): Cents {
  return moves.reduce((sum, one) => (one.kind === kind ? sum + one.cents : sum), 0n);
}

/** What moved on one account, by day. `addMovement` keeps the days in order. */
export type Movements = Map<string, Cents>;

export interface Room {
  readonly available: Movements;
  readonly credits: Movements;
}

/** Of one award. */
export interface AwardRoom {
  readonly committed: Movements;
  readonly outstanding: Movements;
}

/** The most that can be taken on this day without overdrawing it or any later day. */
export function roomOn(movements: Movements, day: string): Cents {
  let balance = 0n;
  let lowest: Cents | null = null;
  for (const [one, cents] of movements) {
    if (one > day && (lowest === null || balance < lowest)) lowest = balance;
    balance += cents;
  }
  return lowest === null || balance < lowest ? balance : lowest;
}

export function addMovement(movements: Movements | undefined, day: string, cents: Cents): void {
  if (!movements) return;
  const later = movements.has(day) ? [] : [...movements].filter(([one]) => one > day);
  movements.set(day, (movements.get(day) ?? 0n) + cents);
  for (const [one, moved] of later) {
    movements.delete(one);
    movements.set(one, moved);
  }
}

const shortages = {
  available: 'OVER_ENVELOPE',
  committed: 'PAID_ABOVE',
  credits: 'OVER_CREDITS',
  outstanding: 'PAID_ABOVE',
} as const;

/** Books all these moves in `room`, or none, and then says which does not fit. */
export function takeRoom(room: Room & AwardRoom, moves: readonly Move[]): Objection<RowFault> | null {
  const kept: Partial<Record<Account, Movements>> = room;
  const book = ({ kind, cents, day }: Move, sign: bigint): void => {
    for (const [from, to] of Object.entries(accountsMoved[kind]) as [Account, Account][]) {
      addMovement(kept[from], day, -sign * cents);
      addMovement(kept[to], day, sign * cents);
    }
  };
  for (const [index, move] of moves.entries()) {
    for (const account of Object.keys(shortages) as (keyof typeof shortages)[]) {
      const limit = account in accountsMoved[move.kind] ? roomOn(room[account], move.day) : move.cents;
      if (move.cents <= limit) continue;
      for (const booked of moves.slice(0, index)) book(booked, -1n);
      return { field: null, code: shortages[account], amount: move.cents, limit, day: move.day };
    }
    book(move, 1n);
  }
  return null;
}

/** The start of the idempotency key of each entry that an import posts. */
export function entryKeyPrefix(importId: string): string {
  return `import/${importId}/`;
}

export function isByImport({ key }: Entry): boolean {
  return key.startsWith('import/');
}

export function importedEntries({ entries }: Application, importId: string): Entry[] {
  return entries.filter((one) => one.key.startsWith(entryKeyPrefix(importId)) && !one.reverses);
}

/** Without what an import posted and its undo reversed. */
export function lastingEntries({ entries }: Pick<Application, 'entries'>): Entry[] {
  const undone = new Set(
    entries.flatMap((one) => (one.reverses && isByImport(one) ? [one.id, one.reverses] : [])),
  );
  return entries.filter((one) => !undone.has(one.id));
}

/** The last day on which its committed amount moved. An amendment cannot be dated before it. */
export function lastCommitmentDay({ entries }: Pick<Application, 'entries'>): string {
  const days = entries.flatMap(({ kind, day }) =>
    kind === 'commitment' || kind === 'decommitment' ? [day] : [],
  );
  return days.sort().at(-1) ?? earliestDay;
}

/** What happened to an award since this import, that an undo would lose. Reversals of the import's own entries do not count. */
export function movementOf(award: Application, importId: string): Movement | null {
  const entries = importedEntries(award, importId);
  const own = new Set<string | null>(entries.map((one) => one.id));
  const [first] = entries;
  if (!first) return pendingAmendment(award) ? 'HAS_AMENDMENT' : null;
  const isLater = (at: string): boolean => new Date(at) >= first.at;
  const importActs: readonly unknown[] = [storedWords.amended, storedWords.undone];
  const amendments = award.amendments.filter(
    ({ decision }) =>
      decision === null ||
      (decision.number !== null && isLater(decision.at) && !importActs.includes(decision.act)),
  );
  if (amendments.length > 0) return 'HAS_AMENDMENT';
  if (award.recoveries.some((one) => one.abandonment === null && isLater(one.at))) return 'HAS_RECOVERY';
  const later = lastingEntries(award).filter(
    (one) => one.seq > first.seq && !own.has(one.id) && !own.has(one.reverses),
  );
  if (later.length > 0) return later.every(isByImport) ? 'HAS_LATER_IMPORT' : 'HAS_ENTRY';
  return award.entries[0] === first && award.reports.length + award.valuations.length > 0
    ? 'HAS_REPORT'
    : null;
}
