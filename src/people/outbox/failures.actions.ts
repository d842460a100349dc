import { type RawBuilder, sql } from 'kysely';
import { runAction } from '#journal/action.ts';
import type { JournalEvent } from '#journal/record.ts';
import { isId } from '#kit/base/ids.ts';
import { ok, type Result, refuse } from '#kit/base/result.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import type { Viewer } from '#kit/context/viewer.ts';
import type { Gate } from '#kit/http/route.ts';
import { signedIn, those } from '#kit/http/route-line.ts';
import { Stop } from '#kit/http/stop.ts';
import { addBulkMessages, type Message } from '../writes.ts';
import { withoutUnsubscribeUrl } from './bulk.rules.ts';
import {
  canBeReaddressed,
  canBeResent,
  causeKey,
  hasFailed,
  isDelayed,
  sentUnder,
} from './failures.queries.ts';
import { outboxPermissions } from './permissions.ts';
import { wholeBody } from './queries.ts';
import { eraseMessages } from './writes.ts';

const allowed = those(outboxPermissions, 'mail.follow');

// No action here needs an idempotency key: once done, the message is no longer a failed one.

interface Resending {
  readonly id: string | null;
  /** Keys from `listCauses`. */
  readonly causes: readonly string[];
  readonly demoOnly: boolean;
}

/**
 * Queues again one failed message, or those of these causes. With neither, all that cannot have arrived and were not refused
 * for good. Answers how many.
 */
export async function resendMessages(ctx: Ctx, { id, causes, demoOnly }: Resending): Promise<number> {
  if (id !== null && !isId(id)) throw new Stop('NOT_FOUND');
  const harmless = sql`state <> 'sending' and coalesce(failure, '') not in ('permanent', 'unconfirmed', 'stale')`;
  const several = causes.length > 0 ? causedBy(causes) : harmless;
  return requeue(ctx, allowed, id === null ? several : sql`id = ${id}`, demoOnly);
}

/** The same for an author, among the messages that they sent. */
export function resendOwnMessages(ctx: Ctx, viewer: Viewer, causes: readonly string[]): Promise<number> {
  return requeue(ctx, signedIn(), sql`${sentUnder(viewer.mandates)} and ${causedBy(causes)}`, false);
}

/** The same among the messages of a mailing, which the caller has checked is the reader's. */
export function resendMailing(ctx: Ctx, id: string, causes: readonly string[]): Promise<number> {
  return requeue(ctx, signedIn(), sql`mailing_id = ${id} and ${causedBy(causes)}`, false);
}

function causedBy(causes: readonly string[]): RawBuilder<unknown> {
  return sql`${causeKey} = any(${causes}::text[]) and not ${isDelayed}`;
}

async function requeue(ctx: Ctx, gate: Gate, which: RawBuilder<unknown>, demoOnly: boolean): Promise<number> {
  const at = ctx.now();
  const done = await runAction<JournalEvent[], never>(ctx, {
    allowed: gate,
    once: null,
    events: (events) => events,
    work: async (tx) => {
      // `attempts` stays above zero: the demo's visible outbox shows only what no mail server was given.
      const { rows } = await sql<{ id: string }>`
        update people.outbox_message
        set state = 'waiting', next_attempt_at = ${at}, attempts = 1, failure = null, last_error = null
        where ${which} and ${hasFailed(at, demoOnly)} and ${canBeResent(at)} returning id`.execute(tx);
      return ok(rows.map((row) => ({ event: 'message.requeued', subject: `people/message/${row.id}` })));
    },
  });
  return done.ok ? done.value.length : 0;
}

/** Forgets the limits that the provider showed, and tries again what it refused for them. */
export function liftQuota(ctx: Ctx): Promise<Result<null, 'ALREADY_DONE'>> {
  return runAction<null, never>(ctx, {
    allowed,
    once: null,
    events: { event: 'mail_limit.lifted', subject: 'people/mail-limit' },
    work: async (tx) => {
      await sql`update people.outbox_message set quota = null where quota is not null`.execute(tx);
      await sql`update people.outbox_message set next_attempt_at = ${ctx.now()}
        where state = 'waiting' and failure = 'quota'`.execute(tx);
      return ok(null);
    },
  });
}

/** Gives a failed message up for good and erases it. */
export function discardMessage(
  ctx: Ctx,
  { id, demoOnly }: { readonly id: string; readonly demoOnly: boolean },
): Promise<void> {
  return discard(ctx, allowed, id, hasFailed(ctx.now(), demoOnly));
}

/** The same for an author, for a message of theirs that will not leave by itself. */
export function discardOwnMessage(ctx: Ctx, viewer: Viewer, id: string): Promise<void> {
  const own = sql`${sentUnder(viewer.mandates)} and ${hasFailed(ctx.now(), false)} and not ${isDelayed}`;
  return discard(ctx, signedIn(), id, own);
}

async function discard(ctx: Ctx, gate: Gate, id: string, among: RawBuilder<unknown>): Promise<void> {
  if (!isId(id)) throw new Stop('NOT_FOUND');
  await runAction<number, never>(ctx, {
    allowed: gate,
    once: null,
    events: (count) => (count > 0 ? { event: 'message.discarded', subject: `people/message/${id}` } : []),
    work: async (tx) => ok(await eraseMessages(tx, sql`id = ${id} and ${among}`, ctx.now())),
  });
}

interface Readdressing {
  readonly id: string;
  readonly recipient: string;
  readonly publicUrl: string;
}

/** Replaces an author's failed message by a copy for another address, with that address's own link to unsubscribe. Answers how many. */
export function readdressOwnMessage(
  ctx: Ctx,
  viewer: Viewer,
  { id, recipient, publicUrl }: Readdressing,
): Promise<Result<number, 'UNSUBSCRIBED' | 'ALREADY_DONE'>> {
  if (!isId(id)) throw new Stop('NOT_FOUND');
  const at = ctx.now();
  return runAction<number, 'UNSUBSCRIBED'>(ctx, {
    allowed: signedIn(),
    once: null,
    events: (count) => (count > 0 ? { event: 'message.readdressed', subject: `people/message/${id}` } : []),
    work: async (tx) => {
      const { rows } = await sql<
        Pick<Message, 'subject' | 'body' | 'format' | 'about' | 'mailingId'> & { mandateId: string }
      >`
        select subject, ${wholeBody} as body, format, about, mandate_id as "mandateId", mailing_id as "mailingId" from people.outbox_message
        where id = ${id} and ${sentUnder(viewer.mandates)} and ${canBeReaddressed} for update`.execute(tx);
      const [failed] = rows;
      if (!failed) return ok(0);
      const { body, lang } = withoutUnsubscribeUrl(failed.body);
      const copy = { ...failed, recipient, body, from: { mandateId: failed.mandateId } };
      const queued = await addBulkMessages(tx, [copy], { publicUrl, lang, at });
      if (queued.size === 0) return refuse('UNSUBSCRIBED');
      // The copy is counted in its place.
      await sql`update people.outbox_message set mailing_id = null where id = ${id}`.execute(tx);
      return ok(await eraseMessages(tx, sql`id = ${id}`, at));
    },
  });
}
