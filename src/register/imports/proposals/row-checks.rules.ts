import type { MappedColumn } from '../../model/import-fields.rules.ts';

/** Whether the columns were chosen with `checksRowsField`. */
export function checksRows(columns: readonly MappedColumn[]): boolean {
  return columns.some((one) => one.checksRows);
}
