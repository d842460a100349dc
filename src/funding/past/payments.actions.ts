// Reads the payments of a row, and asks what it leaves open about them.

import { parseBoolean } from '#kit/base/boolean.ts';
import type { ImportCell, ImportRow } from '#kit/imports/cells.ts';
import type { ImportFile } from '#kit/imports/spec.ts';
import { rowQuestions } from './questions.messages.ts';
import { type AwardRow, dayOf, type Move, type RowFault, type StatedPayment } from './rules.ts';
import { paymentStateOf, stageOf } from './values.rules.ts';

/** The date of each amount paid: the one whose heading names the same payment, else the next one that is free. */
function datesOf(row: ImportRow): (ImportCell | undefined)[] {
  const free = [...row.all('paidOn')];
  const named = row.all('paid').map(({ column }) => {
    const stage = stageOf(column.heading);
    const index = free.findIndex((one) => stage !== '' && stageOf(one.column.heading) === stage);
    return index < 0 ? undefined : free.splice(index, 1)[0];
  });
  return named.map((cell) => cell ?? free.shift());
}

function isMarked(row: ImportRow, option: string): boolean {
  return [...row.all('status'), ...row.all('isPaid')].some((cell) => cell.option() === option);
}

/** A status such as « Rejeté » or « En attente » beside an amount paid, which may or may not be about that payment. */
function doubtfulStatus(row: ImportRow): { cell: ImportCell; isOfRequest: boolean } | null {
  if (!row.all('paid').some((cell) => (cell.amount() || 0n) > 0n)) return null;
  const ofRequest = row
    .all('status')
    .find((cell) => ['refused', 'pending'].includes(cell.option() ?? '') && paymentStateOf(cell.text));
  if (ofRequest) return { cell: ofRequest, isOfRequest: true };
  const cell = row
    .all('isPaid')
    .find(({ text }) => text !== '' && paymentStateOf(text) === 'unpaid' && parseBoolean(text) === null);
  return cell ? { cell, isOfRequest: false } : null;
}

export interface PaymentState {
  readonly isNotMade: boolean;
  /** The column of a status that turned out to be about the payment, not the request. */
  readonly column?: number;
}

/** Whether the row's payment bounced or is held. Null: the row is left out. */
export function paymentState(row: ImportRow, { ask }: ImportFile): PaymentState | null {
  const doubtful = doubtfulStatus(row);
  if (!doubtful) return { isNotMade: isMarked(row, 'not_made') };
  const { cell, isOfRequest } = doubtful;
  const answer = ask(rowQuestions.paymentMade(cell.text, isOfRequest), row.cell('beneficiary'));
  if (answer === 'not_made') return { isNotMade: true, column: cell.column.index };
  return answer === 'made' || isOfRequest ? { isNotMade: isMarked(row, 'not_made') } : null;
}

export function paymentsOf(
  row: ImportRow,
  isNotMade: boolean,
): Pick<AwardRow, 'payments' | 'notMade'> | 'PAID_INVALID' {
  const days = datesOf(row).map((cell) => dayOf(cell?.date()));
  const amounts = row.all('paid').map((cell) => (/^[-–—]$/.test(cell.text) ? null : cell.amount()));
  const stated = amounts.flatMap((cents, index) => (cents ? [{ cents, day: days[index] ?? null }] : []));
  if (isNotMade)
    return {
      payments: stated.filter((one) => one.cents < 0n),
      notMade: stated.filter((one) => one.cents > 0n),
    };
  // A date of payment without its amount is not taken to mean that nothing was paid.
  if (amounts.some((cents, index) => cents === false || (cents === null && days[index])))
    return 'PAID_INVALID';
  return { payments: stated, notMade: null };
}

/** The row's payments. If it says that the award was paid, or when, but not how much, the person says what to record. */
export function statedPayments(
  row: AwardRow,
  { ask, has }: ImportFile,
  today: string,
): readonly StatedPayment[] | RowFault {
  const { cells, cents, payments } = row;
  if (row.notMade) return payments;
  const day = dayOf(cells.date('paidOn'));
  const isPaid = isMarked(cells, 'paid');
  const isSettled = !has('paid') && cells.all('status').some((cell) => /^sold|^completed/i.test(cell.text));
  if (payments.length > 0 || !(isPaid || isSettled || (day && !has('paid')))) return payments;
  if (day && day > today) return 'DAY_TO_COME';
  if (isPaid && day) return [{ cents, day }];
  const answer = ask(rowQuestions.paid(day !== null), row.beneficiary);
  if (answer === 'paid') return [day ? { cents, day } : { cents, day: row.day, isUndated: true }];
  return answer === 'unpaid' ? [] : 'PAID_INVALID';
}

export interface DatedPayments {
  readonly moves: Move[];
  /** Those without a day, if the person chose to leave them out. */
  readonly leftOut: readonly StatedPayment[];
}

/** The ledger's moves for these payments of an award of that day. One question settles those without a day. */
export function datedPayments(
  payments: readonly StatedPayment[],
  award: Pick<AwardRow, 'beneficiary' | 'day'>,
  { ask }: ImportFile,
): DatedPayments | RowFault {
  const undated = payments.filter((one) => one.day === null);
  const answer = undated.length > 0 ? ask(rowQuestions.undated, award.beneficiary) : 'without';
  if (answer !== 'award' && answer !== 'without') return 'PAID_DAY_INVALID';
  const moves = payments.flatMap(({ cents, day, isUndated = false }): Move[] => {
    if (day === null && answer === 'without') return [];
    return [{ kind: 'past_payment', cents, day: day ?? award.day, isUndated: isUndated || day === null }];
  });
  if (moves.some((one) => one.day < award.day)) return 'PAID_BEFORE';
  return { moves, leftOut: answer === 'without' ? undated : [] };
}
