import { sql } from 'kysely';
import { runAction } from '#journal/action.ts';
import type { JournalEvent } from '#journal/record.ts';
import { isId } from '#kit/base/ids.ts';
import { ok } from '#kit/base/result.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { those } from '#kit/http/route-line.ts';
import { Stop } from '#kit/http/stop.ts';
import { canBeResent, hasFailed } from './failures.queries.ts';
import { outboxPermissions } from './permissions.ts';
import { eraseMessages } from './writes.ts';

const allowed = those(outboxPermissions, 'mail.follow');

// Neither action needs an idempotency key: once done, the message is no longer a failed one.

/** Queues a failed message again; with a null id, all that cannot have arrived and were not refused for good. Answers how many. */
export async function resendMessages(
  ctx: Ctx,
  { id, demoOnly }: { readonly id: string | null; readonly demoOnly: boolean },
): Promise<number> {
  if (id !== null && !isId(id)) throw new Stop('NOT_FOUND');
  const at = ctx.now();
  const which =
    id === null ? sql`state <> 'sending' and failure is distinct from 'permanent'` : sql`id = ${id}`;
  const done = await runAction<JournalEvent[], never>(ctx, {
    allowed,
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

/** Gives a failed message up for good and erases it. */
export async function discardMessage(
  ctx: Ctx,
  { id, demoOnly }: { readonly id: string; readonly demoOnly: boolean },
): Promise<void> {
  if (!isId(id)) throw new Stop('NOT_FOUND');
  const at = ctx.now();
  await runAction<number, never>(ctx, {
    allowed,
    once: null,
    events: (count) => (count > 0 ? { event: 'message.discarded', subject: `people/message/${id}` } : []),
    work: async (tx) => ok(await eraseMessages(tx, sql`id = ${id} and ${hasFailed(at, demoOnly)}`, at)),
  });
}
