import { unrecordedRefusals } from '#people/public.ts';
import type { Reader } from '../../core/territory.queries.ts';
import type { MappedColumn } from '../../model/import-fields.rules.ts';
import type { PlannedRow } from '../plan-import.rules.ts';
import { refusalsOfActorRow } from './mail-refusals.rules.ts';

/** Marks the rows that bring a new refusal of mail. It counts even if the row's organisation is rejected. */
export async function withRefusalRemarks(
  ctx: Reader,
  rows: readonly PlannedRow[],
  columns: readonly MappedColumn[],
): Promise<readonly PlannedRow[]> {
  if (!columns.some((one) => one.refusals)) return rows;
  const refusals = rows.map((row) => refusalsOfActorRow(row.cells, columns));
  const unrecorded = new Set(await unrecordedRefusals(ctx, refusals.flat()));
  return rows.map((row, at) =>
    refusals[at]?.some((one) => unrecorded.has(one))
      ? { ...row, remarks: [...row.remarks, { code: 'MAIL_REFUSED' }] }
      : row,
  );
}
