import { type Repeated, runAction } from '#journal/action.ts';
import { ok, present, type Result, refuse } from '#kit/base/result.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import type { Viewer } from '#kit/context/viewer.ts';
import { hidden } from '#kit/http/route-line.ts';
import { labelPermissions } from '../../../core/permissions.ts';
import type { TypedAnswers } from '../../../model/questionnaire.rules.ts';
import { mayStillChange } from '../../../model/support-window.rules.ts';
import type { CandidatureTables } from '../../../model/tables.ts';
import { holdCandidature } from '../../candidatures/locks.queries.ts';

/** Keeps what was typed in the caller's own dossier, complete or not. */
export function saveTypedAnswers(
  ctx: Ctx,
  viewer: Viewer,
  id: string,
  typed: TypedAnswers,
  once: string | null,
): Promise<Result<null, 'DRAFT_CLOSED' | Repeated>> {
  return runAction<null, 'DRAFT_CLOSED'>(ctx, {
    allowed: hidden(labelPermissions, 'candidature.edit'),
    once,
    events: { event: 'questionnaire.saved', subject: `label/draft/${id}` },
    work: async (tx) => {
      if (!mayStillChange((await holdCandidature(tx, id)).state)) return refuse('DRAFT_CLOSED');
      const row = {
        content: JSON.stringify(typed),
        edited_by: present(viewer.personId, 'a team member is a person'),
        edited_at: ctx.now(),
      };
      await tx
        .withTables<CandidatureTables>()
        .insertInto('label.questionnaire_draft')
        .values({ candidature_id: id, ...row })
        .onConflict((conflict) => conflict.column('candidature_id').doUpdateSet(row))
        .execute();
      return ok(null);
    },
  });
}
