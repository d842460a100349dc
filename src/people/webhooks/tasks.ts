import { setTimeout as wait } from 'node:timers/promises';
import type { RecurringTask } from '#kit/jobs/recurring-task.ts';
import { changeWatcher } from './changes.actions.ts';
import { deliverWebhooks, releaseInterrupted } from './delivery.actions.ts';
import { webhookPoster } from './post.gateway.ts';
import { dueEndpoints, endpointsInForce, type WebhookSources } from './queries.ts';

interface Instance {
  readonly example: boolean;
  readonly demo: boolean;
  readonly publicDemo?: boolean;
  readonly webhookAllow?: readonly string[] | undefined;
}

/** After using the database, the task rests this many times as long, so that pages keep most of the time. */
const restRatio = 4;
const restMaxMs = 10_000;

/** The example's fictitious people send only in a demo that no other machine can enter. */
export function demoAccountsSend({ example, demo, publicDemo }: Instance): boolean {
  return !example || (demo && !publicDemo);
}

/** Queues the new events, then sends to the endpoints side by side, so that a slow receiver delays only itself. */
export function webhooksTask(sources: WebhookSources, instance: Instance): RecurringTask {
  let queueEvents: ReturnType<typeof changeWatcher> | null = null;
  return {
    name: 'outbox.webhooks',
    every: { pollSeconds: 2 },
    run: async (ctx, { publicUrl, log, signal, detach }) => {
      const started = performance.now();
      const rest = (workedMs: number): Promise<unknown> =>
        wait(Math.min(workedMs * restRatio, restMaxMs), null, { signal }).catch(() => {});
      const endpoints = await endpointsInForce(ctx, demoAccountsSend(instance));
      if (queueEvents === null && endpoints.length > 0) await releaseInterrupted(ctx);
      queueEvents ??= changeWatcher(ctx, sources, log);
      await queueEvents(endpoints);
      for (const endpoint of await dueEndpoints(ctx, endpoints)) {
        const post = webhookPoster({ allowed: instance.webhookAllow ?? [], stopped: signal });
        detach(endpoint.id, () =>
          deliverWebhooks(ctx, endpoint, { post, publicUrl, log, stopped: signal, rest }),
        );
      }
      await rest(performance.now() - started);
    },
  };
}
