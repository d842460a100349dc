// What a row of a list of members says about its dues and their payment.
import type { Said } from '#kit/base/i18n.ts';
import type { Cents } from '#kit/base/money.ts';
import { cellChanges } from '#kit/fields/record.ts';
import { columnName } from '#kit/imports/answers.ts';
import type { ImportCell, ImportRow } from '#kit/imports/cells.ts';
import { personWords } from '#kit/imports/messages.ts';
import { type Ask, questionName } from '#kit/imports/questions.ts';
import type { ImportFile } from '#kit/imports/spec.ts';
import { cellWords, isBlank } from '#kit/imports/status-words.ts';
import { memberFields } from './fields.rules.ts';
import { questions, remarks } from './import-words.rules.ts';
import { type RowYear, yearOfDate } from './import-years.rules.ts';
import { isMethod, itemOptions, otherItem, paidVocabulary, paymentOptions } from './payment-words.rules.ts';

export interface RowTerms {
  readonly order: 'valid' | 'cancelled' | 'refunded';
  readonly category: string | null;
  /** Negative for a refund. */
  readonly duesCents: Cents | null;
  /** What the file says. Undefined where it says nothing. */
  readonly paid: boolean | undefined;
  /** Asks, where the file says nothing. */
  askPaid(): boolean;
}

const statusFields = ['status', 'paid', 'paidOn', 'owing', 'refunded', 'member', 'item'];

function leftOut({ text, column }: ImportCell): Said {
  return personWords.valueLeftOut(text, columnName(column));
}

function amountIn(cell: ImportCell | undefined): Cents | null | false {
  if (cell === undefined || isBlank(cell.text)) return null;
  return /^(?:gratuite?|offerte?|free)$/.test(cellWords(cell.text)) ? 0n : cell.amount();
}

function sumOf(cells: readonly ImportCell[]): Cents | null | false {
  const amounts = cells.map(amountIn).filter((one) => one !== null);
  if (amounts.length === 0) return null;
  return amounts.reduce((sum, one) => (sum === false || one === false ? false : sum + one));
}

function duesOf(cells: readonly ImportCell[], ask: Ask): Cents | null | false {
  if (new Set(cells.map(amountIn)).size < 2) return amountIn(cells[0]);
  const names = cells.map(({ column }) => columnName(column));
  const answer = ask({
    name: questionName('dues-column', ...names),
    label: questions.whichAmount,
    options: [
      ...names.map((name) => ({ value: name, label: { fr: name, en: name } })),
      { value: 'sum', label: questions.sumOfColumns },
    ],
    released:
      names.find((name) => /^\w+ (?:cotisation|montant|montant tarif|dues|amount)$/i.test(name)) ?? '',
    remembered: true,
  });
  return answer === 'sum' ? sumOf(cells) : amountIn(cells[names.indexOf(answer ?? '')]);
}

/** A price's name may show that the row is a gift or a ticket. */
function isOtherItem(category: string, ask: Ask): boolean {
  if (!otherItem.test(cellWords(category))) return false;
  const label = questions.item(category);
  const name = questionName('item', cellWords(category));
  return ask({ name, label, options: itemOptions, released: 'membership', remembered: true }) === 'other';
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
  const askYes = (name: string, label: Said, who: string, released = 'yes'): boolean =>
    ask({ name, label, options: yesOrNo, released }, who) === 'yes';

  /** Several statuses combine to the least favourable. A date or a method counts where no status does. */
  const paymentOf = ({ cells, year }: RowYear, dues: Cents | null, who: string): boolean | undefined => {
    const said = ['status', 'paid', 'paidOn', 'owing'].flatMap(cells).map((cell) => cell.option());
    const received = sumOf(cells('amountPaid')) || 0n;
    const hasAmountPaid = cells('amountPaid').length > 0 && dues !== 0n;
    if (said.includes('unpaid') || (hasAmountPaid && received !== 0n && received < (dues ?? 0n)))
      return false;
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
    if (excluded) return leftOut(excluded);
    const [category] = row.all('category');
    const { values, faults } = cellChanges(memberFields, { category: category?.text }, {});
    if (faults[0]) return faults[0].message;
    if (category && cells('item').length === 0 && isOtherItem(category.text, ask)) return leftOut(category);
    const said = statuses.map((cell) => cell.option());
    const [stated, received] = [duesOf(cells('dues'), ask), sumOf(cells('amountPaid'))];
    const duesCents = stated ?? (received === 0n ? null : received);
    const isRefund = said.includes('refunded') || said.includes('yes') || (duesCents || 0n) < 0n;
    const order = isRefund ? 'refunded' : said.includes('cancelled') ? 'cancelled' : 'valid';
    if (order === 'valid' && (duesCents === false || received === false)) return remarks.dues;
    const dues = duesCents === false ? null : duesCents;
    return {
      order,
      category: values.category ?? null,
      duesCents: dues,
      paid: order === 'valid' && paymentOf(rowYear, dues, who),
      askPaid: () => {
        if (dues !== null || withDues === 0) return askYes('paid', questions.paid, who);
        const released =
          ask({ name: 'paid', label: questions.paid, options: yesOrNo, released: 'yes' }) === 'yes'
            ? 'yes'
            : 'no';
        return askYes('paid-without-amount', questions.paidWithoutAmount, who, released);
      },
    };
  };
}
