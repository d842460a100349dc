// The record of an election or an appointment. Pages, minutes and extracts take their counts from here.
import type { Said } from '#kit/base/i18n.ts';
import type { BallotMode } from '../law/ballot-mode.rules.ts';
import { answerOf, postName, postNumberOf, roundOf } from './nomination-round.rules.ts';
import { type CandidacyNow, type ItemNow, standing, type VoteNow } from './sitting.rules.ts';

type Item = Pick<ItemNow, 'votes' | 'nomination'>;

/** entitled = notTakingPart + abstentions + voters; voters = blank + spoilt + cast. */
export interface RoundCounts {
  readonly voteId: string;
  /** From 1: the post that this round is for. */
  readonly postNumber: number;
  /** « Vice-président (poste 2 sur 3) »; null for a single post that has no name. */
  readonly post: Said | null;
  /** From 1 again for each post. */
  readonly round: number;
  readonly mode: BallotMode;
  /** Members present or represented. */
  readonly entitled: number;
  readonly notTakingPart: number;
  /** In a secret ballot, only those who left after the item opened. */
  readonly abstentions: number;
  /** Ballots given, in person or by proxy. */
  readonly voters: number;
  readonly blank: number;
  readonly spoilt: number;
  readonly cast: number;
  /** The absolute majority of the votes cast, needed in rounds 1 and 2. Null when no vote was cast. */
  readonly majority: number | null;
  /** In the order of the ballot. */
  readonly candidates: readonly { readonly id: string; readonly name: string; readonly votes: number }[];
  /** Null when nobody is elected, and until the proclamation. */
  readonly elected: CandidacyNow | null;
  /** Null until the proclamation. */
  readonly wording: Said | null;
}

export interface FilledPost {
  readonly postNumber: number;
  readonly post: Said | null;
  readonly candidacy: CandidacyNow;
  /** Null: appointed without a ballot. */
  readonly round: RoundCounts | null;
}

export interface ElectionRecord {
  readonly posts: number;
  /** Proclaimed rounds, in order. */
  readonly rounds: readonly RoundCounts[];
  readonly filled: readonly FilledPost[];
  readonly vacant: number;
}

/** The counts of one round. Null before its close, and for a vote that is not by candidate. */
export function roundCounts(item: Item, vote: VoteNow): RoundCounts | null {
  const answer = answerOf(item, vote);
  if (!item.nomination || !vote.count || !answer) return null;
  const { present, represented, counted } = vote.count;
  const candidates = vote.candidates.map(({ id, name, votes }) => ({ id, name, votes: votes ?? 0 }));
  const cast = candidates.reduce((sum, one) => sum + one.votes, 0);
  const postNumber = postNumberOf(item, vote);
  const electedId = vote.proclamation?.outcome === 'appointed' ? answer.elected : null;
  return {
    voteId: vote.id,
    postNumber,
    post: postName(item.nomination, postNumber),
    round: roundOf(item, vote),
    mode: vote.mode,
    entitled: present + represented,
    notTakingPart: counted.notTakingPart,
    abstentions: counted.abstain,
    voters: cast + counted.blank + counted.null,
    blank: counted.blank,
    spoilt: counted.null,
    cast,
    majority: answer.majority,
    candidates,
    elected: item.nomination.candidacies.find((one) => one.id === electedId) ?? null,
    wording: vote.proclamation?.prose ?? null,
  };
}

/** Every proclaimed round of an item and who fills its posts. Null when it is no election or appointment. */
export function electionRecord(item: Item & Pick<ItemNow, 'state'>): ElectionRecord | null {
  const { nomination } = item;
  if (!nomination) return null;
  const rounds = item.votes.flatMap((vote) => (vote.proclamation && roundCounts(item, vote)) ?? []);
  const chosen =
    item.state === 'appointed'
      ? standing(nomination).map((candidacy) => ({ candidacy, round: null }))
      : rounds.flatMap((round) => (round.elected ? [{ candidacy: round.elected, round }] : []));
  const filled = chosen.map((one, index) => ({
    ...one,
    postNumber: index + 1,
    post: postName(nomination, index + 1),
  }));
  return { posts: nomination.posts, rounds, filled, vacant: nomination.posts - filled.length };
}

/** The lines that a page or a document prints for a round, in the order of the préfecture's form. */
export function roundLines(round: RoundCounts): { readonly label: Said; readonly value: number | null }[] {
  const isSecret = round.mode === 'secret';
  const line = (fr: string, en: string, value: number | null, isShown = true) =>
    isShown ? [{ label: { fr, en }, value }] : [];
  return [
    ...line('Présents ou représentés', 'Present or represented', round.entitled),
    ...line('Ne prennent pas part', 'Not taking part', round.notTakingPart),
    ...line('Abstentions', 'Abstentions', round.abstentions, !isSecret || round.abstentions > 0),
    ...line('Votants', 'Voters', round.voters),
    ...line('Bulletins blancs', 'Blank ballots', round.blank, isSecret),
    ...line('Bulletins nuls', 'Spoilt ballots', round.spoilt, isSecret),
    ...line('Suffrages exprimés', 'Votes cast', round.cast),
    ...line('Majorité absolue', 'Absolute majority', round.majority),
  ];
}
