import type { Said } from '../base/i18n.ts';
import { plainWords } from '../base/text.ts';
import type { DateOrder } from '../dates/parse-date.ts';
import type { SheetRow } from '../tables/sheet.ts';

export interface ValueOption {
  readonly value: string;
  readonly label: Said;
  readonly group?: Said;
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
}

/** Something that a column may hold. */
export interface TargetField {
  readonly name: string;
  readonly label: Said;
  /** How its column may be headed. Case, accents and punctuation do not count. */
  readonly headings?: readonly string[];
  /** An `amount` has a multiple and a currency, a `number` a multiple. A `unit` column gives them for the amounts of its row. */
  readonly type?: 'date' | 'amount' | 'number' | 'unit';
  /** For an amount whose column may also hold counts: tells the rows where it is one. */
  isAmountIn?(row: SheetRow): boolean;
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
  /** For headings that a list cannot give, such as « CA 2024 (k€) ». */
  fieldOfHeading?(heading: string): string | null;
  /** Corrects the suggested fields, given the first rows below the header. */
  review?(
    fields: readonly (string | null)[],
    headings: readonly string[],
    rows: readonly SheetRow[],
  ): (string | null)[];
}

export interface ColumnChoice {
  /** 0 for the first. */
  readonly index: number;
  readonly heading: string;
  readonly field: string | null;
  /** Of ten, for an amount or a number. Null until somebody says. */
  readonly power?: number | null;
  /** For an amount. Null until somebody says. */
  readonly currency?: string | null;
  /** The unit was chosen for a file that states none, so it is suggested for the next one. */
  readonly unitGiven?: boolean;
  readonly dateOrder?: DateOrder;
  /** Set where only some rows are imported: the values to keep, separated by semicolons. */
  readonly keep?: string;
  /** The option chosen for each unknown value, by its `plainWords`. An empty one leaves the value out. */
  readonly values?: Readonly<Record<string, { readonly text: string; readonly option: string }>>;
}

/** Everything that was chosen about a file. */
export interface Choices {
  readonly target: string;
  readonly sheet: string;
  readonly headerLine: number;
  readonly columns: readonly ColumnChoice[];
  /** The answers to the target's own questions, by field name. */
  readonly answers: Readonly<Record<string, string>>;
}

export function fieldOf(target: ImportTarget, column: Pick<ColumnChoice, 'field'>): TargetField | undefined {
  return target.fields.find((one) => one.name === column.field);
}

export function headingField(target: ImportTarget, heading: string): string | null {
  const key = plainWords(heading);
  if (key === '') return null;
  const listed = target.fields.find((one) => one.headings?.some((name) => plainWords(name) === key));
  return target.fieldOfHeading?.(heading) ?? listed?.name ?? null;
}
