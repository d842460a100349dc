// The day, the method and the reference of a payment in a list of members.
import type { Lang } from '#kit/base/i18n.ts';
import {
  type DateOrder,
  dateOrderOf,
  dependsOnOrder,
  parseDate,
  parseDayNumber,
  withCentury,
} from '#kit/dates/parse-date.ts';
import { formatPartialDate } from '#kit/dates/partial-date.ts';
import type { ImportCell } from '#kit/imports/cells.ts';
import type { ImportFile } from '#kit/imports/spec.ts';
import { headingWords, isBlank } from '#kit/imports/status-words.ts';
import { questions } from './import-words.rules.ts';
import type { RowYear } from './import-years.rules.ts';
import type { Payment } from './payment.rules.ts';
import { isMethod } from './payment-words.rules.ts';

const textLengthMax = 256;
const frenchHeading = /\b(?:paiement|reglement|versement|encaisse\w*|payee?|reglee?|cotisation|le|du|de)\b/;

function shortText(text = ''): string | null {
  return isBlank(text) ? null : text.slice(0, textLengthMax).toWellFormed();
}

export function paymentReader({ rows, ask }: ImportFile): (year: RowYear) => Payment {
  const dates = rows.flatMap((row) => ['paidOn', 'paid', 'startsOn', 'endsOn'].flatMap(row.all));
  const fileOrder = dateOrderOf(dates.map((cell) => cell.text));

  /** With `mixed`, a day that could be read in two ways stays unknown. */
  const orderOf = ({ text, column }: ImportCell): DateOrder => {
    if (!dependsOnOrder(text)) return 'mixed';
    if (fileOrder !== null && fileOrder !== 'mixed') return fileOrder;
    if (fileOrder === null && frenchHeading.test(headingWords(column.heading))) return 'day-first';
    const options = [
      { value: 'day-first', label: questions.dayFirst },
      { value: 'month-first', label: questions.monthFirst },
      { value: 'mixed', label: questions.noDay },
    ] as const;
    const answer = ask({ name: 'payment-day-order', label: questions.dayOrder, options }, text);
    return options.find(({ value }) => value === answer)?.value ?? 'mixed';
  };
  const dayIn = (cell: ImportCell): string[] => {
    const read = parseDate(withCentury(cell.text), orderOf(cell));
    const date = read.ok ? read.value : parseDayNumber(cell.text);
    return date?.length === 10 ? [date] : [];
  };

  return ({ cells }) => {
    const methods = [...cells('method'), ...cells('paid').filter((cell) => isMethod(cell.text))];
    return {
      paidOn: ['paidOn', 'paid'].flatMap(cells).flatMap(dayIn).sort().at(-1) ?? null,
      paymentMethod: shortText(methods.find((cell) => !isBlank(cell.text))?.text),
      paymentReference: shortText(cells('reference').find((cell) => !isBlank(cell.text))?.text),
    };
  };
}

export function paymentText({ paidOn, paymentMethod, paymentReference }: Payment, lang: Lang): string {
  return [paidOn && formatPartialDate(paidOn, lang), paymentMethod, paymentReference]
    .filter(Boolean)
    .join(', ');
}
