import { createHmac } from 'node:crypto';
import type { RequestFailure } from '#kit/http/guarded-client.ts';
import { nextAttempt } from '../outbox/delivery.rules.ts';

export type DeliveryState = 'waiting' | 'sending' | 'sent' | 'given_up';

/** Why an attempt got no HTTP status. */
export type Failure = RequestFailure | 'secret';

export type Outcome =
  | { readonly status: number; readonly failure: null; readonly retryAfter: string | null }
  | { readonly status: null; readonly failure: Failure; readonly retryAfter: null };

export function failedWith(failure: Failure): Outcome {
  return { status: null, failure, retryAfter: null };
}

export interface WebhookRequest {
  readonly url: string;
  readonly headers: Readonly<Record<string, string>>;
  readonly body: string;
}

/** Answers null when the program stops during the request. */
export type PostWebhook = (request: WebhookRequest) => Promise<Outcome | null>;

export const timeoutMs = 15_000;
/** An attempt without an outcome after this long was interrupted. */
export const interruptedAfterMs = 60_000;
/** The owner is told once nothing has been accepted for this long. */
export const warnAfterMs = 30 * 60_000;
/** How long a replaced secret still signs. */
export const formerSecretMs = 24 * 3_600_000;

export function isAccepted({ status }: Outcome): boolean {
  return status !== null && status >= 200 && status < 300;
}

/** The schedule that Standard Webhooks suggests: 5 seconds, 5 and 30 minutes, then 2, 5, 10, 14, 20 and 24 hours. */
const waitMinutes = [5 / 60, 5, 30, 120, 300, 600, 840, 1200, 1440];

/** When to try again; null gives up. `random`, from 0 to 1, adds up to a fifth of the wait. */
export function retryTime(attempts: number, outcome: Outcome, at: Date, random: number): Date | null {
  const waits = waitMinutes.map((minutes) => minutes * (1 + random / 5));
  const next = nextAttempt(attempts, at, waits);
  return next && new Date(Math.max(next.getTime(), at.getTime() + askedWaitMs(outcome, at)));
}

/** Until when the endpoint's other events wait too, so that an outage does not use up their attempts. Null: they do not. */
export function holdTime(outcome: Outcome, at: Date): Date | null {
  const isDown = outcome.status === null || [429, 502, 503, 504].includes(outcome.status);
  const waitMs = Math.max(askedWaitMs(outcome, at), isDown ? 5_000 : 0);
  return waitMs > 0 ? new Date(at.getTime() + waitMs) : null;
}

/** `Retry-After` is a number of seconds or a date (RFC 9110 §10.2.3). It counts for a day at most. */
function askedWaitMs({ retryAfter }: Outcome, at: Date): number {
  if (retryAfter === null) return 0;
  const waitMs = /^\d+$/.test(retryAfter) ? Number(retryAfter) * 1000 : Date.parse(retryAfter) - at.getTime();
  return Number.isNaN(waitMs) ? 0 : Math.min(Math.max(waitMs, 0), 24 * 3_600_000);
}

/** `key` comes from the key file, so neither the database nor a backup holds a secret. */
export function secretOf(key: string, salt: string): string {
  return `whsec_${createHmac('sha256', key).update(`webhook/${salt}`).digest('base64')}`;
}
