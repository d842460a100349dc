import type { MailFailure } from '#kit/context/mail.ts';

/** `expired`: its link ran out before the message could leave. */
export type Failure = MailFailure | 'expired';

const waitMinutes = [1, 5, 15, 60, 240, 720] as const;

/** When to try again a message that failed `attempts` times: longer and longer; null when it is time to give up. */
export function nextAttempt(attempts: number, at: Date, waits: readonly number[] = waitMinutes): Date | null {
  const minutes = waits[attempts - 1];
  return minutes === undefined ? null : new Date(at.getTime() + minutes * 60_000);
}

/**
 * When to try a failed message again; null gives it up. A permanent refusal is final (RFC 5321 §4.2.1). A fault in the
 * configuration is the operator's to correct, so the message waits for as long as that takes, tried at least hourly.
 */
export function retryTime(
  message: { readonly attempts: number; readonly createdAt: Date },
  failure: MailFailure,
  at: Date,
): Date | null {
  if (failure === 'permanent') return null;
  if (failure === 'temporary') return nextAttempt(message.attempts, at);
  const age = at.getTime() - message.createdAt.getTime();
  return new Date(at.getTime() + Math.min(Math.max(age, 60_000), 3_600_000));
}

/** A message claimed before this moment and still `sending` was interrupted by a crash. */
export function interruptedBefore(now: Date): Date {
  return new Date(now.getTime() - 10 * 60_000);
}

/** A mail server's answer without the links and tokens that a content filter may quote from the message. */
export function withoutSecrets(answer: string): string {
  return answer
    .replace(/https?:\/\/\S+/g, '[link]')
    .replace(/[\w-]{32,}/g, '[token]')
    .replace(/[\s\p{Cc}]+/gu, ' ')
    .slice(0, 500);
}

/** For the log, which outlives an erasure: only the domain of an address stays. */
export function withoutAddresses(answer: string): string {
  return answer.replace(/[^\s<>@]+@/g, '…@');
}
