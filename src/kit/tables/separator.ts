import { CsvError, parse } from 'csv-parse/sync';
import { csvOptions, withoutSpaceAfterQuotes } from '../formats/csv-records.ts';

/** Those that a person or a program may name. The first wins a tie. */
export const separators = [';', 'tab', ',', '|'] as const;
export type Separator = (typeof separators)[number];

export function characterOf(separator: Separator): string {
  return separator === 'tab' ? '\t' : separator;
}

/** Excel's optional first line, `sep=;`. */
export const separatorLine = /^"?sep=([^\r\n"])"?[;,\t]*(?=[\r\n]|$)/i;

interface RecordShape {
  readonly width: number;
  readonly lines: number;
  /** Its separators that no space follows. In a sentence, a comma is followed by a space. */
  readonly tight: number;
}

/**
 * The one separator of a table, from its beginning: the one that puts the most lines in records of several cells, and of the same
 * width. Titles and notes are outvoted. A table of one column gets a separator that it does not contain.
 */
export function detectSeparator(head: string): string {
  const declared = separatorLine.exec(head)?.[1];
  if (declared !== undefined) return declared;
  let best = { separator: ';', score: 0, tight: 0 };
  for (const separator of separators.map(characterOf)) {
    const records = recordShapes(head, separator);
    const cut = records.filter(({ width }) => width > 1);
    const byWidth = [...Map.groupBy(cut, ({ width }) => width).values()];
    const alike = Math.max(0, ...byWidth.map(lineCount));
    const tight = cut.reduce((sum, record) => sum + record.tight, 0);
    const isProse = tight === 0 && records[0]?.width === 1 && alike < lineCount(records) * 0.9;
    if (separator === ',' && isProse) continue;
    const score = lineCount(cut) + alike;
    if (score > best.score || (score === best.score && tight > best.tight))
      best = { separator, score, tight };
  }
  return best.separator;
}

function lineCount(records: readonly RecordShape[]): number {
  return records.reduce((sum, { lines }) => sum + lines, 0);
}

/** The records that csv-parse reads with this separator. */
function recordShapes(head: string, separator: string): RecordShape[] {
  const shapes: RecordShape[] = [];
  const filledLines = (raw: string): number => raw.split('\n').filter((line) => line.trim() !== '').length;
  const keep = (read: unknown): null => {
    const { record, raw } = read as { record: string[]; raw: string };
    const tight = record.slice(1).filter((cell) => !raw.includes(`${separator} ${cell}`)).length;
    // With the wrong separator, a cell of several lines is cut into records that each hold one of its quotes.
    const isFragment = raw.split('"').length % 2 === 0;
    shapes.push({ width: isFragment ? 1 : record.length, lines: filledLines(raw), tight });
    return null;
  };
  try {
    const options = { ...csvOptions(separator), raw: true, on_record: keep };
    parse(withoutSpaceAfterQuotes(head, separator), options);
  } catch (error) {
    if (!(error instanceof CsvError)) throw error;
    // The text ends inside a quoted cell, whose record is taken to be like the one before it.
    shapes.push({ width: shapes.at(-1)?.width ?? 1, lines: filledLines(String(error['raw'])), tight: 0 });
  }
  return shapes;
}
