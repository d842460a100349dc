import { parse } from 'csv-parse/browser/esm/sync';

/** The cells of a block copied from a spreadsheet. An empty line is an empty cell; the last line end is not. */
export function readClipboard(text: string): string[][] {
  const lines = `${text.replace(/\r\n?/g, '\n').replace(/\n$/, '')}\n`;
  const plain = lines
    .slice(0, -1)
    .split('\n')
    .map((line) => line.split('\t'));
  try {
    const quoted: string[][] = parse(lines, {
      delimiter: '\t',
      record_delimiter: '\n',
      relax_quotes: true,
      relax_column_count: true,
    });
    // Some spreadsheets copy a lone opening quote as it is. It would take in whole rows, up to the next quote.
    const holdsRows = quoted.some((line) => line.some((cell) => cell.includes('\t') && cell.includes('\n')));
    const isEven = plain.every((line) => line.length === plain[0]?.length);
    return holdsRows && isEven && !lines.includes('""') ? plain : quoted;
  } catch {
    return plain;
  }
}

/** A block for a spreadsheet, which runs none of its cells as a formula. */
export function clipboardText(block: readonly (readonly string[])[]): string {
  const written = (cell: string): string => {
    const text = /^'*[=+\-@]/.test(cell) && !/^-[\d\s.,]+$/.test(cell) ? `'${cell}` : cell;
    return /["\t\n]/.test(text) ? `"${text.replaceAll('"', '""')}"` : text;
  };
  return block.map((line) => line.map(written).join('\t')).join('\n');
}
