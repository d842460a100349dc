import { decimalMarkOf } from '#kit/base/decimal.ts';
import { readLink, readWebsite } from '#kit/base/web-address.ts';
import { dateOrderOf, dependsOnOrder, parseDate } from '#kit/dates/parse-date.ts';
import type { ChosenRow } from '#kit/imports/rows.ts';
import type { SheetRow } from '#kit/tables/sheet.ts';
import type { ImportField, MappedColumn } from '../model/import-fields.rules.ts';
import type { RowRemark } from '../model/import-row.rules.ts';

const dateFields: readonly (ImportField | null)[] = [
  'active_from',
  'active_until',
  'link_from',
  'link_until',
  'source_published',
];

export function holdsDates(column: Pick<MappedColumn, 'field' | 'own'>): boolean {
  return column.own?.type === 'date' || dateFields.includes(column.field);
}

/** Notes on each column what only all its values can tell: the order of day and month, and the decimal mark. */
export function withConventions(columns: readonly MappedColumn[], rows: readonly SheetRow[]): MappedColumn[] {
  return columns.map((column) => {
    const { index } = column;
    const texts = (): string[] =>
      rows.map((row) => (row.decimals?.includes(index) ? '' : (row.cells[index] ?? '')));
    if (holdsDates(column)) return { ...column, foundOrder: dateOrderOf(texts()) };
    return column.figure || column.own?.type === 'number'
      ? { ...column, decimalMark: decimalMarkOf(texts()) }
      : column;
  });
}

/** Only the text of a row is stored, so what a workbook knows beyond it is written into the cells that need it. */
export function asText(row: ChosenRow, columns: readonly MappedColumn[]): ChosenRow {
  const cells = row.cells.map((cell, index) => {
    const { field, own } = columns[index] ?? {};
    // A workbook's 1.275 is a decimal: a fourth digit keeps it from being taken for thousands.
    if (own?.type === 'number' && row.decimals?.includes(index)) return cell.replace(/\.\d{3}$/, '$&0');
    // Crunchbase writes "Grenoble, Rhone-Alpes, France".
    if (field === 'commune') return /\bFrance$/.test(cell) ? cell.replace(/,.*/s, '') : cell;
    if (own?.type === 'link') return readLink(cell) === null ? (row.links?.[index] ?? cell) : cell;
    const isLink = field === 'website' || field === 'source_url';
    return isLink && readWebsite(cell) === null ? (row.links?.[index] ?? cell) : cell;
  });
  return { line: row.line, cells, hidden: row.hidden, ragged: row.ragged };
}

/** The years that a heading names. A financial year such as « 2023/2024 », « 2023-24 » or "FY24" is the year in which it ends. */
export function yearsOfHeading(heading: string): string[] {
  const text = heading
    .replace(/\bfy ?(\d\d)\b/i, '20$1')
    .replace(/((?:19|20)\d\d) ?[/–_-] ?(\d\d(?:\d\d)?)(?!\d)/g, (whole, first: string, last: string) => {
      const next = String(Number(first) + 1);
      return next.endsWith(last) ? next : whole;
    });
  return text.match(/(?<!\d)(?:19|20)\d\d(?!\d)/g) ?? [];
}

/** A cell of a date column in ISO form, by the order of its column. Empty, with a remark, when it could be two dates. */
export function dateText(text: string, column: MappedColumn, remarks: RowRemark[]): string {
  const order = column.dateOrder ?? column.foundOrder ?? null;
  const read = parseDate(text, order ?? 'day-first');
  const about = { field: column.field ?? undefined, text: text.slice(0, 80) };
  if (read.ok && order === null && dependsOnOrder(text))
    remarks.push({ code: 'DATE_ORDER_ASSUMED', ...about });
  if (read.ok) return read.value;
  const [code = 'DATE_UNREAD'] = read.refusals;
  // It may still be a number of days, which the field's reader knows.
  if (code === 'DATE_UNREAD' && /^\d{5}\b/.test(text)) return text;
  remarks.push({ code, ...about });
  return '';
}
