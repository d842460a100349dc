import type { Repeated } from '#journal/action.ts';
import { runAction } from '#journal/action.ts';
import { newId } from '#kit/base/ids.ts';
import { ok, type Result, refuse } from '#kit/base/result.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import type { Viewer } from '#kit/context/viewer.ts';
import type { Fault } from '#kit/http/form.ts';
import { hidden } from '#kit/http/route-line.ts';
import { officePermissions } from '../../core/office.permissions.ts';
import { signature } from '../../core/permissions.ts';
import type { ReviewTables } from '../../model/jury.tables.ts';
import type { WhatIf } from '../../model/score-scale.rules.ts';
import type { ReviewedJurySession } from '../jury/sessions.queries.ts';

export type KeepWhatIfRefusal = Fault<'NAME_WANTED' | 'NAME_TOO_LONG'>;

/** Keeps what was asked, under a name, with its author and date: never what came out, and no score changes. */
export async function keepWhatIf(
  ctx: Ctx,
  viewer: Viewer,
  jury: ReviewedJurySession,
  input: { readonly name: string; readonly asked: WhatIf; readonly once: string },
): Promise<Result<{ readonly id: string }, KeepWhatIfRefusal | Repeated>> {
  const { name, asked, once } = input;
  if (name === '') return refuse({ field: 'nom', code: 'NAME_WANTED' });
  if (name.length > 200) return refuse({ field: 'nom', code: 'NAME_TOO_LONG' });
  const at = ctx.now();
  const id = newId(at);
  const event = { event: 'what_if.kept', subject: `label/session/${jury.id}`, data: { whatIf: id } };
  return runAction<{ id: string }, KeepWhatIfRefusal>(ctx, {
    allowed: hidden(officePermissions, 'jury.keep'),
    once,
    events: event,
    work: async (tx) => {
      await tx
        .withTables<ReviewTables>()
        .insertInto('label.what_if')
        .values({ id, session_id: jury.id, name, asked: JSON.stringify(asked), ...signature(viewer, at) })
        .execute();
      return ok({ id });
    },
  });
}
