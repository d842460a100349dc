// Writes what a spreadsheet changes in a plan, and takes it back.
import { sql } from 'kysely';
import { type Repeated, runAction } from '#journal/action.ts';
import { ok, type Result, refuse } from '#kit/base/result.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import type { Viewer } from '#kit/context/viewer.ts';
import { readOnly, type Tx } from '#kit/db/database.ts';
import { those } from '#kit/http/route-line.ts';
import { signature, supportPermissions } from '../../../core/permissions.ts';
import { holdWithValidity } from '../../candidatures/locks.queries.ts';
import { lockDraft } from '../../dossier/draft.actions.ts';
import type { PlanChange, PlanDraft, PlanFaultCode } from '../draft.rules.ts';
import { planStage } from '../labelled.queries.ts';
import { readNews } from '../news.queries.ts';
import { readPlan, readPlanDraft } from '../queries.ts';
import { writePlan } from '../store.actions.ts';
import {
  changesBetween,
  differingPart,
  hasEvidence,
  type ImportRecord,
  undoChanges,
} from './changes.rules.ts';

const allowed = those(supportPermissions, 'commitment.manage');

type Refusal = 'DRAFT_CLOSED' | 'IMPORT_CHANGED' | 'ALREADY_DONE' | PlanFaultCode;

export interface Import {
  readonly candidatureId: string;
  readonly id: string;
  readonly fileName: string;
  /** The plan from which `changes` were worked out. */
  readonly before: PlanDraft;
  readonly changes: readonly PlanChange[];
}

async function isDraft(tx: Tx, candidatureId: string, at: Date): Promise<boolean> {
  return (await planStage({ db: readOnly(tx) }, await holdWithValidity(tx, candidatureId, at))) === 'draft';
}

async function write(
  tx: Tx,
  viewer: Viewer,
  candidatureId: string,
  changes: readonly PlanChange[],
  at: Date,
): Promise<Result<null, Refusal>> {
  const addedBy = `person/${signature(viewer, at).person_id}`;
  const done = await writePlan(tx, { candidatureId, at, addedBy }, changes);
  if (!done.ok) return refuse(...new Set(done.refusals.map(({ code }) => code)));
  await lockDraft(tx, candidatureId);
  return done;
}

export function importPlan(
  ctx: Ctx,
  viewer: Viewer,
  given: Import,
  once: string,
): Promise<Result<null, Refusal | Repeated>> {
  const { candidatureId, id, fileName, changes } = given;
  const at = ctx.now();
  return runAction<null, Refusal>(ctx, {
    allowed,
    once,
    isLong: true,
    events: { event: 'plan.imported', subject: `label/draft/${candidatureId}` },
    work: async (tx) => {
      if (!(await isDraft(tx, candidatureId, ctx.now()))) return refuse('DRAFT_CLOSED');
      const reader = { db: readOnly(tx) };
      const before = await readPlanDraft(reader, candidatureId);
      if (changesBetween(given.before, before).length > 0) return refuse('IMPORT_CHANGED');
      const done = await write(tx, viewer, candidatureId, changes, at);
      if (!done.ok) return done;
      const after = await readPlanDraft(reader, candidatureId);
      const record: ImportRecord = {
        before: differingPart(before, after),
        after: differingPart(after, before),
      };
      await sql`insert into label.plan_import (id, candidature_id, file_name, changes, at)
        values (${id}, ${candidatureId}, ${fileName}, ${JSON.stringify(record)}::text::jsonb, ${at})`.execute(
        tx,
      );
      return ok(null);
    },
    constraints: { plan_import_pkey: 'ALREADY_DONE' },
  });
}

export function undoPlanImport(
  ctx: Ctx,
  viewer: Viewer,
  candidatureId: string,
  id: string,
): Promise<Result<null, Refusal>> {
  return runAction<null, Refusal>(ctx, {
    allowed,
    once: null,
    isLong: true,
    events: { event: 'plan_import.undone', subject: `label/draft/${candidatureId}` },
    work: async (tx) => {
      if (!(await isDraft(tx, candidatureId, ctx.now()))) return refuse('DRAFT_CLOSED');
      const { rows } = await sql<{ changes: ImportRecord }>`update label.plan_import set is_undone = true
        where id = ${id} and candidature_id = ${candidatureId} and not is_undone returning changes`.execute(
        tx,
      );
      if (!rows[0]) return refuse('ALREADY_DONE');
      const reader = { db: readOnly(tx) };
      const { funding } = await readPlan(reader, candidatureId);
      const evidenced = new Set(funding.filter(hasEvidence).map((line) => line.id));
      const news = (await readNews(reader, candidatureId)).filter(({ status }) => status !== 'withdrawn');
      const followed = new Set(news.flatMap((one) => [one.subjectId ?? '', ...Object.keys(one.results)]));
      const current = await readPlanDraft(reader, candidatureId);
      const changes = undoChanges(rows[0].changes, current, evidenced, followed);
      return write(tx, viewer, candidatureId, changes, ctx.now());
    },
  });
}
