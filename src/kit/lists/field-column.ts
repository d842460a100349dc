// A field as a column of a working list: shown, searched, filtered, sorted and exported.

import { yesNoColours } from '../base/colours.ts';
import type { Lang } from '../base/i18n.ts';
import { civilDay, formatHour } from '../dates/instant.ts';
import { type CellValue, type Field, valueList } from '../fields/field.ts';
import { cellOf, type Fields, type ValuesOf } from '../fields/record.ts';
import type { DataColumn } from './list.ts';

/** In a list's address. */
const yesNoValues: Readonly<Record<string, string>> = { yes: 'oui', no: 'non' };

export function fieldColumn<Row>(field: Field, lang: Lang, read: (row: Row) => CellValue): DataColumn<Row> {
  const base = {
    id: field.names?.list ?? field.key,
    head: (field.names?.heading ?? field.label)[lang],
    exportName: field.exportName,
  };
  const known =
    <Value>(convert: (text: string) => Value) =>
    (row: Row): Value | null => {
      const [text] = valueList(read(row));
      return text === undefined ? null : convert(text);
    };
  const shown = (row: Row): string | null => field.show(read(row), lang) || null;
  const listed = (code: string): string => (field.type === 'boolean' && yesNoValues[code]) || code;
  const choices = field.choices.map(({ code, label, exportLabel, parent, formerCodes, colour }) => ({
    value: listed(code),
    label: label[lang],
    exportLabel: exportLabel?.[lang],
    parent,
    formerCodes,
    colour: colour ?? (field.type === 'boolean' ? yesNoColours[code] : undefined),
  }));
  if (field.type === 'choices')
    return { ...base, type: 'choices', filter: true, choices, value: (row) => valueList(read(row)) };
  if (field.many) return { ...base, type: 'text', value: shown };
  switch (field.type) {
    case 'integer':
    case 'number':
      return { ...base, type: 'number', value: known(Number) };
    case 'amount':
      return { ...base, type: 'money', value: known(BigInt) };
    case 'date':
    case 'day':
      return { ...base, type: 'date', value: known(String) };
    case 'instant':
      return { ...base, type: 'text', value: known(sortableInstant), cell: shown };
    case 'boolean':
    case 'choice':
      return { ...base, type: 'choice', filter: true, choices, value: known(listed) };
    case 'email':
    case 'phone':
      return { ...base, type: 'text', link: field.type, value: shown };
    default:
      return { ...base, type: 'text', value: shown };
  }
}

function sortableInstant(text: string): string {
  const at = new Date(text);
  return `${civilDay(at)} ${formatHour(at, 'fr')}`;
}

/** The column of each of a record's fields, by key. */
export function fieldColumns<F extends Fields>(
  fields: F,
  lang: Lang,
): { readonly [Key in keyof F]: DataColumn<ValuesOf<F>> } {
  const columns = Object.values(fields).map((field) => [
    field.key,
    fieldColumn(field, lang, (row: object) => cellOf(field, row)),
  ]);
  return Object.fromEntries(columns);
}
