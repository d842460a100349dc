// Reads each row of a list of awards, and asks what its cells leave open.

import { parseBoolean } from '#kit/base/boolean.ts';
import { sha256 } from '#kit/base/ids.ts';
import { sumCents } from '#kit/base/money.ts';
import { parseSiren, parseSiret } from '#kit/base/siren.ts';
import { plainWords } from '#kit/base/text.ts';
import type { ImportRow } from '#kit/imports/cells.ts';
import { decisionOf } from '#kit/imports/decision-words.ts';
import type { ImportFile } from '#kit/imports/spec.ts';
import { type Identity, identityByName, identityBySiren, legalUnitOf } from '../model/beneficiary.rules.ts';
import { type Instrument, instruments } from '../model/call.rules.ts';
import { rehearsalMark, type Standing } from '../model/envelope.rules.ts';
import { rowQuestions } from './questions.messages.ts';
import {
  type AwardRow,
  earliestDay,
  type Move,
  type RowFault,
  type StatedPayment,
  storedWords,
} from './rules.ts';
import { statesNoSiret, suggestsOtherKind, unclear, wholeShare } from './values.rules.ts';

/** The ledger needs a day: a month or a year is not enough. */
function dayOf(date: string | null | false | undefined): string | null {
  return date && date.length === 10 && date >= earliestDay ? date : null;
}

function identityOf(text: string, beneficiary: string): Identity | null {
  if (statesNoSiret(text)) return identityByName(beneficiary);
  const [siret, siren] = [parseSiret(text), parseSiren(text)];
  if (siret) return { siret, country: null, registration: null };
  return siren ? identityBySiren(siren) : null;
}

/** Why the row is no award in cash of these books, if it is not. */
function whyNoAward(row: ImportRow, file: ImportFile, standing: Standing): RowFault | null {
  const statuses = [
    ...row.all('status').map((cell) => cell.option()),
    decisionOf(row.cell('reference')) ?? '',
  ];
  if (statuses.includes('refused')) return 'REFUSED';
  if (statuses.includes('pending')) return 'PENDING';
  if (row.chosen('instrument') === 'in_kind') return 'IN_KIND';
  if (row.chosen('currency') === 'other') return 'NOT_EUROS';
  const worded = ['status', 'instrument', 'currency', 'share', 'isPaid'].flatMap((field) => row.all(field));
  if (worded.some((cell) => cell.option() === undefined)) return 'LEFT_OUT';
  const isRehearsal =
    row.cell('purpose').startsWith(rehearsalMark) ||
    /^(?:d essai|practice)$/.test(plainWords(row.cell('books')));
  if (isRehearsal && standing === 'real') return 'REHEARSAL';
  const [reference] = row.all('reference');
  const isDecisionWord =
    /^decision$/.test(plainWords(reference?.column.heading ?? '')) &&
    /^\D+$/.test(reference?.text ?? '') &&
    !decisionOf(row.cell('reference'));
  return isDecisionWord &&
    file.ask(rowQuestions.status(row.cell('reference')), row.cell('beneficiary')) !== 'granted'
    ? 'LEFT_OUT'
    : null;
}

/** The first column of amounts paid goes with the first column of payment dates, and so on. */
function paymentsOf(row: ImportRow): StatedPayment[] | 'PAID_INVALID' {
  const days = row.all('paidOn').map((cell) => dayOf(cell.date()));
  const amounts = row.all('paid').map((cell) => (/^[-–—]$/.test(cell.text) ? null : cell.amount()));
  // A date of payment without its amount is not taken to mean that nothing was paid.
  if (amounts.some((cents, index) => cents === false || (cents === null && days[index])))
    return 'PAID_INVALID';
  return amounts.flatMap((cents, index) => (cents ? [{ cents, day: days[index] ?? null }] : []));
}

function readRow(row: ImportRow, file: ImportFile, standing: Standing, today: string): AwardRow | RowFault {
  const { cell, line } = row;
  const beneficiary = cell('beneficiary');
  const purpose = cell('purpose').replace(rehearsalMark, '');
  const reference = cell('reference') === storedWords.act ? '' : cell('reference');
  const territory = cell('territory');
  const notAward = whyNoAward(row, file, standing);
  if (notAward) return notAward;
  if (plainWords(beneficiary) === '') return 'NO_BENEFICIARY';
  if (purpose === '') return 'NO_PURPOSE';
  if ([beneficiary, reference, territory].some((one) => one.length > 140) || purpose.length > 256)
    return 'TOO_LONG';
  const identity = identityOf(cell('siret'), beneficiary);
  if (identity === null) return 'SIRET_INVALID';
  const payments = paymentsOf(row);
  const back = typeof payments === 'string' ? undefined : payments.find((one) => one.cents < 0n);
  const cents = back?.cents ?? row.all('amount')[0]?.amount();
  if (!cents) return 'AMOUNT_INVALID';
  if (typeof payments === 'string') return payments;
  const day = back?.day ?? dayOf(row.date('day'));
  if (day === null) return 'DAY_INVALID';
  if ([day, ...payments.map((one) => one.day ?? day)].some((one) => one > today)) return 'DAY_TO_COME';
  const isDeMinimis = cell('deMinimis') === '' ? false : parseBoolean(cell('deMinimis'));
  if (isDeMinimis === null) return 'DE_MINIMIS_INVALID';
  // Every release has stored this hash, so it finds an award whose holder was changed since.
  const key = sha256(
    [standing, legalUnitOf(identity), day, cents, plainWords(reference || purpose)].join('\n'),
  );
  const instrument = instruments.find((one) => one === row.chosen('instrument')) ?? null;
  const texts = { beneficiary, purpose, reference, territory };
  return { ...identity, ...texts, cells: row, line, key, instrument, isDeMinimis, cents, day, payments };
}

export type ReadRows = Map<ImportRow, AwardRow | RowFault>;

/** Where rows share one grant, each gets its part, and the last one the cents that rounding leaves. */
function withShares(read: ReadRows, { ask }: ImportFile): void {
  const shareOf = (row: AwardRow): bigint => BigInt(row.cells.chosen('share') ?? wholeShare);
  const shared = [...read.values()]
    .filter((row) => typeof row !== 'string')
    .filter((row) => shareOf(row) < wholeShare);
  const grants = Map.groupBy(shared, (row) => [row.day, row.reference, plainWords(row.purpose)].join('\n'));
  for (const rows of grants.values()) {
    const [first] = rows;
    if (!first) continue;
    const isSplit =
      rows.every((row) => row.cents === first.cents) && sumCents(rows.map(shareOf)) === wholeShare;
    const answer = isSplit
      ? 'whole'
      : ask(rowQuestions.share(first), rows.map((row) => row.beneficiary).join(', '));
    let rest = first.cents;
    for (const row of rows) {
      const cents =
        isSplit && row === rows.at(-1) ? rest : (row.cents * shareOf(row) + wholeShare / 2n) / wholeShare;
      rest -= cents;
      if (answer === 'whole') read.set(row.cells, cents === 0n ? 'AMOUNT_INVALID' : { ...row, cents });
      else if (answer !== 'own') read.set(row.cells, 'LEFT_OUT');
    }
  }
}

export function readRows(file: ImportFile, standing: Standing, today: string): ReadRows {
  const read: ReadRows = new Map(file.rows.map((row) => [row, readRow(row, file, standing, today)]));
  withShares(read, file);
  return read;
}

/** The instrument of a row that adds an award, once what is unclear in it is answered. Null: the row is left out. */
export function confirmedInstrument(
  row: AwardRow,
  file: ImportFile,
  hasSeveralFunders: boolean,
): Instrument | null {
  const { cells, beneficiary } = row;
  const statuses = cells.all('status');
  const isGranted = statuses.some((cell) => cell.option() !== unclear) || row.payments.length > 0;
  const questions = [
    ...(isGranted ? [] : statuses.slice(0, 1).map((cell) => rowQuestions.status(cell.text))),
    ...(cells.chosen('currency') === unclear && !/€|eur/i.test(cells.cell('amount'))
      ? [rowQuestions.currency]
      : []),
    ...(hasSeveralFunders ? [rowQuestions.funder(cells.cell('funder'))] : []),
  ];
  const answers = questions.map((question) => file.ask(question, beneficiary));
  if (answers.includes('skip')) return null;
  const texts = [row.purpose, cells.all('amount')[0]?.column.heading ?? ''];
  const doubtful = texts.find(suggestsOtherKind);
  const isAsked = row.instrument === null && (file.has('instrument') || doubtful !== undefined);
  const kind = isAsked
    ? file.ask(rowQuestions.instrument(doubtful), beneficiary)
    : (row.instrument ?? 'grant');
  return answers.includes(undefined) ? null : (instruments.find((one) => one === kind) ?? null);
}

/** The row's payments. If it says that the award was paid, or when, but not how much, the person says what to record. */
export function statedPayments(
  row: AwardRow,
  { ask, has }: ImportFile,
  today: string,
): readonly StatedPayment[] | RowFault {
  const { cells, cents, payments } = row;
  const day = dayOf(cells.date('paidOn'));
  const isPaid = [...cells.all('status'), ...cells.all('isPaid')].some((cell) => cell.option() === 'paid');
  const isSettled = !has('paid') && cells.all('status').some((cell) => /^sold|^completed/i.test(cell.text));
  if (payments.length > 0 || !(isPaid || isSettled || (day && !has('paid')))) return payments;
  if (day && day > today) return 'DAY_TO_COME';
  if (isPaid && day) return [{ cents, day }];
  const answer = ask(rowQuestions.paid(day !== null), row.beneficiary);
  if (answer === 'paid') return [{ cents, day: day ?? row.day }];
  return answer === 'unpaid' ? [] : 'PAID_INVALID';
}

/** The ledger's moves for these payments of an award of that day. */
export function paymentMoves(payments: readonly StatedPayment[], awardedOn: string): Move[] | RowFault {
  const moves = payments.flatMap(({ cents, day }): Move[] =>
    day ? [{ kind: 'past_payment', cents, day }] : [],
  );
  if (moves.length < payments.length) return 'PAID_DAY_INVALID';
  return moves.some((one) => one.day < awardedOn) ? 'PAID_BEFORE' : moves;
}
