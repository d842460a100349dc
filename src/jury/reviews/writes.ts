import { sql } from 'kysely';
import type { Tx } from '#kit/db/database.ts';
import { rowsAsJson } from '#kit/db/parameters.ts';
import type { SentLine } from './review-form.rules.ts';
import type { ReviewStore } from './store.rules.ts';

/** Saves the next version of each line, and keeps it in the revisions. The caller holds the assignment. */
export async function saveReviewLines(
  tx: Tx,
  store: ReviewStore,
  assignmentId: string,
  lines: readonly SentLine[],
  at: Date,
): Promise<void> {
  if (lines.length === 0) return;
  const rows = sql`(assignment_id, criterion, version, stance, score, reason, edited_at)
    select ${assignmentId}::uuid, criterion, version + 1, stance, score, reason, ${at}::timestamptz
    from jsonb_to_recordset(${rowsAsJson(lines)}::jsonb)
      as sent (criterion text, version integer, stance text, score smallint, reason text)`;
  await sql`insert into ${sql.id(store, 'review')} ${rows} on conflict on constraint review_once do update
    set version = excluded.version, stance = excluded.stance, score = excluded.score, reason = excluded.reason,
      edited_at = excluded.edited_at`.execute(tx);
  await sql`insert into ${sql.id(store, 'review_revision')} ${rows}`.execute(tx);
}
