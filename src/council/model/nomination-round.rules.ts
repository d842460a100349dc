import type { Said } from '#kit/base/i18n.ts';
import type { PlainDate } from '#kit/dates/calendar.ts';
import { requiresBallot } from '../law/item-kind.rules.ts';
import type { NominationAnswer } from '../law/nomination.rules.ts';
import { nominationOf } from '../law/nomination.rules.ts';
import {
  type CandidacyNow,
  type ItemNow,
  type NominationNow,
  standing,
  type VoteNow,
} from './sitting.rules.ts';

export interface RoundCandidate {
  readonly id: string;
  readonly votes: number;
  readonly born: PlainDate | null;
}

/** As `nominationOf` answers, by id; or a tie that only dates of birth not known yet can settle. */
export type RoundAnswer =
  | NominationAnswer
  | {
      readonly elected: null;
      readonly reason: 'birth_unknown';
      readonly majority: number;
      /** The candidates in front whose date of birth is asked for. */
      readonly ask: readonly string[];
    };

/**
 * Decides a round of a nomination (L2121-21 CGCT) as it is known: a tie at the third round goes to the eldest, and waits
 * for the dates of birth it needs rather than guess. A round after the third keeps the rule of the third: no text
 * foresees one.
 */
export function roundAnswer(round: number, candidates: readonly RoundCandidate[]): RoundAnswer {
  const most = Math.max(...candidates.map((one) => one.votes));
  const front = candidates.filter((one) => one.votes === most);
  const ask = front.filter((one) => one.born === null).map((one) => one.id);
  const answer = nominationOf({
    round: round >= 3 ? 3 : round === 2 ? 2 : 1,
    // Only dates in front are compared: elsewhere an unknown one changes nothing.
    candidates: candidates.map((one) => ({ name: one.id, votes: one.votes, born: one.born ?? '' })),
  });
  if (round >= 3 && answer.majority !== null && front.length > 1 && ask.length > 0)
    return { elected: null, reason: 'birth_unknown', majority: answer.majority, ask };
  return answer;
}

/** The round that the next ballot of an item is: one more than the rounds proclaimed since a post was last filled. */
export function nextRound({ votes }: Pick<ItemNow, 'votes'>): number {
  const since = votes.slice(votes.findLastIndex(fillsPost) + 1);
  return since.filter((vote) => vote.state === 'proclaimed').length + 1;
}

export function fillsPost(vote: Pick<VoteNow, 'proclamation'>): boolean {
  return vote.proclamation?.outcome === 'appointed';
}

/** Posts are filled one after the other: the one that this ballot is for, or the next ballot. From 1. */
export function postNumberOf({ votes }: Pick<ItemNow, 'votes'>, vote?: Pick<VoteNow, 'number'>): number {
  return votes.filter((one) => fillsPost(one) && (!vote || one.number < vote.number)).length + 1;
}

/** « Vice-président (poste 2 sur 3) ». Null for a single post that has no name. */
export function postName(
  { post, posts }: Pick<NominationNow, 'post' | 'posts'>,
  number: number,
): Said | null {
  if (posts === 1) return post === null ? null : { fr: post, en: post };
  if (post === null) return { fr: `Poste ${number} sur ${posts}`, en: `Post ${number} of ${posts}` };
  return { fr: `${post} (poste ${number} sur ${posts})`, en: `${post} (post ${number} of ${posts})` };
}

/** The candidacies elected by the rounds proclaimed so far, in the order of the posts. */
export function electedIds(item: Pick<ItemNow, 'votes' | 'nomination'>): string[] {
  return item.votes.filter(fillsPost).flatMap((vote) => answerOf(item, vote)?.elected ?? []);
}

/** Who stands for the next post: neither withdrawn nor elected already. */
export function running(item: Pick<ItemNow, 'votes' | 'nomination'>): readonly CandidacyNow[] {
  const elected = electedIds(item);
  return standing(item.nomination).filter((one) => !elected.includes(one.id));
}

/** With no more candidates than posts, an appointment takes effect without a ballot (L2121-21 CGCT). */
export function isUncontested(item: Pick<ItemNow, 'kind' | 'votes' | 'nomination'>): boolean {
  const { nomination } = item;
  if (!nomination || requiresBallot(item.kind) || hasProclaimedRound(item)) return false;
  const candidates = standing(nomination).length;
  return candidates > 0 && candidates <= nomination.posts;
}

export function hasProclaimedRound({ votes }: Pick<ItemNow, 'votes'>): boolean {
  return votes.some((vote) => vote.state === 'proclaimed');
}

/** The round that this ballot was: annulled ones are none. */
export function roundOf(item: Pick<ItemNow, 'votes'>, vote: Pick<VoteNow, 'number'>): number {
  return nextRound({ votes: item.votes.filter((one) => one.number < vote.number) });
}

/** The answer of a closed ballot of a nomination; null before the close, and for any other vote. */
export function answerOf(item: Pick<ItemNow, 'votes' | 'nomination'>, vote: VoteNow): RoundAnswer | null {
  if (!item.nomination || !vote.count) return null;
  const born = new Map(item.nomination.candidacies.map((one) => [one.id, one.born]));
  const candidates = vote.candidates.map((one) => ({
    id: one.id,
    votes: one.votes ?? 0,
    born: born.get(one.id) ?? null,
  }));
  return candidates.length === 0 ? null : roundAnswer(roundOf(item, vote), candidates);
}
