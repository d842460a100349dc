import type { JournalEvent } from '#journal/record.ts';
import type { Tx } from '#kit/db/database.ts';
import type { ExpertsTables, JuryTables } from '../../model/jury.tables.ts';
import { notAdvised } from './jury.queries.ts';

/** Which assignments: those of a session, of one of its experts or dossiers, or one alone. */
export interface AssignmentsOf {
  readonly sessionId: string;
  readonly expertId?: string;
  readonly candidatureId?: string;
  readonly id?: string;
}

/** Withdraws assignments with a reason: the opinions written stay, and are no longer counted. Answers their ids. */
export async function endAssignments(
  tx: Tx,
  at: Date,
  which: AssignmentsOf,
  reason: string,
): Promise<string[]> {
  const db = tx.withTables<JuryTables & ExpertsTables>();
  const { sessionId, expertId, candidatureId, id } = which;
  const ended = await db
    .updateTable('label.assignment')
    .set({ ended_at: at, ended_why: 'removed' })
    .where('session_id', '=', sessionId)
    .where('ended_at', 'is', null)
    .$if(expertId !== undefined, (query) => query.where('expert_id', '=', expertId ?? ''))
    .$if(candidatureId !== undefined, (query) => query.where('candidature_id', '=', candidatureId ?? ''))
    .$if(id !== undefined, (query) => query.where('id', '=', id ?? ''))
    // What an advice rests on stays. Only the removal of an expert reaches it: they must no longer read the dossier.
    .$if(expertId === undefined, (query) => query.where(notAdvised))
    .returning('id')
    .execute();
  if (ended.length > 0)
    await db
      .insertInto('label.assignment_end')
      .values(ended.map((one) => ({ assignment_id: one.id, reason })))
      .execute();
  return ended.map((one) => one.id);
}

/** The events of assignments that were withdrawn: each by its own id, which names nobody. */
export function withdrawnEvents(ids: readonly string[]): JournalEvent[] {
  return ids.map((id) => ({ event: 'assignment.withdrawn', subject: `label/assignment/${id}` }));
}
