import { isCurrency } from '../base/currency.ts';
import type { Said } from '../base/i18n.ts';
import { sha256 } from '../base/ids.ts';
import type { Form } from '../http/form.ts';
import type { SheetHead } from '../tables/read-sheets.ts';
import { columnLetters } from '../tables/sheet.ts';
import { choiceFaultWords } from './messages.ts';
import { headingsOf, withUnit } from './propose.ts';
import { shownField, skipsPage } from './questions.ts';
import { type Choices, type ColumnChoice, fieldOf, type ImportTarget } from './target.ts';
import { unitPowers } from './units.ts';
import type { UnknownValue } from './values.ts';

/** Something to settle before the preview, beside the form field that settles it. */
export interface ChoiceFault {
  readonly field: string | null;
  readonly sentence: Said;
  /** It only waits for an answer, so it is no mistake until a form has shown it. */
  readonly isQuestion?: boolean;
}

export function questionFault(field: string, sentence: Said = choiceFaultWords.unanswered): ChoiceFault {
  return { field, sentence, isQuestion: true };
}

/** The faults to report. A question that the sent page did not show is none. */
export function reportedFaults(faults: readonly ChoiceFault[], sent: Form | undefined): ChoiceFault[] {
  const shown = new Set(sent?.text(shownField).split(' '));
  return faults.filter(({ field, isQuestion }) => !isQuestion || skipsPage(sent) || shown.has(field ?? ''));
}

export function columnName({ index, heading }: Pick<ColumnChoice, 'index' | 'heading'>): string {
  return `${columnLetters(index + 1)} ${heading}`.trim();
}

export function valueField({ column, key }: Pick<UnknownValue, 'column' | 'key'>): string {
  return `v${column}-${sha256(key).slice(0, 10)}`;
}

/** Whether the person has just chosen another separator on the page. */
export function changesSeparator(form: Form): boolean {
  return 'separatorShown' in form.values && form.text('separatorShown') !== form.text('separator');
}

/** False when the person has just chosen another separator, sheet or header: the form's columns are then those of the former one. */
export function isAboutHeader(form: Form, sheet: SheetHead, headerLine: number): boolean {
  const { depuis = sheet.name, headerShown = headerLine } = form.values;
  return !changesSeparator(form) && depuis === sheet.name && Number(headerShown) === headerLine;
}

/** The columns as the form gives them. A unit that it does not send is the one that the file states. */
export function sentColumns(
  target: ImportTarget,
  sheet: SheetHead,
  headerLine: number,
  form: Form,
): ColumnChoice[] {
  return headingsOf(sheet, headerLine).map((heading, index) => {
    const field = fieldOf(target, { field: form.text(`c${index}`) })?.name ?? null;
    return withSentReading(withUnit(target, sheet, headerLine, { index, heading, field }), form);
  });
}

/** A column with the order of dates, the filter, the unit and the currency that a form sends for it. What it leaves out stays. */
export function withSentReading(column: ColumnChoice, form: Form): ColumnChoice {
  const { index } = column;
  const dateOrder =
    (['day-first', 'month-first'] as const).find((one) => one === form.text(`d${index}`)) ?? column.dateOrder;
  const sentKeep = (form.text('filterColumn') === String(index) && form.text('filterValues')) || undefined;
  const stated = { ...column, dateOrder, keep: 'filterColumn' in form.values ? sentKeep : column.keep };
  if (stated.power === undefined) return stated;
  const sentPower = unitPowers.find((one) => String(one) === form.text(`u${index}`));
  const power = sentPower ?? stated.power;
  const code = form.text(`m${index}`);
  const currency = stated.currency !== undefined && isCurrency(code) ? code : stated.currency;
  const unitGiven = Boolean(stated.unitGiven) || power !== stated.power || currency !== stated.currency;
  const { implausiblePower, ...settled } = { ...stated, power, currency, unitGiven };
  if (implausiblePower === undefined) return settled;
  if (sentPower === undefined) return { ...settled, implausiblePower };
  return { ...settled, unitGiven: true };
}

/** What every target needs settled: one column for each field, and a unit and a currency for each amount. */
export function choiceFaults(target: ImportTarget, { columns }: Choices): ChoiceFault[] {
  const w = choiceFaultWords;
  return columns.flatMap((column) => {
    const { index } = column;
    const field = fieldOf(target, column);
    const faults: ChoiceFault[] = [];
    if (field && !field.repeats && columns.filter((one) => one.field === field.name)[1] === column)
      faults.push({ field: `c${index}`, sentence: w.twice(field.label) });
    const unitQuestion = column.implausiblePower === undefined ? w.unit : w.implausibleUnit;
    if (column.power === null) faults.push(questionFault(`u${index}`, unitQuestion(columnName(column))));
    if (column.currency === null) faults.push(questionFault(`m${index}`, w.currency(columnName(column))));
    return faults;
  });
}
