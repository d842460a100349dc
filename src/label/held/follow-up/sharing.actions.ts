import { sql } from 'kysely';
import { type Repeated, runAction } from '#journal/action.ts';
import { ok, type Result } from '#kit/base/result.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { hidden } from '#kit/http/route-line.ts';
import { labelPermissions } from '../../core/permissions.ts';

/** Sets the commitments whose progress goes in the territory's summary. The caller has checked that the dossier is this lead's. */
export function shareCommitments(
  ctx: Ctx,
  candidatureId: string,
  ids: readonly string[],
  once: string,
): Promise<Result<null, Repeated>> {
  return runAction<null, Repeated>(ctx, {
    allowed: hidden(labelPermissions, 'candidature.file'),
    once,
    events: {
      event: 'commitments.shared',
      subject: `label/draft/${candidatureId}`,
      data: { count: ids.length },
    },
    work: async (tx) => {
      await sql`update label.external_call set shared_commitments = ${JSON.stringify(ids)}::jsonb
        where candidature_id = ${candidatureId}`.execute(tx);
      return ok(null);
    },
  });
}
