import { sql } from 'kysely';
import type { Ctx } from '#kit/context/ctx.ts';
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
