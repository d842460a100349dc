import { offered } from '#kit/context/areas.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import type { RecurringTask } from '#kit/jobs/recurring-task.ts';
import { remindOfDrafts } from './reminders.actions.ts';
import type { ClosingDraft } from './rules.ts';

type ClosingDrafts = (ctx: Ctx) => Promise<readonly ClosingDraft[]>;

/** Reminds the holders of a draft that its call closes soon. Each kind of call lists its own drafts. */
export function draftsTask(kinds: readonly ClosingDrafts[]): RecurringTask {
  return {
    name: 'drafts',
    every: { minutes: 1 },
    run: async (ctx, { publicUrl }) => {
      const drafts = await Promise.all(kinds.map((closing) => closing(ctx)));
      await remindOfDrafts(ctx, publicUrl, offered(ctx, drafts.flat()));
    },
  };
}
