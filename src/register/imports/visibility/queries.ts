import { sql } from 'kysely';
import { among } from '#kit/db/parameters.ts';
import { stayingTeamOnly } from '#register/actors/actors/withdrawn.queries.ts';
import type { Reader } from '#register/actors/core/territory.queries.ts';
import type { MappedColumn } from '#register/actors/model/import-fields.rules.ts';
import { type PlannedRow, storedIds } from '../plan-import.rules.ts';
import { isTeamOnly, rowVisibility } from './rules.ts';

/** Warns on the rows that the file marks as team-only, and whose organisation is public already. */
export async function withStillPublic(
  ctx: Reader,
  rows: readonly PlannedRow[],
  columns: readonly MappedColumn[],
): Promise<readonly PlannedRow[]> {
  if (!columns.some((one) => one.publicValues)) return rows;
  const visibilityOf = rowVisibility(columns);
  const marked = rows.filter(({ outcome, cells }) => outcome !== 'created' && visibilityOf(cells) === 'team');
  const { rows: open } = await sql<{ id: string }>`select id from register.actor
    where ${among('id', storedIds(marked))} and visibility = 'public'`.execute(ctx.db);
  const publicIds = new Set(open.map(({ id }) => id));
  const staying = new Set(marked.filter(({ actor }) => publicIds.has(actor ?? '')));
  return rows.map((row) =>
    staying.has(row) ? { ...row, remarks: [...row.remarks, { code: 'STAYS_PUBLIC' }] } : row,
  );
}

/** Marks as team-only the rows that bring back an organisation which the team had hidden. */
export async function withStillTeamOnly(
  ctx: Reader,
  rows: readonly PlannedRow[],
): Promise<readonly PlannedRow[]> {
  const isListed = (row: PlannedRow): boolean => row.outcome === 'created' && !isTeamOnly(row);
  const hidden = await stayingTeamOnly(ctx.db, storedIds(rows.filter(isListed)));
  return rows.map((row) =>
    isListed(row) && hidden.has(row.actor ?? '')
      ? { ...row, remarks: [...row.remarks, { code: 'TEAM_ONLY' }] }
      : row,
  );
}
