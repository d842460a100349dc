// A list's columns under the headings and values that files have.
import type { Lang } from '../base/i18n.ts';
import { type ExportNames, exportedChoice } from '../fields/export-names.ts';
import type { ExportName } from '../fields/field.ts';
import type { DataColumn } from './list.ts';

const year = /(?<!\d)\d{4}(?!\d)/;

/** A column without an export name keeps its heading: it is one that users named, such as a question. */
export function exportedColumns<Row>(
  columns: readonly DataColumn<Row>[],
  names: ExportNames | undefined,
  lang: Lang,
): DataColumn<Row>[] {
  const last: DataColumn<Row>[] = [];
  const named = columns.flatMap((column) => {
    const name = nameOf(column, names ?? {});
    const exported = { ...withValues(column, name, lang), head: headOf(column, name, lang) };
    if (name?.isLast) last.push(exported);
    return name?.isLast ? [] : [exported];
  });
  return [...named, ...last];
}

/** The list's name for it comes before its field's. */
function nameOf<Row>({ id, exportName }: DataColumn<Row>, names: ExportNames): ExportName | undefined {
  const key = id.replace(year, '{year}');
  const listed = Object.hasOwn(names, key) ? names[key] : undefined;
  return listed ? { ...exportName, ...listed } : exportName;
}

function headOf<Row>({ id, head }: DataColumn<Row>, name: ExportName | undefined, lang: Lang): string {
  if (!name) return head;
  if (!name[lang].includes('{year}')) return name[lang];
  const [own] = year.exec(id) ?? year.exec(head) ?? [];
  return own ? name[lang].replace('{year}', own) : head;
}

function withValues<Row>(column: DataColumn<Row>, name: ExportName | undefined, lang: Lang): DataColumn<Row> {
  if (column.type === 'text') return { ...column, value: column.exported ?? column.value };
  if (column.type !== 'choice' && column.type !== 'choices') return column;
  const choices = column.choices.map((one) => ({
    ...one,
    label: one.exportLabel ?? exportedChoice(name, one.value)?.[lang] ?? one.label,
  }));
  if (column.type === 'choices' || !column.exported) return { ...column, choices };
  return { ...column, choices, value: (row: Row) => column.exported?.(row) ?? column.value(row) };
}
