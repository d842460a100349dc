import { keyWithContent, type Repeated, runAction } from '#journal/action.ts';
import { newId } from '#kit/base/ids.ts';
import { assert, ok, type Result, refuse } from '#kit/base/result.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import type { Viewer } from '#kit/context/viewer.ts';
import { civilDay } from '#kit/dates/instant.ts';
import { readOnly } from '#kit/db/database.ts';
import type { Sent } from '#kit/forms/declare-form.tsx';
import type { CountInDirectory } from '#kit/http/label-results.ts';
import { those } from '#kit/http/route-line.ts';
import { found } from '#kit/http/stop.ts';
import { addressesOfRole } from '#people/public.ts';
import { addMessage } from '#people/writes.ts';
import { holdCandidature } from '../../candidature/candidatures/locks.queries.ts';
import { findCandidature } from '../../candidature/candidatures/queries.ts';
import { takeStep } from '../../candidature/candidatures/steps.actions.ts';
import { officePermissions } from '../../core/office.permissions.ts';
import { signature } from '../../core/permissions.ts';
import { readAudit } from '../../examination/decisions/audit.queries.ts';
import { transition } from '../../model/candidature-steps.rules.ts';
import { firstAuditDay } from '../../model/label-deadlines.rules.ts';
import type { LifeTables } from '../../model/label-life.tables.ts';
import { auditDelays, lastReplacement } from '../../model/reply-period.rules.ts';
import { type FindingDraft, type FindingRefusal, findingRefusals } from './audit.rules.ts';
import { withDirectoryFigures } from './directory-figures.rules.ts';
import { auditIndicators } from './figures.queries.ts';
import { noticeMessage } from './messages.ts';
import { tellTerritory } from './notices.actions.ts';
import { citableIn, copyAfter, copyBefore, openDeadlineOf } from './queries.ts';

export type OpenAuditRefusal =
  | { readonly code: 'NOT_FROM_THIS_STATE' | 'AUDIT_OPEN' }
  | { readonly code: 'PERIOD_RUNNING'; readonly until: string };

/**
 * Opens the audit of a label’s first year (T18), from six months before its end, and freezes both copies that it compares: what was filed
 * at the time of the label, and what is true today. One at a time (JRY-22).
 */
export async function openAudit(
  ctx: Ctx,
  viewer: Viewer,
  slug: string,
  countIn?: CountInDirectory,
): Promise<Result<null, OpenAuditRefusal>> {
  const { id } = found(await findCandidature(ctx, slug));
  const at = ctx.now();
  return runAction<null, OpenAuditRefusal>(ctx, {
    allowed: those(officePermissions, 'instruction.keep'),
    once: null,
    events: { event: 'audit.opened', subject: `label/candidature/${id}` },
    work: async (tx) => {
      const { state, standing } = await holdCandidature(tx, id);
      const held: Ctx = { ...ctx, db: readOnly(tx) };
      const end = (await openDeadlineOf(held, id, 'trial_end'))?.due ?? null;
      const refusals: OpenAuditRefusal[] = [];
      if (state === 'in_audit') refusals.push({ code: 'AUDIT_OPEN' });
      else if (standing === 'historical' || !transition(state, 'audit_opened', 'mission').ok)
        refusals.push({ code: 'NOT_FROM_THIS_STATE' });
      if (end !== null && civilDay(at) < firstAuditDay(end))
        refusals.push({ code: 'PERIOD_RUNNING', until: firstAuditDay(end) });
      if (refusals.length > 0) return refuse(...refusals);
      const candidature = found(await findCandidature(held, slug));
      const [before, typed] = [await copyBefore(held, id), await copyAfter(held, candidature)];
      const after = countIn
        ? withDirectoryFigures(typed, before, auditIndicators(candidature.call.content), countIn)
        : typed;
      await tx
        .withTables<LifeTables>()
        .insertInto('label.audit')
        .values({
          ...{ id: newId(at), candidature_id: id, before: before && JSON.stringify(before) },
          ...{ after: JSON.stringify(after), ended_at: null, ended_why: null, ...signature(viewer, at) },
        })
        .execute();
      const basis = {
        fr: 'La direction du programme fait le bilan de la première période avec le territoire.',
        en: 'The programme office is carrying out the audit of the first period with the territory.',
      };
      const step = { candidatureId: id, event: 'audit_opened', basis } as const;
      assert((await takeStep(tx, at, viewer, step)).ok, 'the table let this step through');
      return ok(null);
    },
    constraints: { audit_open_once: { code: 'AUDIT_OPEN' } },
  });
}

/** Adds what the audit found of a commitment, with what shows it (J11.4). Every fault at once. */
export async function addFinding(
  ctx: Ctx,
  viewer: Viewer,
  input: { readonly slug: string; readonly draft: FindingDraft; readonly sent: Sent },
): Promise<Result<null, FindingRefusal | Repeated>> {
  const { id } = found(await findCandidature(ctx, input.slug));
  const at = ctx.now();
  const { commitmentId, said, evidence, url } = input.draft;
  return runAction<null, FindingRefusal>(ctx, {
    allowed: those(officePermissions, 'instruction.keep'),
    once: keyWithContent(input.sent),
    events: { event: 'audit.found', subject: `label/candidature/${id}`, data: { commitment: commitmentId } },
    work: async (tx) => {
      await holdCandidature(tx, id);
      const held = { db: readOnly(tx), now: ctx.now };
      const audit = await readAudit(held, id);
      if (audit === null || audit.endedAt !== null) return refuse('NO_OPEN_AUDIT');
      const { commitments, deliveries } = await citableIn(held, id, audit);
      const known = { commitments: commitments.map((one) => one.id), deliveries };
      const refusals = findingRefusals(input.draft, known);
      if (refusals.length > 0) return refuse(...refusals);
      await tx
        .withTables<LifeTables>()
        .insertInto('label.audit_finding')
        .values({
          ...{ id: newId(at), audit_id: audit.id, commitment_id: commitmentId, said: said.trim() },
          delivery_id: evidence === 'address' || evidence === 'none' ? null : evidence,
          ...{ url: evidence === 'address' ? url : null, ...signature(viewer, at) },
        })
        .execute();
      return ok(null);
    },
  });
}

export type ReportRefusal =
  | { readonly code: 'NO_OPEN_AUDIT' | 'REPORT_REQUIRED' | 'FINDINGS_MISSING' }
  /** The days in which a report may be replaced are over: it stays as the territory read it. */
  | { readonly code: 'REPORT_FINAL'; readonly since: string };

/**
 * Gives the report of an audit to the territory, or replaces it within the days that the call sets (JRY-24). Each version stays, and each
 * starts the days of the answer anew.
 */
export async function giveAuditReport(
  ctx: Ctx,
  viewer: Viewer,
  input: { readonly slug: string; readonly said: string; readonly link: string; readonly sent: Sent },
): Promise<Result<{ version: number }, ReportRefusal | Repeated>> {
  const candidature = found(await findCandidature(ctx, input.slug));
  const { id, organisationId, title, call } = candidature;
  const { reportDays, replyDays } = auditDelays(call.content.parameters);
  const at = ctx.now();
  return runAction<{ version: number }, ReportRefusal>(ctx, {
    allowed: those(officePermissions, 'instruction.keep'),
    once: keyWithContent(input.sent),
    events: ({ version }) => ({
      event: 'audit.reported',
      subject: `label/candidature/${id}`,
      data: { version },
    }),
    work: async (tx) => {
      await holdCandidature(tx, id);
      const held = { db: readOnly(tx), now: ctx.now };
      const audit = await readAudit(held, id);
      if (audit === null || audit.endedAt !== null) return refuse({ code: 'NO_OPEN_AUDIT' });
      const refusals: ReportRefusal[] = [];
      const first = audit.reports[0];
      const last = first ? lastReplacement(civilDay(first.at), reportDays) : null;
      if (last !== null && civilDay(at) > last) refusals.push({ code: 'REPORT_FINAL', since: last });
      if (input.said.trim() === '') refusals.push({ code: 'REPORT_REQUIRED' });
      // A finding cites a commitment: with none, the report stands alone.
      if (audit.findings.length === 0 && audit.after.commitments.length > 0)
        refusals.push({ code: 'FINDINGS_MISSING' });
      if (refusals.length > 0) return refuse(...refusals);
      const said = input.said.trim();
      const told = { candidatureId: id, kind: 'audit_report', auditId: audit.id, said, replyDays } as const;
      const { version, replyBy } = await tellTerritory(tx, signature(viewer, at), told);
      const message = noticeMessage({ kind: 'audit_report', title, replyBy, link: input.link });
      for (const recipient of await addressesOfRole(held, 'territory_lead', organisationId))
        await addMessage(tx, { recipient, ...message }, at);
      return ok({ version });
    },
  });
}
