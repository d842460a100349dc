import { sql } from 'kysely';
import type { JournalEvent } from '#journal/record.ts';
import { newId } from '#kit/base/ids.ts';
import { present } from '#kit/base/result.ts';
import type { Viewer } from '#kit/context/viewer.ts';
import type { Tx } from '#kit/db/database.ts';
import type { Completeness } from './rules.ts';

/**
 * The caller holds the application's lock, and must journal the event that this answers: lists learn of the check from it. The
 * event tells neither the application nor the result.
 */
export async function recordCompleteness(
  tx: Tx,
  at: Date,
  { personId, acting }: Viewer,
  applicationId: string,
  outcome: Completeness,
): Promise<JournalEvent> {
  const id = newId(at);
  await sql`
    insert into intake.note (id, application_id, completeness, at, person_id, mandate_id)
    values (${id}, ${applicationId}, ${outcome}, ${at}, ${present(personId, 'a check has an author')},
      ${present(acting, 'a check is made under a mandate').id})`.execute(tx);
  return { event: 'completeness.checked', subject: `intake/check/${id}` };
}
