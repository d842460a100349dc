// Rewrites a file's columns of lists as plain lists, and adds a column for each key of its columns of records.
import { withPauses } from '../base/sequence.ts';
import { plainWords } from '../base/text.ts';
import { cleanCell } from '../fields/cells.ts';
import { filledCount } from '../tables/layout.ts';
import { headRow, type SheetHead, type StoredSheets } from '../tables/read-sheets.ts';
import { type SheetRow, sheetLimits } from '../tables/sheet.ts';
import { type StoredRows, storeSheetRows } from '../tables/stored-rows.ts';
import { samplesOf } from './column-values.ts';
import { listText, parseList, parseLooseList, parseRecord } from './packed-cells.ts';

const rowsSampled = 300;
/** With more keys than this, they are data and not headings. */
const keysMax = 40;

interface Layout {
  readonly header: SheetRow | undefined;
  readonly width: number;
  readonly lists: readonly number[];
  readonly records: readonly { readonly index: number; readonly keys: readonly string[] }[];
}

function mayBePacked(cell: string): boolean {
  return /^[[{].*[\]}]$|^\(['"]|^#[\p{L}\d]/su.test(cell);
}

function most(cells: readonly string[], parse: (cell: string) => unknown): boolean {
  return cells.filter(parse).length * 2 > cells.length;
}

function itemsOf(cell: string): string[] | null {
  return parseList(cell) ?? parseLooseList(cell);
}

function holdsLists(heading: string, cells: readonly string[]): boolean {
  const namesList = /tag|sect|them|categ|domain|mots? cle|keyword/.test(plainWords(heading));
  const isCertain = (cell: string): boolean => parseList(cell) !== null || (itemsOf(cell)?.length ?? 0) > 1;
  return (
    cells.some((cell) => /^\[['"]/.test(cell) && parseList(cell)) ||
    (most(cells, itemsOf) && (namesList || cells.some(isCertain)))
  );
}

async function keysOf(cells: Iterable<string>): Promise<string[]> {
  const keys = new Set<string>();
  for await (const cell of withPauses(cells)) {
    for (const [key, text] of parseRecord(cell) ?? []) if (text !== '') keys.add(key);
    if (keys.size > keysMax) return [];
  }
  return [...keys];
}

async function layoutOf(rows: StoredRows): Promise<Layout | null> {
  const first = rows.slice(0, rowsSampled);
  const isData = ({ cells }: SheetRow): boolean => cells.some(mayBePacked);
  if (!first.some(isData)) return null;
  const [header] = first
    .slice(0, first.findIndex(isData))
    .sort((a, b) => filledCount(b.cells) - filledCount(a.cells));
  const data = first.filter(({ line }) => line > (header?.line ?? 0));
  const width = Math.max(...first.map(({ cells }) => cells.length));
  const lists: number[] = [];
  const records: Layout['records'][number][] = [];
  let added = 0;
  for (let index = 0; index < width; index += 1) {
    const cells = samplesOf(data, index).filter((cell) => cleanCell(cell).text !== '');
    const keys = most(cells, parseRecord) ? await keysOf(rows.filled(index)) : [];
    added += keys.length;
    if (keys.length > 0 && width + added <= sheetLimits.columns) records.push({ index, keys });
    else if (holdsLists(header?.cells[index] ?? '', cells)) lists.push(index);
  }
  return lists.length + records.length > 0 ? { header, width, lists, records } : null;
}

/** Alone, these keys would be taken for the row's own name, date or amount. */
const vagueKey = /^(?:nom|name|id|url|date|amount|montant|value|valeur|label|code)$/;

function addedHeadings(headings: readonly string[], { records }: Layout): string[] {
  const taken = new Set(
    headings.filter((_, at) => !records.some(({ index }) => index === at)).map(plainWords),
  );
  return records.flatMap(({ index, keys }) =>
    keys.map((key) => {
      const words = plainWords(key);
      const isClear = !taken.has(words) && !vagueKey.test(words);
      taken.add(words);
      return storable(isClear ? key : `${headings[index] ?? ''} ${key}`);
    }),
  );
}

/** An escape may stand for a character that the database refuses. */
function storable(text: string): string {
  return text.replaceAll('\0', '').toWellFormed();
}

/** The file's own columns keep their places, by which programs name them. Cells beyond the header stay beyond it. */
function unpackedRow(row: SheetRow, layout: Layout): SheetRow {
  const { header, width, lists, records } = layout;
  if (row.line < (header?.line ?? 0)) return row;
  const own = Array.from({ length: width }, (_, index) => row.cells[index] ?? '');
  if (row.line === header?.line) return { ...row, cells: [...own, ...addedHeadings(own, layout)] };
  for (const index of lists) {
    const items = itemsOf(own[index] ?? '');
    if (items) own[index] = storable(listText(items));
  }
  const added = records.flatMap(({ index, keys }) => {
    const record = parseRecord(own[index] ?? '');
    return keys.map((key) => storable(record?.get(key) ?? ''));
  });
  return { ...row, cells: [...own, ...added, ...row.cells.slice(width)] };
}

/** A sheet that has no such column, or that `isLeftAsIs`, is not copied. */
export async function unpackSheets(
  file: StoredSheets,
  isLeftAsIs: (sheet: SheetHead) => boolean,
): Promise<StoredSheets> {
  const rows = new Map(file.rows);
  const sheets: SheetHead[] = [];
  for (const sheet of file.seen.sheets) {
    const packed = file.rows.get(sheet.name);
    const found = packed && !isLeftAsIs(sheet) ? await layoutOf(packed) : null;
    if (!packed || !found) {
      sheets.push(sheet);
      continue;
    }
    const layout = sheet.separator && found.header ? { ...found, width: found.header.cells.length } : found;
    const unpacked = await storeSheetRows(withPauses(packed.map((row) => unpackedRow(row, layout))));
    rows.set(sheet.name, unpacked);
    const head = unpacked.slice(0, sheet.head.length).map(headRow);
    sheets.push({ ...sheet, head, unpacked: { records: layout.records.map(({ index }) => index) } });
  }
  return { rows, seen: { ...file.seen, sheets } };
}
