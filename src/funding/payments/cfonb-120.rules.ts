import { composeIBAN } from 'ibantools';
import type { Cents } from '#kit/base/money.ts';
import { ok, type Result, refuse } from '#kit/base/result.ts';
import { isPartialDate } from '#kit/dates/partial-date.ts';
import type { Objection } from '#kit/http/objection.ts';
import { balanceFault, endToEndIdOf, joinLabel, type Movement, type Statement } from './statement.rules.ts';

export type CfonbRefusal =
  'RECORD_UNREADABLE' | 'RECORD_MISPLACED' | 'STATEMENT_UNFINISHED' | 'AMOUNT_CURRENCY' | 'OUT_OF_BALANCE';

/** First and last position of each zone, from 1. */
const zones = {
  code: [1, 2],
  bank: [3, 7],
  branch: [12, 16],
  currency: [17, 19],
  decimals: [20, 20],
  account: [22, 32],
  date: [35, 40],
  qualifier: [46, 48],
  label: [49, 79],
  detail: [49, 118],
  entryNumber: [82, 88],
  amount: [91, 104],
  reference: [105, 120],
} as const;

interface BankRecord {
  readonly number: number;
  readonly text: string;
}

class RecordFault extends Error {
  readonly objection: Objection<CfonbRefusal>;

  constructor(code: CfonbRefusal, text = '') {
    super(code);
    this.objection = { field: 'files', code, text };
  }
}

export function looksLikeCfonb120(text: string): boolean {
  return /^\s*0[1457]\d{5}.{4}\d{5}[A-Z ]{3}/.test(text);
}

/** The statements of a CFONB 120 file: an opening balance (01), movements (04) with their details (05), a closing balance (07). */
export function readCfonb120(text: string): Result<Statement[], Objection<CfonbRefusal>> {
  const statements: Statement[] = [];
  let open: { first: BankRecord; movements: [BankRecord, ...BankRecord[]][] } | null = null;
  try {
    for (const record of recordsOf(text)) {
      const code = checked(record, 'code', /^0[1457]$/);
      const misplaced = () => new RecordFault('RECORD_MISPLACED', `${record.number}`);
      if ((code === '01') === (open !== null)) throw misplaced();
      open ??= { first: record, movements: [] };
      if (zone(record, 'account') !== zone(open.first, 'account')) throw misplaced();
      if (code === '04') open.movements.push([record]);
      if (code === '05' && !open.movements.at(-1)?.push(record)) throw misplaced();
      if (code !== '07') continue;
      statements.push(statementOf(open.first, open.movements.map(movementOf), record));
      open = null;
    }
  } catch (error) {
    if (error instanceof RecordFault) return refuse(error.objection);
    throw error;
  }
  if (open || statements.length === 0) return refuse({ field: 'files', code: 'STATEMENT_UNFINISHED' });
  const faults = statements.flatMap((one) => balanceFault(one) ?? []);
  return faults.length > 0 ? refuse(...faults.slice(0, 10)) : ok(statements);
}

/** Banks end records with any line end or none, may drop trailing spaces, and may end the file with a control character. */
function* recordsOf(file: string): Generator<BankRecord> {
  let number = 0;
  for (const line of file.split(/\r\n|\r|\n/).map((one) => one.trimEnd()))
    for (let start = 0; start === 0 || start < line.length; start += 120) {
      const text = line.slice(start, start + 120).replace(/\p{Cc}/gu, ' ');
      number += 1;
      if (text.trim() !== '') yield { number, text: text.padEnd(120) };
    }
}

function zone({ text }: BankRecord, name: keyof typeof zones): string {
  return text.slice(zones[name][0] - 1, zones[name][1]).toWellFormed();
}

function unreadable(record: BankRecord, name: keyof typeof zones): RecordFault {
  return new RecordFault('RECORD_UNREADABLE', `${record.number}, positions ${zones[name].join('–')}`);
}

function checked(record: BankRecord, name: keyof typeof zones, shape: RegExp): string {
  const text = zone(record, name);
  if (!shape.test(text)) throw unreadable(record, name);
  return text;
}

function statementOf(first: BankRecord, movements: Movement[], last: BankRecord): Statement {
  const closesOn = dayOf(last);
  return {
    // The format numbers no statement.
    reference: `CFONB ${dayOf(first)}/${closesOn}`,
    iban: ibanOf(first),
    closesOn,
    opening: centsOf(first),
    closing: centsOf(last),
    movements,
  };
}

/** Details that hold identifiers or amounts, or that are read apart. Any other is part of the label. */
const notLabels = new Set(['RCN', 'REF', 'NPY', 'NBE', 'IPY', 'IBE', 'MMO', 'FEE', 'LC2']);

function movementOf([record, ...details]: readonly [BankRecord, ...BankRecord[]]): Movement {
  const cents = centsOf(record);
  const detail = (qualifier: string): string => {
    const found = details.find((one) => zone(one, 'qualifier') === qualifier);
    return found ? zone(found, 'detail') : '';
  };
  const id = detail('RCN').slice(0, 35).trim();
  const endToEndId = endToEndIdOf(id);
  // LCC and LC2 are the two halves of the payer's 140 characters.
  const firstHalf = detail('LCC');
  const remittance = firstHalf + detail('LC2');
  const others = details.filter((one) => !notLabels.has(zone(one, 'qualifier')));
  const references = [zone(record, 'reference'), zone(record, 'entryNumber'), detail('REF').slice(0, 35)];
  return {
    cents,
    day: dayOf(record),
    endToEndId,
    references: [...references, endToEndId ? id : '']
      .map((one) => one.trim())
      .filter((one) => /[^0]/.test(one)),
    label: joinLabel([
      detail(cents < 0n ? 'NBE' : 'NPY'),
      zone(record, 'label'),
      ...others.map((one) => zone(one, 'detail')).filter((text) => text !== firstHalf),
      remittance,
    ]),
  };
}

function dayOf(record: BankRecord): string {
  const day = checked(record, 'date', /^\d{6}$/).replace(/(..)(..)(..)/, '20$3-$2-$1');
  if (!isPartialDate(day)) throw unreadable(record, 'date');
  return day;
}

/** The last character of an amount stands for its last digit and its sign. */
const [credits, debits] = ['{ABCDEFGHI', '}JKLMNOPQR'];

function centsOf(record: BankRecord): Cents {
  if (!/^(EUR| {3})$/.test(zone(record, 'currency'))) throw new RecordFault('AMOUNT_CURRENCY');
  const decimals = BigInt(checked(record, 'decimals', /^[\d ]$/).replace(' ', '2'));
  const text = checked(record, 'amount', /^\d{13}[{}A-R]$/);
  const last = text.slice(13);
  const digit = Math.max(credits.indexOf(last), debits.indexOf(last));
  const scaled = BigInt(`${text.slice(0, 13)}${digit}`) * 100n;
  const cents = scaled / 10n ** decimals;
  // Nothing is rounded, and an amount has fifteen digits at most.
  if (cents * 10n ** decimals !== scaled || cents >= 10n ** 15n) throw unreadable(record, 'amount');
  return debits.includes(last) ? -cents : cents;
}

/** The file gives the account without its RIB key, in which a letter counts as a digit. */
function ibanOf(record: BankRecord): string {
  const account = checked(record, 'account', /^ *[\dA-Z]+ *$/i)
    .trim()
    .toUpperCase()
    .padStart(11, '0');
  const rib = checked(record, 'bank', /^\d{5}$/) + checked(record, 'branch', /^\d{5}$/) + account;
  const digits = rib.replace(/[A-Z]/g, (letter) =>
    '12345678912345678923456789'.charAt(letter.charCodeAt(0) - 65),
  );
  const key = `${97n - ((BigInt(digits) * 100n) % 97n)}`.padStart(2, '0');
  const iban = composeIBAN({ countryCode: 'FR', bban: rib + key });
  if (iban === null) throw unreadable(record, 'account');
  return iban;
}
