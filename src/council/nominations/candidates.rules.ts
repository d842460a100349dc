import { isPlainDate, type PlainDate } from '#kit/dates/calendar.ts';
import type { Refused } from '../model/refusals.rules.ts';
import type { BallotNow, CandidacyNow, ItemNow, SittingNow, VoteCount } from '../model/sitting.rules.ts';
import { type SeatSense, seatVotes } from '../model/vote-count.rules.ts';

// What a file says of a round without any date of birth: whom each seat named, and how a tie was settled.

/** By number of seat: the rank of the candidate it named, or what it did else. */
export type CandidateRoll = Readonly<Record<string, number | SeatSense>>;

export function candidateRoll(
  sitting: Pick<SittingNow, 'seats'>,
  vote: { readonly ballots: readonly BallotNow[] },
  count: VoteCount,
  rankOf: (candidacyId: string | null) => number | null,
): CandidateRoll {
  const named = new Map(vote.ballots.map((one) => [one.seatId, rankOf(one.candidacyId)]));
  return Object.fromEntries(
    seatVotes(sitting, vote, count).map(({ id, number, sense }) => [String(number), named.get(id) ?? sense]),
  );
}

/** Those in front with as many votes as each other, from the third round on; nobody when one is alone in front. */
export function tiedInFront(
  round: number,
  candidates: readonly { readonly candidate: number; readonly votes: number }[],
): readonly number[] {
  const most = Math.max(0, ...candidates.map((one) => one.votes));
  const front = candidates.filter((one) => one.votes === most).map((one) => one.candidate);
  return round < 3 || most === 0 || front.length < 2 ? [] : front;
}

/** The tie that a proclaimed round settled by age (L2121-21 CGCT): « eldest » is null where they are of the same age. */
export function tieOf(
  round: number,
  candidates: readonly { readonly candidate: number; readonly votes: number }[],
  elected: number | null,
): { readonly between: readonly number[]; readonly eldest: number | null } | null {
  const between = tiedInFront(round, candidates);
  return between.length === 0 ? null : { between, eldest: elected };
}

/** A date of birth as it was typed: left blank, no date at all, or a day. */
export type BirthTyped =
  { readonly kind: 'unknown' | 'invalid' } | { readonly kind: 'known'; readonly day: PlainDate };

export function birthTyped(text: string): BirthTyped {
  if (text === '') return { kind: 'unknown' };
  return isPlainDate(text) ? { kind: 'known', day: text } : { kind: 'invalid' };
}

export function* birthRefusals(born: BirthTyped, today: PlainDate): Generator<Refused> {
  if (born.kind === 'invalid') yield { code: 'BIRTH_DATE_INVALID' };
  if (born.kind === 'known' && born.day > today) yield { code: 'BIRTH_DATE_FUTURE' };
}

/** Candidacies come and go before the vote and between two rounds, never while a ballot is out (L2121-21 CGCT). */
export function candidaciesOpen(item: Pick<ItemNow, 'state'>): boolean {
  return item.state === 'scheduled' || item.state === 'under_discussion';
}

/** The candidacy of that id in the sitting, with its item. */
export function candidacyOf(
  sitting: Pick<SittingNow, 'items'>,
  id: string,
): { readonly item: ItemNow; readonly candidacy: CandidacyNow } | null {
  for (const item of sitting.items) {
    const candidacy = item.nomination?.candidacies.find((one) => one.id === id);
    if (candidacy) return { item, candidacy };
  }
  return null;
}
