// A company's answer, what came of it, and its refusal of all requests. The journal does not say which answer was given.
import { sql } from 'kysely';
import { runAction } from '#journal/action.ts';
import { ok, type Result, refuse } from '#kit/base/result.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import type { Tx } from '#kit/db/database.ts';
import type { Gate } from '#kit/http/route.ts';
import { type LinkMail, sendMails, toVisitor } from './mail.actions.ts';
import { answerMail, exchangeMail } from './mail.messages.ts';
import { introductionsById, lockIntroductions } from './queries.ts';
import {
  type Answer,
  isForCompany,
  type MailSite,
  type Outcome,
  type Side,
  type WithSender,
} from './rules.ts';

/** Who writes: `allowed` is checked here, and their right over the record by the caller. */
export interface Caller {
  readonly ctx: Ctx;
  readonly allowed: Gate;
}

function answerMails(row: WithSender): LinkMail[] {
  const { contactEmail, sender } = row;
  const news = toVisitor(row, answerMail(row));
  if (contactEmail === null) return [news];
  return [
    { ...news, replyTo: contactEmail },
    { row, side: 'company', recipient: contactEmail, write: exchangeMail(row), replyTo: sender.email },
  ];
}

/** Stores one answer for each row. With an acceptance, the visitor and the row's `contactEmail` get each other's address. */
export async function storeAnswers(
  tx: Tx,
  site: MailSite,
  given: readonly WithSender[],
  { answer, ctx }: { readonly answer: Answer; readonly ctx: Ctx },
): Promise<void> {
  const at = ctx.now();
  const rows = given.map((row) => ({
    ...row,
    answer,
    contactEmail: answer === 'accepted' && row.isConfirmed ? row.contactEmail : null,
  }));
  const contacts = rows.map(({ id, contactEmail }) => ({ id, email: contactEmail }));
  await sql`update register.introduction as i set answer = ${answer}, answered_at = ${at}, contact_email = given.email,
      state = 'forwarded', decided_at = coalesce(decided_at, ${at})
    from jsonb_to_recordset(${JSON.stringify(contacts)}::jsonb) as given (id uuid, email text)
    where i.id = given.id`.execute(tx);
  await sendMails(tx, ctx, site, rows.filter((row) => row.isConfirmed).flatMap(answerMails));
}

interface CompanyAnswer {
  readonly id: string;
  readonly answer: Answer;
  /** The answer that the page showed; blank for none. */
  readonly seen: string;
  /** Of the person who answers. */
  readonly email: string;
}

type AnswerRefusal = 'ALREADY_DONE' | 'NO_LONGER_OPEN' | 'ANSWERED_MEANWHILE';

export function answerIntroduction(
  { ctx, allowed }: Caller,
  site: MailSite,
  { id, answer, seen, email }: CompanyAnswer,
): Promise<Result<null, AnswerRefusal>> {
  return runAction<null, AnswerRefusal>(ctx, {
    allowed,
    once: null,
    events: { event: 'introduction.answered', subject: `register/introduction/${id}` },
    work: async (tx) => {
      const [row] = await introductionsById(await lockIntroductions(tx, ctx), [id]);
      if (!row || !isForCompany(row)) return refuse('NO_LONGER_OPEN');
      if (row.answer === answer) return refuse('ALREADY_DONE');
      if ((row.answer ?? '') !== seen) return refuse('ANSWERED_MEANWHILE');
      await storeAnswers(tx, site, [{ ...row, contactEmail: email }], { answer, ctx });
      return ok(null);
    },
  });
}

/** Null takes an answer back. Answers how many introductions it concerned. */
export function reportOutcome(
  { ctx, allowed }: Caller,
  by: Side | 'team',
  ids: readonly string[],
  outcome: Outcome | null,
): Promise<Result<number, 'NO_LONGER_OPEN'>> {
  return runAction<number, 'NO_LONGER_OPEN'>(ctx, {
    allowed,
    once: null,
    events: { event: 'introduction.outcome_reported', subject: 'register/introduction' },
    work: async (tx) => {
      const rows = await introductionsById(await lockIntroductions(tx, ctx), ids);
      const accepted = rows.filter((row) => row.answer === 'accepted').map((row) => row.id);
      if (accepted.length === 0) return refuse('NO_LONGER_OPEN');
      await sql`update register.introduction set ${sql.id(`${by}_outcome`)} = ${outcome}
        where id = any(${accepted}::uuid[])`.execute(tx);
      return ok(accepted.length);
    },
  });
}

/** Whether these companies refuse all requests from now on. Those that they already got can still be answered. */
export function setRefusal(
  { ctx, allowed }: Caller,
  actorIds: readonly string[],
  refuses: boolean,
): Promise<Result<null, never>> {
  return runAction<null>(ctx, {
    allowed,
    once: null,
    events: { event: 'introductions.preference_saved', subject: 'register/introduction' },
    work: async (tx) => {
      await lockIntroductions(tx, ctx);
      const change = refuses
        ? sql`insert into register.introduction_refusal (actor_id, at)
            select unnest(${actorIds}::uuid[]), ${ctx.now()}::timestamptz on conflict do nothing`
        : sql`delete from register.introduction_refusal where register.holder(actor_id) = any(${actorIds}::uuid[])`;
      await change.execute(tx);
      return ok(null);
    },
  });
}
