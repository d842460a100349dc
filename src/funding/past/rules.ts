import { parseBoolean } from '#kit/base/boolean.ts';
import { sha256 } from '#kit/base/ids.ts';
import type { Cents } from '#kit/base/money.ts';
import { parseSiret } from '#kit/base/siren.ts';
import { plainWords } from '#kit/base/text.ts';
import type { Objection } from '#kit/http/objection.ts';
import type { ImportRow, UnreadRow } from '#kit/imports/cells.ts';
import type { Application } from '../model/application.rules.ts';
import { type Identity, identityByName, legalUnitOf } from '../model/beneficiary.rules.ts';
import { type Instrument, instruments } from '../model/call.rules.ts';
import type { Entry } from '../model/entry.rules.ts';
import type { Envelope } from '../model/envelope.rules.ts';

export interface ImportSource {
  readonly envelopeId: string;
}

export interface PastAward extends Identity {
  readonly line: number;
  /** The same for two rows that are one award. */
  readonly key: string;
  readonly beneficiary: string;
  readonly purpose: string;
  readonly reference: string;
  readonly territory: string;
  readonly instrument: Instrument;
  readonly isDeMinimis: boolean;
  readonly cents: Cents;
  readonly day: string;
  readonly payment: { readonly cents: Cents; readonly day: string } | null;
}

export type RowFault =
  | UnreadRow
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
  | 'INSTRUMENT_UNKNOWN'
  | 'DE_MINIMIS_INVALID'
  | 'PERIOD_CLOSED'
  | 'OVER_ENVELOPE'
  | 'OVER_CREDITS'
  | 'OWN_ORGANISATION'
  | 'KNOWN'
  | 'REPEATED';

const instrumentWords: Readonly<Record<Instrument, readonly string[]>> = {
  grant: ['subvention', 'grant'],
  equity: ['prise de participation', 'participation', 'fonds propres', 'equity'],
  loan: ['pret', 'loan'],
  recoverable_advance: ['avance recuperable', 'avance remboursable', 'avance', 'recoverable advance'],
  guarantee: ['garantie', 'guarantee'],
};

export function instrumentNamed(text: string): Instrument | undefined {
  return instruments.find((one) => instrumentWords[one].includes(plainWords(text)));
}

export const earliestDay = '1990-01-01';

/** The ledger needs a day: a month or a year is not enough. */
function dayIn(row: ImportRow, field: string): string | null {
  const date = row.date(field);
  return date && date.length === 10 && date >= earliestDay ? date : null;
}

export function readAward(row: ImportRow, envelope: Envelope, today: string): PastAward | RowFault {
  const { cell, line } = row;
  if (row.unread) return row.unread;
  const beneficiary = cell('beneficiary');
  const purpose = cell('purpose');
  const reference = cell('reference');
  const territory = cell('territory');
  if (plainWords(beneficiary) === '') return 'NO_BENEFICIARY';
  if (purpose === '') return 'NO_PURPOSE';
  if ([beneficiary, reference, territory].some((one) => one.length > 140) || purpose.length > 256)
    return 'TOO_LONG';
  const siret = parseSiret(cell('siret'));
  if (siret === null && cell('siret') !== '') return 'SIRET_INVALID';
  const [cents, paid] = [row.amount('amount'), row.amount('paid')];
  if (!cents) return 'AMOUNT_INVALID';
  const [day, paidOn] = [dayIn(row, 'day'), dayIn(row, 'paidOn')];
  // A date of payment without its amount is not taken to mean that nothing was paid.
  if (paid === false || (paid === null && paidOn !== null)) return 'PAID_INVALID';
  if (paid && paid > cents) return 'PAID_ABOVE';
  if (day === null) return 'DAY_INVALID';
  if (paid && paidOn === null) return 'PAID_DAY_INVALID';
  const payment = paid && paidOn ? { cents: paid, day: paidOn } : null;
  if (payment && payment.day < day) return 'PAID_BEFORE';
  if ((payment?.day ?? day) > today) return 'DAY_TO_COME';
  const named = instrumentNamed(cell('instrument')) ?? row.chosen('instrument');
  const instrument = cell('instrument') === '' ? 'grant' : instruments.find((one) => one === named);
  if (!instrument) return 'INSTRUMENT_UNKNOWN';
  const isDeMinimis = cell('deMinimis') === '' ? false : parseBoolean(cell('deMinimis'));
  if (isDeMinimis === null) return 'DE_MINIMIS_INVALID';
  const identity = siret ? { siret, country: null, registration: null } : identityByName(beneficiary);
  const same = [envelope.standing, legalUnitOf(identity), day, cents, plainWords(reference || purpose)];
  return {
    ...identity,
    line,
    key: sha256(same.join('\n')),
    beneficiary,
    purpose,
    reference,
    territory,
    instrument,
    isDeMinimis,
    cents,
    day,
    payment,
  };
}

/** What moved on one account of an envelope, by day. */
export type Movements = Map<string, Cents>;

export interface Room {
  readonly available: Movements;
  readonly credits: Movements;
}

/** The most that can be taken on this day without overdrawing it or any later day. */
function roomOn(movements: Movements, day: string): Cents {
  let balance = 0n;
  let lowest: Cents | null = null;
  for (const one of [...new Set([day, ...movements.keys()])].sort()) {
    balance += movements.get(one) ?? 0n;
    if (one >= day && (lowest === null || balance < lowest)) lowest = balance;
  }
  return lowest ?? 0n;
}

/** Takes the award and its payment from `room`, or says which of them does not fit. */
export function takeRoom(room: Room, award: PastAward): Objection<RowFault> | null {
  const needs = [
    { code: 'OVER_ENVELOPE', movements: room.available, day: award.day, cents: award.cents } as const,
    ...(award.payment ? [{ code: 'OVER_CREDITS', movements: room.credits, ...award.payment } as const] : []),
  ];
  for (const { code, movements, day, cents } of needs) {
    const limit = roomOn(movements, day);
    if (cents > limit) return { field: null, code, amount: cents, limit, day };
  }
  for (const { movements, day, cents } of needs) movements.set(day, (movements.get(day) ?? 0n) - cents);
  return null;
}

/** The start of the idempotency key of each entry that an import posts. */
export function entryKeyPrefix(importId: string): string {
  return `import/${importId}/`;
}

export function importedEntries({ entries }: Application, importId: string): Entry[] {
  return entries.filter((one) => one.key.startsWith(entryKeyPrefix(importId)) && !one.reverses);
}

export type Movement = 'HAS_AMENDMENT' | 'HAS_RECOVERY' | 'HAS_ENTRY' | 'HAS_REPORT';

/** What happened to an imported award that an undo would lose. Reversals of the import's own entries do not count. */
export function movementOf(award: Application, importId: string): Movement | null {
  const own = new Set<string | null>(importedEntries(award, importId).map((one) => one.id));
  if (award.amendments.some((one) => one.decision?.number !== null)) return 'HAS_AMENDMENT';
  if (award.recoveries.some((one) => one.abandonment === null)) return 'HAS_RECOVERY';
  if (award.entries.some((one) => !own.has(one.id) && !own.has(one.reverses))) return 'HAS_ENTRY';
  return award.reports.length + award.valuations.length > 0 ? 'HAS_REPORT' : null;
}
