// The amounts of a row of a list of members: its dues, what was received, and what is still owed.
import type { Said } from '#kit/base/i18n.ts';
import type { Cents } from '#kit/base/money.ts';
import { signedCentsOf } from '#kit/imports/amounts.ts';
import { columnName } from '#kit/imports/answers.ts';
import type { ImportCell } from '#kit/imports/cells.ts';
import { type Ask, questionName } from '#kit/imports/questions.ts';
import { cellWords, isBlank, tickOf } from '#kit/imports/status-words.ts';
import { isUnit } from '#kit/imports/units.ts';
import { questions, remarks } from './import-words.rules.ts';
import type { RowYear } from './import-years.rules.ts';
import { statusOf } from './payment-words.rules.ts';

export interface RowAmounts {
  /** Negative for a refund. */
  readonly duesCents: Cents | null;
  /** Null where the file does not say. */
  readonly receivedCents: Cents | null;
  /** Something was received, and something is still owed. */
  readonly isPartPaid: boolean;
  /** What words in the cell of the dues say of the payment, as `statusOf` gives it. */
  readonly said?: string | undefined;
  /** About the cell that cannot be read. */
  readonly fault?: Said | undefined;
}

type Dues = Pick<RowAmounts, 'duesCents' | 'said' | 'fault'>;

function amountIn(cell: ImportCell): Cents | null | false {
  if (isBlank(cell.text)) return null;
  return /^(?:gratuite?|offerte?|free)$/.test(cellWords(cell.text)) ? 0n : cell.amount();
}

function sumOf(amounts: readonly (Cents | null | false)[]): Cents | null {
  const known = amounts.filter((one) => typeof one === 'bigint');
  return known.length === 0 ? null : known.reduce((sum, one) => sum + one);
}

function faultIn(cells: readonly ImportCell[]): Said | undefined {
  const cell = cells.find((one) => amountIn(one) === false);
  return cell && remarks.notAnAmount(cell.text.slice(0, 60).toWellFormed(), columnName(cell.column));
}

/** The cells that give the dues. Columns that disagree are asked about. */
function duesCells(cells: readonly ImportCell[], ask: Ask): readonly ImportCell[] {
  if (new Set(cells.map(amountIn)).size < 2) return cells.slice(0, 1);
  const names = cells.map(({ column }) => columnName(column));
  const answer = ask({
    name: questionName('dues-column', ...names),
    label: questions.whichAmount,
    options: [
      ...names.map((name) => ({ value: name, label: { fr: name, en: name } })),
      { value: 'sum', label: questions.sumOfColumns },
    ],
    remembered: true,
  });
  return cells.filter((_, at) => answer === 'sum' || answer === names[at]);
}

/** A tick, words, or an amount with a remark, among amounts. Undefined if it stays unread, as another currency does. */
function wordedDues({ text, column }: ImportCell, ask: Ask, who: string): Dues | undefined {
  const tick = tickOf(text);
  if (tick !== null) return { duesCents: null, said: tick ? undefined : 'unpaid' };
  const [, number, remark = text] =
    /^((?:€ ?)?\d(?:[\d .,]*\d)?(?: ?€| euros?| EUR)?)[ ,:-]+(\D.*)$/.exec(text) ?? [];
  const duesCents = number === undefined ? null : signedCentsOf(number, column);
  if (duesCents === false) return undefined;
  const said = statusOf(remark);
  if (said !== undefined) return { duesCents, said };
  if (!/\p{L}/u.test(remark) || (/\d/.test(text) && isUnit(text.replace(/[\d.,]/g, '').trim())))
    return undefined;
  const question = {
    name: questionName('dues-cell', text.toLowerCase()),
    label: questions.duesCell(text.slice(0, 60).toWellFormed()),
    options: [
      { value: 'paid', label: questions.duesOf(duesCents, true) },
      { value: 'unpaid', label: questions.duesOf(duesCents, false) },
      { value: 'skip', label: questions.leaveCellOut },
    ],
    remembered: true,
  };
  const answer = ask(question, `${who}, ${columnName(column)}`);
  return answer === 'paid' || answer === 'unpaid' ? { duesCents, said: answer } : undefined;
}

function statedDues(all: readonly ImportCell[], ask: Ask, who: string): Dues {
  const cells = duesCells(all, ask);
  const fault = faultIn(cells);
  if (!fault) return { duesCents: sumOf(cells.map(amountIn)) };
  const [only] = cells.length === 1 ? cells : [];
  return (only && wordedDues(only, ask, who)) ?? { duesCents: null, fault };
}

/** An export may give the price before or after a promotional code. */
function withDiscount(dues: Dues, cells: readonly ImportCell[], ask: Ask, who: string): Dues {
  const signed = sumOf(cells.map(amountIn)) ?? 0n;
  const discount = signed < 0n ? -signed : signed;
  if (discount === 0n || dues.duesCents === null || discount > dues.duesCents) return dues;
  const options = [
    { value: 'deduct', label: questions.deductDiscounts },
    { value: 'keep', label: questions.keepDues },
  ];
  const answer = ask({ name: 'discounts', label: questions.discounts, options, remembered: true }, who);
  return answer === 'deduct' ? { ...dues, duesCents: dues.duesCents - discount } : dues;
}

/** Where no column gives the dues, they are what was paid plus what is owed. */
export function amountsOf({ cells }: RowYear, ask: Ask, who: string): RowAmounts {
  const stated = withDiscount(statedDues(cells('dues'), ask, who), cells('discount'), ask, who);
  const payments = cells('amountPaid');
  const paid = sumOf(payments.map(amountIn));
  const owing = cells('owing').filter((cell) => cell.option() === 'unpaid');
  // What is owed is in the unit of the row's other amounts. It is unknown where a tick says so.
  const unit = (payments[0] ?? cells('dues')[0])?.column;
  const owed = sumOf(owing.map(({ text }) => (unit && !tickOf(text) ? signedCentsOf(text, unit) : null)));
  const total = owing.length === 0 ? paid || null : owed && (paid ?? 0n) + owed;
  const duesCents = stated.duesCents ?? (payments.length > 0 ? total : null);
  const receivedCents =
    paid ?? (payments.length === 0 && duesCents && owed && owed < duesCents ? duesCents - owed : null);
  const isShort = duesCents === null ? owing.length > 0 : (receivedCents ?? 0n) < duesCents;
  return {
    duesCents,
    receivedCents,
    isPartPaid: (receivedCents ?? 0n) > 0n && isShort,
    said: stated.said,
    fault: stated.fault ?? faultIn(payments),
  };
}
