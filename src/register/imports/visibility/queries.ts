import type { Reader } from '../../core/territory.queries.ts';
import { teamOnlyIds } from '../../core/visibility.queries.ts';
import type { MappedColumn } from '../../model/import-fields.rules.ts';
import type { PlannedRow } from '../plan-import.rules.ts';
import { rowVisibility } from './rules.ts';

/** Warns on the rows that the file marks as team-only, and whose organisation is public already. */
export async function withStillPublic(
  ctx: Reader,
  rows: readonly PlannedRow[],
  columns: readonly MappedColumn[],
): Promise<readonly PlannedRow[]> {
  if (!columns.some((one) => one.publicValues)) return rows;
  const visibilityOf = rowVisibility(columns);
  const hidden = await teamOnlyIds(ctx);
  const created = new Set(rows.flatMap(({ outcome, actor }) => (outcome === 'created' ? [actor] : [])));
  return rows.map((row) => {
    const { actor, cells, remarks } = row;
    const isPublic = actor !== null && !created.has(actor) && !hidden.has(actor);
    const staysPublic = isPublic && visibilityOf(cells) === 'team';
    return staysPublic ? { ...row, remarks: [...remarks, { code: 'STAYS_PUBLIC' }] } : row;
  });
}
