import { sql } from 'kysely';
import type { Ctx } from '#kit/context/ctx.ts';
import { findAnswerText, type SavedAnswer } from '../dossier/draft.queries.ts';
import type { Revision } from './versions.rules.ts';

/** Oldest first. */
export async function listRevisions(
  ctx: Pick<Ctx, 'db'>,
  candidatureId: string,
  question: string,
): Promise<Revision[]> {
  const { rows } = await sql<Revision>`
    select version, edited_by as "editedBy", edited_at as "editedAt", length(text), md5(text) as hash
    from label.answer_revision where candidature_id = ${candidatureId} and question = ${question}
    order by version`.execute(ctx.db);
  return rows;
}

/** `version` is as an address gives it. */
export async function findRevision(
  ctx: Pick<Ctx, 'db'>,
  candidatureId: string,
  question: string,
  version: string,
): Promise<SavedAnswer | null> {
  const { rows } = await sql<Omit<SavedAnswer, 'text' | 'syntax'>>`
    select question, blank_reason as "blankReason", readiness, version, edited_by as "editedBy", edited_at as "editedAt"
    from label.answer_revision
    where candidature_id = ${candidatureId} and question = ${question} and version::text = ${version}`.execute(
    ctx.db,
  );
  const [row] = rows;
  const written = row && (await findAnswerText(ctx, candidatureId, question, row.version));
  return written ? { ...row, ...written } : null;
}
