import { keyWithContent, type Repeated, runAction } from '#journal/action.ts';
import { newId } from '#kit/base/ids.ts';
import { ok, type Result, refuse } from '#kit/base/result.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import type { Viewer } from '#kit/context/viewer.ts';
import { addDays } from '#kit/dates/calendar.ts';
import { civilDay } from '#kit/dates/instant.ts';
import { readOnly, type Tx } from '#kit/db/database.ts';
import type { Sent } from '#kit/forms/declare-form.tsx';
import { those } from '#kit/http/route-line.ts';
import { found } from '#kit/http/stop.ts';
import { addressesOfRole } from '#people/public.ts';
import { addMessage } from '#people/writes.ts';
import { endDeadlines, openDeadline } from '../../candidature/candidatures/deadlines.actions.ts';
import { holdCandidature } from '../../candidature/candidatures/locks.queries.ts';
import { tellAuthority } from '../../candidature/candidatures/notifications.queries.ts';
import { findCandidature } from '../../candidature/candidatures/queries.ts';
import { officePermissions } from '../../core/office.permissions.ts';
import { labelPermissions, ownCandidature, signature } from '../../core/permissions.ts';
import { type NoticeKind, readNotices } from '../../examination/decisions/audit.queries.ts';
import { type MailPlace, receivedMail } from '../../examination/decisions/mail.messages.ts';
import type { LifeTables } from '../../model/label-life.tables.ts';
import { auditDelays } from '../../model/reply-period.rules.ts';
import { noticeMessage } from './messages.ts';

interface ToTell {
  readonly candidatureId: string;
  readonly kind: NoticeKind;
  readonly auditId: string | null;
  readonly said: string;
  readonly replyDays: number;
}

/** Writes down what a territory is told before a decision, and starts the days it has to answer. Answers the version and the last day. */
export async function tellTerritory(
  tx: Tx,
  signed: { readonly at: Date; readonly person_id: string; readonly mandate_id: string },
  { candidatureId, kind, auditId, said, replyDays }: ToTell,
): Promise<{ readonly version: number; readonly replyBy: string }> {
  const before = await readNotices({ db: readOnly(tx) }, candidatureId);
  const version = before.filter((one) => one.kind === kind && one.auditId === auditId).length + 1;
  const replyBy = addDays(civilDay(signed.at), replyDays);
  await tx
    .withTables<LifeTables>()
    .insertInto('label.notice')
    .values({
      ...{ id: newId(signed.at), candidature_id: candidatureId, kind, audit_id: auditId, version, said },
      ...{ reply_by: replyBy, ...signed },
    })
    .execute();
  await openDeadline(tx, signed.at, candidatureId, { kind: 'reply_end', due: replyBy });
  return { version, replyBy };
}

export type AnnounceRefusal = 'REASONS_REQUIRED' | 'NOT_IN_PLAY';

/** Tells a territory why the State thinks of not renewing its label, before anything is decided: it has days to answer (JRY-25). */
export async function announceNonRenewal(
  ctx: Ctx,
  viewer: Viewer,
  input: { readonly slug: string; readonly reasons: string; readonly link: string; readonly sent: Sent },
): Promise<Result<null, AnnounceRefusal | Repeated>> {
  const { id, organisationId, title, call } = found(await findCandidature(ctx, input.slug));
  const { replyDays } = auditDelays(call.content.parameters);
  const at = ctx.now();
  // The journal is public: it does not say against whom a decision is being considered.
  const event = { event: 'decision.prepared', subject: `label/decision/${newId(at)}` };
  return runAction<null, AnnounceRefusal>(ctx, {
    allowed: those(officePermissions, 'decision.take'),
    once: keyWithContent(input.sent),
    events: event,
    work: async (tx) => {
      const { state, standing } = await holdCandidature(tx, id);
      const said = input.reasons.trim();
      const refusals: AnnounceRefusal[] = [];
      if (state !== 'back_in_play' || standing === 'historical') refusals.push('NOT_IN_PLAY');
      if (said === '') refusals.push('REASONS_REQUIRED');
      if (refusals.length > 0) return refuse(...refusals);
      const told = { candidatureId: id, kind: 'non_renewal', auditId: null, said, replyDays } as const;
      const { replyBy } = await tellTerritory(tx, signature(viewer, at), told);
      const message = noticeMessage({ kind: 'non_renewal', title, replyBy, link: input.link });
      const held = { db: readOnly(tx), now: ctx.now };
      for (const recipient of await addressesOfRole(held, 'territory_lead', organisationId))
        await addMessage(tx, { recipient, ...message }, at);
      return ok(null);
    },
  });
}

export type AnswerRefusal = 'NOTHING_TO_ANSWER' | 'ALREADY_REPLIED' | 'REPLY_LATE' | 'REPLY_REQUIRED';

/** Answers, for the territory, what it was told last before a decision: once, up to the last day. */
export async function answerNotice(
  ctx: Ctx,
  viewer: Viewer,
  input: { readonly slug: string; readonly said: string; readonly place: MailPlace },
): Promise<Result<null, AnswerRefusal>> {
  const own = await ownCandidature(ctx, viewer, input.slug);
  const at = ctx.now();
  return runAction<null, AnswerRefusal>(ctx, {
    allowed: those(labelPermissions, 'candidature.file'),
    once: null,
    events: { event: 'exchange.written', subject: `label/draft/${own.id}` },
    work: async (tx) => {
      await holdCandidature(tx, own.id);
      const last = (await readNotices({ db: readOnly(tx) }, own.id)).at(-1);
      if (last === undefined) return refuse('NOTHING_TO_ANSWER');
      const refusals: AnswerRefusal[] = [];
      if (last.reply !== null) refusals.push('ALREADY_REPLIED');
      if (civilDay(at) > last.replyBy) refusals.push('REPLY_LATE');
      if (input.said.trim() === '') refusals.push('REPLY_REQUIRED');
      if (refusals.length > 0) return refuse(...refusals);
      await tx
        .withTables<LifeTables>()
        .insertInto('label.notice_reply')
        .values({ notice_id: last.id, said: input.said.trim(), ...signature(viewer, at) })
        .execute();
      await endDeadlines(tx, at, own.id, ['reply_end'], 'answered');
      await tellAuthority(ctx, tx, receivedMail(input.place, 'reply'));
      return ok(null);
    },
    constraints: { notice_replied_once: 'ALREADY_REPLIED' },
  });
}
