import type { Encoding } from './encoding.ts';

/** The messages and docs/FORMATS.md state these numbers. */
export const sheetLimits = {
  fileBytes: 100_000_000,
  /** All the parts of an archive once unpacked, and all the text of a workbook's cells. */
  expandedBytes: 250_000_000,
  /** How many times larger a part may become; real sheets stay under thirty. */
  expansionRatio: 200,
  /** Below the header. */
  rows: 100_000,
  columns: 1_000,
  /** In a workbook, counting the empty cells to the left of a value. */
  cells: 20_000_000,
  /** Excel's own limit. */
  cellLength: 32_767,
} as const;

/** The text of a formula that was saved without its result. */
export const notCalculated = '#NOT-CALCULATED';

/** What a number format writes beside a number. */
export interface CellUnit {
  /** Of ten: 3 for « k€ ». */
  readonly power?: number;
  /** An ISO 4217 code, or the label itself when it is not understood. */
  readonly currency?: string;
  /** The power of ten by which the format divides the number to show it. */
  readonly scale: number;
}

/** A row that is not empty. `line` counts from 1, as the file does; cells are trimmed text. */
export interface SheetRow {
  readonly line: number;
  readonly cells: readonly string[];
  /** In a workbook, the columns that hold a number with decimals: their point never separates thousands. */
  readonly decimals?: readonly number[];
  /** In a workbook, the targets of hyperlinks, by column. */
  readonly links?: Readonly<Record<number, string>>;
  /** In a workbook, the units that number formats show, by column. */
  readonly units?: Readonly<Record<number, CellUnit>>;
  /** In a workbook, a row that is hidden or filtered out. */
  readonly hidden?: boolean;
}

/** How a text file was read. It is shown before anything is written. */
export interface ReadingNotes {
  /** `mixed` is only found in imports stored before release 0.11. */
  readonly encoding: Encoding | 'mixed' | null;
  readonly separator: string | null;
}

export const noNotes: ReadingNotes = { encoding: null, separator: null };

/** A sheet of a workbook, a file of an archive, or a whole CSV file, which has no name. */
export interface Sheet {
  readonly name: string;
  readonly hidden: boolean;
  readonly notes: ReadingNotes;
  /** May be called again. Throws a `SheetFault`. */
  rows(): AsyncIterable<SheetRow>;
}

export type SheetFaultCode =
  | 'SHEET_NOT_TEXT'
  | 'SHEET_OLD_EXCEL'
  | 'SHEET_EMPTY'
  | 'SHEET_QUOTE_OPEN'
  | 'SHEET_CELL_TOO_LONG'
  | 'SHEET_TOO_MANY_ROWS'
  | 'SHEET_TOO_MANY_COLUMNS'
  | 'SHEET_TOO_MANY_CELLS'
  | 'SHEET_ZIP_DAMAGED'
  | 'SHEET_ZIP_ENCRYPTED'
  | 'SHEET_ZIP_NO_TABLE'
  | 'SHEET_ZIP_TOO_LARGE'
  | 'SHEET_ZIP_TOO_MANY_PARTS'
  | 'SHEET_ZIP_SWELLS'
  | 'SHEET_WORKBOOK_DAMAGED'
  | 'SHEET_CELL_UNREADABLE';

/** Why a file cannot be read, and where. `sheetFaultSentence` words it. */
export class SheetFault extends Error {
  readonly code: SheetFaultCode;
  readonly place: { readonly sheet?: string; readonly line?: number; readonly column?: number };
  constructor(code: SheetFaultCode, place: SheetFault['place'] = {}) {
    super(code);
    this.code = code;
    this.place = place;
  }
}

/** A is 1, Z is 26, AA is 27. */
export function columnNumber(letters: string): number {
  let number = 0;
  for (let at = 0; at < letters.length; at += 1) number = number * 26 + letters.charCodeAt(at) - 64;
  return number;
}

/** The letters over a column: 1 is A, 27 is AA. */
export function columnLetters(number: number): string {
  let letters = '';
  for (let rest = number; rest > 0; rest = Math.floor((rest - 1) / 26))
    letters = String.fromCodePoint(65 + ((rest - 1) % 26)) + letters;
  return letters;
}
