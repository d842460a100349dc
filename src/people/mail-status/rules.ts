import { sha256 } from '#kit/base/ids.ts';
import { mailboxOf } from './mailbox.rules.ts';

/** Why an address gets no mailings. Where several apply, the first is shown. */
export const mailStatuses = ['unsubscribed', 'objected', 'dead'] as const;
export const mailStatusSources = ['person', 'team', 'import', 'api', 'mail_server'] as const;

export interface MailStatus {
  readonly status: (typeof mailStatuses)[number];
  readonly since: string;
  readonly source: (typeof mailStatusSources)[number];
}

/** An address as it is stored. */
export interface HashedAddress {
  readonly addressHash: string;
  readonly mailboxHash: string;
}

export function hashedAddress(address: string): HashedAddress {
  return { addressHash: sha256(address.toLowerCase()), mailboxHash: sha256(mailboxOf(address)) };
}

export interface HashedRefusal extends HashedAddress {
  readonly status: 'objected' | 'dead';
  /** Null for today. */
  readonly since: string | null;
}

/** Programs read these headings and values: add to them, and never reword one. */
export const mailStatusExportName = {
  fr: 'Envois groupés',
  en: 'Mailing status',
  values: {
    allowed: { fr: 'Aucun refus', en: 'No refusal' },
    unsubscribed: { fr: 'Désabonné', en: 'Unsubscribed' },
    objected: { fr: 'Opposition', en: 'Objected' },
    dead: { fr: 'Adresse invalide', en: 'Invalid address' },
  },
} as const;

/** Whether a permanent refusal says that the address does not exist, rather than that this message is unwanted or too big. */
export function isDeadAddress(answer: string): boolean {
  const words = answer.replace(/\S+@\S+/g, '');
  if (/\b5\.(?:1\.(?:[1236]|10)|2\.1)\b/.test(words)) return true;
  if (/\b5\.[2367]\.\d|full|quota|spam|policy|size/i.test(words)) return false;
  return (
    /\b(?:user|recipient|mailbox|address|account|utilisateur|destinataire)\b/i.test(words) &&
    /unknown|no such|not found|n.t exist|invalid|unavailable|disabled|inconnu/i.test(words)
  );
}
