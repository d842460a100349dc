import { setMaxListeners } from 'node:events';
import { setTimeout as wait } from 'node:timers/promises';
import { type AppParts, contextOf } from '#app/app.ts';
import type { Settings } from '#app/settings.ts';
import { webhookSources } from '#app/webhook-sources.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { smtpMailer } from '#kit/context/mail.ts';
import { nobody } from '#kit/context/viewer.ts';
import { DatabaseUnavailable } from '#kit/db/database-error.ts';
import { deliverOutbox } from '#people/outbox/delivery.actions.ts';
import { changeWatcher } from '#people/webhooks/changes.actions.ts';
import { deliverWebhooks, releaseInterrupted } from '#people/webhooks/delivery.actions.ts';
import { webhookPoster } from '#people/webhooks/post.gateway.ts';
import { dueEndpoints, endpointsInForce } from '#people/webhooks/queries.ts';
import { eraseClaimContacts } from '#register/updates/claims.actions.ts';

const turnEveryMs = 2_000;

/** After using the database for webhooks, the job rests this many times as long, so that pages keep most of the time. */
const restRatio = 4;
const restMaxMs = 10_000;

/** Starts the work unless that of the same name is still running. */
type Run = (name: string, work: () => Promise<unknown>) => void;

/**
 * Sends the outbox's mail and webhooks while the program runs. Mail and each endpoint run side by side, so a slow receiver
 * delays only itself. Answers how to stop.
 */
export function startDelivery(settings: Settings, parts: AppParts): () => Promise<void> {
  const ctx: Ctx = { ...contextOf(parts, nobody), author: { kind: 'system', id: 'outbox', mandateId: null } };
  const stop = new AbortController();
  setMaxListeners(0, stop.signal);
  const running = new Map<string, Promise<unknown>>();
  const run: Run = (name, work) => {
    if (running.has(name) || stop.signal.aborted) return;
    const done = work().catch((error: unknown) => {
      // An outage would otherwise be logged at every turn, even on an instance that sends nothing.
      if (name === 'mail' || !(error instanceof DatabaseUnavailable))
        parts.log({ level: 'error', part: 'outbox', error: String(error) });
    });
    running.set(
      name,
      done.finally(() => running.delete(name)),
    );
  };
  const sendMail = mailTurn(settings, ctx, parts);
  const sendWebhooks = webhookTurn(ctx, parts, run, stop.signal);
  const timer = setInterval(() => {
    if (sendMail) run('mail', sendMail);
    run('webhooks', sendWebhooks);
  }, turnEveryMs);
  return async () => {
    clearInterval(timer);
    stop.abort();
    await Promise.all(running.values());
  };
}

/** Messages leave, then the addresses that have served are forgotten. Null without SMTP. */
function mailTurn(settings: Settings, ctx: Ctx, { log }: AppParts): (() => Promise<void>) | null {
  if (settings.smtpUrl === null) return null;
  const mailer = smtpMailer(settings.smtpUrl, settings.mailFrom, {
    publicUrl: settings.publicUrl,
    oauth: settings.smtpOAuth,
  });
  return async () => {
    await deliverOutbox(ctx, mailer, log);
    await eraseClaimContacts(ctx);
  };
}

/** The example's fictitious people send only in a demo that no other machine can enter. */
export function demoAccountsSend({ example, demo, publicDemo }: AppParts): boolean {
  return !example || (demo && !publicDemo);
}

/** Queues the new events, then starts sending to each endpoint that has some. */
function webhookTurn(ctx: Ctx, parts: AppParts, run: Run, stopped: AbortSignal): () => Promise<void> {
  const { log, publicUrl, webhookAllow = [] } = parts;
  const queueEvents = changeWatcher(ctx, webhookSources, log);
  const rest = (workedMs: number): Promise<unknown> =>
    wait(Math.min(workedMs * restRatio, restMaxMs), null, { signal: stopped }).catch(() => {});
  const sender = { post: webhookPoster({ allowed: webhookAllow, stopped }), publicUrl, log, stopped, rest };
  let isFirst = true;
  return async () => {
    const started = performance.now();
    const endpoints = await endpointsInForce(ctx, demoAccountsSend(parts));
    if (isFirst && endpoints.length > 0) await releaseInterrupted(ctx);
    isFirst = false;
    await queueEvents(endpoints);
    for (const endpoint of await dueEndpoints(ctx, endpoints))
      run(endpoint.id, () => deliverWebhooks(ctx, endpoint, sender));
    await rest(performance.now() - started);
  };
}
