import { sql } from 'kysely';
import { type JournalEvent, record } from '#journal/record.ts';
import { ok } from '#kit/base/result.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import type { MailLimits } from '#kit/context/hosting.ts';
import { MailError, type Mailer } from '#kit/context/mail.ts';
import { remedyOf } from '#kit/context/mail-failures.ts';
import type { MailAbout } from '#kit/context/mail-topic.ts';
import { readOnly, type Tx } from '#kit/db/database.ts';
import type { MailFormat } from '#kit/formats/mail-markdown.ts';
import type { RecurringTask } from '#kit/jobs/recurring-task.ts';
import type { Log } from '#kit/ui/handle.ts';
import { isDeadAddress } from '../mail-status/rules.ts';
import { forgetDeadAddress, noteDeadAddress } from '../mail-status/writes.ts';
import { isNotHeld } from '../waiting-mail/held.queries.ts';
import { reasonToDrop } from '../waiting-mail/queries.ts';
import type { DropReason } from '../waiting-mail/rules.ts';
import { dropMessages } from '../waiting-mail/writes.ts';
import { attachmentBytes } from './attachment.queries.ts';
import type { MailAttachment } from './attachment.rules.ts';
import { unsubscribeUrlIn } from './bulk.rules.ts';
import { isSendersFault, retryTime, withoutAddresses, withoutSecrets } from './delivery.rules.ts';
import { mailParts } from './html-part.actions.ts';
import type { FindLook, SenderLook } from './look.queries.ts';
import { countSent, readLimits } from './mailings/pace.queries.ts';
import { hasLimit, lastPriority, type Quota, quotaShown } from './mailings/pace.rules.ts';
import { priorities } from './mailings/priority.rules.ts';
import { remedyWords } from './messages.ts';
import { wholeBody } from './queries.ts';
import { replyAddressOf, senderNameOf } from './sender.queries.ts';
import type { OutboxTables } from './tables.ts';

interface Sender {
  readonly replyTo: string | null;
  readonly senderName: string;
  readonly look: SenderLook | null;
}

/** `key` is the same for a mailing's messages that have one sender, and null for other mail. */
type ReadSender = (reader: Pick<Ctx, 'db' | 'now'>, id: string, key: string | null) => Promise<Sender>;

/** For one round, during which a mailing's sender is read once. */
function senderReader(findLook: FindLook): ReadSender {
  const known = new Map<string | null, Sender>();
  return async (reader, id, key) => {
    const sender = known.get(key) ?? {
      replyTo: await replyAddressOf(reader, id),
      senderName: await senderNameOf(reader, id),
      look: await findLook(reader, id),
    };
    if (key !== null) known.set(key, sender);
    return sender;
  };
}

interface Claimed extends Sender {
  readonly id: string;
  readonly recipient: string;
  readonly subject: string;
  readonly body: string;
  readonly attempts: number;
  readonly createdAt: Date;
  readonly bulk: boolean;
  readonly priority: number;
  readonly mandateId: string | null;
  readonly listedAs: readonly string[] | null;
  readonly about: readonly MailAbout[] | null;
  readonly format: MailFormat | null;
  readonly refusedAt: Date | null;
  readonly attachment: MailAttachment | null;
}

/** At most so many messages a round. The limits and a mailing's sender are read again at the next. */
const perRoundMax = 50;

export interface DeliveryCount {
  sent: number;
  failed: number;
}

/** A way out of the outbox: the mail server, or one webhook endpoint. */
interface Channel<Item> {
  /** Takes the next item that is due, and commits so that no other process takes it. */
  claim(): Promise<Item | null>;
  /** Sends it outside any transaction, and stores the outcome. False when it failed, null when it was dropped. */
  send(item: Item): Promise<boolean | null>;
}

/** One round of a channel. */
export async function deliverDue<Item>(channel: Channel<Item>): Promise<DeliveryCount> {
  const count = { sent: 0, failed: 0 };
  while (count.sent + count.failed < perRoundMax) {
    const item = await channel.claim();
    if (item === null) break;
    const isSent = await channel.send(item);
    if (isSent !== null) count[isSent ? 'sent' : 'failed'] += 1;
  }
  return count;
}

/**
 * Sends the messages that are due, by priority and within the provider's limits, and answers how many left and how many will be tried again or abandoned.
 * Never twice: a message is claimed and committed before it is handed over (two processes skip each other's), outside any
 * transaction, because a slow mail server must not hold the database. If the program falls in between, the message stays
 * `sending`: whether it left is not known, and only a mailing's is queued again. Each failure is logged, without the message or its recipient.
 *
 * A fault of the sender pauses all that waits. An answer that only looks like one must not block the others for ever, so when the
 * same message is refused again, another is tried before the pause goes on.
 */
export async function deliverOutbox(
  ctx: Ctx,
  mailer: Mailer,
  log: Log = () => {},
  stopped?: AbortSignal,
  findLook: FindLook = async () => null,
): Promise<DeliveryCount> {
  if (stopped?.aborted || !(await somethingDue(ctx))) return { sent: 0, failed: 0 };
  const signed: Ctx = { ...ctx, author: { kind: 'system', id: 'outbox', mandateId: null } };
  await giveUpExpired(signed, log);
  const limits = await readLimits(ctx);
  const round: Round = { limits, readSender: senderReader(findLook), isInDoubt: false, delivered: null };
  return deliverDue<Claimed>({
    claim: async () => {
      if (stopped?.aborted) return null;
      const next = await claim(signed, round);
      round.delivered = null;
      return next;
    },
    send: async (message) => {
      const error = await hand(ctx, mailer, message);
      if (typeof error === 'string') return markDropped(signed, message, error);
      const blamesSender = error !== null && isSendersFault(error.failure);
      const pauses = error?.affectsAll || (blamesSender && (round.isInDoubt || message.refusedAt === null));
      round.isInDoubt = blamesSender && !pauses;
      if (error === null) round.delivered = message;
      else await markFailed(signed, message, { error, pauses }, log);
      return error === null;
    },
  }).finally(() => round.delivered && markSent(signed, round.delivered));
}

const staleAfterMs = 86_400_000;

/** Mail that nothing tried to send for a day waited for a mail server. It stays on `/courriels`, where somebody can still send it. */
async function setAsideStaleMail(ctx: Ctx): Promise<void> {
  const at = ctx.now();
  // Under a limit, mail to many may wait for days.
  const among = hasLimit(await readLimits(ctx)) ? sql`priority <= ${priorities.single}` : sql`true`;
  const isStale = sql`state = 'waiting' and attempts = 0 and failure is null and ${isNotHeld} and ${among}
    and next_attempt_at < ${new Date(at.getTime() - staleAfterMs)} and (useful_until is null or useful_until > ${at})`;
  const events = (ids: readonly { id: string }[]): JournalEvent[] =>
    ids.map(({ id }) => ({
      event: 'message.abandoned',
      subject: `people/message/${id}`,
      data: { attempts: 0 },
    }));
  await record<{ id: string }[], never>(ctx, events, async (tx) => {
    const { rows } = await sql<{ id: string }>`update people.outbox_message
      set state = 'given_up', failure = 'stale', last_error = 'TOO_LATE', next_attempt_at = ${at} where ${isStale} returning id`.execute(
      tx,
    );
    return ok(rows);
  });
}

export function mailTask(mailer: Mailer, findLook: FindLook): RecurringTask {
  let hasRun = false;
  return {
    name: 'outbox.mail',
    every: { pollSeconds: 2 },
    run: async (ctx, { log, signal }) => {
      if (!hasRun && (await somethingDue(ctx))) await setAsideStaleMail(ctx);
      hasRun = true;
      // A run ends well within a task's time limit.
      const end = performance.now() + 60_000;
      while (performance.now() < end)
        if ((await deliverOutbox(ctx, mailer, log, signal, findLook)).sent < perRoundMax) return;
    },
  };
}

/** Asked before claiming, so that an idle program opens no transaction. */
async function somethingDue(ctx: Ctx): Promise<boolean> {
  const due = await ctx.db
    .withTables<OutboxTables>()
    .selectFrom('people.outbox_message')
    .select('id')
    .where('state', '=', 'waiting')
    .where('next_attempt_at', '<=', ctx.now())
    .where(isNotHeld)
    .orderBy('next_attempt_at')
    .limit(1)
    .executeTakeFirst();
  return due !== undefined;
}

/** The lock keeps two processes from taking the last place under a limit. */
async function lastPriorityNow(tx: Tx, limits: MailLimits, now: Ctx['now']): Promise<number> {
  if (!hasLimit(limits)) return priorities.bulk;
  await sql`select pg_advisory_xact_lock(hashtext('people.outbox_message'))`.execute(tx);
  return lastPriority(limits, await countSent({ db: readOnly(tx) }, now()));
}

async function giveUpExpired(ctx: Ctx, log: Log): Promise<void> {
  await record<null, never>(ctx, [], async (tx) => {
    const { rows } = await sql<{ id: string }>`update people.outbox_message
      set state = 'given_up', body = '', attachment = null, reply_to = null, failure = 'expired', last_error = coalesce(last_error, 'TOO_LATE')
      where state = 'waiting' and useful_until <= ${ctx.now()} returning id`.execute(tx);
    for (const { id } of rows)
      log({ level: 'warn', part: 'outbox', event: 'message.expired', messageId: id });
    return ok(null);
  });
}

interface Round {
  readonly limits: MailLimits;
  readonly readSender: ReadSender;
  /** The last answer only looked like a fault of the sender, so the least tried message comes next. */
  isInDoubt: boolean;
  /** Marked as sent in the commit that claims the next message, so a crash leaves one message unconfirmed at most. */
  delivered: Claimed | null;
}

async function claim(ctx: Ctx, { limits, readSender, isInDoubt, delivered }: Round): Promise<Claimed | null> {
  const at = ctx.now();
  const events = delivered ? sentEvent(delivered) : [];
  const claimed = await record<Claimed | null, never>(ctx, events, async (tx) => {
    if (delivered) await storeSent(tx, delivered, at);
    const last = await lastPriorityNow(tx, limits, ctx.now);
    const { rows } = await sql<Omit<Claimed, keyof Sender> & { senderKey: string | null }>`
      update people.outbox_message set state = 'sending', attempts = attempts + 1, next_attempt_at = ${at}
      where id = (select id from people.outbox_message
        where state = 'waiting' and next_attempt_at <= ${at} and (useful_until <= ${at}) is not true and ${isNotHeld} and priority <= ${last}
        order by ${sql.raw(isInDoubt ? 'refused_at nulls first,' : '')} priority, useful_until, created_at limit 1 for update skip locked)
      returning id, recipient, subject, ${wholeBody} as body, attempts, priority, mandate_id as "mandateId", listed_as as "listedAs",
        created_at as "createdAt", bulk, refused_at as "refusedAt", mailing_id::text || row(mandate_id, organisation_id, office_role, reply_to)::text as "senderKey",
        attachment, about, format`.execute(tx);
    const [message] = rows;
    if (!message) return ok(null);
    const reader = { db: readOnly(tx), now: ctx.now };
    return ok({ ...message, ...(await readSender(reader, message.id, message.senderKey)) });
  });
  return claimed.ok ? claimed.value : null;
}

/** Null when the mail server took the message. A check that throws delays this message alone. */
async function hand(ctx: Ctx, mailer: Mailer, message: Claimed): Promise<MailError | DropReason | null> {
  const { attachment } = message;
  const look = message.look ?? (message.format === 'markdown' ? { colour: null, logo: null } : null);
  try {
    const reason = await reasonToDrop(ctx, message);
    if (reason) return reason;
    const content = attachment && (await attachmentBytes(ctx, attachment));
    await mailer.send({
      id: message.id,
      to: message.recipient,
      replyTo: message.replyTo,
      subject: message.subject,
      fromName: message.senderName,
      ...(message.format !== null && { isWrittenByPerson: true }),
      ...(await mailParts(ctx, message, look)),
      ...(attachment &&
        content && {
          attachments: [{ filename: attachment.name, content }],
        }),
      ...(message.bulk && { unsubscribeUrl: unsubscribeUrlIn(message.body) }),
    });
    return null;
  } catch (error) {
    if (error instanceof MailError) return error;
    return new MailError(error instanceof Error ? error.message : String(error), 'temporary');
  }
}

async function markDropped(ctx: Ctx, { id }: Claimed, reason: DropReason): Promise<null> {
  const event = { event: 'message.discarded', subject: `people/message/${id}` };
  await record<string[], never>(ctx, event, async (tx) =>
    ok(await dropMessages(tx, sql`id = ${id}`, reason)),
  );
  return null;
}

type Delivered = Pick<Claimed, 'id' | 'attempts'>;

function sentEvent({ id, attempts }: Delivered): JournalEvent {
  return { event: 'message.sent', subject: `people/message/${id}`, data: { attempts } };
}

/** Once sent, the words go: they may hold a link that still opens, and nobody needs them here. */
async function storeSent(tx: Tx, { id, attempts }: Delivered, at: Date): Promise<void> {
  const { rows } = await sql<{ recipient: string; refused_at: Date | null }>`update people.outbox_message
    set state = 'sent', sent_at = ${at}, attempts = ${attempts}, failure = null, last_error = null, body = '', attachment = null, reply_to = null
    where id = ${id} returning recipient, refused_at`.execute(tx);
  if (rows[0]?.refused_at) await forgetDeadAddress(tx, rows[0].recipient);
}

export async function markSent(ctx: Ctx, message: Delivered): Promise<void> {
  await record<void, never>(ctx, sentEvent(message), async (tx) =>
    ok(await storeSent(tx, message, ctx.now())),
  );
}

async function lastSentAt({ db }: Ctx): Promise<Date> {
  const { rows } = await sql<{
    at: Date | null;
  }>`select max(sent_at) as at from people.outbox_message`.execute(db);
  return rows[0]?.at ?? new Date(0);
}

async function quotaOf(ctx: Ctx, answer: string, lastSent: Date): Promise<Quota | null> {
  const blockedMs = ctx.now().getTime() - lastSent.getTime();
  return quotaShown(
    withoutAddresses(answer),
    await countSent(ctx, lastSent, { isSure: true }),
    blockedMs,
    ctx.hosting?.mailLimits,
  );
}

interface Refusal {
  readonly error: MailError;
  /** Whether the other messages wait too. */
  readonly pauses: boolean;
}

async function markFailed(ctx: Ctx, message: Claimed, { error, pauses }: Refusal, log: Log): Promise<void> {
  const at = ctx.now();
  const { id, attempts, priority, createdAt } = message;
  const { failure } = error;
  const answer = withoutSecrets(error.message);
  const lastSent = await lastSentAt(ctx);
  // A link is tried each minute, since the provider's count may go down before it expires.
  const isUrgent = failure === 'quota' && priority === priorities.link;
  const blockedSince = isUrgent ? at : new Date(Math.max(lastSent.getTime(), createdAt.getTime()));
  const retryAt = retryTime({ attempts, blockedSince }, failure, at);
  const quota = failure === 'quota' && (await quotaOf(ctx, answer, lastSent));
  const event = retryAt === null ? 'message.abandoned' : 'message.delayed';
  const level = failure !== 'configuration' && retryAt !== null ? 'warn' : 'error';
  log({
    level,
    part: 'outbox',
    event,
    messageId: id,
    failure,
    attempts,
    retryAt,
    error: withoutAddresses(answer),
    // While no mail leaves, the administrator may be unable to sign in and read it on the page.
    ...(failure === 'configuration' && { remedy: remedyWords[remedyOf(answer)].en }),
  });
  await record<null, never>(
    ctx,
    { event, subject: `people/message/${id}`, data: { attempts } },
    async (tx) => {
      const update = tx
        .withTables<OutboxTables>()
        .updateTable('people.outbox_message')
        .set({ failure })
        .where('erased_at', 'is', null);
      await update
        .set(retryAt === null ? { state: 'given_up' } : { state: 'waiting', next_attempt_at: retryAt })
        .set({ last_error: answer, refused_at: at, ...(quota && { quota: JSON.stringify(quota) }) })
        .set({ attempts: isSendersFault(failure) ? Math.max(attempts - 1, 1) : attempts })
        .where('id', '=', id)
        .where('state', '=', 'sending')
        .execute();
      if (failure === 'permanent' && isDeadAddress(answer)) await noteDeadAddress(tx, id, at);
      // One refused login, not one for each message: a provider would lock the account.
      if (pauses && retryAt !== null)
        await update
          // The answer may quote the recipient, who is not theirs.
          .set({ next_attempt_at: retryAt, last_error: withoutAddresses(answer) })
          .where('state', '=', 'waiting')
          .where('next_attempt_at', '<', retryAt)
          .$if(failure !== 'configuration', (query) => query.where('priority', '>', priorities.link))
          .execute();
      return ok(null);
    },
  );
}
