// What a message that invites to an event needs of that event, which is in a higher module.

import type { Lang } from '#kit/base/i18n.ts';
import type { MailText } from '#kit/base/mail-text.ts';
import type { MailAbout } from '#kit/context/mail-topic.ts';
import type { Tx } from '#kit/db/database.ts';
import type { Visit } from '#kit/http/visit.ts';
import type { MergeField } from '#kit/lists/list.ts';

export interface OfferedEvent {
  readonly id: string;
  readonly title: string;
  readonly when: string;
}

export interface Guest {
  readonly email: string;
  readonly name: string | null;
  readonly organisation: string | null;
  readonly messageId: string;
}

export interface InvitedEvent extends OfferedEvent {
  /** False once it has started or is cancelled. */
  readonly isOpen: boolean;
  /** The page that lists who was invited. */
  readonly guestsPath: string;
  /** An invitation that waits is dropped once this no longer holds. */
  readonly about?: MailAbout;
  /** The ready message. */
  readonly text: MailText;
  /** The same in the other language. */
  readonly otherText: MailText;
  readonly fields: readonly MergeField[];
  /** Addresses, in lower case. */
  readonly registered: ReadonlySet<string>;
  readonly invited: ReadonlySet<string>;
  /** The public page, which a preview and a test show in place of a personal link. */
  publicUrl(lang: Lang): string;
  /** The same link at each call for one address. It opens once `record` has stored it. */
  personalUrl(address: string, lang: Lang): string;
  record(tx: Tx, guests: readonly Guest[]): Promise<void>;
}

/** Both refuse whoever may not manage the territory's events. */
export interface EventSource {
  offered(visit: Visit): Promise<OfferedEvent[]>;
  find(visit: Visit, id: string): Promise<InvitedEvent | null>;
}

export const linkFieldNames = { fr: 'Lien inscription', en: 'Registration link' } as const;

/** In the selection's query: those who were invited before are invited again. */
export const againParameter = 'reinviter';
