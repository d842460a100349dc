// The journal is public: it says that a note was written or corrected, and not about which application.
import { sql } from 'kysely';
import type { CorrectionRequest } from '#evidence/public.ts';
import { type CorrectionResult, correctRecord } from '#evidence/writes.ts';
import { type Repeated, runAction } from '#journal/action.ts';
import { newId } from '#kit/base/ids.ts';
import { ok, present, type Result } from '#kit/base/result.ts';
import type { ActionContext } from '#kit/context/action-context.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import type { Submitted } from '#kit/fields/submitted.ts';
import type { Gate } from '#kit/http/route.ts';
import { type NotedApplication, type NoteText, sharedNotes } from './rules.ts';

/** The caller has checked that the acting mandate may examine this application. */
export function addNote(
  { ctx, viewer }: Pick<ActionContext, 'ctx' | 'viewer'>,
  allowed: Gate,
  { id: ownerId, store = sharedNotes }: NotedApplication,
  { values, key }: Submitted<NoteText>,
): Promise<Result<unknown, Repeated>> {
  const at = ctx.now();
  const id = newId(at);
  return runAction<null>(ctx, {
    allowed,
    once: key,
    events: { event: 'note.added', subject: `${store.subject}/${id}` },
    work: async (tx) => {
      await sql`
        insert into ${sql.table(store.table)} (id, ${sql.id(store.ownerColumn)}, said, at, person_id, mandate_id)
        values (${id}, ${ownerId}, ${values.said}, ${at}, ${present(viewer.personId, 'a note has an author')},
          ${present(viewer.acting, 'a note is written under a mandate').id})`.execute(tx);
      return ok(null);
    },
  });
}

export function correctNote(ctx: Ctx, allowed: Gate, request: CorrectionRequest<NoteText>): CorrectionResult {
  return correctRecord(ctx, request, { allowed, subject: `${request.record.kind}/${request.record.id}` });
}
