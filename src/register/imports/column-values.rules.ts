import { readLink, readWebsite } from '#kit/base/web-address.ts';
import { parseDate } from '#kit/dates/parse-date.ts';
import { type ChosenRow, type ChosenRows, splitNames } from '#kit/imports/rows.ts';
import { raisedToDateCode } from '#register/actors/figures/data/figures.rules.ts';
import type { ImportField, MappedColumn } from '#register/actors/model/import-fields.rules.ts';
import type { RowRemark } from '#register/actors/model/import-row.rules.ts';
import { unitOf, withoutUnit } from './column-types.rules.ts';

/** A year's funds raised are chosen and dated like a figure. No indicator has this code, since theirs have no underscore. */
export const raisedCode = 'funds_raised';
export const raisedField = `figure:${raisedCode}`;
export const raisedToDateField = `figure:${raisedToDateCode}`;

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

/** Notes the sign that the cells of an own column of numbers carry, unless the column's name has another. */
export function withUnits(
  columns: readonly MappedColumn[],
  rows: ChosenRows,
  nameOf: (column: MappedColumn) => string,
): MappedColumn[] {
  return columns.map((column) => {
    if (column.own?.type !== 'number') return column;
    const unit = unitOf(rows.filled(column.index));
    const [named = unit] = /[€$£%]/.exec(nameOf(column)) ?? [];
    return unit && named === unit ? { ...column, unit } : column;
  });
}

/** Only the text of a row is stored, so what a workbook knows beyond it is written into the cells that need it. */
export function asText(row: ChosenRow, columns: readonly MappedColumn[]): ChosenRow {
  const cells = row.cells.map((cell, index) => {
    const { field, own, unit } = columns[index] ?? {};
    // A workbook's 1.275 is a decimal: a fourth digit keeps it from being taken for thousands.
    if (own?.type === 'number') {
      const number = unit ? withoutUnit(cell) : cell;
      return row.decimals?.includes(index) ? number.replace(/\.\d{3}$/, '$&0') : number;
    }
    if (own?.type === 'boolean') return cell.replace(/^x$/i, '✓');
    // Airtable quotes a choice that holds a comma.
    if ((own?.type === 'choices' || field === 'domains') && cell.includes('"'))
      return splitNames(cell).join(' | ');
    if (own?.type === 'link') return readLink(cell) === null ? (row.links?.[index] ?? cell) : cell;
    const isLink = field === 'website' || field === 'source_url';
    return isLink && readWebsite(cell) === null ? (row.links?.[index] ?? cell) : cell;
  });
  return { line: row.line, cells, hidden: row.hidden, ragged: row.ragged };
}

/** A year that a spreadsheet formatted as a number, « 2 018 » or "2018.0", in four digits. Any other text as it is. */
export function plainYear(text: string): string {
  return /^(?:1[\s,.]?[89]|2[\s,.]?0)\d\d(?:\.0)?$/.test(text) ? text.replace(/\.0$|\D/g, '') : text;
}

/** A cell of a date column in ISO form. Empty, with a remark, when it could be two dates. */
export function dateText(text: string, column: MappedColumn, remarks: RowRemark[]): string {
  // `cellWriter` has already written in ISO form the dates that the file's order settles.
  const read = parseDate(plainYear(text), column.dateOrder ?? 'mixed');
  const about = { field: column.field ?? undefined, text: text.slice(0, 80) };
  if (read.ok) return read.value;
  const [code = 'DATE_UNREAD'] = read.refusals;
  // It may still be a number of days, which the field's reader knows.
  if (code === 'DATE_UNREAD' && /^\d{5}\b/.test(text)) return text;
  remarks.push({ code, ...about });
  return '';
}
