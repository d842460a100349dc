import type { Said } from '#kit/base/i18n.ts';
import type { MailTopic } from '#kit/context/mail-topic.ts';
import type { Role } from '#kit/context/viewer.ts';
import { daysBetween } from '#kit/dates/calendar.ts';
import { civilDay } from '#kit/dates/instant.ts';
import { type Closing, hasClosed } from '../closing/rules.ts';

/** How many days before a call's last day its drafts are reminded. */
const reminderDays = 3;

/** A draft of an open call, and who to remind of it. */
export interface ClosingDraft {
  /** The call's key. */
  readonly call: string;
  /** Checks the reminder again when it leaves. */
  readonly topic: MailTopic;
  readonly title: Said;
  readonly closing: Closing;
  /** Replaces the usual wording of `closing`, which assumes an hour. */
  readonly closingText?: Said;
  readonly organisationId: string;
  readonly roles: readonly Role[];
  /** Where the draft is continued. */
  readonly path: string;
  /** Who gets the replies. */
  readonly office: { readonly role: Role; readonly organisationId: string | undefined };
  /** The call's own contact, if it has one. */
  readonly replyTo?: string | undefined;
}

export function closesSoon(closing: Closing, at: Date): boolean {
  const { closesOn } = closing;
  return closesOn !== null && !hasClosed(closing, at) && daysBetween(civilDay(at), closesOn) <= reminderDays;
}

/** What a reminder says, which its topic compares. One reminder is sent for each key. */
export function draftKey({
  call,
  organisationId,
  closing,
}: Pick<ClosingDraft, 'call' | 'organisationId' | 'closing'>): string {
  return `${call} ${organisationId} ${closing.closesOn}`;
}
