import { CsvQuoteOpen, type CsvRecord, CsvRecords } from '../formats/csv-records.ts';
import type { DecodedText } from './decode-text.ts';
import { characterOf, detectSeparator, type Separator, separatorLine } from './separator.ts';
import { type Sheet, SheetFault, type SheetRow, sheetLimits } from './sheet.ts';

const headLength = 64_000;
/** A spreadsheet program may save its whole grid, as empty cells. */
const gridRows = 1_048_576;

/** A table in text (RFC 4180), with its separator as `named` or detected. Without a limit on rows, it has none on cells. */
export async function openCsv(
  text: DecodedText,
  name: string,
  rowsMax: number,
  named?: Separator,
): Promise<Sheet> {
  let head = '';
  for await (const piece of text.pieces()) {
    head += piece;
    if (head.length >= headLength) break;
  }
  const separator = named ? characterOf(named) : detectSeparator(head.slice(0, headLength));
  const firstLine = separatorLine.test(head) ? 2 : 1;
  return {
    name,
    hidden: false,
    notes: { ...text.notes, separator },
    rows: () => rowsOf(text, separator, firstLine, rowsMax),
  };
}

async function* rowsOf(
  text: DecodedText,
  separator: string,
  firstLine: number,
  rowsMax: number,
): AsyncGenerator<SheetRow, void, undefined> {
  let [filled, empty] = [0, 0];
  for await (const records of recordsOf(text, separator))
    for (const record of records) {
      const { line } = record;
      const cells = record.cells.map(cellText);
      const isEmpty = line < firstLine || cells.every((cell) => cell === '');
      if (isEmpty ? ++empty > gridRows : ++filled > rowsMax)
        throw new SheetFault('SHEET_TOO_MANY_ROWS', { line });
      if (!isEmpty) yield Number.isFinite(rowsMax) ? checked(line, cells) : { line, cells };
    }
}

async function* recordsOf(text: DecodedText, separator: string): AsyncGenerator<CsvRecord[]> {
  const records = new CsvRecords(() => separator);
  try {
    for await (const piece of text.pieces()) yield await records.read(piece);
    yield await records.read(null);
  } catch (error) {
    if (!(error instanceof CsvQuoteOpen)) throw error;
    throw new SheetFault(error.isTooLong ? 'SHEET_CELL_TOO_LONG' : 'SHEET_QUOTE_OPEN', { line: error.line });
  }
}

/** `="01000"` is how exports stop a spreadsheet from dropping a leading zero. */
function cellText(cell: string): string {
  const text = cell.trim();
  return text.startsWith('="') ? text.replace(/^="([^"]*)"$/, '$1').trim() : text;
}

function checked(line: number, cells: string[]): SheetRow {
  if (cells.length > sheetLimits.columns && cells.splice(sheetLimits.columns).some((cell) => cell !== ''))
    throw new SheetFault('SHEET_TOO_MANY_COLUMNS', { line });
  const long = cells.findIndex((cell) => cell.length > sheetLimits.cellLength);
  if (long >= 0) throw new SheetFault('SHEET_CELL_TOO_LONG', { line, column: long + 1 });
  return { line, cells };
}
