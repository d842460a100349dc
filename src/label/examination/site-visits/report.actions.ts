import type { Repeated } from '#journal/action.ts';
import { keyWithContent, runAction } from '#journal/action.ts';
import { ok, present, type Result, refuse } from '#kit/base/result.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { may, type Viewer } from '#kit/context/viewer.ts';
import { addDays } from '#kit/dates/calendar.ts';
import { civilDay } from '#kit/dates/instant.ts';
import { readOnly } from '#kit/db/database.ts';
import type { Sent } from '#kit/forms/declare-form.tsx';
import { those } from '#kit/http/route-line.ts';
import { found, Stop } from '#kit/http/stop.ts';
import { tellPeople, tellTeam } from '../../candidature/candidatures/notifications.queries.ts';
import { fileOnDesk } from '../../candidature/candidatures/progress.queries.ts';
import { takeStep } from '../../candidature/candidatures/steps.actions.ts';
import type { ActionInput } from '../../core/action-input.rules.ts';
import { labelPermissions, ownCandidature, signature } from '../../core/permissions.ts';
import { eventsFor } from '../../model/candidature-steps.rules.ts';
import type { VisitTables } from '../../model/examination.tables.ts';
import { replyDaysElse } from '../../model/reply-period.rules.ts';
import type { FinalReport, TeamReply, VisitNotes } from '../../model/site-visit.rules.ts';
import { instructionKeep } from '../examination/permissions.ts';
import { visitMail, visitStepBasis } from './messages.ts';
import {
  type ClosingRefusal,
  closingRefusals,
  type ReplyRefusal,
  replyRefusals,
  stillAhead,
} from './planning.rules.ts';
import { notesAt } from './queries.ts';
import {
  mergeNotes,
  type NoteClash,
  type ReportRefusal,
  reportHash,
  reportOf,
  reportRefusals,
} from './report.rules.ts';
import { forgetNames, holdVisit, turnVisit } from './storage.actions.ts';

export type SaveNotesRefusal =
  | { readonly code: 'VISIT_AHEAD' | 'REPORT_SENT' }
  /** A colleague changed the same words: `notes` puts everything together with mine in place, over their `version`. */
  | {
      readonly code: 'CLASH';
      readonly clashes: readonly NoteClash[];
      readonly notes: VisitNotes;
      readonly version: number;
    };

/**
 * Keeps one more version of the report being written. What two people wrote at once is put together field by field; where both
 * changed one field, nothing is saved before somebody has seen the two texts.
 */
export async function saveVisitNotes(
  ctx: Ctx,
  viewer: Viewer,
  input: { slug: string; visitId: string; version: number; notes: VisitNotes; sent: Sent },
): Promise<Result<null, SaveNotesRefusal | Repeated>> {
  const { id, slug } = found(await fileOnDesk(ctx, input.slug));
  const { visitId, version, notes: mine } = input;
  const at = ctx.now();
  const event = { event: 'visit.noted', subject: `label/visit/${visitId}` };
  return runAction<null, SaveNotesRefusal>(ctx, {
    allowed: instructionKeep,
    once: keyWithContent(input.sent),
    events: event,
    work: async (tx) => {
      const { visit } = await holdVisit(ctx, tx, { id, slug }, visitId);
      if (visit.state !== 'planned') return refuse({ code: 'REPORT_SENT' });
      if (stillAhead(civilDay(visit.plan.startsAt), civilDay(at))) return refuse({ code: 'VISIT_AHEAD' });
      const base = await notesAt({ db: readOnly(tx) }, visitId, version);
      const { notes, clashes } = mergeNotes(base, mine, visit.notes);
      if (clashes.length > 0) return refuse({ code: 'CLASH', clashes, notes, version: visit.notes.version });
      await tx
        .withTables<VisitTables>()
        .insertInto('label.site_visit_notes')
        .values({
          visit_id: visitId,
          version: visit.notes.version + 1,
          content: JSON.stringify(notes),
          ...signature(viewer, at),
        })
        .execute();
      return ok(null);
    },
  });
}

export type SendReportRefusal = 'NOT_NOW' | 'VISIT_AHEAD' | 'REPORT_SENT' | 'REPORT_CHANGED' | ReportRefusal;

/**
 * Sends the draft report to the team, frozen as it reads it, and opens the period in which it may reply (JRY-21). `seen`: the
 * hash of the report that the sender was shown, photographs included.
 */
export async function sendVisitReport(
  ctx: Ctx,
  viewer: Viewer,
  input: ActionInput & { visitId: string; seen: string },
): Promise<Result<null, SendReportRefusal | Repeated>> {
  const { id, slug } = found(await fileOnDesk(ctx, input.slug));
  const { visitId } = input;
  const at = ctx.now();
  return runAction<null, SendReportRefusal>(ctx, {
    allowed: instructionKeep,
    once: input.once,
    events: { event: 'visit.submitted', subject: `label/visit/${visitId}` },
    work: async (tx) => {
      const { file, visit } = await holdVisit(ctx, tx, { id, slug }, visitId);
      if (visit.state !== 'planned') return refuse('REPORT_SENT');
      const { plan, notes, photos } = visit;
      const report = reportOf(plan, notes, photos, file.call);
      const refusals: SendReportRefusal[] = reportRefusals(report);
      if (stillAhead(civilDay(plan.startsAt), civilDay(at))) refusals.unshift('VISIT_AHEAD');
      if (!eventsFor('programme_office', file.state).includes('visit_reported')) refusals.unshift('NOT_NOW');
      if (refusals.length > 0) return refuse(...refusals);
      if (reportHash(report) !== input.seen) return refuse('REPORT_CHANGED');
      const days = file.call.parameters.visitReplyDays ?? replyDaysElse;
      await tx
        .withTables<VisitTables>()
        .insertInto('label.site_visit_report')
        .values({
          visit_id: visitId,
          stage: 'draft',
          content: JSON.stringify(report),
          sha256: reportHash(report),
          reply_until: addDays(civilDay(at), days),
          ...signature(viewer, at),
        })
        .execute();
      await turnVisit(tx, visitId, 'sent');
      const link = input.linkTo(`/candidatures/${slug}/dossier/visites/${visitId}`);
      await tellTeam(tx, at, file, visitMail('sent', plan.startsAt, file.title, link));
      return ok(null);
    },
  });
}

export type ReplyToVisitRefusal = 'REPLY_EMPTY' | ReplyRefusal;

/** The team answers the draft report, once (JRY-21): on the whole, or observation by observation. Its lead signs. */
export async function replyToVisit(
  ctx: Ctx,
  viewer: Viewer,
  input: ActionInput & { visitId: string; reply: TeamReply },
): Promise<Result<null, ReplyToVisitRefusal | Repeated>> {
  const own = await ownCandidature(ctx, viewer, input.slug);
  if (!may(viewer, labelPermissions, 'candidature.file', own.organisationId)) throw new Stop('FORBIDDEN');
  const { slug, visitId, reply } = input;
  const at = ctx.now();
  return runAction<null, ReplyToVisitRefusal>(ctx, {
    allowed: those(labelPermissions, 'candidature.file'),
    once: input.once,
    events: { event: 'visit.answered', subject: `label/visit/${visitId}` },
    work: async (tx) => {
      const { file, visit } = await holdVisit(ctx, tx, { id: own.id, slug }, visitId);
      const refusals: ReplyToVisitRefusal[] = replyRefusals({
        state: visit.state,
        reply: visit.reply ? 'given' : 'none',
        today: civilDay(at),
        replyUntil: visit.draft?.replyUntil ?? null,
      });
      if (reply.said === '' && Object.keys(reply.about).length === 0) refusals.push('REPLY_EMPTY');
      if (refusals.length > 0) return refuse(...refusals);
      await tx
        .withTables<VisitTables>()
        .insertInto('label.site_visit_reply')
        .values({ visit_id: visitId, content: JSON.stringify(reply), ...signature(viewer, at) })
        .execute();
      const link = input.linkTo(`/instruction/${slug}/visites/${visitId}`);
      const mail = visitMail('answered', visit.plan.startsAt, file.title, link);
      await tellPeople(tx, at, [file.contactId], mail);
      return ok(null);
    },
    constraints: { site_visit_replied_once: 'REPLY_GIVEN' },
  });
}

export type CloseVisitRefusal = ClosingRefusal | 'NOT_NOW';

/**
 * T9: closes the report, once the team replied or had its whole period to (JRY-21). What the team read stays word for word; its reply
 * and the office’s last words join it, and the whole is frozen with its hash. The public learns when, and who by role.
 */
export async function closeSiteVisit(
  ctx: Ctx,
  viewer: Viewer,
  input: ActionInput & { visitId: string; conclusion: string },
): Promise<Result<{ sha256: string }, CloseVisitRefusal | Repeated>> {
  const { id, slug } = found(await fileOnDesk(ctx, input.slug));
  const { visitId, conclusion } = input;
  const at = ctx.now();
  return runAction<{ sha256: string }, CloseVisitRefusal>(ctx, {
    allowed: instructionKeep,
    once: input.once,
    events: (data) => ({ event: 'visit.reported', subject: `label/candidature/${id}`, data: { ...data } }),
    work: async (tx) => {
      const { file, visit } = await holdVisit(ctx, tx, { id, slug }, visitId);
      const { draft, reply, state, plan } = visit;
      const refusals: CloseVisitRefusal[] = closingRefusals({
        state,
        reply: reply ? 'given' : 'none',
        today: civilDay(at),
        replyUntil: draft?.replyUntil ?? null,
      });
      if (refusals.length > 0) return refuse(...refusals);
      const { report } = present(draft, 'a report that was sent is kept');
      const step = await takeStep(tx, at, viewer, {
        candidatureId: id,
        event: 'visit_reported',
        basis: visitStepBasis(plan.startsAt),
        details: { participants: report.attendees.map((one) => one.role) },
      });
      if (!step.ok) return refuse('NOT_NOW');
      const final: FinalReport = { ...report, reply, conclusion };
      const sha256 = reportHash(final);
      await tx
        .withTables<VisitTables>()
        .insertInto('label.site_visit_report')
        .values({
          visit_id: visitId,
          stage: 'final',
          content: JSON.stringify(final),
          sha256,
          reply_until: null,
          ...signature(viewer, at),
        })
        .execute();
      await turnVisit(tx, visitId, 'closed');
      await forgetNames(tx, visitId);
      const link = input.linkTo(`/candidatures/${slug}/dossier/visites/${visitId}`);
      await tellTeam(tx, at, file, visitMail('closed', plan.startsAt, file.title, link));
      return ok({ sha256 });
    },
  });
}
