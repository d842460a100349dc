import type { Repeated } from '#journal/action.ts';
import { runAction } from '#journal/action.ts';
import { newId } from '#kit/base/ids.ts';
import { ok, present, type Result } from '#kit/base/result.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import type { Viewer } from '#kit/context/viewer.ts';
import { found } from '#kit/http/stop.ts';
import { fileOnDesk } from '../candidatures/progress.queries.ts';
import type { InstructionTables } from '../model/examination.tables.ts';
import { instructionKeep } from './permissions.ts';

/** The office writes something for itself. The journal is public: it says that a note was written, not about which file. */
export async function addOfficeNote(
  ctx: Ctx,
  viewer: Viewer,
  input: { slug: string; said: string; once: string },
): Promise<Result<null, Repeated>> {
  const file = found(await fileOnDesk(ctx, input.slug));
  const at = ctx.now();
  const id = newId(at);
  return runAction<null>(ctx, {
    allowed: instructionKeep,
    once: input.once,
    events: { event: 'note.added', subject: `label/note/${id}` },
    work: async (tx) => {
      await tx
        .withTables<InstructionTables>()
        .insertInto('label.office_note')
        .values({
          id,
          candidature_id: file.id,
          said: input.said,
          at,
          person_id: present(viewer.personId, 'a note has an author'),
          mandate_id: present(viewer.acting, 'a note is written under a mandate').id,
        })
        .execute();
      return ok(null);
    },
  });
}
