import type { SittingNow } from '../model/sitting.rules.ts';
import {
  isTextOutdated,
  type Minutes,
  type MinutesItem,
  type MinutesVote,
  standingVote,
} from './minutes.rules.ts';

/** The twelve fields that minutes must bear, in the order of L2121-15 CGCT. */
export const minutesFields = [
  'TIME',
  'PRESIDENT',
  'PRESENT',
  'REPRESENTED',
  'SECRETARIES',
  'QUORUM',
  'AGENDA',
  'DELIBERATIONS',
  'REPORTS',
  'REQUESTS',
  'BALLOTS',
  'DISCUSSIONS',
] as const;
export type MinutesField = (typeof minutesFields)[number];

export interface MinutesFault {
  readonly field: MinutesField;
  /** From 1 to 12. */
  readonly number: number;
  /** The items at fault; empty when the whole sitting is. */
  readonly ranks: readonly number[];
}

/** The text that decides each field, beside L2121-15 CGCT which lists them. */
export const fieldArticles: Readonly<Record<MinutesField, string>> = {
  TIME: 'L2121-15 CGCT',
  PRESIDENT: 'L2121-14, L2121-15 CGCT',
  PRESENT: 'L2121-15 CGCT',
  REPRESENTED: 'L2121-15, L2121-20 CGCT',
  SECRETARIES: 'L2121-15 CGCT',
  QUORUM: 'L2121-15, L2121-17 CGCT',
  AGENDA: 'L2121-10, L2121-15 CGCT',
  DELIBERATIONS: 'L2121-15, L2121-23 CGCT',
  REPORTS: 'L2121-15 CGCT',
  REQUESTS: 'L2121-15, L2121-21 CGCT',
  BALLOTS: 'L2121-15, L2121-21 CGCT',
  DISCUSSIONS: 'L2121-15 CGCT',
};

type Missing = 'nothing' | 'all' | readonly number[];

/** Says which of the twelve mandatory fields the minutes lack, all at once (L2121-15 CGCT). */
export function minutesFaults(minutes: Minutes): readonly MinutesFault[] {
  return minutesFields.flatMap((field, index): MinutesFault[] => {
    const missing = checks[field](minutes);
    if (missing === 'nothing') return [];
    const ranks = missing === 'all' ? [] : missing;
    if (missing !== 'all' && ranks.length === 0) return [];
    return [{ field, number: index + 1, ranks }];
  });
}

const checks: Readonly<Record<MinutesField, (minutes: Minutes) => Missing>> = {
  TIME: (one) => whole((one.openedAt ?? one.lackOfQuorumAt) !== null && one.closedAt !== null),
  PRESIDENT: (one) => whole(one.president !== null),
  PRESENT: (one) => whole((one.opening?.present.length ?? 0) > 0),
  REPRESENTED: (one) => whole(one.represented?.every((proxy) => proxy.writtenOn !== '') ?? false),
  // A sitting that never opened named nobody.
  SECRETARIES: (one) => whole(one.openedAt === null || (one.secretaries?.length ?? 0) > 0),
  QUORUM: quorumMissing,
  AGENDA: (one) => whole(one.items.length > 0),
  DELIBERATIONS: (one) => ranksOf(one, (item) => !isSettled(item)),
  REPORTS: (one) => ranksOf(one, (item) => isOnReport(item) && item.report === null && !item.text?.report),
  REQUESTS: (one) => ranksOf(one, (item) => item.openedAt !== null && item.requests === null),
  BALLOTS: (one) => ranksOf(one, (item) => item.state === 'voted' && !isTold(standingVote(item))),
  DISCUSSIONS: (one) =>
    ranksOf(one, (item) => item.openedAt !== null && wasDebated(item) && item.summary === null),
};

function whole(there: boolean): Missing {
  return there ? 'nothing' : 'all';
}

function ranksOf(minutes: Minutes, isMissing: (item: MinutesItem) => boolean): readonly number[] {
  return minutes.items.filter(isMissing).map((item) => item.rank);
}

function quorumMissing({ quorum, items }: Minutes): Missing {
  if (quorum === null || !quorum.some((one) => one.on === 'opening')) return 'all';
  return items.filter((item) => item.openedAt !== null && item.quorum.length === 0).map((item) => item.rank);
}

/** Every item is decided, left aside, or was not reached: none stays in the middle of its discussion. */
function isSettled(item: MinutesItem): boolean {
  if (item.state === 'under_discussion' || item.state === 'voting') return false;
  return item.state !== 'voted' || standingVote(item)?.result != null;
}

/** Adopted, or noted: what the council takes note of is a report as well. */
function isOnReport(item: MinutesItem): boolean {
  return item.decision?.outcome === 'noted' || item.decision?.outcome === 'adopted';
}

/** Somebody other than the rapporteur is recorded as having spoken. */
function wasDebated(item: MinutesItem): boolean {
  return item.speeches.some((one) => one.kind !== 'presentation');
}

/** A result with its numbers and, where the ballot was public, a name and a sense behind each voice. */
function isTold(vote: MinutesVote | null): boolean {
  if (!vote?.count) return false;
  if (vote.mode !== 'public' || vote.round) return true;
  const { figures, voices, against, abstaining, left } = vote.count;
  return (
    voices?.filter((one) => one.choice === 'for').length === figures.for &&
    against.length === figures.against &&
    abstaining.length + left.length === figures.abstain
  );
}

/** The adopted items whose text the minutes cannot give: none was written, or it was not updated after an amendment. */
export function textGaps({ items }: Minutes): Readonly<Record<'unwritten' | 'outdated', readonly number[]>> {
  const adopted = items.filter((item) => item.decision?.outcome === 'adopted');
  return {
    unwritten: adopted.filter((item) => !item.text?.articles).map((item) => item.rank),
    outdated: adopted.filter((item) => item.text?.articles && isTextOutdated(item)).map((item) => item.rank),
  };
}

/** A settled version of the draft. */
export interface MinutesVersion {
  readonly version: number;
  readonly sha256: string;
  readonly frozenAt: Date;
  /** Printed with the checkpoint. Null for versions settled before it was kept. */
  readonly siteUrl?: string | null;
}

export interface MinutesAdoption {
  readonly version: number;
  /** The later sitting that adopted them. */
  readonly by: { readonly slug: string; readonly title: SittingNow['title']; readonly openedAt: Date };
  readonly corrections: string | null;
  /** Null: adopted without a vote. */
  readonly votes: { readonly for: number; readonly against: number; readonly abstain: number } | null;
  readonly recordedAt: Date;
}

export interface MinutesSignature {
  readonly seatId: string;
  readonly capacity: 'president' | 'secretary';
  readonly signedOn: string;
  readonly recordedAt: Date;
}

/** Everything that was done with the minutes of a sitting. */
export interface MinutesLife {
  readonly versions: readonly MinutesVersion[];
  readonly adoption: MinutesAdoption | null;
  readonly signatures: readonly MinutesSignature[];
}

/** Who still has to sign, and in what capacity. */
export interface DueSignature {
  readonly seatId: string;
  readonly capacity: MinutesSignature['capacity'];
}

export type MinutesState = 'draft' | 'settled' | 'adopted' | 'published';

/** The president and every secretary sign (L2121-15 CGCT); answers those whose signature is not recorded. */
export function dueSignatures(
  presidentSeatId: string | null,
  secretarySeatIds: readonly string[],
  signatures: readonly MinutesSignature[],
): readonly DueSignature[] {
  const due: DueSignature[] = [
    ...(presidentSeatId === null ? [] : [{ seatId: presidentSeatId, capacity: 'president' as const }]),
    ...secretarySeatIds.map((seatId) => ({ seatId, capacity: 'secretary' as const })),
  ];
  return due.filter(
    (one) => !signatures.some((done) => done.seatId === one.seatId && done.capacity === one.capacity),
  );
}

/** Where the minutes stand: the public reads them once they are adopted and signed, and not before (L2121-15 CGCT). */
export function minutesState(life: MinutesLife, due: readonly DueSignature[]): MinutesState {
  if (life.adoption === null) return life.versions.length === 0 ? 'draft' : 'settled';
  return due.length > 0 || life.signatures.length === 0 ? 'adopted' : 'published';
}

/** When they were put online: the moment the last signature was recorded; null before. */
export function publishedAt(life: MinutesLife, due: readonly DueSignature[]): Date | null {
  if (minutesState(life, due) !== 'published') return null;
  return life.signatures.reduce<Date | null>(
    (last, one) => (last === null || one.recordedAt > last ? one.recordedAt : last),
    null,
  );
}

/** Why an act on the record of a sitting is refused. */
export type RecordRefusalCode =
  | 'ALREADY_DONE'
  | 'SITTING_NOT_OPENED'
  | 'SITTING_NOT_CLOSED'
  | 'SEATS_MISSING'
  | 'SEAT_UNKNOWN'
  | 'CHAIR_NEVER_CAME'
  | 'CHAIR_RECORDED'
  | 'SECRETARY_NEVER_CAME'
  | 'NAMED_TWICE'
  | 'NAMED_MEANWHILE'
  | 'MINUTES_INCOMPLETE'
  | 'WRITTEN_MEANWHILE'
  | 'SETTLED_MEANWHILE'
  | 'MINUTES_ADOPTED'
  | 'EXCUSES_FINAL'
  | 'MINUTES_NOT_SETTLED'
  | 'VERSION_NOT_LAST'
  | 'NAMED_SINCE_SETTLED'
  | 'ADOPTING_SITTING_UNKNOWN'
  | 'ADOPTING_SITTING_NOT_LATER'
  | 'VOTES_INVALID'
  | 'VOTES_INCOMPLETE'
  | 'NOT_ADOPTED_BY_VOTE'
  | 'MINUTES_NOT_ADOPTED'
  | 'SIGNATURE_NOT_DUE'
  | 'SIGNATURE_DATE_MISSING'
  | 'ALREADY_SIGNED'
  | 'DATE_INVALID'
  | 'DATE_TO_COME'
  | 'SIGNED_BEFORE_ADOPTION'
  | 'SENT_BEFORE_SITTING'
  | 'SENT_BEFORE_DECISION'
  | 'RECEIVED_BEFORE_SENT'
  | 'RECEIPT_PATTERN'
  | 'RECEIPT_REQUIRED'
  | 'RECEPTION_REQUIRED'
  | 'TRANSMITTED_MEANWHILE'
  | 'ALREADY_PUBLISHED'
  | 'AUTHOR_REQUIRED'
  | 'CAPACITY_REQUIRED';

/** One refusal at its field (null: of the whole act); `faults` says which mandatory fields the minutes lack. */
export interface RecordRefused {
  readonly field: string | null;
  readonly code: RecordRefusalCode;
  readonly faults?: readonly MinutesFault[];
}

/** The text behind a refusal, to show beside it; null where it is only about the tool. */
export const recordArticles: Readonly<Record<RecordRefusalCode, string | null>> = {
  ALREADY_DONE: null,
  SITTING_NOT_OPENED: 'L2121-15 CGCT',
  SITTING_NOT_CLOSED: 'L2121-15 CGCT',
  SEATS_MISSING: 'L2121-15 CGCT',
  SEAT_UNKNOWN: null,
  CHAIR_NEVER_CAME: 'L2121-14 CGCT',
  CHAIR_RECORDED: 'L2121-14 CGCT',
  SECRETARY_NEVER_CAME: 'L2121-15 CGCT',
  NAMED_TWICE: null,
  NAMED_MEANWHILE: null,
  MINUTES_INCOMPLETE: 'L2121-15 CGCT',
  WRITTEN_MEANWHILE: null,
  EXCUSES_FINAL: null,
  SETTLED_MEANWHILE: null,
  MINUTES_ADOPTED: 'L2121-15 CGCT',
  MINUTES_NOT_SETTLED: 'L2121-15 CGCT',
  VERSION_NOT_LAST: 'L2121-15 CGCT',
  NAMED_SINCE_SETTLED: 'L2121-15 CGCT',
  ADOPTING_SITTING_UNKNOWN: 'L2121-15 CGCT',
  ADOPTING_SITTING_NOT_LATER: 'L2121-15 CGCT',
  VOTES_INVALID: null,
  VOTES_INCOMPLETE: 'L2121-20 CGCT',
  NOT_ADOPTED_BY_VOTE: 'L2121-20 CGCT',
  MINUTES_NOT_ADOPTED: 'L2121-15 CGCT',
  SIGNATURE_NOT_DUE: 'L2121-15 CGCT',
  SIGNATURE_DATE_MISSING: null,
  ALREADY_SIGNED: 'L2121-15 CGCT',
  DATE_INVALID: null,
  DATE_TO_COME: null,
  SIGNED_BEFORE_ADOPTION: 'L2121-15 CGCT',
  SENT_BEFORE_SITTING: 'L5211-40-2 CGCT',
  SENT_BEFORE_DECISION: 'L2131-2 CGCT',
  RECEIVED_BEFORE_SENT: 'L2131-1 CGCT',
  RECEIPT_PATTERN: null,
  RECEIPT_REQUIRED: null,
  RECEPTION_REQUIRED: null,
  TRANSMITTED_MEANWHILE: null,
  ALREADY_PUBLISHED: 'R2131-1 CGCT',
  AUTHOR_REQUIRED: 'R2131-1 CGCT',
  CAPACITY_REQUIRED: 'R2131-1 CGCT',
};

/** The constraints that two devices may violate at the same second, and what that means to the person. */
export const recordConstraints: Readonly<Record<string, RecordRefused>> = {
  secretary_naming_once: { field: null, code: 'NAMED_MEANWHILE' },
  secretary_named_once: { field: 'seats', code: 'NAMED_TWICE' },
  item_record_once: { field: null, code: 'WRITTEN_MEANWHILE' },
  minutes_version_once: { field: null, code: 'SETTLED_MEANWHILE' },
  minutes_adopted_once: { field: null, code: 'MINUTES_ADOPTED' },
  minutes_adopted_later: { field: 'adopting', code: 'ADOPTING_SITTING_NOT_LATER' },
  minutes_adopted_by_majority: { field: 'for', code: 'NOT_ADOPTED_BY_VOTE' },
  minutes_signed_once: { field: null, code: 'ALREADY_SIGNED' },
  communes_sending_once: { field: null, code: 'ALREADY_DONE' },
  act_transmission_once: { field: null, code: 'TRANSMITTED_MEANWHILE' },
  act_published_once: { field: null, code: 'ALREADY_PUBLISHED' },
};
