import type { Repeated } from '#journal/action.ts';
import { runAction } from '#journal/action.ts';
import { newId } from '#kit/base/ids.ts';
import { ok, type Result, refuse } from '#kit/base/result.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { may, type Viewer } from '#kit/context/viewer.ts';
import { civilDay } from '#kit/dates/instant.ts';
import type { Fault } from '#kit/http/form.ts';
import { those } from '#kit/http/route-line.ts';
import { found, Stop } from '#kit/http/stop.ts';
import { tellAuthority, tellTeam } from '../../candidature/candidatures/notifications.queries.ts';
import { officePermissions } from '../../core/office.permissions.ts';
import { labelPermissions, ownCandidature, signature } from '../../core/permissions.ts';
import type { DecisionTables } from '../../model/decision.tables.ts';
import { letterFaults, type WrittenFault } from '../../model/reply-period.rules.ts';
import { appealClock } from './appeal-clock.rules.ts';
import { appealMail, type MailPlace, receivedMail } from './mail.messages.ts';
import { findDecisionFile, readDecisions } from './queries.ts';

export interface AppealInput {
  readonly slug: string;
  /** The number of the decision that is contested. */
  readonly number: number;
  readonly text: string;
  readonly once: string;
  readonly place: MailPlace;
}
export type FileAppealRefusal = Fault<WrittenFault> | 'ALREADY_APPEALED';

/**
 * The candidate's « recours gracieux » (L411-2 CRPA), once for a decision. One that comes after the last day is kept as a letter
 * received: nothing that somebody wrote is lost, and it opens no clock. Answers which of the two it is.
 */
export async function fileAppeal(
  ctx: Ctx,
  viewer: Viewer,
  input: AppealInput,
): Promise<Result<'in_time' | 'out_of_time', FileAppealRefusal | Repeated>> {
  const own = await ownCandidature(ctx, viewer, input.slug);
  if (!may(viewer, labelPermissions, 'candidature.file', own.organisationId)) throw new Stop('FORBIDDEN');
  const decision = (await readDecisions(ctx, [own.id])).find((one) => one.number === input.number);
  const act = found(decision?.act);
  const faults = letterFaults(input.text);
  if (faults.length > 0) return refuse(...faults.map((code) => ({ field: 'appeal', code })));
  const at = ctx.now();
  const standing = civilDay(at) <= act.appealUntil ? 'in_time' : 'out_of_time';
  return runAction<'in_time' | 'out_of_time', FileAppealRefusal>(ctx, {
    allowed: those(labelPermissions, 'candidature.file'),
    once: input.once,
    events: { event: 'exchange.written', subject: `label/draft/${own.id}` },
    work: async (tx) => {
      await tx
        .withTables<DecisionTables>()
        .insertInto('label.appeal')
        .values({
          id: newId(at),
          decision_id: found(decision).id,
          standing,
          text: input.text,
          ...signature(viewer, at),
        })
        .execute();
      await tellAuthority(ctx, tx, receivedMail(input.place, standing));
      return ok(standing);
    },
    constraints: { appeal_once: 'ALREADY_APPEALED' },
  });
}

export interface AppealAnswerInput {
  readonly slug: string;
  readonly appealId: string;
  readonly answer: string;
  readonly reasons: string;
  readonly place: MailPlace;
}
export type AnswerAppealRefusal =
  | WrittenFault
  | 'AUTHORITY_ONLY'
  | 'ANSWER_REQUIRED'
  /** It came too late: it was kept, and calls for no answer. */
  | 'OUT_OF_TIME'
  | 'ALREADY_ANSWERED';

/** The authority upholds or dismisses an appeal, with reasons. The candidature does not move by itself: a new decision does that. */
export async function answerAppeal(
  ctx: Ctx,
  viewer: Viewer,
  input: AppealAnswerInput,
): Promise<Result<null, AnswerAppealRefusal>> {
  const { answer, reasons, appealId } = input;
  if (!may(viewer, officePermissions, 'decision.take')) return refuse('AUTHORITY_ONLY');
  const { candidature, decisions } = found(await findDecisionFile(ctx, input.slug));
  const appeal = found(decisions.flatMap((one) => one.appeals).find((one) => one.id === appealId));
  const refusals: AnswerAppealRefusal[] = letterFaults(reasons);
  if (appeal.standing === 'out_of_time') refusals.push('OUT_OF_TIME');
  if (answer !== 'upheld' && answer !== 'dismissed') return refuse('ANSWER_REQUIRED', ...refusals);
  if (refusals.length > 0) return refuse(...refusals);
  return runAction<null, AnswerAppealRefusal>(ctx, {
    allowed: those(officePermissions, 'decision.take'),
    once: null,
    events: { event: 'appeal.answered', subject: `label/appeal/${appealId}` },
    work: async (tx) => {
      await tx
        .withTables<DecisionTables>()
        .insertInto('label.appeal_answer')
        .values({ appeal_id: appealId, answer, reasons, ...signature(viewer, ctx.now()) })
        .execute();
      const mail = appealMail(
        input.place,
        appealClock(appeal.at, { at: ctx.now(), answer }, ctx.now()),
        reasons,
      );
      await tellTeam(tx, ctx.now(), candidature, mail);
      return ok(null);
    },
    constraints: { appeal_answered_once: 'ALREADY_ANSWERED' },
  });
}
