// The journal is public: its entries name neither a company nor a person.
import { sql } from 'kysely';
import { type Repeated, runAction } from '#journal/action.ts';
import type { Lang } from '#kit/base/i18n.ts';
import { newId } from '#kit/base/ids.ts';
import { ok, type Result, refuse } from '#kit/base/result.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { everybody } from '#kit/http/route-line.ts';
import { found } from '#kit/http/stop.ts';
import { contactRetentionYears, undoDays } from '#people/public.ts';
import { owned } from '../core/territory.queries.ts';
import type { Typed } from '../survey/answer.rules.ts';
import { editors } from '../table/change.actions.ts';
import { type DailyLimit, dailyLimit } from './daily-limit.queries.ts';
import type { AskedMembership } from './queries.ts';

export function submitCompany(
  ctx: Ctx,
  {
    name,
    email,
    values,
    membership,
  }: Pick<Typed, 'name' | 'email' | 'values'> & { readonly membership?: AskedMembership },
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
