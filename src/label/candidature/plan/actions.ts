import { type Repeated, runAction } from '#journal/action.ts';
import { ok, type Result, refuse } from '#kit/base/result.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import type { Viewer } from '#kit/context/viewer.ts';
import { civilDay } from '#kit/dates/instant.ts';
import { readOnly } from '#kit/db/database.ts';
import { those } from '#kit/http/route-line.ts';
import { signature, supportPermissions } from '../../core/permissions.ts';
import { mayStillChange } from '../../model/support-window.rules.ts';
import { holdCandidature } from '../candidatures/locks.queries.ts';
import { lockDraft } from '../dossier/draft.actions.ts';
import { type PlanChange, type PlanDraft, type PlanFault, withYears } from './draft.rules.ts';
import { readPlanDraft } from './queries.ts';
import { writePlan } from './store.actions.ts';

interface PlanEdit<Refusal> {
  readonly candidatureId: string;
  readonly once: string;
  /** Gets the plan as it stands under the candidature's lock. */
  changes(draft: PlanDraft): Result<readonly PlanChange[], Refusal>;
}

/** Changes the plan of the caller's own candidature. A first change also stores the years that the page proposed. */
export function changePlan<Refusal = never>(
  ctx: Ctx,
  viewer: Viewer,
  edit: PlanEdit<Refusal>,
): Promise<Result<null, Refusal | PlanFault | 'DRAFT_CLOSED' | Repeated>> {
  const { candidatureId, once } = edit;
  const at = ctx.now();
  const writer = { candidatureId, at, addedBy: `person/${signature(viewer, at).person_id}` };
  return runAction<null, Refusal | PlanFault | 'DRAFT_CLOSED'>(ctx, {
    allowed: those(supportPermissions, 'commitment.manage'),
    once,
    events: { event: 'plan.changed', subject: `label/draft/${candidatureId}` },
    work: async (tx) => {
      if (!mayStillChange((await holdCandidature(tx, candidatureId)).state)) return refuse('DRAFT_CLOSED');
      const stored = await readPlanDraft({ db: readOnly(tx) }, candidatureId);
      const draft = withYears(stored, civilDay(at));
      const changes = edit.changes(draft);
      if (!changes.ok) return changes;
      const years: PlanChange[] = draft === stored ? [] : [{ kind: 'head', head: draft.head }];
      const written = await writePlan(tx, writer, [...years, ...changes.value], stored);
      if (!written.ok) return written;
      await lockDraft(tx, candidatureId);
      return ok(null);
    },
  });
}
