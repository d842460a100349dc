// The journal is public: its entries name neither a company nor a person.
import { sql } from 'kysely';
import { type Repeated, runAction } from '#journal/action.ts';
import type { Lang } from '#kit/base/i18n.ts';
import { newId } from '#kit/base/ids.ts';
import { ok, type Result, refuse } from '#kit/base/result.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import type { Tx } from '#kit/db/database.ts';
import { everybody } from '#kit/http/route-line.ts';
import { found } from '#kit/http/stop.ts';
import { contactRetentionYears, isDemoAddress, undoDays } from '#people/public.ts';
import { addMessage, countMailboxRequest } from '#people/writes.ts';
import { owned } from '#register/actors/core/territory.queries.ts';
import { editors } from '#register/team-table/table/change.actions.ts';
import type { Typed } from '../survey/answer.rules.ts';
import { type DailyLimit, dailyLimit } from './daily-limit.queries.ts';
import { receiptWords } from './messages.ts';
import type { AskedMembership } from './queries.ts';

interface NewSubmission extends Pick<Typed, 'name' | 'email' | 'values'> {
  readonly membership?: AskedMembership | undefined;
  /** False where the site sends no mail. */
  readonly wantsReceipt: boolean;
}

const receiptsPerMailbox = { form: 'submission', max: 2 } as const;

/** Anybody can type any address, so the mail holds nothing that they wrote, and a mailbox gets two a day at most. */
async function mailReceipt(
  tx: Tx,
  ctx: Ctx,
  recipient: string,
  isMembership: boolean,
  lang: Lang,
): Promise<void> {
  const at = ctx.now();
  if (await countMailboxRequest(tx, recipient, at, receiptsPerMailbox)) return;
  const { subject, text } = receiptWords[isMembership ? 'membership' : 'listing'];
  const body = `${text[lang]}\n\n${receiptWords.notYou[lang]}`;
  const from = { role: 'territory_lead', organisationId: found(ctx.territory).id } as const;
  const envelope = { recipient, from, lang, confidential: !isDemoAddress(recipient) };
  await addMessage(tx, { ...envelope, subject: subject[lang], body }, at);
}

export function submitCompany(
  ctx: Ctx,
  { name, email, values, membership, wantsReceipt }: NewSubmission,
  lang: Lang,
  key: string,
): Promise<Result<null, DailyLimit | Repeated>> {
  const at = ctx.now();
  const id = newId(at);
  const territoryId = found(ctx.territory).id;
  return runAction<null, DailyLimit>(ctx, {
    allowed: everybody(),
    once: key,
    events: { event: 'submission.sent', subject: `register/submission/${id}` },
    work: async (tx) => {
      const limit = await dailyLimit(tx, ctx, 'register.submission', email);
      if (limit) return refuse(limit);
      await sql`insert into register.submission (id, territory_id, profile, name, email, lang, at, state, membership)
        values (${id}, ${territoryId}, ${JSON.stringify(values)}::jsonb, ${name}, ${email}, ${lang}, ${at}, 'waiting',
          ${membership ? JSON.stringify(membership) : null}::jsonb)`.execute(tx);
      if (wantsReceipt) await mailReceipt(tx, ctx, email, membership !== undefined, lang);
      return ok(null);
    },
  });
}

/** `actorId`: the existing profile to attach it to. */
export function correctSubmission(
  ctx: Ctx,
  id: string,
  { name, email, values }: Pick<Typed, 'name' | 'email' | 'values'>,
  actorId: string | null,
): Promise<Result<null, 'NOTHING_TO_DECIDE' | Repeated>> {
  return runAction<null, 'NOTHING_TO_DECIDE'>(ctx, {
    allowed: editors,
    once: null,
    events: { event: 'submission.corrected', subject: `register/submission/${id}` },
    work: async (tx) => {
      const { numAffectedRows } = await sql`update register.submission
        set profile = ${JSON.stringify(values)}::jsonb, name = ${name}, email = ${email}, actor_id = ${actorId}
        where id = ${id} and state = 'waiting' and ${owned(ctx)}`.execute(tx);
      return numAffectedRows ? ok(null) : refuse('NOTHING_TO_DECIDE');
    },
  });
}

/** Deletes the submissions whose decision can no longer be undone, and those that nobody ever answered. */
export async function eraseExpiredSubmissions(ctx: Ctx): Promise<void> {
  const now = sql`${ctx.now()}::timestamptz`;
  await runAction<number, never>(ctx, {
    allowed: editors,
    once: null,
    events: (count) =>
      count === 0 ? [] : { event: 'submissions.erased', subject: 'register/submission', data: { count } },
    work: async (tx) => {
      const { numAffectedRows } = await sql`delete from register.submission
        where decided_at < ${now} - make_interval(days => ${undoDays})
          or at < ${now} - make_interval(years => ${contactRetentionYears})`.execute(tx);
      return ok(Number(numAffectedRows));
    },
  });
}
