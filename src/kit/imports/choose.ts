// Reads and checks the choices made about a file.
import { ok, type Result, refuse } from '../base/result.ts';
import type { Form } from '../http/form.ts';
import { sheetFaultSentence } from '../tables/messages.ts';
import { lookAtSheets, type SheetHead } from '../tables/read-sheets.ts';
import { SheetFault } from '../tables/sheet.ts';
import { type ChoiceFault, choiceFaults, sentColumns, valueField } from './answers.ts';
import type { ChoiceView } from './choices-form.tsx';
import { choiceFaultWords } from './messages.ts';
import { headerOf, proposeColumns, sheetOf } from './propose.ts';
import { type ChosenRow, readRows, rowFilter } from './rows.ts';
import type { Choices, ImportTarget } from './target.ts';
import { type UnknownValue, unknownValues, withValues } from './values.ts';

export interface FileChoices {
  readonly view: ChoiceView;
  readonly sheets: readonly SheetHead[];
  readonly faults: readonly ChoiceFault[];
}

interface Asked {
  /** The address's query, from `ReadingForm`. */
  readonly query: URLSearchParams;
  /** What was stored for this file. */
  readonly made: Choices | null;
  /** `ChoicesForm`, when it was sent. */
  readonly form?: Form;
}

/** The rows that stored choices keep. Throws a `SheetFault`. */
export async function chosenRows(
  bytes: Uint8Array,
  target: ImportTarget,
  choices: Choices,
): Promise<ChosenRow[]> {
  const sheet = sheetOf(target, (await lookAtSheets(bytes)).sheets, choices.sheet);
  return sheet
    ? (await readRows(bytes, target, sheet, choices.headerLine)).filter(rowFilter(choices.columns))
    : [];
}

/** The choices as sent, as stored or as suggested, with what is left to settle. Null for a file without a sheet. */
export async function readChoices(
  bytes: Uint8Array,
  target: ImportTarget,
  { query, made, form }: Asked,
): Promise<FileChoices | null> {
  const { sheets } = await lookAtSheets(bytes);
  const asked = (name: string): string | null => (form ? form.text(name) : query.get(name));
  const sheet = sheetOf(target, sheets, asked('feuille') ?? made?.sheet);
  if (!sheet) return null;
  const stored = made?.sheet === sheet.name ? made : null;
  // The header's line belongs to the sheet on which it was chosen.
  const line = (asked('depuis') || sheet.name) === sheet.name ? Number(asked('entete')) : 0;
  const headerLine = headerOf(target, sheet, line || stored?.headerLine);
  const columns = form
    ? sentColumns(target, sheet, headerLine, form)
    : stored?.headerLine === headerLine
      ? stored.columns
      : proposeColumns(target, sheet, headerLine);
  const chosen = { target: target.name, sheet: sheet.name, headerLine, columns, answers: {} };
  const rows = await keptRows(() => readRows(bytes, target, sheet, headerLine), chosen);
  const unknown = unknownValues(target, chosen, rows.ok ? rows.value : []);
  const choices = withValues(
    target,
    chosen,
    unknown,
    made ? [made] : [],
    (one) => form?.values[valueField(one)],
  );
  const faults = [
    ...choiceFaults(target, chosen),
    ...(rows.ok ? [] : rows.refusals),
    ...(form ? unansweredFaults(form, choices, unknown) : []),
  ];
  return { view: { target, sheet, choices, unknown }, sheets, faults };
}

/** The rows that the choices keep, or why there are none. */
export async function keptRows(
  read: () => Promise<ChosenRow[]>,
  choices: Choices,
): Promise<Result<ChosenRow[], ChoiceFault>> {
  try {
    const rows = await read();
    if (rows.length === 0) return refuse({ field: null, sentence: choiceFaultWords.NO_ROW_BELOW });
    const kept = rows.filter(rowFilter(choices.columns));
    return kept.length > 0
      ? ok(kept)
      : refuse({ field: 'filterValues', sentence: choiceFaultWords.NO_ROW_KEPT });
  } catch (error) {
    if (!(error instanceof SheetFault)) throw error;
    return refuse({
      field: null,
      sentence: { fr: sheetFaultSentence(error, 'fr'), en: sheetFaultSentence(error, 'en') },
    });
  }
}

/** What a sent form left open: half a filter, or unknown values that it did not show. */
export function unansweredFaults(
  form: Form,
  { columns }: Choices,
  unknown: readonly UnknownValue[],
): ChoiceFault[] {
  const faults: ChoiceFault[] = [];
  if ((form.text('filterColumn') || form.text('filterValues')) && !columns.some((one) => one.keep))
    faults.push({ field: 'filterValues', sentence: choiceFaultWords.FILTER_INCOMPLETE });
  const unseen = unknown.find((one) => form.values[valueField(one)] === undefined);
  if (unseen) faults.push({ field: valueField(unseen), sentence: choiceFaultWords.newValues });
  return faults;
}
