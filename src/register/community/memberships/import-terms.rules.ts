// What a row of a list of members says about its dues and their payment.
import type { Said } from '#kit/base/i18n.ts';
import { cellChanges } from '#kit/fields/record.ts';
import { columnName } from '#kit/imports/answers.ts';
import type { ImportCell, ImportRow } from '#kit/imports/cells.ts';
import { personWords } from '#kit/imports/messages.ts';
import { type Ask, questionName } from '#kit/imports/questions.ts';
import type { ImportFile } from '#kit/imports/spec.ts';
import { cellWords, isBlank } from '#kit/imports/status-words.ts';
import { chosenValue } from '#kit/imports/values.ts';
import { memberFields } from './fields.rules.ts';
import { amountsOf, type RowAmounts } from './import-amounts.rules.ts';
import { questions, remarks } from './import-words.rules.ts';
import { type RowYear, yearOfDate } from './import-years.rules.ts';
import { isMethod, itemOptions, otherItem, paidVocabulary, paymentOptions } from './payment-words.rules.ts';

export interface RowTerms extends Pick<RowAmounts, 'duesCents' | 'receivedCents' | 'isPartPaid'> {
  readonly order: 'valid' | 'cancelled' | 'refunded';
  readonly category: string | null;
  /** A refund whose status was left out. What it does to the membership is always asked. */
  readonly isDeclined: boolean;
  /** Names two columns that disagree about the payment. */
  readonly conflict: Said | undefined;
  /** What the file says. Undefined where it says nothing. */
  readonly paid: boolean | undefined;
  /** Asks, where the file says nothing. */
  askPaid(): boolean;
}

const paymentFields = ['status', 'paid', 'paidOn', 'owing'];
const statusFields = [...paymentFields, 'refunded', 'member', 'item'];

interface Conflict {
  /** The names of the two columns. */
  readonly paid: string;
  readonly unpaid: string;
  /** Only empty cells speak against the payment. */
  readonly isBlank: boolean;
}

function conflictOf({ cells }: RowYear): Conflict | undefined {
  const all = paymentFields.flatMap(cells);
  const paid = all.find((cell) => cell.option() === 'paid');
  const against = all.filter((cell) => cell.option() === 'unpaid');
  const unpaid = against.find((cell) => !isBlank(cell.text)) ?? against[0];
  return (
    paid &&
    unpaid && {
      paid: columnName(paid.column),
      unpaid: columnName(unpaid.column),
      isBlank: isBlank(unpaid.text),
    }
  );
}

function leftOut({ text, column }: ImportCell): Said {
  return personWords.valueLeftOut(text, columnName(column));
}

/** A price's name may show that the row is a gift or a ticket. */
function isOtherItem(category: string, ask: Ask): boolean {
  if (!otherItem.test(cellWords(category))) return false;
  const label = questions.item(category);
  const name = questionName('item', cellWords(category));
  return ask({ name, label, options: itemOptions, remembered: true }) === 'other';
}

function isPaidBy(method: string, ask: Ask): boolean {
  const known = isMethod(method) ? 'paid' : paidVocabulary.read?.(method);
  const name = questionName('method', cellWords(method));
  const label = questions.method(method.slice(0, 60).toWellFormed());
  return (known ?? ask({ name, label, options: paymentOptions, remembered: true })) === 'paid';
}

const yesOrNo = [
  { value: 'yes', label: questions.yes },
  { value: 'no', label: questions.no },
];

/** Reads the terms of a row for one of its years, or says why it is left out. */
export function termsReader({
  rows,
  ask,
}: ImportFile): (row: ImportRow, year: RowYear, who: string) => RowTerms | Said {
  const filledShare = (field: string): number =>
    rows.filter((row) => row.all(field).some((cell) => !isBlank(cell.text))).length / rows.length;
  const [dated, withMethod, withDues] = [filledShare('paidOn'), filledShare('method'), filledShare('dues')];
  const askYes = (name: string, label: Said, who: string): boolean =>
    ask({ name, label, options: yesOrNo }, who) === 'yes';

  const askConflict = ({ paid, unpaid }: Conflict, who: string): boolean =>
    askYes(questionName('conflict', paid, unpaid), questions.conflict(paid, unpaid), who);

  /** Several statuses combine to the least favourable. A date or a method counts where no status does. */
  const paymentOf = ({ cells, year }: RowYear, amounts: RowAmounts, who: string): boolean | undefined => {
    const said = [...paymentFields.flatMap(cells).map((cell) => cell.option()), amounts.said];
    const [dues, received] = [amounts.duesCents, amounts.receivedCents ?? 0n];
    const hasAmountPaid = cells('amountPaid').length > 0 && dues !== 0n;
    if (said.includes('unpaid') || amounts.isPartPaid || received < 0n) return false;
    if (said.includes('paid') || received > 0n) return true;
    const method = cells('method').find((cell) => !isBlank(cell.text))?.text;
    const lacksPayment =
      hasAmountPaid ||
      (dated > 0 && cells('paidOn').length > 0) ||
      (withMethod > 0 && cells('method').length > 0 && method === undefined);
    if (said.includes('validated'))
      return (
        !lacksPayment || dues === 0n || askYes('paid-without-payment', questions.paidWithoutPayment, who)
      );
    if (lacksPayment || cells('paidOn').length > 0) return false;
    // A method on every row may be how people mean to pay.
    if (method !== undefined && (withMethod < 1 || !isMethod(method))) return isPaidBy(method, ask);
    const isCovered = ({ text }: ImportCell): boolean =>
      (yearOfDate(text) ?? 0) > (year ?? 0) ||
      (yearOfDate(text) === year && /12\D31|31\D(?:12|d[ée]c)/i.test(text));
    return cells('endsOn').some(isCovered) || undefined;
  };

  return (row, rowYear, who) => {
    const { cells, year, isStated } = rowYear;
    const statuses = statusFields.flatMap(cells);
    const excluded =
      statuses.find((cell) => [undefined, 'other', 'ended'].includes(cell.option())) ??
      cells('endsOn').find(({ text }) => !isStated && (yearOfDate(text) ?? Infinity) < (year ?? 0));
    const isDeclinedRefund =
      excluded !== undefined &&
      chosenValue(excluded.column, excluded.text) === '' &&
      ['dues', 'amountPaid'].flatMap(cells).some((cell) => (cell.amount() || 0n) < 0n);
    if (excluded && !isDeclinedRefund) return leftOut(excluded);
    const [category] = row.all('category');
    const { values, faults } = cellChanges(memberFields, { category: category?.text }, {});
    if (faults[0]) return faults[0].message;
    if (category && cells('item').length === 0 && isOtherItem(category.text, ask)) return leftOut(category);
    const amounts = amountsOf(rowYear, ask, who);
    const said = [...statuses.map((cell) => cell.option()), amounts.said];
    const { duesCents: dues, receivedCents, isPartPaid, fault } = amounts;
    const isRefund = said.includes('refunded') || said.includes('yes') || (dues ?? 0n) < 0n;
    const order = isRefund ? 'refunded' : said.includes('cancelled') ? 'cancelled' : 'valid';
    if (order === 'valid' && fault) return fault;
    const [worded] = cells('dues');
    if (worded && amounts.said === 'ended') return leftOut(worded);
    const conflict = order === 'valid' && !isPartPaid ? conflictOf(rowYear) : undefined;
    return {
      order,
      category: values.category ?? null,
      duesCents: dues,
      receivedCents,
      isPartPaid,
      isDeclined: excluded !== undefined,
      conflict: conflict && remarks.conflict(conflict.paid, conflict.unpaid),
      paid:
        order === 'valid' &&
        (conflict?.isBlank ? askConflict(conflict, who) : paymentOf(rowYear, amounts, who)),
      askPaid: () =>
        dues !== null || withDues === 0
          ? askYes('paid', questions.paid, who)
          : askYes('paid-without-amount', questions.paidWithoutAmount, who),
    };
  };
}
