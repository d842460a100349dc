import { type AppParts, contextOf } from '#app/app.ts';
import type { Settings } from '#app/settings.ts';
import { settleDues } from '#funding/applications/deadlines.actions.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { type Mailer, smtpMailer } from '#kit/context/mail.ts';
import { nobody } from '#kit/context/viewer.ts';
import { civilDay } from '#kit/dates/instant.ts';
import { settleDeadlines } from '#label/deadlines/actions.ts';
import { settleConflicts } from '#label/jury/conflict-refresh.actions.ts';
import { deliverOutbox } from '#people/outbox/delivery.actions.ts';
import { issueCredentials } from '#proof/credentials/actions.ts';
import { eraseClaimContacts } from '#register/updates/claims.actions.ts';

const startDeadlinesEveryMs = 60_000;

/**
 * Works out the deadlines of labels and of awards, and the conflicts of experts, while the program runs; at its start first: what passed
 * meanwhile. Answers how to stop.
 */
export function startDeadlines(parts: AppParts): () => Promise<void> {
  const ctx = contextOf(parts, nobody);
  const failed = (part: string) => (error: unknown) =>
    parts.log({ level: 'error', part, error: String(error) });
  let settledOn = '';
  // What beneficiaries owe changes with the day, and takes reading every award.
  const settleDay = async (today: string) => {
    if (today !== settledOn) await settleDues({ ctx, viewer: nobody, today, publicUrl: parts.publicUrl });
    settledOn = today;
  };
  const settle = async () => {
    await settleDeadlines(ctx, parts.publicUrl).catch(failed('deadlines'));
    await settleConflicts(ctx).catch(failed('conflicts'));
    await settleDay(civilDay(ctx.now())).catch(failed('dues'));
    await issueCredentials(ctx, parts.publicUrl).catch(failed('credentials'));
  };
  let running: Promise<unknown> = settle();
  const timer = setInterval(() => {
    running = running.then(settle);
  }, startDeadlinesEveryMs);
  return async () => {
    clearInterval(timer);
    await running;
  };
}

const startDeliveryEveryMs = 2_000;

/** Messages leave, then the addresses that have served are forgotten. */
async function deliver(ctx: Ctx, mailer: Mailer, log: AppParts['log']): Promise<void> {
  await deliverOutbox(ctx, mailer, log);
  await eraseClaimContacts(ctx);
}

/** Sends the messages of the outbox while the program runs; nothing to do without SMTP. Answers how to stop. */
export function startDelivery(settings: Settings, parts: AppParts): () => Promise<void> {
  if (settings.smtpUrl === null) return async () => {};
  const mailer = smtpMailer(settings.smtpUrl, settings.mailFrom, {
    publicUrl: settings.publicUrl,
    oauth: settings.smtpOAuth,
  });
  const ctx = {
    ...contextOf(parts, nobody),
    author: { kind: 'system', id: 'outbox', mandateId: null } as const,
  };
  let running: Promise<unknown> = Promise.resolve();
  const timer = setInterval(() => {
    running = running.then(() =>
      deliver(ctx, mailer, parts.log).catch((error: unknown) =>
        parts.log({ level: 'error', part: 'outbox', error: String(error) }),
      ),
    );
  }, startDeliveryEveryMs);
  return async () => {
    clearInterval(timer);
    await running;
  };
}
