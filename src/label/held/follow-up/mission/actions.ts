import { type Repeated, runAction } from '#journal/action.ts';
import { ok, type Result } from '#kit/base/result.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { those } from '#kit/http/route-line.ts';
import { confirmResolution } from '../../../candidature/commitments/resolution.actions.ts';
import { lifePermissions } from '../../../core/permissions.ts';

/** A null resolution says that none voted the commitment. */
type Citations = readonly { readonly commitment: string; readonly resolution: string | null }[];

/** The caller checks that the candidature, the commitments and the resolutions are the author's to change. */
export function saveCitations(
  ctx: Ctx,
  candidatureId: string,
  citations: Citations,
  once: string,
): Promise<Result<null, Repeated>> {
  return runAction<null, never>(ctx, {
    allowed: those(lifePermissions, 'follow-up.write'),
    once,
    events: {
      event: 'council_pledges.confirmed',
      subject: `label/draft/${candidatureId}`,
      data: { citations },
    },
    work: async (tx) => {
      for (const { commitment, resolution } of citations) await confirmResolution(tx, commitment, resolution);
      return ok(null);
    },
  });
}
