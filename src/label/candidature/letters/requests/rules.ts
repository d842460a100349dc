import type { Lang } from '#kit/base/i18n.ts';
import type { LetterState } from '../letter.rules.ts';
import {
  type ConsentRecords,
  isSameSupporter,
  type Organisation,
  type SupportingLetter,
} from '../supporters/rules.ts';

export const requestsMax = 500;

/** The topic of a request's mail. Waiting messages store it. */
export const requestTopicName = 'label.letter_awaited';

export interface Addressee extends Organisation {
  readonly email: string | null;
}

/** A request, or a letter that came without one, as its team sees it. */
export interface TeamLetter extends SupportingLetter, ConsentRecords {
  readonly invitationId: string;
  /** Of whoever was asked, who need not be the signatory. Null once erased. */
  readonly email: string | null;
  readonly signatoryName: string | null;
  readonly signatoryEmail: string | null;
  /** Whoever was asked is erased, or is no longer the organisation's contact. */
  readonly lacksRecipient: boolean;
  readonly state: LetterState;
  /** When it came into this state. */
  readonly since: Date;
  readonly askedAt: Date;
  /** The deadline that its last mail gave. */
  readonly announcedDay: string | null;
  readonly contactName: string | null;
  readonly hasPledge: boolean;
  readonly remindedAt: Date | null;
  readonly declinedBy: 'recipient' | 'team' | null;
  /** Of its letter; 0 without one. */
  readonly version: number;
  readonly lang: Lang;
  readonly isPdf: boolean;
  readonly addedBy: string | null;
  /** Its letter came from the team or from the public page, and matched no request. */
  readonly isUnasked: boolean;
  /** The request that holds its organisation's letter, if it is `answered`. */
  readonly answerId?: string;
}

/** Nobody has answered, and the mail is not known to have failed. */
export function isSilent({ state }: TeamLetter): boolean {
  return ['awaited', 'invited', 'opened', 'expired'].includes(state);
}

/** Only these are reminded. */
export function isAwaited(request: TeamLetter): boolean {
  return isSilent(request) || request.state === 'undelivered';
}

/** It can still take a letter. */
export function isUnsigned({ state }: TeamLetter): boolean {
  return state !== 'signed' && state !== 'revoked';
}

/** An unanswered request that reaches nobody gives way to one that has another address. */
export function isReplacedBy(request: TeamLetter, addressee: Addressee): boolean {
  const hasFailed = request.state === 'undelivered' && request.email !== addressee.email;
  return (
    isAwaited(request) &&
    (request.lacksRecipient || hasFailed) &&
    addressee.email !== null &&
    isSameSupporter(request, addressee)
  );
}

export function wasAsked(addressee: Addressee, requests: readonly TeamLetter[]): boolean {
  return requests.some(
    (one) => one.state !== 'revoked' && isSameSupporter(one, addressee) && !isReplacedBy(one, addressee),
  );
}

/** Who may get a signed letter's copy and its link: whoever sent it, or the signatory of one that the team added. */
export function copyAddress(letter: TeamLetter): string | null {
  if (letter.state !== 'signed' || letter.signatoryName === null) return null;
  const address = letter.addedBy ? letter.signatoryEmail : letter.email;
  return letter.lacksRecipient && address === letter.email ? null : address;
}

/** Whether a mail to this address repeats one that it received. */
export function hasReached(request: TeamLetter, email: string): boolean {
  return request.email === email && ['invited', 'opened', 'expired'].includes(request.state);
}

/** Of a letter that was withdrawn because it came twice: the copy that the team kept. */
export function keptInsteadOf({ sameAs }: TeamLetter, all: readonly TeamLetter[]): TeamLetter | undefined {
  return all.find((one) => one.state === 'signed' && sameAs?.[one.invitationId]);
}
