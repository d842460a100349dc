import { sql } from 'kysely';
import { runAction } from '#journal/action.ts';
import type { JournalEvent } from '#journal/record.ts';
import { ok, type Result, refuse } from '#kit/base/result.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import type { Tx } from '#kit/db/database.ts';
import { signedIn } from '#kit/http/route-line.ts';
import { dropMessages } from '../../waiting-mail/writes.ts';
import { interruptedBefore } from '../delivery.rules.ts';
import type { Hold, StoredMailing, StoredState } from './rules.ts';

export type MailingStep = 'pause' | 'resume' | 'stop' | 'unschedule' | 'delete';

interface Step {
  readonly from: readonly StoredState[];
  /** Null deletes the mailing. */
  readonly to: StoredState | null;
  readonly event: string;
  readonly onMessages?: (tx: Tx, id: string, at: Date) => Promise<unknown>;
}

/** Failed messages are marked too, so that trying them again does not end a pause. */
function setPaused(tx: Tx, id: string, paused: boolean, at: Date): Promise<unknown> {
  return sql`update people.outbox_message set paused = ${paused},
      next_attempt_at = case state when 'waiting' then greatest(next_attempt_at, ${at}) else next_attempt_at end
    where mailing_id = ${id} and state <> 'sent'`.execute(tx);
}

const steps: Readonly<Record<MailingStep, Step>> = {
  pause: {
    from: ['queued'],
    to: 'paused',
    event: 'mailing.paused',
    onMessages: (tx, id, at) => setPaused(tx, id, true, at),
  },
  resume: {
    from: ['paused'],
    to: 'queued',
    event: 'mailing.resumed',
    onMessages: (tx, id, at) => setPaused(tx, id, false, at),
  },
  stop: {
    from: ['queued', 'paused'],
    to: 'queued',
    event: 'mailing.stopped',
    onMessages: async (tx, id, at) => {
      await dropMessages(tx, sql`mailing_id = ${id} and state = 'waiting'`, 'stopped');
      await setPaused(tx, id, false, at);
    },
  },
  unschedule: { from: ['scheduled', 'held'], to: 'draft', event: 'mailing.deferred' },
  delete: { from: ['draft', 'scheduled', 'held'], to: null, event: 'mailing.deleted' },
};

/** The caller has checked that the mailing is the reader's. `version` is the one that their page showed. */
export function takeMailingStep(
  ctx: Ctx,
  { id, version }: Pick<StoredMailing, 'id' | 'version'>,
  name: MailingStep,
): Promise<Result<null, 'STATE_CHANGED'>> {
  const { from, to, event, onMessages } = steps[name];
  const which = sql`id = ${id} and state = any(${from}::text[])`;
  return runAction<null, 'STATE_CHANGED'>(ctx, {
    allowed: signedIn(),
    once: null,
    isLong: true,
    events: { event, subject: `people/mailing/${id}` },
    work: async (tx) => {
      const { numAffectedRows } = await (to === null
        ? sql`delete from people.mailing where ${which} and version = ${version}`
        : sql`update people.mailing set state = ${to}, hold = null, version = version + 1,
            send_at = case when ${to !== 'draft'} then send_at end where ${which}`
      ).execute(tx);
      if (!numAffectedRows) return refuse('STATE_CHANGED');
      await onMessages?.(tx, id, ctx.now());
      return ok(null);
    },
  });
}

/** Does nothing if somebody has changed the mailing since it was read. */
export async function holdMailing(ctx: Ctx, { id, version }: StoredMailing, hold: Hold): Promise<void> {
  await runAction<boolean>(ctx, {
    allowed: signedIn(),
    once: null,
    events: (isHeld) => (isHeld ? { event: 'mailing.suspended', subject: `people/mailing/${id}` } : []),
    work: async (tx) => {
      const { numAffectedRows } =
        await sql`update people.mailing set state = 'held', hold = ${hold}, version = version + 1
        where id = ${id} and version = ${version} and state = 'scheduled'`.execute(tx);
      return ok(Boolean(numAffectedRows));
    },
  });
}

/** A message that stops the program each time is left for a person. */
const interruptionsMax = 3;

/** Whether a message left before a crash is not known. In a mailing, a second copy does less harm than none. */
export async function requeueInterrupted(ctx: Ctx): Promise<void> {
  const at = ctx.now();
  const isInterrupted = sql`state = 'sending' and erased_at is null and text_rank is not null
    and attempts <= ${interruptionsMax} and next_attempt_at < ${interruptedBefore(at)}`;
  if (
    (await sql`select from people.outbox_message where ${isInterrupted} limit 1`.execute(ctx.db)).rows
      .length === 0
  )
    return;
  await runAction<JournalEvent[]>(ctx, {
    allowed: signedIn(),
    once: null,
    events: (events) => events,
    work: async (tx) => {
      const { rows } = await sql<{ id: string }>`update people.outbox_message
        set state = 'waiting', next_attempt_at = ${at} where ${isInterrupted} returning id`.execute(tx);
      return ok(rows.map(({ id }) => ({ event: 'message.requeued', subject: `people/message/${id}` })));
    },
  });
}
