import { sha256 } from '#kit/base/ids.ts';
import type { PartialDate } from '#kit/dates/partial-date.ts';
import type { LetterOrigin, PromiseKind, TextPublication } from '../../model/deposit-content.rules.ts';

/**
 * What the team sees of a request. `invited`, `opened` and `expired` are kinds of `awaited`. `offered`: a letter that may answer it
 * waits for the team. `answered`: its organisation's letter came another way.
 */
export type LetterState =
  | 'awaited'
  | 'invited'
  | 'opened'
  | 'expired'
  | 'undelivered'
  | 'declined'
  | 'offered'
  | 'answered'
  | 'signed'
  | 'revoked';

export interface LetterRecords {
  readonly revokedAt: Date | null;
  readonly signedAt: Date | null;
  readonly openedAt: Date | null;
  readonly declinedAt?: Date | null;
  /** When its last mail was queued, if that mail did not arrive. */
  readonly undeliveredAt?: Date | undefined;
  /** End of the last link sent (half-open: at this moment it no longer opens). Null if none was sent. */
  readonly linksEndAt: Date | null;
}

/**
 * Where an invitation to write a letter of support stands (J2.21, JRY-26). Revoked wins over everything: the team set
 * the letter aside. A signed letter never expires: only its link does.
 */
export function letterState(records: LetterRecords, now: Date): LetterState {
  if (records.revokedAt !== null) return 'revoked';
  if (records.signedAt !== null) return 'signed';
  if (records.declinedAt) return 'declined';
  if (records.undeliveredAt && !(records.openedAt && records.openedAt > records.undeliveredAt))
    return 'undelivered';
  if (records.linksEndAt === null) return 'awaited';
  if (records.linksEndAt.getTime() <= now.getTime()) return 'expired';
  return records.openedAt === null ? 'invited' : 'opened';
}

/** What a signatory promises, in their own words. The amount and the date may be unknown: null, never 0. */
export interface LetterPromise {
  readonly kind: PromiseKind;
  readonly wording: string;
  readonly amountCents: bigint | null;
  readonly due: PartialDate | null;
}

/** A letter of support as it is signed: nothing of it changes afterwards, a correction is another version. */
export interface LetterContent {
  /** Known to the team and to the signatory only: without it nobody can guess a withheld letter from its hash. */
  readonly id: string;
  readonly candidatureId: string;
  readonly invitationId: string;
  readonly version: number;
  readonly structureName: string;
  readonly capacity: string;
  readonly signatoryName: string;
  readonly body: string;
  readonly promise: LetterPromise | null;
  readonly publication: TextPublication;
  readonly lang: 'fr' | 'en';
  readonly signedAt: Date;
  readonly origin?: LetterOrigin;
  /** Its signed PDF. */
  readonly fileSha256?: string;
  /** The member of the team who added it in its signatory's place. */
  readonly addedBy?: string;
}

export interface StoredLetter extends Omit<LetterContent, 'signatoryName'> {
  /** Null once the person was erased. */
  readonly signatoryName: string | null;
  readonly sha256: string;
  readonly erasedAt?: Date;
  /** When its PDF was deleted, some time after the letter's withdrawal. */
  readonly fileDeletedAt?: Date;
}

/**
 * The SHA-256 of a frozen letter, in hexadecimal: over a JSON array of its fields in the order below, so that anybody
 * who holds the letter can compute it again.
 */
export function letterHash(letter: LetterContent): string {
  return sha256(frozenLetter(letter));
}

/** The exact text that is hashed. */
export function frozenLetter(letter: LetterContent): string {
  const { promise } = letter;
  const { id, candidatureId, invitationId } = letter.origin ?? letter;
  return JSON.stringify([
    'totem-letter-1',
    id,
    candidatureId,
    invitationId,
    letter.version,
    letter.structureName,
    letter.capacity,
    letter.signatoryName,
    letter.body,
    promise && [promise.kind, promise.wording, promise.amountCents?.toString() ?? null, promise.due],
    letter.publication,
    letter.lang,
    letter.signedAt.toISOString(),
  ]);
}

/** The paragraphs of a letter: people separate them with an empty line. */
export function letterParagraphs(body: string): string[] {
  return body
    .split(/\n\s*\n/)
    .map((paragraph) => paragraph.trim())
    .filter((paragraph) => paragraph !== '');
}
