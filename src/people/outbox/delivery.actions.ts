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

const senderKey = sql<string | null>`message.mailing_id::text
  || row(message.mandate_id, message.organisation_id, message.office_role, message.reply_to)::text`;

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

/** At most so many messages a round, so that stopping the program never waits long. */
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
export function deliverOutbox(
  ctx: Ctx,
  mailer: Mailer,
  log: Log = () => {},
  stopped?: AbortSignal,
  findLook: FindLook = async () => null,
): Promise<DeliveryCount> {
  const signed: Ctx = { ...ctx, author: { kind: 'system', id: 'outbox', mandateId: null } };
  let isInDoubt = false;
  let limits: MailLimits | undefined;
  const readSender = senderReader(findLook);
  return deliverDue<Claimed>({
    claim: async () => {
      if (stopped?.aborted || !(await somethingDue(signed))) return null;
      limits ??= await readLimits(ctx);
      return claim(signed, { leastTriedFirst: isInDoubt, limits }, log, readSender);
    },
    send: async (message) => {
      const error = await hand(ctx, mailer, message);
      if (typeof error === 'string') return markDropped(signed, message, error);
      const blamesSender = error !== null && isSendersFault(error.failure);
      const pauses = error?.affectsAll || (blamesSender && (isInDoubt || message.refusedAt === null));
      isInDoubt = blamesSender && !pauses;
      if (error === null) await markSent(signed, message);
      else await markFailed(signed, message, { error, pauses }, log);
      return error === null;
    },
  });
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

const pollSeconds = 2;

/** So that a run ends well within a task's time limit. */
const roundsMax = 10;

export function mailTask(mailer: Mailer, findLook: FindLook): RecurringTask {
  let hasRun = false;
  return {
    name: 'outbox.mail',
    every: { pollSeconds },
    run: async (ctx, { log, signal }) => {
      if (!hasRun && (await somethingDue(ctx))) await setAsideStaleMail(ctx);
      hasRun = true;
      for (let round = 0; round < roundsMax; round += 1) {
        const began = performance.now();
        const { sent } = await deliverOutbox(ctx, mailer, log, signal, findLook);
        // A round that outlasted the period has missed its poll. Waiting for the next one could halve the pace.
        if (sent < perRoundMax || performance.now() - began < pollSeconds * 1000) return;
      }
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

async function claim(
  ctx: Ctx,
  { leastTriedFirst, limits }: { leastTriedFirst: boolean; limits: MailLimits },
  log: Log,
  readSender: ReadSender,
): Promise<Claimed | null> {
  const at = ctx.now();
  const claimed = await record<Claimed | null, never>(ctx, [], async (tx) => {
    const db = tx.withTables<OutboxTables>();
    const expired = await db
      .updateTable('people.outbox_message')
      .set({
        state: 'given_up',
        body: '',
        attachment: null,
        reply_to: null,
        failure: 'expired',
        last_error: sql`coalesce(last_error, 'TOO_LATE')`,
      })
      .where('state', '=', 'waiting')
      .where('useful_until', '<=', at)
      .returning('id')
      .execute();
    for (const { id } of expired)
      log({ level: 'warn', part: 'outbox', event: 'message.expired', messageId: id });
    const last = await lastPriorityNow(tx, limits, ctx.now);
    const message = await db
      .with('due', (with_) =>
        with_
          .selectFrom('people.outbox_message')
          .select('id')
          .where('state', '=', 'waiting')
          .where('next_attempt_at', '<=', at)
          .where(isNotHeld)
          .where('priority', '<=', last)
          .$if(leastTriedFirst, (query) => query.orderBy(sql`refused_at nulls first`))
          .orderBy('priority')
          .orderBy('useful_until')
          .orderBy('created_at')
          .limit(1)
          .forUpdate()
          .skipLocked(),
      )
      .updateTable('people.outbox_message as message')
      .from('due')
      .set({ state: 'sending', attempts: sql`message.attempts + 1`, next_attempt_at: at })
      .whereRef('message.id', '=', 'due.id')
      .returning([
        'message.id',
        'message.recipient',
        'message.subject',
        wholeBody.as('body'),
        'message.attempts',
      ])
      .returning(['message.priority', 'message.mandate_id as mandateId', 'message.listed_as as listedAs'])
      .returning(['message.created_at as createdAt', 'message.bulk', 'message.refused_at as refusedAt'])
      .returning(['message.attachment', 'message.about', 'message.format', senderKey.as('senderKey')])
      .executeTakeFirst();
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

export async function markSent(ctx: Ctx, { id, attempts }: Pick<Claimed, 'id' | 'attempts'>): Promise<void> {
  const event = { event: 'message.sent', subject: `people/message/${id}`, data: { attempts } };
  await record<null, never>(ctx, event, async (tx) => {
    // Once sent, the words go: they may hold a link that still opens, and nobody needs them here.
    const sent = await tx
      .withTables<OutboxTables>()
      .updateTable('people.outbox_message')
      .set({ state: 'sent', sent_at: ctx.now(), attempts, failure: null, last_error: null })
      .set({ body: '', attachment: null, reply_to: null })
      .where('id', '=', id)
      .returning(['recipient', 'refused_at'])
      .executeTakeFirst();
    if (sent?.refused_at) await forgetDeadAddress(tx, sent.recipient);
    return ok(null);
  });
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
