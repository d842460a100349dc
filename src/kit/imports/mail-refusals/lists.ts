// Newsletter tools export an audience as several lists: subscribed, unsubscribed and bounced.

import { csvLine } from '../../formats/csv.ts';
import { type SheetHead, storeSheets } from '../../tables/read-sheets.ts';
import { type SheetRow, sheetLimits } from '../../tables/sheet.ts';
import type { TextFormat } from '../../tables/text-format.ts';
import { headerOf, headingsOf, sampleRows } from '../propose.ts';
import type { ImportTarget } from '../target.ts';
import { addressesIn } from './rows.ts';
import { readHeading } from './words.ts';

type Row = ReadonlyMap<string, string>;

/** The status of a list's rows, from its name. Null if the name gives none. */
type StatusOfList = (name: string) => string | null;

/** None for a sheet without addresses. Where no column says who refuses mail, the list's name does, or is asked about. */
function rowsByHeading(
  target: ImportTarget,
  sheet: SheetHead,
  stored: Iterable<SheetRow>,
  statusOf?: StatusOfList,
): Row[] {
  const line = headerOf(target, sheet);
  const given = headingsOf(sheet, line);
  const samples = sampleRows(sheet, line);
  const emailAt = given.findIndex((_, index) =>
    samples.some((row) => addressesIn(row.cells[index] ?? '').length > 0),
  );
  if (emailAt < 0) return [];
  const headings = given.map((heading, index) => {
    if (index === emailAt) return 'Email';
    return heading === 'Email' || given.indexOf(heading) < index ? `${heading} ${index + 1}` : heading;
  });
  const hasStatus = headings.some((heading) =>
    ['mail', 'status'].includes(readHeading(heading).subject ?? ''),
  );
  const listName = sheet.name.replace(/^.*\/|\.\w+$/g, '');
  const status = statusOf ? statusOf(listName) : hasStatus ? null : listName;
  return [...stored]
    .filter((row) => row.line > line)
    .map(({ cells }) => {
      const row = new Map(headings.map((heading, index) => [heading, cells[index] ?? '']));
      return status === null || row.has('Mailing status') ? row : row.set('Mailing status', status);
    });
}

/** One table, with the columns of all of a file's lists of addresses. A file with one list is unchanged. Throws a `SheetFault`. */
export async function joinAddressLists(
  target: ImportTarget,
  bytes: Uint8Array,
  format?: TextFormat,
  statusOf?: StatusOfList,
): Promise<Uint8Array> {
  const file = await storeSheets(bytes, format);
  const sheets = file.seen.sheets.filter((sheet) => !sheet.hidden);
  if (sheets.length < 2) return bytes;
  if (sheets.reduce((sum, sheet) => sum + sheet.rowCount, 0) > (target.rowsMax ?? sheetLimits.rows))
    return bytes;
  const lists = sheets
    .map((sheet) => rowsByHeading(target, sheet, file.rows.get(sheet.name) ?? [], statusOf))
    .filter((rows) => rows.length > 0);
  const headings = [...new Set(lists.flatMap(([first]) => [...(first?.keys() ?? [])]))];
  if (lists.length < 2 || headings.length > sheetLimits.columns) return bytes;
  const lines = lists.flat().map((row) => headings.map((heading) => row.get(heading) ?? ''));
  return Buffer.from([headings, ...lines].map((cells) => csvLine(cells, true)).join(''));
}
