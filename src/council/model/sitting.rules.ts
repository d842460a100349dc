import type { Said } from '#kit/base/i18n.ts';
import type { PlainDate } from '#kit/dates/calendar.ts';
import type { BallotMode, SecrecyReading } from '../law/ballot-mode.rules.ts';
import type { BallotState } from '../law/ballot-state.rules.ts';
import type { Exemption } from '../law/dated-law.rules.ts';
import type { ItemKind } from '../law/item-kind.rules.ts';
import type { NominationReason } from '../law/nomination.rules.ts';
import type { Choice, OutcomeName, OutcomeReason } from '../law/outcome.rules.ts';
import type { NoticeType, OpenTo, ProfileName, ProfileRules } from '../law/profile.rules.ts';
import type { ItemState } from './item-state.rules.ts';
import type { SittingState } from './sitting-state.rules.ts';

// What the debate adds to a sitting at one version. Moments are Dates, times of speech are seconds.

/** What makes an item an amendment of another one. */
export interface AmendsNow {
  readonly parentId: string;
  readonly parentRank: number;
  /** Its rank under the text it amends: « amendement 2 ». */
  readonly number: number;
  /** A seat or a group: one of the two. */
  readonly authorSeatNumber: number | null;
  readonly authorGroupId: string | null;
  readonly text: string;
  readonly receivedAt: Date;
}

/** The time that the chair gave a group on an item; null: no limit. */
export interface GroupTimeGiven {
  readonly groupId: string;
  readonly quotaS: number | null;
  /** How many times this group was given a time here: the next one's number is one more. */
  readonly number: number;
}

/** A request for a closed session, and what the council decided. */
export interface ClosedSessionNow {
  readonly id: string;
  readonly number: number;
  readonly requestedBy: 'president' | 'members';
  /** The seats that asked; empty when the president did. */
  readonly requesterSeats: readonly number[];
  readonly present: number;
  readonly represented: number;
  readonly for: number;
  readonly against: number;
  readonly abstain: number;
  readonly required: number;
  readonly result: 'granted' | 'refused';
  readonly at: Date;
  /** Null while it lasts, and when it was refused. */
  readonly endedAt: Date | null;
}

/**
 * The closed session under way, if any (L2121-18, L5211-11 CGCT): granted and not ended. The end of the sitting ends it.
 */
export function closedSessionNow(sitting: {
  readonly state: string;
  readonly closedSessions: readonly ClosedSessionNow[];
}): ClosedSessionNow | null {
  if (sitting.state === 'closed') return null;
  return sitting.closedSessions.findLast((one) => one.result === 'granted' && one.endedAt === null) ?? null;
}

// A nomination at one version of the sitting (L2121-21 al. 4 to 6 CGCT).

export interface CandidacyNow {
  readonly id: string;
  readonly rank: number;
  readonly name: string;
  /** The seat of a candidate who is a member; null for another person. */
  readonly seatId: string | null;
  /** Null while not known: asked for at a tie of the third round, and shown to the secretariat alone. */
  readonly born: PlainDate | null;
  readonly births: number;
  readonly state: 'standing' | 'withdrawn';
  /** How many times it was withdrawn or stood again: the next record's number is one more. */
  readonly steps: number;
}

/** What the council decided about secrecy, in numbers; those for are all the other voices. */
export interface SecrecyDecided {
  readonly number: number;
  readonly voices: number;
  readonly against: number;
  readonly abstain: number;
  readonly reading: SecrecyReading;
  readonly outcome: 'set_aside' | 'kept';
  readonly at: Date;
}

export interface NominationNow {
  /** The post to fill, as it was typed; null when nobody has said it. */
  readonly post: string | null;
  /** How many such posts the item fills. */
  readonly posts: number;
  /** How many times the post was said. */
  readonly declarations: number;
  /** In the order they were noted, those withdrawn included. */
  readonly candidacies: readonly CandidacyNow[];
  /** The last decision about secrecy; null: none was taken, the ballot is secret. */
  readonly secrecy: SecrecyDecided | null;
}

/** What a round proclaims: somebody, or nobody. */
export type NominationOutcome = 'appointed' | 'not_appointed';

/** A candidate on the ballot of one round. */
export interface BallotCandidate {
  readonly id: string;
  readonly name: string;
  /** Null until the close. */
  readonly votes: number | null;
}

/** Who stands now. */
export function standing(nomination: Pick<NominationNow, 'candidacies'> | null): readonly CandidacyNow[] {
  return (nomination?.candidacies ?? []).filter((one) => one.state === 'standing');
}

// Who may speak for whom in a sitting, at one version.

export type ProxyLeave = 'none' | 'certified' | 'maternity';

export interface ProxyNow {
  readonly id: string;
  readonly grantorSeatId: string;
  readonly holderSeatId: string;
  /** Civil day of the writing. */
  readonly writtenOn: string;
  /** Rank of this sitting in the run that the same writing covers, 1 for the first (L2121-20 CGCT). */
  readonly consecutive: number;
  /** What lifts the limit of three sittings: certified illness, or maternity leave. */
  readonly illness: ProxyLeave;
  readonly origin: 'secretariat' | 'member';
  readonly givenAt: Date;
  /** Lapsed: its grantor arrived. */
  readonly state: 'in_force' | 'revoked' | 'lapsed';
  readonly endedAt: Date | null;
}

export interface RecusalNow {
  readonly seatId: string;
  readonly kind: 'personal_interest' | 'designated_by_law';
  /** Declared for the award of a public contract, under L1111-6 II CGCT as loi 2025-1249 rewrote it. */
  readonly procurement?: boolean;
  readonly declaredAt: Date;
  /** Established by somebody else: the member cannot take it back. */
  readonly known?: boolean;
  /** How many declarations this seat has made on this item: the next one's number is one more. */
  readonly number: number;
}

export interface RequestNow {
  readonly seatId: string;
  readonly wanted: 'public' | 'secret';
  readonly at: Date;
  readonly number: number;
}

/** A member's answer in a vote; `none` takes no part. */
export type Position = Choice | 'none';

/** What the clerk counted in an ordinary vote; those for are derived. */
export interface OrdinaryCount {
  readonly rank: number;
  readonly against: number;
  readonly abstain: number;
  /** Members who said that they take no part, beside those kept out by an interest. */
  readonly notTakingPart: number;
  /** Null: the chair took no part, or it was not noted. */
  readonly chairChoice: Choice | null;
  /** By seat id, those who did not vote for. Absent when the clerk entered numbers only. */
  readonly named?: Readonly<Record<string, Position>>;
  readonly at: Date;
}

// The votes of an item at one version of its sitting.

export interface BallotNow {
  readonly seatId: string;
  readonly choice: Choice | 'candidate';
  /** Whom the ballot names, in a nomination; null for any other choice. */
  readonly candidacyId: string | null;
  readonly attempt: number;
  readonly castAt: Date;
  /** The seat that gave this voice through a proxy; null when the member did. */
  readonly castBySeatId: string | null;
  /** Simulated: given by the program for a fictitious seat of a rehearsal. Clerk: said aloud in a roll call. */
  readonly origin: 'member' | 'simulated' | 'clerk';
}

/** The voices as they are proclaimed: all of them add up to the members present and represented. */
export interface Counted {
  readonly for: number;
  readonly against: number;
  /** Those deemed abstaining included. */
  readonly abstain: number;
  /** Of the abstentions: members who left after the item opened (CE Ass., 11 December 1987, n° 77054). */
  readonly deemedAbstaining: number;
  /** Secret ballots only: neither votes cast nor abstentions. */
  readonly blank: number;
  readonly null: number;
  /** Present or represented without a ballot, or kept out by an interest: neither abstentions nor votes cast. */
  readonly notTakingPart: number;
}

/** The count frozen at the close: what the president is shown, then proclaims. */
export interface VoteCount {
  readonly at: Date;
  readonly present: number;
  /** Members absent whose voice was given, or could be, through a proxy. */
  readonly represented: number;
  readonly representedSeats: readonly { readonly grantor: string; readonly holder: string }[];
  /** Seats in the room or represented that an interest keeps out (L2131-11, L1111-6, L2121-14 CGCT). */
  readonly recusedSeatIds: readonly string[];
  readonly counted: Counted;
  /** Seats that left after the opening without a ballot: deemed abstaining. */
  readonly leftSeatIds: readonly string[];
  /** Seats in the room at the close without a ballot: not taking part. */
  readonly silentSeatIds: readonly string[];
  readonly chairChoice: Choice | null;
}

export interface ProclamationNow {
  readonly at: Date;
  readonly inOffice: number;
  readonly present: number;
  readonly represented: number;
  readonly counted: Counted;
  readonly outcome: OutcomeName | NominationOutcome;
  readonly reason: OutcomeReason | NominationReason | 'failed_recount';
  readonly prose: Said;
}

export interface VoteNow {
  readonly id: string;
  readonly number: number;
  readonly mode: BallotMode;
  readonly state: BallotState;
  readonly openedAt: Date;
  readonly closedAt: Date | null;
  /** The last attempt of each seat: the one that counts. Empty unless the ballot is public. */
  readonly ballots: readonly BallotNow[];
  /** Secret ballots only: the seats whose voice is in the box; what was voted is nowhere beside them. */
  readonly secretVoters: readonly { readonly seatId: string; readonly castBySeatId: string | null }[];
  /** Nominations only: who is on the ballot, with their votes once it is closed. Empty for any other vote. */
  readonly candidates: readonly BallotCandidate[];
  /** Ordinary votes only: what the clerk entered last. */
  readonly entered: OrdinaryCount | null;
  /** Null until the close. */
  readonly count: VoteCount | null;
  readonly proclamation: ProclamationNow | null;
  /** Where the deliberation that the proclamation made is read; null before. */
  readonly deliberationSlug: string | null;
}

// The shape of a sitting at one version: what every screen of the hall renders, each in its own way.

export interface SeatNow {
  readonly id: string;
  readonly number: number;
  readonly personId: string;
  /** Only after `withNames`. */
  readonly name?: string | undefined;
  readonly groupId: string;
  /** The substitute named for this seat on the day of the sitting (L5211-6 CGCT); null when there is none. */
  readonly substitute: {
    readonly id: string;
    readonly personId: string;
    readonly name?: string | undefined;
  } | null;
  readonly presence: 'present' | 'absent';
  /** Who arrived last in it: the presence is theirs. */
  readonly sits: 'titular' | 'substitute';
  /** When the last arrival or departure was noted; null when the member never came: that is not having left. */
  readonly since: Date | null;
  /** How many presence events this seat has: the next one's number. */
  readonly presenceEvents: number;
}

export interface GroupNow {
  readonly id: string;
  readonly rank: number;
  readonly name: string;
}

/** How the sitting was convened (L2121-10, L2121-12 CGCT), and where the ruling on its urgency stands. */
export interface ConvocationNow {
  readonly notice: NoticeType;
  readonly sentAt: Date;
  readonly urgency: 'none' | 'to_rule' | 'accepted' | 'postponed_in_part' | 'postponed';
  /** Before the opening: how many members lack the convocation. */
  readonly unconvened?: number;
}

/** Where the public follows a sitting from afar, and sees it again: an https address, null where none was given. */
export interface BroadcastNow {
  readonly live: string | null;
  readonly recording: string | null;
}

export interface QuorumFound {
  readonly at: Date;
  readonly inOffice: number;
  readonly notCounted: number;
  readonly present: number;
  readonly required: number;
  readonly reached: 'reached' | 'not_reached';
  /** The seats that were present. */
  readonly seatIds: readonly string[];
}

export interface InterventionNow {
  readonly id: string;
  readonly rank: number;
  readonly kind: 'presentation' | 'group' | 'point_of_order';
  readonly groupId: string | null;
  /** Null: somebody planned without a seat. */
  readonly seatId: string | null;
  readonly speaker: string;
  readonly quotaS: number | null;
  readonly events: readonly {
    readonly kind: 'started' | 'paused' | 'resumed' | 'ended' | 'withdrawn';
    readonly at: Date;
    readonly number: number;
    /** The point of order that paused or resumed this speech; null when the desk did. */
    readonly becauseOf: string | null;
  }[];
}

export interface ItemNow {
  readonly id: string;
  readonly rank: number;
  readonly title: Said;
  readonly object: string;
  readonly subject: string | null;
  readonly rapporteur: string | null;
  readonly kind: ItemKind;
  /** What an election or an appointment fills, and who stands; null for an item of any other kind. */
  readonly nomination: NominationNow | null;
  /** The president's seat: whoever chairs unless the council elected, or the absence asked for, somebody else. */
  readonly presidentSeatId: string | null;
  /** Who chairs this item (L2121-14 CGCT): the chair is a property of the item, not of the sitting. */
  readonly chairSeatId: string | null;
  readonly chairChanges: number;
  /** Why this chair was chosen, when the clerk gave a reason. */
  readonly chairReason?: string | null;
  /** Declared interests in force on this item. */
  readonly recusals: readonly RecusalNow[];
  /** Seats that declared a link with the body concerned, and take part (L1111-6 I and III CGCT). */
  readonly exemptions?: readonly { readonly seatId: string; readonly kind: Exemption }[];
  /** The day the draft budget was sent, when that was before the convocation. */
  readonly budgetSentOn?: PlainDate | null;
  /** Requests for a particular ballot in force on this item. */
  readonly requests: readonly RequestNow[];
  readonly matterCode: string | null;
  readonly matterName: string | null;
  /** The item of an earlier sitting, left without quorum, that a second convocation took up; null when it is new. */
  readonly carriedFrom: string | null;
  readonly state: ItemState;
  /** When it was last put under discussion; null when it never was. */
  readonly openedAt: Date | null;
  /** When its state last changed; null when it never did. */
  readonly changedAt: Date | null;
  readonly quorum: readonly QuorumFound[];
  /** In the order of the list. */
  readonly interventions: readonly InterventionNow[];
  readonly votes: readonly VoteNow[];
  /** The deliberation made without a vote: the council took note, or a single candidacy took effect; null otherwise. */
  readonly withoutVote: { readonly slug: string; readonly wording: Said } | null;
  /** Null for an item of the agenda; an amendment is an item attached to the one it amends. */
  readonly amends: AmendsNow | null;
  readonly amendments: readonly ItemNow[];
  /** Empty when the chair gave the groups no time. */
  readonly groupTimes: readonly GroupTimeGiven[];
}

// A correction of the record, which keeps the original.

/** A text, or a member by their seat. */
export type CorrectionValue = string | Said | { readonly seat: number };

/** One value before and after, as it is shown. */
export interface CorrectionLine {
  /** Of the item; null for the whole sitting. */
  readonly rank: number | null;
  readonly label: CorrectionValue;
  /** The member whom it is about. */
  readonly seat?: number;
  readonly before: CorrectionValue;
  readonly after: CorrectionValue;
  /** Documents name a long text and do not repeat it. */
  readonly isLong?: boolean;
  /** It is the deliberation's number. */
  readonly isNumber?: boolean;
}

export type CorrectedVote = Omit<
  VoteNow,
  'number' | 'mode' | 'state' | 'openedAt' | 'closedAt' | 'deliberationSlug'
>;

export interface CorrectedAttendance {
  readonly seatId: string;
  /** How many of the seat's recorded arrivals and departures `steps` replace. */
  readonly replaces: number;
  readonly steps: readonly {
    readonly kind: 'arrived' | 'left';
    readonly at: Date;
    readonly substituteId?: string | null;
  }[];
  readonly replacedProxies: readonly string[];
  readonly proxies: readonly ProxyNow[];
}

/** Stored as JSON in a sealed column: its keys cannot be renamed. */
export interface CorrectionBody {
  /** The items whose deliberation or extract it changes. */
  readonly ranks: readonly number[];
  /** The slugs of those deliberations that were published already. */
  readonly published?: readonly string[];
  readonly lines: readonly CorrectionLine[];
  readonly votes?: readonly CorrectedVote[];
  readonly attendance?: CorrectedAttendance;
  readonly quorums?: readonly {
    readonly itemId: string;
    readonly index: number;
    readonly found: QuorumFound;
  }[];
  /** Of the deliberations made without a vote. */
  readonly headcounts?: readonly {
    readonly itemId: string;
    readonly present: number;
    readonly represented: number;
  }[];
  readonly heading?: {
    readonly itemId: string;
    readonly title: Said;
    readonly object: string;
    readonly wording: Said | null;
  };
}

export interface Correction extends CorrectionBody {
  readonly sittingId: string;
  readonly number: number;
  readonly kind: 'count' | 'attendance' | 'text';
  readonly reason: string;
  readonly at: Date;
}

export interface SittingNow {
  readonly id: string;
  readonly slug: string;
  readonly title: Said;
  readonly standing: 'rehearsal' | 'real';
  readonly venue: 'hall' | 'video';
  readonly state: SittingState;
  readonly version: number;
  readonly plannedAt: Date | null;
  /** Null for a rehearsal: nobody was convened. */
  readonly convocation: ConvocationNow | null;
  readonly profile: ProfileName;
  /** What the assembly's profile, and its statutes for an association, make the rules apply. */
  readonly rules: ProfileRules;
  /** Members vote themselves, by public ballot only: no proxy, show of hands or secret ballot. */
  readonly personalVotes?: boolean;
  readonly assembly: {
    readonly id: string;
    readonly slug: string;
    readonly name: string;
    readonly organisationId: string;
    readonly siret: string | null;
    readonly seats: number;
    readonly openTo: OpenTo;
  };
  /** Of the example, with numbered people, or of a real assembly. */
  readonly members: 'fictitious' | 'real';
  readonly groups: readonly GroupNow[];
  readonly seats: readonly SeatNow[];
  /** Every proxy of this sitting, those ended included, in the order they were given. */
  readonly proxies: readonly ProxyNow[];
  /** The agenda; amendments are under the item they amend. */
  readonly items: readonly ItemNow[];
  readonly closedSessions: readonly ClosedSessionNow[];
  readonly broadcast: BroadcastNow;
  /** Those already laid over this sitting; absent when there is none, and where the record is read as it was made. */
  readonly corrections?: readonly Correction[];
  /** Null unless it was cancelled before it opened. */
  readonly cancellation: { readonly reason: string; readonly at: Date } | null;
  readonly transitions: readonly { readonly event: string; readonly to: string; readonly at: Date }[];
}

/** Members physically present: what the quorum counts (L2121-17 CGCT). */
export function presentSeats(sitting: Pick<SittingNow, 'seats'>): readonly SeatNow[] {
  return sitting.seats.filter((seat) => seat.presence === 'present');
}

/** The item being discussed or voted, if any: at most one at a time; an amendment being voted comes before its text. */
export function currentItem(sitting: Pick<SittingNow, 'items'>): ItemNow | null {
  const item = sitting.items.find((one) => one.state === 'under_discussion' || one.state === 'voting');
  return item?.amendments.find((one) => one.state === 'voting') ?? item ?? null;
}

/** The item or the amendment that bears this rank. */
export function itemAt(sitting: Pick<SittingNow, 'items'>, rank: number): ItemNow | undefined {
  return sitting.items.flatMap((item) => [item, ...item.amendments]).find((one) => one.rank === rank);
}

export function lastVote(item: Pick<ItemNow, 'votes'>): VoteNow | null {
  return item.votes.at(-1) ?? null;
}

/** Where the deliberation that this item made is read, voted or not; null when it made none. */
export function deliberationSlugOf(item: Pick<ItemNow, 'votes' | 'withoutVote'>): string | null {
  const voted = item.votes.findLast((vote) => vote.deliberationSlug !== null);
  return voted?.deliberationSlug ?? item.withoutVote?.slug ?? null;
}

/** The seat that this person holds, or is the substitute of, if any: the voice goes with the seat. */
export function seatOf(sitting: Pick<SittingNow, 'seats'>, personId: string | null): SeatNow | null {
  if (personId === null) return null;
  return (
    sitting.seats.find((seat) => seat.personId === personId) ??
    sitting.seats.find((seat) => seat.substitute?.personId === personId) ??
    null
  );
}

/** What a decision taken here is worth: with fictitious members, never more than a rehearsal. */
export function standingOfActs(sitting: Pick<SittingNow, 'standing' | 'members'>): SittingNow['standing'] {
  return sitting.members === 'fictitious' ? 'rehearsal' : sitting.standing;
}

/** Every item with what amends it right after: votes of both are told, counted and published alike. */
export function withAmendments(items: readonly ItemNow[]): readonly ItemNow[] {
  return items.flatMap((item) => [item, ...item.amendments]);
}
