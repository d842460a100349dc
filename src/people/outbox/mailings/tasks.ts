import type { Ctx } from '#kit/context/ctx.ts';
import { siteMaySendUnasked } from '#kit/context/site-mode.ts';
import type { RecurringTask } from '#kit/jobs/recurring-task.ts';
import { holdMailing, requeueInterrupted } from './actions.ts';
import { dueMailings, scheduledBeforeRestore } from './queries.ts';
import { type Hold, lateAfterMs, type StoredMailing } from './rules.ts';

/** Queues a scheduled mailing, or answers why it must wait for a person. */
export type SendScheduled = (ctx: Ctx, mailing: StoredMailing) => Promise<Hold | null>;

async function holdOrSend(ctx: Ctx, mailing: StoredMailing, send: SendScheduled): Promise<Hold | null> {
  if (!(await siteMaySendUnasked(ctx))) return 'restored';
  const lateMs = ctx.now().getTime() - (mailing.sendAt?.getTime() ?? 0);
  return lateMs > lateAfterMs ? 'late' : send(ctx, mailing);
}

export function mailingsTask(send: SendScheduled): RecurringTask {
  return {
    name: 'outbox.mailings',
    every: { minutes: 1 },
    needsMail: true,
    run: async (ctx, { signal }) => {
      await requeueInterrupted(ctx);
      for (const mailing of await scheduledBeforeRestore(ctx)) await holdMailing(ctx, mailing, 'restored');
      for (const mailing of await dueMailings(ctx)) {
        if (signal.aborted) return;
        const hold = await holdOrSend(ctx, mailing, send);
        if (hold) await holdMailing(ctx, mailing, hold);
      }
    },
  };
}
