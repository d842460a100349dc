// Mail that announces something which can be undone: see docs/reference/extending.md#mail-that-announces-something.
import type { Said } from '#kit/base/i18n.ts';
import { type TranslatedMail, translatedMail } from '#kit/base/mail-text.ts';
import { type MailAbout, mailAbout } from '#kit/context/mail-topic.ts';
import type { Role } from '#kit/context/viewer.ts';
import { formatDay } from '#kit/dates/instant.ts';

export const announcementTopicName = 'announcement';

/** Null until what is announced is undone. The correction is marked `retracted` too. */
export type AnnouncementState = 'retracted' | null;

export function aboutAnnouncement(key: string, state: AnnouncementState = null): MailAbout {
  return mailAbout({ name: announcementTopicName }, key, state);
}

export interface Announcement {
  readonly id: string;
  readonly key: string;
  readonly recipient: string;
  readonly subject: string;
  readonly queuedAt: Date;
  /** Also if nobody knows whether it left. */
  readonly hasLeft: boolean;
  /** All that it still announces. */
  readonly keys: readonly string[];
  readonly confidential: boolean;
  readonly keepsText: boolean;
  readonly companyId: string | null;
  readonly mandateId: string | null;
  readonly role: Role | null;
  readonly organisationId: string | null;
  readonly hasFailed: boolean;
}

export function correctionMail({ subject, queuedAt }: Announcement, says: Said): TranslatedMail {
  const texts = {
    fr: {
      subject: `Rectificatif : ${subject}`,
      body: `Ce message rectifie celui du ${formatDay(queuedAt, 'fr')}, « ${subject} ».\n\n${says.fr}`,
    },
    en: {
      subject: `Correction: ${subject}`,
      body: `This corrects our message of ${formatDay(queuedAt, 'en')}, “${subject}”.\n\n${says.en}`,
    },
  };
  return translatedMail((lang) => texts[lang]);
}
