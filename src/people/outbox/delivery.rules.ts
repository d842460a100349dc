import type { MailFailure } from '#kit/context/mail-failures.ts';
import type { DropReason } from '../waiting-mail/rules.ts';

/** `expired`: its link ran out before the message could leave. `stale`: it was already old when sending began. */
export type Failure = MailFailure | 'expired' | 'stale' | DropReason;

const waitMinutes = [1, 5, 15, 60, 240, 720] as const;

/** When to try again a message that failed `attempts` times: longer and longer; null when it is time to give up. */
export function nextAttempt(attempts: number, at: Date, waits: readonly number[] = waitMinutes): Date | null {
  const minutes = waits[attempts - 1];
  return minutes === undefined ? null : new Date(at.getTime() + minutes * 60_000);
}

/** The sender's fault, not the message's: it pauses the outbox, and uses up no attempt. */
export function isSendersFault(failure: Failure): boolean {
  return failure === 'configuration' || failure === 'quota';
}

/**
 * When to try a failed message again; null gives it up. A permanent refusal is final (RFC 5321 §4.2.1), and a message that may
 * have arrived is never repeated unasked. After a fault of the sender it waits for as long as that lasts: each pause is as long
 * as the time since `blockedSince`, from a minute to an hour.
 */
export function retryTime(
  message: { readonly attempts: number; readonly blockedSince: Date },
  failure: MailFailure,
  at: Date,
): Date | null {
  if (failure === 'temporary') return nextAttempt(message.attempts, at);
  if (!isSendersFault(failure)) return null;
  const blockedMs = at.getTime() - message.blockedSince.getTime();
  return new Date(at.getTime() + Math.min(Math.max(blockedMs, 60_000), 3_600_000));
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

/** The text of a message, signed with its sender's name unless it gives that name already. */
export function namingSender(
  { subject, body }: { readonly subject: string; readonly body: string },
  sender: string,
): string {
  return subject.includes(sender) || body.includes(sender) ? body : `${body.trimEnd()}\n\n${sender}`;
}
