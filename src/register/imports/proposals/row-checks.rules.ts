import type { MappedColumn } from '../../model/import-fields.rules.ts';

/**
 * Sent by the pages that check names, places, links and repeated rounds, and kept with the answers. A post without it gets the
 * suggestions and the result of release 0.8.
 */
export const checksRowsField = 'checksRows';

export function checksRows(columns: readonly MappedColumn[]): boolean {
  return columns.some((one) => one.checksRows);
}
