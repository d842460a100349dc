import { sql } from 'kysely';
import { type Repeated, runAction } from '#journal/action.ts';
import { newId } from '#kit/base/ids.ts';
import { ok, type Result, refuse } from '#kit/base/result.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import type { Viewer } from '#kit/context/viewer.ts';
import { civilDay } from '#kit/dates/instant.ts';
import { readOnly, type Tx } from '#kit/db/database.ts';
import { those } from '#kit/http/route-line.ts';
import { signature, supportPermissions } from '../../core/permissions.ts';
import { holdWithValidity } from '../candidatures/locks.queries.ts';
import { lockDraft } from '../dossier/draft.actions.ts';
import { type PlanChange, type PlanDraft, type PlanFault, withYears } from './draft.rules.ts';
import { planStage } from './labelled.queries.ts';
import { readPlanDraft } from './queries.ts';
import { type PlanWriter, writePlan } from './store.actions.ts';

interface PlanEdit<Refusal> {
  readonly candidatureId: string;
  readonly once: string;
  /** Required once the label is held. */
  readonly reason?: string | null;
  /** Gets the plan as it stands under the candidature's lock. */
  changes(draft: PlanDraft): Result<readonly PlanChange[], Refusal>;
}

function subjectOf(change: PlanChange): string | null {
  if (change.kind === 'action') return change.action.id;
  if (change.kind === 'funding') return change.line.id;
  if (change.kind === 'target') return change.target.id;
  return change.kind === 'remove' ? change.id : null;
}

async function storeReason(
  tx: Tx,
  { candidatureId, at }: PlanWriter,
  change: PlanChange,
  text: string,
): Promise<void> {
  await sql`insert into label.plan_news (id, candidature_id, kind, subject_id, status, day, state, text, at)
    values (${newId(at)}, ${candidatureId}, 'change', ${subjectOf(change)}, 'accepted', ${civilDay(at)},
      ${change.kind === 'remove' ? 'dropped' : null}, ${text}, ${at})`.execute(tx);
}

/** Changes the plan of the caller's own candidature. A first change also stores the years that the page proposed. */
export function changePlan<Refusal = never>(
  ctx: Ctx,
  viewer: Viewer,
  edit: PlanEdit<Refusal>,
): Promise<Result<null, Refusal | PlanFault | 'DRAFT_CLOSED' | Repeated>> {
  const { candidatureId, once, reason } = edit;
  const at = ctx.now();
  const writer = { candidatureId, at, addedBy: `person/${signature(viewer, at).person_id}` };
  return runAction<null, Refusal | PlanFault | 'DRAFT_CLOSED'>(ctx, {
    allowed: those(supportPermissions, 'commitment.manage'),
    once,
    events: { event: 'plan.changed', subject: `label/draft/${candidatureId}` },
    work: async (tx) => {
      const stage = await planStage({ db: readOnly(tx) }, await holdWithValidity(tx, candidatureId, at));
      if (stage === 'closed' || (stage === 'labelled' && !reason)) return refuse('DRAFT_CLOSED');
      const stored = await readPlanDraft({ db: readOnly(tx) }, candidatureId);
      const draft = withYears(stored, civilDay(at));
      const changes = edit.changes(draft);
      if (!changes.ok) return changes;
      const years: PlanChange[] = draft === stored ? [] : [{ kind: 'head', head: draft.head }];
      const written = await writePlan(tx, writer, [...years, ...changes.value], stored);
      if (!written.ok) return written;
      const [first] = changes.value;
      if (stage === 'labelled' && reason && first) await storeReason(tx, writer, first, reason);
      await lockDraft(tx, candidatureId);
      return ok(null);
    },
  });
}
