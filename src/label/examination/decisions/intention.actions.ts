import { runAction } from '#journal/action.ts';
import { newId } from '#kit/base/ids.ts';
import { ok, type Result, refuse } from '#kit/base/result.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { may, type Viewer } from '#kit/context/viewer.ts';
import { readOnly } from '#kit/db/database.ts';
import { those } from '#kit/http/route-line.ts';
import { found } from '#kit/http/stop.ts';
import { holdCandidature } from '../../candidature/candidatures/locks.queries.ts';
import { tellAuthority, tellTeam } from '../../candidature/candidatures/notifications.queries.ts';
import { officePermissions } from '../../core/office.permissions.ts';
import { labelPermissions, ownCandidature, signature } from '../../core/permissions.ts';
import type { DecisionTables } from '../../model/decision.tables.ts';
import {
  lastReplyDay,
  letterFaults,
  usualReplyDays,
  type WrittenFault,
} from '../../model/reply-period.rules.ts';
import { isAdverse, outcomesFrom, type TextFault, textFaults } from './decision.rules.ts';
import { isProposed } from './decision-signing.rules.ts';
import { lockLabelLimit } from './label-limit.queries.ts';
import { intendedMail, type MailPlace, receivedMail } from './mail.messages.ts';
import { findDecisionFile, presentText } from './queries.ts';

export type TellIntentionRefusal =
  | TextFault
  /** Only the authority intends a decision. */
  | 'AUTHORITY_ONLY'
  /** Nothing unfavourable is proposed to it. */
  | 'NOTHING_ADVERSE'
  | 'TEXT_CHANGED'
  | 'ALREADY_TOLD';

/**
 * Tells the team that an unfavourable decision is intended, with its reasons, and opens the time they have to answer (JRY-25): the
 * number of days of the edition, else `usualReplyDays`.
 */
export async function tellIntention(
  ctx: Ctx,
  viewer: Viewer,
  input: { readonly slug: string; readonly version: number; readonly place: MailPlace },
): Promise<Result<null, TellIntentionRefusal>> {
  if (!may(viewer, officePermissions, 'decision.take')) return refuse('AUTHORITY_ONLY');
  const { candidature, draft: known } = found(await findDecisionFile(ctx, input.slug));
  if (!known) return refuse('NOTHING_ADVERSE');
  const at = ctx.now();
  return runAction<null, TellIntentionRefusal>(ctx, {
    allowed: those(officePermissions, 'decision.take'),
    once: null,
    events: { event: 'decision.prepared', subject: `label/decision/${known.id}` },
    work: async (tx) => {
      await lockLabelLimit(tx, candidature);
      const { state } = await holdCandidature(tx, candidature.id);
      const db = readOnly(tx);
      const { draft } = found(await findDecisionFile({ db }, input.slug));
      if (!draft || !isProposed(draft)) return refuse('NOTHING_ADVERSE');
      const text = presentText(draft);
      const { outcome, version } = text;
      if (outcome === null || !isAdverse(outcome)) return refuse('NOTHING_ADVERSE');
      if (version !== input.version) return refuse('TEXT_CHANGED');
      const faults = textFaults(text, outcomesFrom(state));
      if (faults.length > 0) return refuse(...faults);
      const days = candidature.call.content.parameters.replyDays ?? usualReplyDays;
      const lastDay = lastReplyDay(at, days);
      await tx
        .withTables<DecisionTables>()
        .insertInto('label.reply_notice')
        .values({
          ...{ id: newId(at), decision_id: draft.id, version, days, last_day: lastDay },
          ...signature(viewer, at),
        })
        .execute();
      const mail = intendedMail(input.place, candidature.call.content, { ...text, outcome }, lastDay);
      await tellTeam(tx, ctx.now(), candidature, mail);
      return ok(null);
    },
    constraints: { reply_notice_once: 'ALREADY_TOLD' },
  });
}

export type AnswerIntentionRefusal =
  WrittenFault | 'ALREADY_REPLIED' | 'NOTHING_INTENDED' | 'DECIDED_MEANWHILE';

/**
 * The candidate's answer to an intended refusal or withdrawal (L122-1 CRPA): once, by the team's lead. It ends the wait. One that
 * comes after the last day is taken as long as nothing is decided.
 */
export async function answerIntention(
  ctx: Ctx,
  viewer: Viewer,
  { slug, text, place }: { readonly slug: string; readonly text: string; readonly place: MailPlace },
): Promise<Result<null, AnswerIntentionRefusal>> {
  const own = await ownCandidature(ctx, viewer, slug);
  return runAction<null, AnswerIntentionRefusal>(ctx, {
    allowed: those(labelPermissions, 'candidature.file'),
    once: null,
    events: { event: 'exchange.written', subject: `label/draft/${own.id}` },
    work: async (tx) => {
      const faults = letterFaults(text);
      if (faults.length > 0) return refuse(...faults);
      await holdCandidature(tx, own.id);
      const { decisions } = found(await findDecisionFile({ db: readOnly(tx) }, slug));
      const told = decisions.findLast((one) => one.notices.length > 0);
      if (!told) return refuse('NOTHING_INTENDED');
      if (told.state === 'taken') return refuse('DECIDED_MEANWHILE');
      const notice = found(told.notices.at(-1));
      await tx
        .withTables<DecisionTables>()
        .insertInto('label.reply')
        .values({ notice_id: notice.id, text, ...signature(viewer, ctx.now()) })
        .execute();
      await tellAuthority(ctx, tx, receivedMail(place, 'reply'));
      return ok(null);
    },
    constraints: { reply_once: 'ALREADY_REPLIED' },
  });
}
