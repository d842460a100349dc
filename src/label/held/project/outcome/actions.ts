import { sql } from 'kysely';
import { runAction } from '#journal/action.ts';
import { ok, type Result } from '#kit/base/result.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { hidden } from '#kit/http/route-line.ts';
import { labelPermissions } from '../../../core/permissions.ts';

/** The caller has checked that the plan is this lead's. */
export function publishProgress(
  ctx: Ctx,
  candidatureId: string,
  isPublic: boolean,
): Promise<Result<null, never>> {
  return runAction<null, never>(ctx, {
    allowed: hidden(labelPermissions, 'candidature.file'),
    once: null,
    events: {
      event: `plan_progress.${isPublic ? 'published' : 'withdrawn'}`,
      subject: `label/draft/${candidatureId}`,
    },
    work: async (tx) => {
      await sql`insert into label.plan (candidature_id, is_progress_public) values (${candidatureId}, ${isPublic})
        on conflict (candidature_id) do update set is_progress_public = excluded.is_progress_public`.execute(
        tx,
      );
      return ok(null);
    },
  });
}
