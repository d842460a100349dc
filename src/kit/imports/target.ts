import type { DecimalMark } from '../base/decimal.ts';
import type { Said } from '../base/i18n.ts';
import { memoize } from '../base/memoize.ts';
import type { Sequence } from '../base/sequence.ts';
import { plainWords } from '../base/text.ts';
import type { DateOrder } from '../dates/parse-date.ts';
import type { DayOrder } from '../tables/notation.ts';
import type { SheetRow } from '../tables/sheet.ts';
import type { StoredRows } from '../tables/stored-rows.ts';
import type { ValueKind } from './column-values.ts';
import type { RefusalReading } from './mail-refusals/rows.ts';
import type { Ask, ValueOption } from './questions.ts';

export type { ValueOption };

/** What an unknown value becomes unless somebody says otherwise. */
export interface Suggestion {
  readonly option: string;
  /** What the option does, in the summary. */
  readonly label: Said;
  /** The same for all spellings of one value, which share one answer. */
  readonly group: string;
  readonly isDoubtful: boolean;
  /** The value as it is stored. */
  readonly text: string;
}

/** For a field that understands most values by itself. The page sums them up, and asks about a few doubtful ones. */
export interface Suggester {
  /** One for each of the file's values, in their order. */
  suggest(
    values: readonly { readonly text: string; readonly count: number; readonly isRepeated?: boolean }[],
  ): Suggestion[];
  /** A value that a column of one of these fields also gives, such as a town among tags, is marked `isRepeated`. */
  readonly otherFields?: readonly string[];
  /** Whether this piece of a cell is a value by itself. */
  standsAlone(piece: string): boolean;
  /** What an option chosen for an earlier file is now, if it still holds. */
  reuse(option: string): string | undefined;
}

/** The values that a field accepts. The page asks what each other value of the file stands for. */
export interface Vocabulary {
  readonly options: readonly ValueOption[];
  knows(text: string): boolean;
  /** Between the values of a cell that may hold several. */
  readonly separators?: RegExp;
  /** Signs that separate values too, unless they are part of a name, as in « Mécanique, travail des métaux ». */
  readonly weakSeparators?: RegExp;
  /** The option suggested for an unknown value. Without it, the value is left out. */
  propose?(text: string): string;
  readonly suggester?: Suggester;
  /** The option that a known value stands for. With it, every other value, a blank included, waits for an answer. */
  read?(text: string): string | undefined;
  /** What leaving a value out does, where its rows are still imported. */
  readonly leaveOut?: Said;
}

/** For a status or a kind: `read` gets the whole cell, and must know only what is certain. Nothing else gets a default. */
export function closedVocabulary(
  options: readonly ValueOption[],
  read: (text: string) => string | undefined,
): Vocabulary {
  return { options, read, knows: (text) => read(text) !== undefined };
}

/** Something that a column may hold. */
export interface TargetField {
  readonly name: string;
  readonly label: Said;
  /** How its column may be headed. Case, accents and punctuation do not count. */
  readonly headings?: readonly string[];
  /** Instead of `headings`: it takes a column so headed only if no other field reads it. */
  readonly fallbackFor?: readonly string[];
  /** An `amount` has a multiple and a currency, a `number` a multiple. A `unit` column gives them for the amounts of its row. */
  readonly type?: 'date' | 'amount' | 'number' | 'unit';
  /** What its values look like. A column is then suggested for its values, and not for a heading that they contradict. */
  readonly holds?: ValueKind;
  /** It changes money, a seat or a payment, so a column that is not read and may hold it is asked about. */
  readonly decides?: boolean;
  /** It is required, but the import asks for its value if the person says that no column has it. */
  readonly mayLackColumn?: boolean;
  /** It keeps rows private, so its column is read even if a post does not mention it. */
  readonly hides?: boolean;
  /** Amounts under 1,000 are usual, as dues are: their unit is not asked for. */
  readonly mayBeSmall?: boolean;
  /** Amounts under 1,000 are rare, as funding rounds are: the unit is asked for as soon as most are. */
  readonly isLarge?: boolean;
  /** Its unit is asked for if most amounts are under 1,000 €, even where the file states it. */
  readonly isLargeInEuros?: boolean;
  /** Tells the headings whose running total is what the field holds, such as « Versé à ce jour ». */
  expectsTotal?(heading: string): boolean;
  /** A date of the last decades: a year of two digits gets its century. */
  readonly isRecent?: boolean;
  /** A number without decimals: « 1,200 » is twelve hundred. */
  readonly isWhole?: boolean;
  /** For an amount whose column may also hold counts: tells the rows where it is one. */
  isAmountIn?(row: SheetRow): boolean;
  /** It is the year of this record. Beside a company's figures, the page asks which of them it dates. */
  readonly yearOf?: Said;
  /** Several columns may hold it. */
  readonly repeats?: boolean;
  /** Choosing it creates a field named after the heading, which the next file then fills. */
  readonly creates?: boolean;
  readonly vocabulary?: Vocabulary;
}

/** What a file may be imported as. */
export interface ImportTarget {
  /** Stored with the choices, and sent by the form. */
  readonly name: string;
  readonly label: Said;
  readonly fields: readonly TargetField[];
  readonly rowsMax?: number;
  /** Each list needs a column for one of its fields. The first of them is asked for. */
  readonly required?: readonly (readonly string[])[];
  /** The field that gives the year of a row's figures. A heading's year comes before it, and a title's stands in for its column. */
  readonly yearField?: string;
  /** It keeps only the text of its cells, so Pacific francs are written there in euros. */
  readonly needsEuros?: boolean;
  /** Its rows become subscribers, so any column that may hold a refusal is asked about. */
  readonly subscribes?: boolean;
  /** Words that add nothing to a heading here: with « subvention », « Objet de la subvention » is « Objet ». */
  readonly fillers?: readonly string[];
  /** A standard's headings whose capitals mark their words, such as `nomBeneficiaire`. They are known in any letter case. */
  readonly standardHeadings?: readonly string[];
  /** Tells the columns that decide nothing here, such as a ticket's name. They are left out without a question. */
  ignores?(heading: string, cells: Sequence<string>): boolean;
  /** Tells further unread columns to ask about, such as amounts that may be payments. */
  suspects?(heading: string, cells: Sequence<string>): boolean;
  /** For headings that a list cannot give, such as « CA 2024 (k€) ». */
  fieldOfHeading?(heading: string): string | null;
  /** Corrects the suggested fields, given the first rows below the header. */
  review?(
    fields: readonly (string | null)[],
    headings: readonly string[],
    rows: readonly SheetRow[],
  ): (string | null)[];
  /** Asks about columns that no field reads, and gives them back with the fields that were answered. */
  askFields?(columns: readonly ColumnChoice[], rows: StoredRows, ask: Ask): readonly ColumnChoice[];
  /** Asks what the chosen columns leave open, such as a year, and gives them back with the answers. */
  settle?(columns: readonly ColumnChoice[], rows: StoredRows, ask: Ask): readonly ColumnChoice[];
}

export interface ColumnChoice {
  /** 0 for the first. */
  readonly index: number;
  readonly heading: string;
  readonly field: string | null;
  /** Of ten, for an amount or a number. Null until somebody says. */
  readonly power?: number | null;
  /** The power that the file states, where its amounts contradict it. */
  readonly implausiblePower?: number;
  /** For an amount. Null until somebody says. */
  readonly currency?: string | null;
  /** Its heading or some of its cells name Pacific francs. */
  readonly hasPacificFrancs?: boolean;
  /** The unit was chosen for a file that states none, so it is suggested for the next one. */
  readonly unitGiven?: boolean;
  /** For a column of units or of years that does not describe the whole row: the indexes of the columns that it does, with its own if it also dates the record. */
  readonly serves?: readonly number[] | undefined;
  /** Given for this column alone, by a program. */
  readonly dateOrder?: DateOrder;
  /** How its ambiguous dates or numbers are read, as the file shows or as was answered. */
  readonly notation?: { readonly order?: DayOrder; readonly mark?: DecimalMark };
  /** Set where it says who refuses mail. */
  readonly refusals?: RefusalReading;
  /** The year of its values, where it was asked for. */
  readonly year?: string;
  /** For figures kept in a private column for lack of a year: the column as it was chosen. */
  readonly undated?: ColumnChoice;
  /** Its amounts are totals up to that year, as was answered. */
  readonly isToDate?: boolean;
  /** It had values and was left out, where unknown columns are kept by default. */
  readonly isDeclined?: boolean;
  /** For a private column: true if it is created because no field reads it, false if it was preferred to one that does. */
  readonly isLeftOver?: boolean;
  /** Set where only some rows are imported: the values to keep, separated by semicolons. */
  readonly keep?: string;
  /** The option chosen for each unknown value, by its `valueKey`. An empty one leaves the value out. */
  readonly values?: Readonly<Record<string, { readonly text: string; readonly option: string }>>;
}

/** The header line of a file whose first row is data. */
export const noHeader = -1;

/** Everything that was chosen about a file. */
export interface Choices {
  readonly target: string;
  readonly sheet: string;
  readonly headerLine: number;
  readonly columns: readonly ColumnChoice[];
  /** The answers to the questions, by form field. */
  readonly answers: Readonly<Record<string, string>>;
}

export function fieldOf(target: ImportTarget, column: Pick<ColumnChoice, 'field'>): TargetField | undefined {
  return target.fields.find((one) => one.name === column.field);
}

/** Reversed, so that of two fields with one heading the first is kept. */
const fieldsByHeading = memoize(
  (fields: readonly TargetField[]) =>
    new Map(
      fields
        .flatMap(({ name, headings = [] }) => headings.map((one) => [plainWords(one), name] as const))
        .reverse(),
    ),
);

export function headingField(target: ImportTarget, heading: string): string | null {
  const key = plainWords(heading);
  if (key === '') return null;
  return target.fieldOfHeading?.(heading) ?? fieldsByHeading(target.fields).get(key) ?? null;
}
