import type { Repeated } from '#journal/action.ts';
import { runAction } from '#journal/action.ts';
import { newId } from '#kit/base/ids.ts';
import { ok, type Result, refuse } from '#kit/base/result.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import type { Viewer } from '#kit/context/viewer.ts';
import { momentOf } from '#kit/dates/calendar.ts';
import { civilDay } from '#kit/dates/instant.ts';
import { canonicalJson, type Json } from '#kit/formats/canonical-json.ts';
import { found } from '#kit/http/stop.ts';
import { aboutLatest } from '#people/public.ts';
import { holdFile } from '../../candidature/candidatures/locks.queries.ts';
import { tellTeam } from '../../candidature/candidatures/notifications.queries.ts';
import { fileOnDesk } from '../../candidature/candidatures/progress.queries.ts';
import type { ActionInput } from '../../core/action-input.rules.ts';
import { signature } from '../../core/permissions.ts';
import { eventsFor } from '../../model/candidature-steps.rules.ts';
import type { VisitTables } from '../../model/examination.tables.ts';
import type { VisitPlan } from '../../model/site-visit.rules.ts';
import { instructionKeep } from '../examination/permissions.ts';
import { visitMail } from './messages.ts';
import { type PlanDraft, stillAhead } from './planning.rules.ts';
import type { WholeVisit } from './queries.ts';
import { forgetNames, holdVisit, storePlan, turnVisit } from './storage.actions.ts';

export type PlanVisitRefusal = 'NOT_NOW' | 'HOUR_REQUIRED' | 'DAY_PAST' | 'CRITERION_UNKNOWN';

/**
 * Plans a visit on site (J10.2) and tells the team. The journal is public and a visit to come is not: it says that one was planned,
 * not to whom.
 */
export async function planSiteVisit(
  ctx: Ctx,
  viewer: Viewer,
  input: ActionInput & { draft: PlanDraft },
): Promise<Result<{ id: string }, PlanVisitRefusal | Repeated>> {
  const { id, slug } = found(await fileOnDesk(ctx, input.slug));
  const { plan, names, day, hour } = input.draft;
  const at = ctx.now();
  const visitId = newId(at);
  return runAction<{ id: string }, PlanVisitRefusal>(ctx, {
    allowed: instructionKeep,
    once: input.once,
    events: { event: 'visit.planned', subject: `label/visit/${visitId}` },
    work: async (tx) => {
      const file = await holdFile(ctx, tx, { id, slug });
      const startsAt = momentOf(day, hour);
      const refusals: PlanVisitRefusal[] = [];
      if (!eventsFor('programme_office', file.state).includes('visit_reported')) refusals.push('NOT_NOW');
      if (startsAt === null) refusals.push('HOUR_REQUIRED');
      if (day < civilDay(at)) refusals.push('DAY_PAST');
      if (!plan.criteria.every((key) => file.call.criteria.some((one) => one.key === key)))
        refusals.push('CRITERION_UNKNOWN');
      if (startsAt === null || refusals.length > 0) return refuse(...refusals);
      const db = tx.withTables<VisitTables>();
      const last = await db
        .selectFrom('label.site_visit')
        .select('number')
        .where('candidature_id', '=', id)
        .orderBy('number', 'desc')
        .executeTakeFirst();
      const signed = signature(viewer, at);
      const number = (last?.number ?? 0) + 1;
      await db
        .insertInto('label.site_visit')
        .values({ id: visitId, candidature_id: id, number, state: 'planned', ...signed })
        .execute();
      await storePlan(tx, signed, visitId, { version: 1, startsAt, plan, names });
      const link = input.linkTo(`/candidatures/${slug}/dossier/visites/${visitId}`);
      await tellTeam(tx, at, file, {
        ...visitMail('planned', startsAt, file.title, link),
        about: aboutLatest(`label/visit/${visitId}`),
      });
      return ok({ id: visitId });
    },
  });
}

export type ChangeVisitRefusal =
  'PLAN_FIXED' | 'PLAN_STALE' | 'HOUR_REQUIRED' | 'DAY_PAST' | 'CRITERION_UNKNOWN' | 'ALREADY_DONE';

/**
 * Another version of a plan, until the eve of the visit: from its day on, who really came is said in the report. `version` is the one
 * that was changed; a colleague’s newer one is not written over. The plan there already is changes nothing and tells nobody.
 */
export async function changeSiteVisit(
  ctx: Ctx,
  viewer: Viewer,
  input: {
    slug: string;
    visitId: string;
    version: number;
    draft: PlanDraft;
    linkTo: (path: string) => string;
  },
): Promise<Result<null, ChangeVisitRefusal>> {
  const { id, slug } = found(await fileOnDesk(ctx, input.slug));
  const { visitId, version, draft } = input;
  const { plan, names, day, hour } = draft;
  const at = ctx.now();
  return runAction<null, ChangeVisitRefusal>(ctx, {
    allowed: instructionKeep,
    once: null,
    events: { event: 'visit.changed', subject: `label/visit/${visitId}` },
    work: async (tx) => {
      const { file, visit } = await holdVisit(ctx, tx, { id, slug }, visitId);
      const today = civilDay(at);
      const startsAt = momentOf(day, hour);
      if (startsAt !== null && saysTheSame(visit, { plan, names, startsAt })) return refuse('ALREADY_DONE');
      const refusals: ChangeVisitRefusal[] = [];
      if (visit.state !== 'planned' || !stillAhead(civilDay(visit.plan.startsAt), today))
        refusals.push('PLAN_FIXED');
      else if (visit.plan.version !== version) refusals.push('PLAN_STALE');
      if (startsAt === null) refusals.push('HOUR_REQUIRED');
      if (day < today) refusals.push('DAY_PAST');
      if (!plan.criteria.every((key) => file.call.criteria.some((one) => one.key === key)))
        refusals.push('CRITERION_UNKNOWN');
      if (startsAt === null || refusals.length > 0) return refuse(...refusals);
      const next = { version: version + 1, startsAt, plan, names };
      await storePlan(tx, signature(viewer, at), visitId, next);
      const link = input.linkTo(`/candidatures/${slug}/dossier/visites/${visitId}`);
      await tellTeam(tx, at, file, {
        ...visitMail('changed', startsAt, file.title, link),
        about: aboutLatest(`label/visit/${visitId}`),
      });
      return ok(null);
    },
  });
}

function saysTheSame(
  { plan: { startsAt, places, attendees, criteria }, names }: WholeVisit,
  asked: { readonly plan: VisitPlan; readonly names: string; readonly startsAt: Date },
): boolean {
  const text = (one: unknown) => canonicalJson(one as Json);
  return (
    startsAt.getTime() === asked.startsAt.getTime() &&
    (names ?? '') === asked.names &&
    text({ places, attendees, criteria }) === text(asked.plan)
  );
}

/** A visit that will not take place, or did not. Once its report is with the team, it took place. */
export async function cancelSiteVisit(
  ctx: Ctx,
  input: ActionInput & { visitId: string },
): Promise<Result<null, 'VISIT_OVER' | Repeated>> {
  const { id, slug } = found(await fileOnDesk(ctx, input.slug));
  const { visitId } = input;
  const at = ctx.now();
  return runAction<null, 'VISIT_OVER'>(ctx, {
    allowed: instructionKeep,
    once: input.once,
    events: { event: 'visit.cancelled', subject: `label/visit/${visitId}` },
    work: async (tx) => {
      const { file, visit } = await holdVisit(ctx, tx, { id, slug }, visitId);
      if (visit.state !== 'planned') return refuse('VISIT_OVER');
      await turnVisit(tx, visitId, 'cancelled');
      await forgetNames(tx, visitId);
      const link = input.linkTo(`/candidatures/${slug}/dossier/visites/${visitId}`);
      await tellTeam(tx, at, file, {
        ...visitMail('cancelled', visit.plan.startsAt, file.title, link),
        about: aboutLatest(`label/visit/${visitId}`),
      });
      return ok(null);
    },
  });
}
