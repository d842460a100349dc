import type { FileBytes } from './byte-source.ts';
import { encodings } from './encoding.ts';
import { openSheets } from './read-sheets.ts';
import { SheetFault } from './sheet.ts';

/** Whether a row of this spreadsheet holds one of these lower-case texts, in any encoding. False for a file that cannot be read. */
export async function sheetsHold(file: FileBytes, texts: readonly string[]): Promise<boolean> {
  const isAscii = texts.every((text) => /^\p{ASCII}*$/u.test(text));
  for (const encoding of encodings)
    try {
      const sheets = await openSheets(file, { encoding });
      for (const sheet of sheets)
        for await (const { cells } of sheet.rows()) {
          const line = cells.join(' ').toLowerCase();
          if (texts.some((text) => line.includes(text))) return true;
        }
      const isSettled = isAscii && !encoding.startsWith('utf-16');
      if (isSettled || sheets.every(({ notes }) => notes.encoding !== encoding)) return false;
    } catch (error) {
      if (!(error instanceof SheetFault)) throw error;
      if (error.code !== 'SHEET_NOT_TEXT' && !encoding.startsWith('utf-16')) return false;
    }
  return false;
}
