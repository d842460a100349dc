import type { Said } from '#kit/base/i18n.ts';
import type { BlockLine } from '../deliberations/figures.rules.ts';
import type { BallotMode } from '../law/ballot-mode.rules.ts';
import type { Recusal } from '../law/headcount.rules.ts';
import type { ItemKind } from '../law/item-kind.rules.ts';
import type { Choice, OutcomeName } from '../law/outcome.rules.ts';
import type { Declaration } from '../model/declarations.rules.ts';
import type { Deliberation } from '../model/deliberation.rules.ts';
import type { RoundCounts } from '../model/election.rules.ts';
import type { ItemState } from '../model/item-state.rules.ts';
import type { Member } from '../model/member-list.rules.ts';
import type { SavedText } from '../model/resolution-text.rules.ts';
import type { Correction, NominationOutcome, SittingNow } from '../model/sitting.rules.ts';
import type { PresenceStep } from '../sittings/history.rules.ts';

// The minutes of a sitting as data: the twelve fields that L2121-15 CGCT wants. Null is what nobody recorded.

/** Names a seat: its member, or the substitute; with a moment, whoever had arrived last in it then. */
export type Named = (seatId: string, who?: Date | 'titular' | 'substitute') => Member;

export interface Movement {
  readonly member: Member;
  readonly kind: 'arrived' | 'left';
  readonly at: Date;
}

export interface MinutesProxy {
  readonly grantor: Member;
  readonly holder: Member;
  /** Civil day of the writing. */
  readonly writtenOn: string;
  readonly givenAt: Date;
  readonly state: 'in_force' | 'revoked' | 'lapsed';
  readonly endedAt: Date | null;
}

export interface MinutesQuorum {
  readonly on: 'opening' | 'resumption' | 'item';
  readonly at: Date;
  readonly inOffice: number;
  /** Members designated by law in the body concerned, removed from those in office (L1111-6 II CGCT). */
  readonly notCounted: number;
  readonly present: number;
  readonly required: number;
  readonly reached: 'reached' | 'not_reached';
  /** The article by which this item needed none; null where the quorum was asked for. */
  readonly exempt: string | null;
}

export interface MinutesRequest {
  readonly wanted: 'public' | 'secret';
  readonly members: readonly Member[];
  /** Members present when the vote opened: what the quarter or the third is counted on (L2121-21 CGCT). */
  readonly present: number;
  readonly required: number;
  readonly granted: 'granted' | 'not_granted';
}

/** A member who has a vote. `by` holds their proxy; null: in person. */
export interface Voter {
  readonly member: Member;
  readonly by: Member | null;
}

export interface MinutesVoice extends Voter {
  readonly choice: Choice | 'candidate';
  /** Whom a nomination’s ballot names; null for any other choice. */
  readonly candidate: string | null;
}

/** Null where a line does not apply or is not known. */
export type Figures = Readonly<Record<BlockLine, number | null>>;

/** The figures of one moment of a sitting, and the members behind each of them. */
export interface Count {
  /** Null where nothing was voted. */
  readonly mode: BallotMode | null;
  readonly figures: Figures;
  readonly present: readonly Member[];
  /** Void proxies are apart. */
  readonly represented: readonly Voter[];
  readonly excused: readonly Member[];
  readonly absent: readonly Member[];
  /** Came to the sitting and left before this item, without a proxy. */
  readonly departed: readonly Member[];
  /** In the room, and kept out by an interest. */
  readonly withdrawn: readonly Member[];
  /** Given to or by a member whom an interest keeps out. */
  readonly voidProxies: readonly Voter[];
  /** Empty in a secret ballot, and where a show of hands was entered as numbers. */
  readonly against: readonly Voter[];
  readonly abstaining: readonly Voter[];
  /** Left after the item opened without voting: counted as present and abstaining. */
  readonly left: readonly Member[];
  /** Could vote and did not. */
  readonly notVoting: readonly Voter[];
  /** Public ballots only: each voter and the sense. */
  readonly voices: readonly MinutesVoice[] | null;
}

export interface MinutesVote {
  readonly mode: BallotMode;
  /** proclaimed counts; annulled is told and not counted. */
  readonly state: 'proclaimed' | 'annulled';
  readonly at: Date;
  /** Null for an annulled ballot, as is `count`. */
  readonly result: { readonly outcome: OutcomeName | NominationOutcome; readonly wording: Said } | null;
  readonly count: Count | null;
  /** Null unless it is an election. */
  readonly round: RoundCounts | null;
}

export interface MinutesItem {
  readonly rank: number;
  readonly kind: ItemKind;
  /** What its deliberation says; null when it made none. */
  readonly decision: Pick<Deliberation, 'outcome' | 'wording' | 'mode'> | null;
  readonly title: Said;
  readonly object: string;
  readonly state: ItemState;
  /** Who chaired it in the president's place; null when the president did. */
  readonly chair: Member | null;
  readonly rapporteur: string | null;
  /** The number of its deliberation in the register; null before one is given. */
  readonly number: string | null;
  /** The report on which it was decided, as the secretary names it. */
  readonly report: string | null;
  /** When it was put under discussion; null when it never was. */
  readonly openedAt: Date | null;
  /** Null until it is decided or set aside. */
  readonly endedAt: Date | null;
  readonly quorum: readonly MinutesQuorum[];
  readonly text: SavedText | null;
  /** The explanatory note sent with the convocation, in Markdown. */
  readonly note: string | null;
  /** The file names of its attachments. */
  readonly annexes: readonly string[];
  readonly amendments: readonly MinutesAmendment[];
  /** Of the decision, voted or not; null when there was none. */
  readonly count: Count | null;
  readonly speeches: readonly MinutesSpeech[];
  /** Discussed wholly or partly in closed session, whose speeches are left out. */
  readonly closedSession: boolean;
  readonly summary: string | null;
  readonly recusals: readonly { readonly member: Member; readonly kind: Recusal | Declaration }[];
  /** Empty: nobody asked. */
  readonly requests: readonly MinutesRequest[] | null;
  readonly votes: readonly MinutesVote[];
}

export interface MinutesAmendment extends Pick<MinutesItem, 'state' | 'votes'> {
  readonly number: number;
  /** A member, or the name of a group. */
  readonly author: Member | string;
  readonly text: string;
}

export interface MinutesSpeech {
  readonly at: Date;
  readonly speaker: string;
  /** Without its pauses. */
  readonly seconds: number;
  readonly group: string | null;
  readonly kind: 'presentation' | 'group' | 'point_of_order';
}

export interface Minutes {
  readonly standing: 'rehearsal' | 'real';
  readonly assembly: string;
  readonly title: Said;
  readonly venue: 'hall' | 'video';
  readonly place: string | null;
  readonly convenedAt: Date | null;
  readonly plannedAt: Date | null;
  readonly openedAt: Date | null;
  /** A sitting that never found its quorum was closed without having opened. */
  readonly lackOfQuorumAt: Date | null;
  readonly suspensions: readonly { readonly from: Date; readonly to: Date | null }[];
  readonly closedAt: Date | null;
  readonly president: Member | null;
  /** Who was there at the opening; null before it. */
  readonly opening: Count | null;
  /** Between the opening and the close. */
  readonly movements: readonly Movement[];
  /** Empty: nobody gave a proxy. */
  readonly represented: readonly MinutesProxy[] | null;
  readonly secretaries: readonly Member[] | null;
  readonly quorum: readonly MinutesQuorum[] | null;
  readonly items: readonly MinutesItem[];
  /** Absent when there is none. `members` names their seats. */
  readonly corrected?: { readonly corrections: readonly Correction[]; readonly members: readonly Member[] };
}

/** The vote whose result stands, if any. */
export function standingVote(item: Pick<MinutesItem, 'votes'>): MinutesVote | null {
  return item.votes.findLast((vote) => vote.state === 'proclaimed') ?? null;
}

export function adoptedAmendments({ amendments }: MinutesItem): MinutesAmendment[] {
  return amendments.filter((one) => standingVote(one)?.result?.outcome === 'adopted');
}

/** Whether an amendment was adopted after the text was last saved. */
export function isTextOutdated(item: MinutesItem): boolean {
  const { text } = item;
  return text !== null && adoptedAmendments(item).some((one) => text.at < (standingVote(one)?.at ?? text.at));
}

/** What the secretary wrote of an item, and how many times. */
export interface ItemWritten {
  readonly version: number;
  readonly report: string;
  readonly summary: string;
  readonly editedBy: string;
  readonly editedAt: Date;
}

/** A sitting with everything its tables keep beside `SittingNow`: what minutes are made of. */
export interface SittingRecord {
  /** With the seats held on the day it opened, not today's. */
  readonly sitting: SittingNow;
  /** Every arrival and departure in the order it was noted. */
  readonly presences: readonly PresenceStep[];
  /** Seats named secretaries, by the last naming; null when nobody was. */
  readonly secretarySeatIds: readonly string[] | null;
  /** When they were; null when nobody was. */
  readonly secretariesNamedAt: Date | null;
  /** How many times secretaries were named: the next naming's number is one more. */
  readonly namings: number;
  /** What the secretary wrote, by id of item. */
  readonly written: ReadonlyMap<string, ItemWritten>;
  /** The explanatory note sent with the convocation, in a sentence, by id of item (L2121-12 CGCT). */
  readonly notes: ReadonlyMap<string, string>;
  /** Names by id of person: a rehearsal has none, its seats are fictitious. */
  readonly names: ReadonlyMap<string, string | null>;
  /** Number in the register, by address of the deliberation. */
  readonly numbers: ReadonlyMap<string, string>;
}

/** The record with what minutes and extracts print besides. */
export interface FullRecord extends SittingRecord {
  readonly place: string | null;
  /** By id of item. */
  readonly texts: ReadonlyMap<string, SavedText>;
  /** The explanatory notes in Markdown, by id of item. */
  readonly noteTexts: ReadonlyMap<string, string>;
  /** By id of person. */
  readonly communes: ReadonlyMap<string, string>;
  /** Ids of seats. */
  readonly excused: ReadonlySet<string>;
  readonly areExcusesFinal: boolean;
  /** The file names of the attachments, by id of item. */
  readonly annexes: ReadonlyMap<string, readonly string[]>;
}
