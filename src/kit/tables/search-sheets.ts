import { openSheets } from './read-sheets.ts';
import { SheetFault } from './sheet.ts';

/** Whether a row of this spreadsheet holds one of these lower-case texts. False for a file that cannot be read. */
export async function sheetsHold(
  file: Parameters<typeof openSheets>[0],
  texts: readonly string[],
): Promise<boolean> {
  try {
    for (const sheet of await openSheets(file))
      for await (const { cells } of sheet.rows()) {
        const line = cells.join(' ').toLowerCase();
        if (texts.some((text) => line.includes(text))) return true;
      }
  } catch (error) {
    if (!(error instanceof SheetFault)) throw error;
  }
  return false;
}
