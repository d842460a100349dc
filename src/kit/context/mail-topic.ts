// What a waiting message is about: see docs/reference/extending.md#mail-that-can-become-out-of-date.
import type { Clock } from '../dates/clock.ts';
import type { ReadDb } from '../db/database.ts';

/** Stored with the message. It holds nothing personal. */
export interface MailAbout {
  readonly topic: string;
  readonly id: string;
  /** What the text says of the record and may change, such as a date or an amount. */
  readonly version: string | null;
}

interface LeavingMail extends MailAbout {
  readonly messageId: string;
  /** In lower case. */
  readonly recipient: string;
  readonly queuedAt: Date;
}

/** A kind of message that can become untrue while it waits. List it under `mail` in the feature's `data.ts`. */
export interface MailTopic {
  /** Waiting messages store it: never change it. */
  readonly name: string;
  /** Asked before each attempt to send. False drops the message. */
  holds(ctx: { readonly db: ReadDb; readonly now: Clock }, mail: LeavingMail): Promise<boolean>;
}

/** The `about` of a message. */
export function mailAbout(
  topic: Pick<MailTopic, 'name'>,
  id: string,
  version: string | null = null,
): MailAbout {
  return { topic: topic.name, id, version };
}
