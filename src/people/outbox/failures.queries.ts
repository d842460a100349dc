import { type RawBuilder, sql } from 'kysely';
import type { Ctx } from '#kit/context/ctx.ts';
import type { Mandate } from '#kit/context/viewer.ts';
import { demoAccount } from '../core/demo.queries.ts';
import { demoAddressSuffix } from '../core/demo.rules.ts';
import { type Failure, interruptedBefore } from './delivery.rules.ts';

/** SQL condition on `people.outbox_message`: it failed and somebody should look. A demo visitor gets demo addresses only. */
export function hasFailed(now: Date, demoOnly: boolean): RawBuilder<boolean> {
  const demo = sql`recipient like ${`%${demoAddressSuffix}`} and not confidential and not exists (
    select from people.person as person where person.email = lower(recipient) and not ${demoAccount('person')})`;
  return sql<boolean>`(state <> 'sent' and erased_at is null and (state = 'sending' or last_error is not null) and recipient <> ''
    and (state <> 'sending' or next_attempt_at < ${interruptedBefore(now)})
    and ${demoOnly ? demo : sql`true`})`;
}

/** SQL condition: the message still has its text, and its link still opens. */
export function canBeResent(now: Date): RawBuilder<boolean> {
  return sql<boolean>`(body <> '' and (useful_until is null or useful_until > ${now}))`;
}

/** SQL condition, among the messages that `hasFailed`: it will be tried again without anybody asking. */
export const isDelayed = sql<boolean>`state = 'waiting'`;

/**
 * SQL condition: its author may send it to another address. Only bulk mail goes to addresses that its author keeps, and a survey's
 * holds a personal link: the one secret (43 characters) allowed is that of the link to unsubscribe, which is replaced.
 */
export const canBeReaddressed = sql<boolean>`(bulk and not confidential and body <> '' and state = 'given_up'
  and body !~ '[A-Za-z0-9_-]{43}.*/desabonnement/')`;

export interface FailedMessage {
  readonly id: string;
  readonly recipient: string;
  readonly state: 'waiting' | 'sending' | 'given_up';
  readonly createdAt: Date;
  readonly nextAttemptAt: Date;
  readonly failure: Failure;
  /** The mail server's last answer. */
  readonly answer: string | null;
  readonly canBeResent: boolean;
  readonly canBeReaddressed: boolean;
  /** For its author alone. Null when it is confidential. */
  readonly subject: string | null;
  /** Bulk mail, or a reminder written from a list of contacts: its author keeps the address. */
  readonly isToContact: boolean;
}

const listedMax = 200;

export interface FailedMessages {
  readonly messages: readonly FailedMessage[];
  readonly total: number;
}

/** `delayed` will leave by itself; `failed` will not. */
export async function listUnsent(
  ctx: Pick<Ctx, 'db' | 'now'>,
  among: RawBuilder<boolean>,
): Promise<{ delayed: FailedMessages; failed: FailedMessages }> {
  return {
    delayed: await listFailedMessages(ctx, sql`${among} and ${isDelayed}`),
    failed: await listFailedMessages(ctx, sql`${among} and not ${isDelayed}`),
  };
}

export async function listFailedMessages(
  ctx: Pick<Ctx, 'db' | 'now'>,
  among: RawBuilder<boolean>,
  limit: number = listedMax,
): Promise<FailedMessages> {
  const now = ctx.now();
  const { rows } = await sql<FailedMessage & { total: number }>`
    select id, recipient, state, created_at as "createdAt", next_attempt_at as "nextAttemptAt", ${failureKind} as failure,
      nullif(last_error, 'TOO_LATE') as answer, ${canBeResent(now)} as "canBeResent",
      bulk or (mailing_id is not null and kept_text is not null) as "isToContact",
      ${canBeReaddressed} as "canBeReaddressed", case when not confidential then subject end as subject,
      count(*) over ()::int as total
    from people.outbox_message where ${among} and ${hasFailed(now, false)}
    order by created_at desc, id desc limit ${limit}`.execute(ctx.db);
  return { messages: rows, total: rows[0]?.total ?? 0 };
}

/** `waiting`: still to be sent. `failed`: on the administrator's list. A message that awaits a retry counts in both. */
export async function countMail(ctx: Pick<Ctx, 'db' | 'now'>): Promise<{ waiting: number; failed: number }> {
  const { rows } = await sql<{ waiting: number; failed: number }>`
    select count(*) filter (where state = 'waiting')::int as waiting,
      count(*) filter (where ${hasFailed(ctx.now(), false)})::int as failed
    from people.outbox_message where state <> 'sent' and erased_at is null`.execute(ctx.db);
  return rows[0] ?? { waiting: 0, failed: 0 };
}

/** SQL condition: the message was sent under one of these mandates. */
export function sentUnder(mandates: readonly Pick<Mandate, 'id'>[]): RawBuilder<boolean> {
  return sql<boolean>`mandate_id = any(${mandates.map((one) => one.id)}::uuid[])`;
}

/** A crash while sending leaves the same doubt as a missing answer. */
const failureKind = sql`case when state = 'sending' then 'unconfirmed' else failure end`;
const replyCode = sql`coalesce(replace(substring(last_error from '\\m[45]\\d\\d\\M(?:[ -][45][.]\\d+[.]\\d+)?'), '-', ' '), '')`;

/** SQL: what the failed messages of one cause have in common. */
export const causeKey = sql<string>`trim(${failureKind} || ' ' || ${replyCode})`;

/** Failed messages that got the same kind of answer, and can be sent again. */
export interface Cause {
  readonly key: string;
  readonly failure: Failure;
  /** The server's codes, such as `550 5.1.1`. Empty when it gave none. */
  readonly code: string;
  readonly count: number;
}

export async function listCauses(ctx: Pick<Ctx, 'db' | 'now'>, among: RawBuilder<boolean>): Promise<Cause[]> {
  const now = ctx.now();
  const { rows } = await sql<Cause>`
    select ${causeKey} as key, ${failureKind} as failure, ${replyCode} as code, count(*)::int as count
    from people.outbox_message where ${among} and ${hasFailed(now, false)} and not ${isDelayed} and ${canBeResent(now)}
    group by 1, 2, 3 order by count desc, key`.execute(ctx.db);
  return rows;
}

export interface Pause {
  readonly failure: Failure;
  readonly until: Date;
  /** The mail server's. */
  readonly answer: string;
}

/** Why these messages wait, if it is the sender's fault. */
export async function findPause(
  ctx: Pick<Ctx, 'db' | 'now'>,
  among: RawBuilder<boolean> = sql`true`,
): Promise<Pause | null> {
  const now = ctx.now();
  const { rows } = await sql<Pause>`
    select failure, greatest(next_attempt_at, ${now}) as until, last_error as answer from people.outbox_message
    where ${among} and ${hasFailed(now, false)} and state = 'waiting' and failure in ('quota', 'configuration')
    order by next_attempt_at desc limit 1`.execute(ctx.db);
  return rows[0] ?? null;
}

/** For how long an author is reminded of mail that was given up. */
const reminderDays = 14;

/** SQL condition, among the messages that `hasFailed`: its author's home page counts it. */
export function remindsAuthor(mandates: readonly Pick<Mandate, 'id'>[], now: Date): RawBuilder<boolean> {
  const since = new Date(now.getTime() - reminderDays * 86_400_000);
  return sql<boolean>`(${sentUnder(mandates)} and ${canBeResent(now)} and (${isDelayed} or next_attempt_at > ${since}))`;
}

/** `delayed` will leave by itself; `failed` will not. */
export async function countUnsent(
  ctx: Pick<Ctx, 'db' | 'now'>,
  among: RawBuilder<boolean>,
): Promise<{ delayed: number; failed: number }> {
  const { rows } = await sql<{ delayed: number; failed: number }>`
    select count(*) filter (where ${isDelayed})::int as delayed, count(*) filter (where not ${isDelayed})::int as failed
    from people.outbox_message where ${among} and ${hasFailed(ctx.now(), false)}`.execute(ctx.db);
  return rows[0] ?? { delayed: 0, failed: 0 };
}

/** SQL condition: the administrator's home page counts it, since their own mail has its own line there. */
export function remindsAdministrator(mandates: readonly Mandate[], now: Date): RawBuilder<boolean> {
  return sql<boolean>`${remindsAuthor(mandates, now)} is not true`;
}

/** For visitors. Only mail sent under a mandate counts: a pause that began with a sign-in link would tell that its address has an account. */
export async function isPausedForAll(ctx: Pick<Ctx, 'db' | 'now'>): Promise<boolean> {
  return (await findPause(ctx, sql`mandate_id is not null`)) !== null;
}
