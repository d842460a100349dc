// The journal is public: it says that a note was written or corrected, and not about which application.
import { sql } from 'kysely';
import type { UntypedCorrectionRequest } from '#evidence/public.ts';
import { type CorrectionResult, untypedCorrectRecord } from '#evidence/writes.ts';
import { keyWithContent, runAction } from '#journal/action.ts';
import { newId } from '#kit/base/ids.ts';
import { ok, present, type Result } from '#kit/base/result.ts';
import type { ActionContext } from '#kit/context/action-context.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import type { Sent } from '#kit/forms/act-screens.tsx';
import { type FieldRefusal, FormReader } from '#kit/forms/form-reader.ts';
import type { Objection } from '#kit/http/objection.ts';
import type { Gate } from '#kit/http/route.ts';
import { type NotedApplication, noteMax, sharedNotes } from './rules.ts';

/** The caller has checked that the acting mandate may examine this application. */
export async function addNote(
  { ctx, viewer }: Pick<ActionContext, 'ctx' | 'viewer'>,
  allowed: Gate,
  { id: ownerId, store = sharedNotes }: NotedApplication,
  sent: Sent,
): Promise<Result<unknown, Objection<'NOTE_REQUIRED' | FieldRefusal>>> {
  const read = new FormReader<'NOTE_REQUIRED'>(sent.form);
  if (!read.has('note')) read.object('note', 'NOTE_REQUIRED');
  const said = read.result(read.text('note', noteMax));
  if (!said.ok) return said;
  const at = ctx.now();
  const id = newId(at);
  return runAction<null>(ctx, {
    allowed,
    once: keyWithContent(sent),
    events: { event: 'note.added', subject: `${store.subject}/${id}` },
    work: async (tx) => {
      await sql`
        insert into ${sql.table(store.table)} (id, ${sql.id(store.ownerColumn)}, said, at, person_id, mandate_id)
        values (${id}, ${ownerId}, ${said.value}, ${at}, ${present(viewer.personId, 'a note has an author')},
          ${present(viewer.acting, 'a note is written under a mandate').id})`.execute(tx);
      return ok(null);
    },
  });
}

export function correctNote(ctx: Ctx, allowed: Gate, request: UntypedCorrectionRequest): CorrectionResult {
  return untypedCorrectRecord(ctx, request, {
    allowed,
    subject: `${request.record.kind}/${request.record.id}`,
    read: (read) => ({ said: read.text('said', noteMax) }),
  });
}
