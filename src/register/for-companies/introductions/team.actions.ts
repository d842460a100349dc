// What the team does besides approving: its own introductions, and its records of what happened.
import { sql } from 'kysely';
import { type Repeated, runAction } from '#journal/action.ts';
import { newId } from '#kit/base/ids.ts';
import { ok, present, type Result, refuse } from '#kit/base/result.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { owned } from '#register/actors/core/territory.queries.ts';
import { generalAddressees } from '#register/community/companies/people.rules.ts';
import { editors } from '#register/team-table/table/change.actions.ts';
import { storeAnswers } from './answer.actions.ts';
import { requestMails, sendMails, toVisitor } from './mail.actions.ts';
import { offerMail } from './mail.messages.ts';
import {
  addresseesOf,
  introductionsById,
  lockIntroductions,
  type Recipients,
  readRequest,
  recipientsOf,
} from './queries.ts';
import { insertRequest } from './request.actions.ts';
import {
  type Answer,
  hasSender,
  type Introduction,
  type IntroductionRequest,
  isPending,
  type MailSite,
  takesAnswer,
  type WithSender,
} from './rules.ts';

/** An acceptance that the team records gives the address of the company's main or first contact. */
function withContact(rows: readonly WithSender[], recipients: Recipients): WithSender[] {
  return rows.map((row) => ({
    ...row,
    contactEmail: generalAddressees(recipients.get(row.actorId) ?? [])[0]?.email ?? null,
  }));
}

interface TeamIntroduction {
  readonly request: IntroductionRequest;
  readonly actorIds: readonly string[];
  /** Both sides have agreed, so their addresses are exchanged at once. */
  readonly isAgreed: boolean;
  readonly mission: string | null;
}

/** The team vouches for the address, so nobody confirms it. */
export function introduce(
  ctx: Ctx,
  site: MailSite,
  { request, actorIds, isAgreed, mission }: TeamIntroduction,
  once: string,
): Promise<Result<null, 'NO_CONTACT' | Repeated>> {
  const at = ctx.now();
  const requestId = newId(at);
  return runAction<null, 'NO_CONTACT'>(ctx, {
    allowed: editors,
    once,
    events: { event: 'introduction.made', subject: `register/introduction/${requestId}` },
    work: async (tx) => {
      const reader = await lockIntroductions(tx, ctx);
      await insertRequest(tx, ctx, request, { requestId, actorIds, state: 'waiting' });
      await sql`update register.introduction
        set is_from_team = true, state = 'forwarded', confirmed_at = at, decided_at = at, mission = ${mission}
        where request_id = ${requestId}`.execute(tx);
      const rows = await readRequest(reader, requestId);
      const recipients = await recipientsOf(reader, rows);
      if (rows.some((row) => addresseesOf(row, recipients).length === 0)) return refuse('NO_CONTACT');
      if (isAgreed) {
        await storeAnswers(tx, site, withContact(rows, recipients), { answer: 'accepted', ctx });
        return ok(null);
      }
      const notice = toVisitor(present(rows[0], 'a request names a company'), offerMail(rows), rows);
      const requests = rows.flatMap((row) => requestMails(row, addresseesOf(row, recipients)));
      await sendMails(tx, ctx, site, [notice, ...requests]);
      return ok(null);
    },
  });
}

export function isAnswerable(row: Introduction): row is WithSender {
  return hasSender(row) && (isPending(row) || takesAnswer(row) || row.answer !== null);
}

/** For companies that answered the team by other means. Answers how many changed. */
export function recordAnswers(
  ctx: Ctx,
  site: MailSite,
  ids: readonly string[],
  answer: Answer,
): Promise<Result<number, 'ALREADY_DONE'>> {
  return runAction<number, 'ALREADY_DONE'>(ctx, {
    allowed: editors,
    once: null,
    events: { event: 'introduction.answered', subject: 'register/introduction' },
    work: async (tx) => {
      const reader = await lockIntroductions(tx, ctx);
      const rows = (await introductionsById(reader, ids))
        .filter(isAnswerable)
        .filter((row) => row.answer !== answer);
      if (rows.length === 0) return refuse('ALREADY_DONE');
      await storeAnswers(tx, site, withContact(rows, await recipientsOf(reader, rows)), {
        answer,
        ctx,
      });
      return ok(rows.length);
    },
  });
}

/** Null unties them. */
export function tieToMission(
  ctx: Ctx,
  ids: readonly string[],
  mission: string | null,
): Promise<Result<number, never>> {
  return runAction<number>(ctx, {
    allowed: editors,
    once: null,
    events: { event: 'introductions.tied', subject: 'register/introduction' },
    work: async (tx) => {
      await lockIntroductions(tx, ctx);
      const { numAffectedRows } = await sql`update register.introduction set mission = ${mission}
        where id = any(${ids}::uuid[]) and ${owned(ctx)}`.execute(tx);
      return ok(Number(numAffectedRows));
    },
  });
}
