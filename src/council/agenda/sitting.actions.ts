import { runAction } from '#journal/action.ts';
import type { JournalEvent } from '#journal/record.ts';
import { newId } from '#kit/base/ids.ts';
import { ok, type Result, refuse } from '#kit/base/result.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { may, type Viewer } from '#kit/context/viewer.ts';
import { civilDay } from '#kit/dates/instant.ts';
import type { Tx } from '#kit/db/database.ts';
import { those } from '#kit/http/route-line.ts';
import { found, Stop } from '#kit/http/stop.ts';
import { convocationPermissions } from '../core/permissions.ts';
import type { ConvocationTables } from '../model/convocation.tables.ts';
import { type Draft, hasCarriedItem } from '../model/draft.rules.ts';
import type { SittingNow } from '../model/sitting.rules.ts';
import { lockSitting } from '../sittings/transaction.actions.ts';
import { storePlan } from './agenda.writes.ts';
import { type DraftFault, draftConstraints, type PlanTyped, planFaults } from './form.rules.ts';
import { readDraft } from './queries.ts';

/** Begins a real sitting of the assembly under whose mandate this person acts: a draft that nobody else sees. Answers its slug. */
export function draftSitting(
  ctx: Ctx,
  viewer: Viewer,
  given: { readonly plan: PlanTyped; readonly once: string },
): Promise<Result<string, DraftFault>> {
  const { acting } = viewer;
  if (!acting || !may(viewer, convocationPermissions, 'sitting.prepare')) throw new Stop('NOT_FOUND');
  const at = ctx.now();
  const id = newId(at);
  return runAction<string, DraftFault>(ctx, {
    allowed: those(convocationPermissions, 'sitting.prepare'),
    once: given.once,
    work: async (tx) => {
      const { plan } = given;
      const asked = { notice: plan.notice, day: civilDay(plan.plannedAt) };
      // A second convocation begins from the sitting that lacked its quorum, never from nothing.
      const faults = planFaults(asked, { follows: 'nothing', today: civilDay(at) });
      if (faults.length > 0) return refuse(...faults);
      const assembly = await tx
        .withTables<ConvocationTables>()
        .selectFrom('council.assembly')
        .select('id')
        .where('organisation_id', '=', acting.organisationId)
        .forNoKeyUpdate()
        .executeTakeFirst();
      return ok(await storePlan(tx, { id, assemblyId: found(assembly).id, plan, follows: null }, at));
    },
    events: { event: 'sitting.drafted', subject: `council/draft/${id}` },
    constraints: draftConstraints,
  });
}

/** Takes a sitting that was prepared here, with its draft: acts on it wait in line. Another's is « introuvable ». */
export async function lockDraft(
  tx: Tx,
  viewer: Viewer,
  slug: string,
  at: Date,
): Promise<{ readonly sitting: SittingNow; readonly draft: Draft }> {
  const sitting = await lockSitting(tx, viewer, slug, at);
  return { sitting, draft: found(await readDraft(tx, slug)) };
}

/** `lockDraft`, for somebody who has this permission in the sitting's assembly. */
export async function lockOwnDraft(
  tx: Tx,
  viewer: Viewer,
  slug: string,
  at: Date,
  verb: keyof typeof convocationPermissions,
): ReturnType<typeof lockDraft> {
  const locked = await lockDraft(tx, viewer, slug, at);
  if (!may(viewer, convocationPermissions, verb, locked.draft.assembly.organisationId))
    throw new Stop('NOT_FOUND');
  return locked;
}

/**
 * One change to a sitting being prepared: takes it, claims the submission, refuses what is already convened, and signs the
 * journal about the draft. The journal is public and a draft is not: it holds ids, never a title.
 */
export function changeDraft<T>(
  ctx: Ctx,
  viewer: Viewer,
  given: {
    readonly slug: string;
    readonly once: string;
    readonly event: string;
    readonly data?: (value: T) => JournalEvent['data'];
  },
  change: (tx: Tx, draft: Draft, at: Date) => Promise<Result<T, DraftFault>>,
): Promise<Result<T, DraftFault>> {
  const at = ctx.now();
  let subject = '';
  return runAction(ctx, {
    allowed: those(convocationPermissions, 'sitting.prepare'),
    once: given.once,
    lock: (tx) => lockOwnDraft(tx, viewer, given.slug, at, 'sitting.prepare'),
    work: async (tx, { draft }): Promise<Result<T, DraftFault>> => {
      subject = `council/draft/${draft.id}`;
      if (draft.state !== 'drafted') return refuse<DraftFault>({ field: null, code: 'AGENDA_FROZEN' });
      return change(tx, draft, at);
    },
    events: (value) => ({ event: given.event, subject, data: given.data?.(value) ?? {} }),
    constraints: draftConstraints,
  });
}

/** Changes the title, the date, the place or the kind of convocation of a sitting not yet convened. */
export function replanSitting(
  ctx: Ctx,
  viewer: Viewer,
  given: { readonly slug: string; readonly plan: PlanTyped; readonly once: string },
): Promise<Result<null, DraftFault>> {
  const { plan } = given;
  return changeDraft<null>(ctx, viewer, { ...given, event: 'sitting.replanned' }, async (tx, draft, at) => {
    const asked = { notice: plan.notice, day: civilDay(plan.plannedAt) };
    const isSecond = draft.follows !== null && (plan.notice === 'second' || hasCarriedItem(draft));
    const follows = isSecond ? 'a_sitting' : 'nothing';
    const faults = planFaults(asked, { follows, today: civilDay(at) });
    if (faults.length > 0) return refuse(...faults);
    const db = tx.withTables<ConvocationTables>();
    await db
      .updateTable('council.sitting')
      .set({ title_fr: plan.titleFr, title_en: plan.titleEn, planned_at: plan.plannedAt })
      .where('id', '=', draft.id)
      .execute();
    await db
      .updateTable('council.sitting_plan')
      .set({
        notice: plan.notice,
        venue: plan.venue,
        place: plan.place,
        urgency_reason: plan.urgencyReason,
        ...(!isSecond && { follows: null }),
      })
      .where('sitting_id', '=', draft.id)
      .execute();
    return ok(null);
  });
}
