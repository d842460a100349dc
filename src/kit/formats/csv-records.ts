import { CsvError, type Options, type Parser, parse } from 'csv-parse';

/** A record of a CSV file with the line where it begins, from 1. */
export interface CsvRecord {
  readonly line: number;
  readonly cells: readonly string[];
}

/** A quote was opened on this line and what follows never closes it, or not before the record is too long to hold. */
export class CsvQuoteOpen extends Error {
  readonly line: number;
  readonly isTooLong: boolean;
  constructor(line: number, isTooLong = false) {
    super(`quote opened on line ${line} and never closed`);
    this.line = line;
    this.isTooLong = isTooLong;
  }
}

const headLength = 64_000;
const recordLengthMax = 10_000_000;
/** A spreadsheet program may save its whole grid, as empty cells. */
const gridColumns = 16_384;

/** For a text whose only line end is LF. */
export function csvOptions(separator: string): Options {
  return {
    delimiter: separator,
    record_delimiter: '\n',
    relax_column_count: true,
    relax_quotes: true,
    ltrim: true,
    skip_empty_lines: true,
    ignore_last_delimiters: gridColumns + 1,
    max_record_size: recordLengthMax,
  };
}

/** csv-parse keeps the quotes of a cell that ends with spaces after them. Its `rtrim` would refuse `"Le Chat" SAS`. */
export function withoutSpaceAfterQuotes(text: string, separator: string): string {
  return text.replace(/(?<!")((?:"")*") +(?=(.?))/g, (whole, quotes: string, next: string) =>
    next === '' || next === separator ? quotes : whole,
  );
}

/** Reads a CSV text (RFC 4180) that comes in pieces. Lines end with LF, CRLF or CR, and empty ones are no records. */
export class CsvRecords {
  readonly #separatorOf: (head: string) => string;
  readonly #ready: CsvRecord[] = [];
  #parser: Parser | null = null;
  #separator = '';
  #held = '';
  /** The lines up to the end of the last record, empty ones apart. */
  #linesRead = 0;

  constructor(separatorOf: (head: string) => string) {
    this.#separatorOf = separatorOf;
  }

  /** The records that end in this piece. Null marks the end of the text. */
  async read(piece: string | null): Promise<CsvRecord[]> {
    const whole = this.#held + (piece ?? '');
    const lacksFirstLine = !this.#parser && whole.length < headLength && !/[\r\n]./s.test(whole);
    // What last quotes, spaces and a carriage return mean depends on the next piece.
    const undecided = /[" ]*\r?$/.exec(whole.slice(-200))?.[0] ?? '';
    this.#held = piece === null ? '' : lacksFirstLine ? whole : undecided;
    if (piece !== null && lacksFirstLine) return [];
    const text = whole.slice(0, whole.length - this.#held.length).replace(/\r\n?/g, '\n');
    this.#separator ||= this.#separatorOf(text.slice(0, headLength));
    this.#parser ??= this.#open(this.#separator);
    const parser = this.#parser;
    const trimmed = withoutSpaceAfterQuotes(text, this.#separator);
    let error = await new Promise((resolve) => parser.write(trimmed, resolve));
    if (piece === null) error ??= await new Promise((resolve) => parser.end(resolve));
    if (error instanceof CsvError)
      throw new CsvQuoteOpen(
        this.#linesRead + 1 + parser.info.empty_lines,
        error.code === 'CSV_MAX_RECORD_SIZE',
      );
    if (error) throw error;
    return this.#ready.splice(0);
  }

  #open(separator: string): Parser {
    const parser = parse({
      ...csvOptions(separator),
      on_record: (cells: string[], info) => {
        const line = this.#linesRead + 1 + info.empty_lines;
        this.#linesRead = info.lines - info.empty_lines;
        if (info.lines > line && cells.some((cell) => swallowedRows(cell, separator)))
          throw new CsvQuoteOpen(line);
        this.#ready.push({ line, cells });
        return null;
      },
    });
    // Errors reach the callbacks of `write` and `end`.
    return parser.on('error', () => {}).resume();
  }
}

/** A quote that was left open, then closed by the opening quote of a later row. */
function swallowedRows(cell: string, separator: string): boolean {
  return (
    cell.startsWith('"') &&
    cell.includes('\n') &&
    cell.includes(separator) &&
    cell.split('"').length % 2 === 0
  );
}
