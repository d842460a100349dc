// Takes a file's columns as they were suggested, stored or sent, and works out what is left to ask.

import type { Form } from '../http/form.ts';
import { isSummaryRow } from '../tables/layout.ts';
import { sheetFaultSentence } from '../tables/messages.ts';
import type { SheetHead } from '../tables/read-sheets.ts';
import { SheetFault } from '../tables/sheet.ts';
import { storeSheetRows } from '../tables/stored-rows.ts';
import { type ChoiceFault, choiceFaults, questionFault, valueField, withSentReading } from './answers.ts';
import {
  askDoubledColumns,
  askEmptyColumns,
  askMissingColumns,
  askNotation,
  askUnreadColumns,
  doubleQuestion,
} from './doubts.ts';
import { guessFields } from './guess.ts';
import { mailRefusalField, withMailRefusals } from './mail-refusals/columns.ts';
import { choiceFaultWords } from './messages.ts';
import { markPacificFrancs } from './pacific-francs.ts';
import { askRunningTotals, requiredFields, withStatedYears } from './periods.ts';
import { withoutImplausibleUnits } from './plausible-units.ts';
import { likeness, sampleRows, withUnit } from './propose.ts';
import { Questions, skipsPage } from './questions.ts';
import { type ChosenRows, rowFilter } from './rows.ts';
import { withSuggestions } from './suggestions.ts';
import { type Choices, type ColumnChoice, fieldOf, type ImportTarget } from './target.ts';
import { askFirstRow } from './unclear-columns/first-row.ts';
import { withServedColumns } from './unclear-columns/shared-columns.ts';
import { textsAround } from './units.ts';
import { chosenValue, type UnknownValue, unknownValues, withValues } from './values.ts';

/** A file, how it is to be read, and what is asked about it. */
export interface Review {
  readonly target: ImportTarget;
  readonly sheet: SheetHead;
  readonly choices: Choices;
  /** Below the header, and kept by the filter. */
  readonly rows: ChosenRows;
  readonly filteredOut: number;
  readonly unknown: readonly UnknownValue[];
  /** A plan may ask more. */
  readonly questions: Questions;
  /** Why the rows cannot be read with these columns. Open questions are not among them: see `openFaults`. */
  readonly faults: readonly ChoiceFault[];
  /** Every column has its field, unit and notation, so the rows can be planned. */
  readonly isReadable: boolean;
}

export interface Given {
  /** The page's form, or the upload's with its answers. */
  readonly form?: Form | undefined;
  /** What was stored for this file. */
  readonly made?: Choices | null;
  /** What was chosen for files that were imported, latest first. */
  readonly earlier?: readonly Choices[];
  /** The answers of the list's last version, which the page shows as suggestions. */
  readonly carried?: Choices['answers'];
}

export function hasColumns(form: Form | undefined): form is Form {
  return form !== undefined && Object.keys(form.values).some((name) => /^c\d+$/.test(name));
}

async function rowsOrFault(read: () => Promise<ChosenRows>): Promise<[ChosenRows, ChoiceFault[]]> {
  try {
    const rows = await read();
    return [rows, rows.length > 0 ? [] : [{ field: null, sentence: choiceFaultWords.NO_ROW_BELOW }]];
  } catch (error) {
    if (!(error instanceof SheetFault)) throw error;
    const sentence = { fr: sheetFaultSentence(error, 'fr'), en: sheetFaultSentence(error, 'en') };
    return [await storeSheetRows([]), [{ field: null, sentence }]];
  }
}

/** The fields of the columns, once the questions about them are answered. */
async function settledFields(
  { target, sheet, choices, rows }: Pick<Review, 'target' | 'sheet' | 'choices' | 'rows'>,
  { ask }: Questions,
  form: Form | undefined,
  answers: Choices['answers'],
): Promise<readonly ColumnChoice[]> {
  const { headerLine } = choices;
  const headings = choices.columns.map((one) => one.heading);
  const guessed = hasColumns(form) ? guessFields(target, headings, sampleRows(sheet, headerLine)) : [];
  const isDeciding = (index: number): boolean => {
    const { decides, hides, type } = fieldOf(target, { field: guessed[index] ?? null }) ?? {};
    return Boolean(decides || hides) && type !== 'amount' && type !== 'date';
  };
  // A status, a kind or a currency that a post does not mention is read as suggested: a refusal must not become an award.
  const sent = choices.columns.map((column) => {
    const field = fieldOf(target, { field: guessed[column.index] ?? null });
    const isFree = field?.repeats || !choices.columns.some((one) => one.field === field?.name);
    const isUnmentioned = form?.values[`c${column.index}`] === undefined;
    return field && isUnmentioned && isFree && isDeciding(column.index)
      ? { ...column, field: field.name }
      : column;
  });
  const removed = ({ index }: ColumnChoice): boolean =>
    Boolean(guessed[index]) && !(skipsPage(form) && isDeciding(index));
  const titles = textsAround(sheet, headerLine);
  const complete = askMissingColumns(
    { ...target, required: requiredFields(target, sent, titles) },
    askEmptyColumns(target, sent, ask, rows),
    ask,
    rows,
  );
  const asking = {
    ask,
    isSuggested: (question: string): boolean => !hasColumns(form) && answers[question] === undefined,
  };
  const withRefusals = await withMailRefusals(target, complete, rows, asking);
  const answered = await askUnreadColumns(target, withRefusals, rows, { ask, removed });
  const hasNewRefusals = answered.some((one) => one.field === mailRefusalField.name && !one.refusals);
  const named = hasNewRefusals ? await withMailRefusals(target, answered, rows, asking) : answered;
  const isGuessed = ({ index, field }: ColumnChoice): boolean =>
    !hasColumns(form) || guessed[index] === field;
  const single = askDoubledColumns(target, named, ask, isGuessed);
  const columns = askRunningTotals(target, target.askFields?.(single, rows, ask) ?? single, {
    titles,
    ask,
    guessed,
  }).map((column) => {
    if (column.field === choices.columns[column.index]?.field) return column;
    const stated = withUnit(target, sheet, headerLine, column);
    return form && skipsPage(form) ? withSentReading(stated, form) : stated;
  });
  return markPacificFrancs(target, withStatedYears(target, columns, titles), rows);
}

/** Whether an unknown value has a suggested option that must be seen. In a field that the file creates, every value is new. */
export function isSuggested(
  { target, choices }: Pick<Review, 'target' | 'choices'>,
  value: UnknownValue,
): boolean {
  const field = fieldOf(target, choices.columns[value.column] ?? { field: null });
  return value.isAsked ?? (!field?.vocabulary?.read && !field?.creates);
}

/** What a sent form left open: half a filter, or unknown values that its page did not show and that would get a default. */
function formFaults(
  form: Form,
  target: ImportTarget,
  choices: Choices,
  unknown: readonly UnknownValue[],
): ChoiceFault[] {
  const { columns } = choices;
  const faults: ChoiceFault[] = [];
  if ((form.text('filterColumn') || form.text('filterValues')) && !columns.some((one) => one.keep))
    faults.push({ field: 'filterValues', sentence: choiceFaultWords.FILTER_INCOMPLETE });
  const unseen = unknown.find(
    (one) => form.values[valueField(one)] === undefined && isSuggested({ target, choices }, one),
  );
  if (unseen && !skipsPage(form)) faults.push(questionFault(valueField(unseen), choiceFaultWords.newValues));
  return faults;
}

export async function reviewChoices(
  { target, sheet, choices: given }: Pick<Review, 'target' | 'sheet' | 'choices'>,
  read: () => Promise<ChosenRows>,
  { form, made, earlier = [], carried }: Given,
): Promise<Review> {
  // A post may answer about a column without naming any column's field.
  const chosen =
    form && !hasColumns(form)
      ? { ...given, columns: given.columns.map((column) => withSentReading(column, form)) }
      : given;
  const [all, faults] = await rowsOrFault(read);
  const rows = chosen.columns.some((one) => one.keep) ? await all.where(rowFilter(chosen.columns)) : all;
  if (all.length > 0 && rows.length === 0)
    faults.push({ field: 'filterValues', sentence: choiceFaultWords.NO_ROW_KEPT });
  const headings = chosen.columns.map((one) => one.heading);
  const sameList = earlier.find((one) => one.target === target.name && likeness(headings, one) === 1);
  const questions = new Questions(form, made?.answers, sameList?.answers, carried);
  const isHeaderGiven = skipsPage(form) && Boolean(form?.text('entete'));
  if (!isHeaderGiven) faults.push(...askFirstRow(target, sheet, chosen.headerLine, questions.ask));
  const data = await rows.where(
    (row) => !row.hidden && !row.ragged && !row.isTitle && !isSummaryRow(row.cells),
  );
  const answers = { ...sameList?.answers, ...made?.answers };
  const fields = await settledFields(
    { target, sheet, choices: chosen, rows: data },
    questions,
    form,
    answers,
  );
  const served = withServedColumns(target, fields, data, questions.ask);
  const settled = target.settle?.(served, data, questions.ask) ?? served;
  const columns = await askNotation(target, withoutImplausibleUnits(settled), all, questions.ask);
  const answered = { ...chosen, columns, answers: { ...chosen.answers, ...questions.answers() } };
  const found = await unknownValues(target, answered, data, (value) =>
    Boolean(form?.values[valueField(value)] ?? made?.columns[value.column]?.values?.[value.key]),
  );
  const { unknown, choices: suggested } = withSuggestions(target, answered, found, { form, made, earlier });
  const before = made ? [made, ...earlier] : earlier;
  const choices = withValues(target, suggested, unknown, before, (value) => form?.values[valueField(value)]);
  const doubled = columns
    .filter(({ field }) => questions.asked.some(({ name }) => name === doubleQuestion(field)))
    .map(({ index }) => `c${index}`);
  faults.push(...choiceFaults(target, choices).filter(({ field }) => !doubled.includes(field ?? '')));
  const isReadable = faults.length === 0 && questions.asked.every((one) => one.answer !== undefined);
  if (hasColumns(form)) faults.push(...formFaults(form, target, choices, unknown));
  return {
    target,
    sheet,
    choices,
    rows,
    filteredOut: all.length - rows.length,
    unknown,
    questions,
    faults,
    isReadable,
  };
}

/** The unknown values that wait for an answer. */
export function openValues({ target, choices: { columns }, unknown }: Review): UnknownValue[] {
  return unknown.filter(({ column: index, text }) => {
    const column = columns[index];
    return column && fieldOf(target, column)?.vocabulary?.read && chosenValue(column, text) === undefined;
  });
}

/** Everything that keeps the import from going on, open questions included. */
export function openFaults(review: Review): ChoiceFault[] {
  return [
    ...review.faults,
    ...review.questions.asked
      .filter((one) => one.answer === undefined)
      .map(({ name }) => questionFault(name)),
    ...openValues(review).map((value) => questionFault(valueField(value))),
  ];
}

/** The choices with every answer so far, to store with the draft. */
export function answeredChoices({ choices, questions }: Review): Choices {
  return { ...choices, answers: { ...choices.answers, ...questions.answers() } };
}
