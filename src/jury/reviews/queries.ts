import { sql } from 'kysely';
import type { Ctx } from '#kit/context/ctx.ts';
import { among } from '#kit/db/parameters.ts';
import type { ReviewStore, SavedLine } from './store.rules.ts';

/** The saved lines of these assignments, the overall comment included. Checks no right. */
export async function reviewLines(
  ctx: Pick<Ctx, 'db'>,
  store: ReviewStore,
  assignmentIds: readonly string[],
): Promise<(assignmentId: string) => readonly SavedLine[]> {
  if (assignmentIds.length === 0) return () => [];
  const { rows } = await sql<SavedLine & { assignmentId: string }>`
    select assignment_id as "assignmentId", criterion, stance, score, reason, version, edited_at as "editedAt"
    from ${sql.id(store, 'review')} where ${among('assignment_id', assignmentIds)} order by criterion`.execute(
    ctx.db,
  );
  const byAssignment = Map.groupBy(rows, (row) => row.assignmentId);
  return (id) => (byAssignment.get(id) ?? []).map(({ assignmentId: _, ...line }) => line);
}
