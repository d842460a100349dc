import { statesOf } from '../model/amendment-state.rules.ts';
import { itemVoices } from '../model/item-voices.rules.ts';
import { running } from '../model/nomination-round.rules.ts';
import type { Refused } from '../model/refusals.rules.ts';
import {
  currentItem,
  type ItemNow,
  lastVote,
  type Position,
  type SeatNow,
  type SittingNow,
  type VoteNow,
} from '../model/sitting.rules.ts';
import { votedSeatIds } from '../model/vote-count.rules.ts';
import { itemChecks } from '../sittings/checks.rules.ts';
import { type Asking, takeStep } from '../sittings/steps.rules.ts';
import { callableModes } from './callable-modes.rules.ts';

export const positions: readonly Position[] = ['for', 'against', 'abstain', 'none'];

/** The votes that a clerk can enter by name: a show of hands and a roll call. */
export type SpokenMode = 'ordinary' | 'public';

export interface Voter {
  readonly seat: SeatNow;
  /** Who holds this member's proxy; null when they vote in person. */
  readonly holder: SeatNow | null;
}

/** Who has a vote on this item, in the order of the seats. Recused members and the proxies they hold have none. */
export function votersOn(sitting: SittingNow, item: ItemNow): Voter[] {
  const { own, represented } = itemVoices(sitting, item);
  const holders = new Map(represented.map((one) => [one.grantorId, one.holderId]));
  return sitting.seats
    .filter((seat) => own.includes(seat.id) || holders.has(seat.id))
    .map((seat) => ({ seat, holder: sitting.seats.find((one) => one.id === holders.get(seat.id)) ?? null }));
}

/** A position, or in an election the id of a candidacy. */
export type Answer = Position | `candidate-${string}`;

export interface Exceptions {
  readonly bySeat: ReadonlyMap<number, Answer>;
  readonly byGroup: ReadonlyMap<string, Answer>;
  /** Everybody else's vote. It is for, except in an election. */
  readonly others: Answer;
}

/** A member's vote: the one entered for them, else for their group, else their proxy holder's, else that of the others. */
export function positionOf({ seat, holder }: Voter, { bySeat, byGroup, others }: Exceptions): Answer {
  const entered = (one: SeatNow): Answer | undefined => bySeat.get(one.number) ?? byGroup.get(one.groupId);
  return entered(seat) ?? (holder && entered(holder)) ?? others;
}

/** Who is on the open ballot, or will be on the next. */
export function ballotCandidates(item: ItemNow): readonly { readonly id: string; readonly name: string }[] {
  return item.state === 'voting' ? (lastVote(item)?.candidates ?? []) : running(item);
}

/** What a member can answer on this item. */
export function answersOn(item: ItemNow): readonly Answer[] {
  if (!item.nomination) return positions;
  return [...ballotCandidates(item).map(({ id }): Answer => `candidate-${id}`), 'abstain', 'none'];
}

export function candidateNamed(
  item: ItemNow,
  answer: Answer,
): { readonly id: string; readonly name: string } | null {
  return ballotCandidates(item).find(({ id }) => answer === `candidate-${id}`) ?? null;
}

/** What is voted next: a waiting amendment before its item, else the current item, else the next on the agenda. */
export function nextToVote(sitting: SittingNow): ItemNow | null {
  const item = currentItem(sitting);
  if (!item) return sitting.items.find((one) => one.state === 'scheduled') ?? null;
  return item.amendments.find((one) => one.state === 'scheduled') ?? item;
}

/** The modes in which this vote can be entered, the usual one first. A vote that is already called keeps its own. */
export function spokenModes(sitting: SittingNow, item: ItemNow): SpokenMode[] {
  const callable = callableModes(sitting, item);
  const modes: SpokenMode[] = ['ordinary', 'public'];
  return modes.filter((mode) =>
    item.state === 'voting' ? lastVote(item)?.mode === mode : callable[mode].length === 0,
  );
}

export function needsOpening(item: ItemNow): boolean {
  return item.state === 'scheduled' && item.amends === null;
}

/** Why the clerk cannot enter the whole vote on this item now. */
export function entryRefusals(
  sitting: SittingNow,
  item: ItemNow,
  asking: Asking,
  mode: VoteNow['mode'],
): readonly Refused[] {
  // The secretariat of an investment committee proposes the awards, so it never enters a member's vote.
  if (sitting.personalVotes) return [{ code: 'PERSONAL_VOTES_ONLY' }];
  if (asking.chairOnly) return [{ code: 'CHAIR_ONLY' }];
  if (item.nomination && mode === 'ordinary')
    return [{ code: callableModes(sitting, item)[mode][0] ?? 'NOMINATION_BY_PAPER' }];
  if (sitting.state !== 'opened') return [{ code: 'SITTING_NOT_OPEN' }];
  if (asking.chairMissing) return [{ code: 'CHAIR_MISSING' }];
  if (item.state === 'voting') {
    const vote = lastVote(item);
    if (vote?.state !== 'open') return [{ code: 'BALLOT_NOT_OPEN' }];
    if (vote.mode !== mode) return [{ code: 'EVENT_NOT_ALLOWED' }];
    return vote.entered || votedSeatIds(vote).size > 0 ? [{ code: 'VOTE_ALREADY_STARTED' }] : [];
  }
  const [table, checks] = [statesOf(item), itemChecks(sitting, item)];
  const opened = needsOpening(item) ? takeStep(table, item.state, 'open', checks, asking) : null;
  if (opened && !opened.ok) return opened.refusals;
  const called = takeStep(table, opened?.value.to ?? item.state, 'call_vote', checks, asking);
  return called.ok ? [] : called.refusals;
}

/** Those whom the clerk named in a show of hands, by their answer. */
export function namedPositions({
  entered,
}: Pick<VoteNow, 'entered'>): { position: Position; seatIds: string[] }[] {
  const named = Object.entries(entered?.named ?? {});
  return positions
    .map((position) => ({ position, seatIds: named.filter((one) => one[1] === position).map(([id]) => id) }))
    .filter((one) => one.seatIds.length > 0);
}
