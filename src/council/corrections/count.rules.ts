import type { Said } from '#kit/base/i18n.ts';
import { ok, type Result, refuse } from '#kit/base/result.ts';
import type { Objection } from '#kit/http/objection.ts';
import { type Choice, outcomeOf } from '../law/outcome.rules.ts';
import { countPhrases } from '../minutes/phrases.rules.ts';
import { wasInClosedSession } from '../model/public-debate.rules.ts';
import type {
  BallotNow,
  CorrectedVote,
  CorrectionBody,
  CorrectionLine,
  Counted,
  ItemNow,
  Position,
  ProclamationNow,
  SittingNow,
  VoteCount,
  VoteNow,
} from '../model/sitting.rules.ts';
import { outcomeBy, tallyOf } from '../model/vote-count.rules.ts';
import { proposedRound } from '../nominations/proclamation.rules.ts';
import { prose } from '../votes/prose.rules.ts';
import { linePhrases } from './lines.rules.ts';

export type Refusal = Objection<
  | 'OUTCOME_CHANGES'
  | 'CASTING_VOTE_CHANGES'
  | 'WINNER_CHANGES'
  | 'QUORUM_CHANGES'
  | 'SITTING_QUORUM_CHANGES'
  | 'CLOSED_SESSION_CHANGES'
  | 'CHAIR_ABSENT'
  | 'VOTED_IN_PERSON'
  | 'TOTAL_DIFFERS'
  | 'BELOW_KNOWN'
  | 'POSITION_REQUIRED'
  | 'HOLDER_HAS_PROXY'
  | 'HOLDER_ABSENT'
  | 'ITEM_UNDER_WAY'
  | 'DESK_FIRST'
>;

export type ProclaimedVote = VoteNow & { readonly count: VoteCount; readonly proclamation: ProclamationNow };

export interface VoteIn {
  readonly sitting: SittingNow;
  readonly item: ItemNow;
  readonly vote: ProclaimedVote;
}

export function isProclaimed(vote: VoteNow): vote is ProclaimedVote {
  return vote.count !== null && vote.proclamation !== null;
}

const sides = ['for', 'against', 'abstain'] as const;
const figures = [...sides, 'blank', 'null', 'notTakingPart'] as const;
type Figure = (typeof figures)[number];

/** The numbers that the clerk types. Those of a public ballot follow from its names. */
export function typedFigures({ mode, candidates }: VoteNow): readonly Figure[] {
  if (mode === 'public') return [];
  if (mode === 'ordinary') return [...sides, 'notTakingPart'];
  return [...(candidates.length > 0 ? (['abstain'] as const) : sides), 'blank', 'null'];
}

/** By seat id, the votes that the clerk entered and can correct: a position, or a candidacy's id. Nobody is named in a secret ballot. */
export function namedVotes(vote: ProclaimedVote, voterIds: readonly string[]): Map<string, string> {
  if (vote.mode === 'secret') return new Map();
  if (vote.mode === 'ordinary') return new Map(voterIds.map((id) => [id, vote.entered?.named?.[id] ?? '']));
  return new Map([
    ...vote.ballots
      .filter((one) => one.origin !== 'member')
      .map((one) => [one.seatId, one.candidacyId ?? one.choice] as const),
    ...vote.count.silentSeatIds.map((id) => [id, 'none'] as const),
  ]);
}

export interface CountGiven {
  readonly figures: Readonly<Partial<Record<Figure, number>>>;
  /** By candidacy id. */
  readonly candidates: Readonly<Record<string, number>>;
  /** Those of `namedVotes` that change. */
  readonly named: ReadonlyMap<string, string>;
}

export function correctCount(where: VoteIn, given: CountGiven): Result<CorrectionBody, Refusal> {
  const { sitting, item, vote } = where;
  const after = vote.mode === 'public' ? withNames(where, given.named) : withFigures(where, given);
  const judged = judge(where, after);
  if (!judged.ok) return judged;
  const answer = (value = ''): Said | string =>
    vote.candidates.find((one) => one.id === value)?.name ?? (value && linePhrases[value as Position]);
  const before = namedVotes(vote, [...given.named.keys()]);
  // An extract names no voter of a closed session, and neither does its correction.
  const names = wasInClosedSession(sitting, item)
    ? []
    : sitting.seats.filter((one) => given.named.has(one.id));
  const lines = [
    ...countLines(item, vote, after),
    ...names.map(({ id, number }) => ({
      rank: item.rank,
      label: linePhrases.vote,
      seat: number,
      before: answer(before.get(id)),
      after: answer(given.named.get(id)),
    })),
  ];
  if (lines.length === 0 && given.named.size > 0)
    lines.push({
      rank: item.rank,
      label: linePhrases.names,
      before: '…',
      after: linePhrases.changed,
    });
  return ok({ ranks: [item.rank], lines, votes: [judged.value] });
}

export function clerkBallot(vote: ProclaimedVote, seatId: string, answer: string): BallotNow {
  const isSide = sides.includes(answer as Choice);
  return {
    attempt: 1,
    castAt: vote.count.at,
    castBySeatId: vote.count.representedSeats.find((one) => one.grantor === seatId)?.holder ?? null,
    origin: 'clerk',
    ...vote.ballots.find((one) => one.seatId === seatId),
    seatId,
    choice: isSide ? (answer as Choice) : 'candidate',
    candidacyId: isSide ? null : answer,
  };
}

/** The candidates of a public ballot with the votes that its ballots give them. */
export function candidatesOf(vote: VoteNow, ballots: readonly BallotNow[]): VoteNow['candidates'] {
  return vote.candidates.map((one) => ({
    ...one,
    votes: ballots.filter((ballot) => ballot.candidacyId === one.id).length,
  }));
}

function withNames({ item, vote }: VoteIn, named: CountGiven['named']): ProclaimedVote {
  const { count } = vote;
  const ballots = [
    ...vote.ballots.filter((one) => !named.has(one.seatId)),
    ...[...named].flatMap(([id, answer]) => (answer === 'none' ? [] : [clerkBallot(vote, id, answer)])),
  ];
  const silentSeatIds = [
    ...count.silentSeatIds.filter((id) => !named.has(id)),
    ...[...named.keys()].filter((id) => named.get(id) === 'none'),
  ];
  const cast = (choice: Choice): number => ballots.filter((one) => one.choice === choice).length;
  const counted = {
    ...count.counted,
    for: cast('for'),
    against: cast('against'),
    abstain: cast('abstain') + count.counted.deemedAbstaining,
    notTakingPart: silentSeatIds.length + count.recusedSeatIds.length,
  };
  return {
    ...vote,
    ballots,
    candidates: candidatesOf(vote, ballots),
    count: { ...count, counted, silentSeatIds, chairChoice: chairChoiceOf(item, count, named) },
  };
}

function chairChoiceOf(item: ItemNow, count: VoteCount, named: CountGiven['named']): Choice | null {
  const answer = named.get(item.chairSeatId ?? '');
  if (answer === undefined) return count.chairChoice;
  return sides.find((side) => side === (answer || 'for')) ?? null;
}

/** The figure under which a member named in a show of hands is counted. */
export function figureOf(position = ''): 'for' | 'against' | 'abstain' | 'notTakingPart' {
  return position === 'none' ? 'notTakingPart' : (sides.find((side) => side === position) ?? 'for');
}

function withFigures({ item, vote }: VoteIn, given: CountGiven): ProclaimedVote {
  const { count, entered } = vote;
  const counted = { ...count.counted, ...given.figures };
  const candidates = vote.candidates.map((one) => ({ ...one, votes: given.candidates[one.id] ?? one.votes }));
  if (!entered) return { ...vote, candidates, count: { ...count, counted } };
  // Where only names change, the numbers follow them.
  if (figures.every((figure) => counted[figure] === count.counted[figure]))
    for (const [id, position] of given.named) {
      const isNamingOnly = !entered.named && counted[figureOf(position)] > 0;
      if (isNamingOnly) continue;
      counted[figureOf(entered.named?.[id])] -= 1;
      counted[figureOf(position)] += 1;
    }
  const named = [...new Map([...Object.entries(entered.named ?? {}), ...given.named])].filter(
    (one) => one[1],
  );
  const chairChoice = chairChoiceOf(item, count, given.named);
  return {
    ...vote,
    count: { ...count, counted, chairChoice },
    entered: {
      ...entered,
      against: counted.against,
      abstain: counted.abstain - counted.deemedAbstaining,
      notTakingPart: counted.notTakingPart - count.recusedSeatIds.length,
      chairChoice,
      ...(named.length + given.named.size > 0 && {
        named: Object.fromEntries(named) as Record<string, Position>,
      }),
    },
  };
}

/** Refuses a count that the voters cannot give, or that decides otherwise; else words its result again. */
export function judge(where: VoteIn, after: ProclaimedVote): Result<CorrectedVote, Refusal> {
  const { sitting, item, vote } = where;
  const impossible = impossibility(after);
  if (impossible) return refuse(impossible);
  const { count } = after;
  const tally = tallyOf(item, after.mode, count);
  const by = outcomeBy(sitting, after);
  const round = proposedRound(item, after);
  const result = item.nomination ? round : { ...outcomeOf(tally, by), prose: prose(tally, by) };
  const changes = (code: Refusal['code']): Result<never, Refusal> =>
    refuse({ field: null, code, text: item.amends ? item.title.fr : String(item.rank) });
  if (!result || round?.elected !== proposedRound(item, vote)?.elected) return changes('WINNER_CHANGES');
  if (result.outcome !== vote.proclamation.outcome) return changes('OUTCOME_CHANGES');
  if ((result.reason === 'casting_vote') !== (vote.proclamation.reason === 'casting_vote'))
    return changes('CASTING_VOTE_CHANGES');
  const { id, ballots, secretVoters, candidates, entered } = after;
  const { present, represented, counted } = count;
  const proclamation = {
    ...vote.proclamation,
    present,
    represented,
    counted,
    reason: result.reason,
    prose: result.prose,
  };
  return ok({ id, ballots, secretVoters, candidates, entered, count, proclamation });
}

function impossibility({ count, candidates, entered }: ProclaimedVote): Refusal | null {
  const { counted } = count;
  const voters = count.present + count.represented;
  const total = [...figures.map((one) => counted[one]), ...candidates.map((one) => one.votes ?? 0)].reduce(
    (sum, one) => sum + one,
  );
  const fault = (objection: Omit<Objection<Refusal['code']>, 'field'>): Refusal => ({
    field: null,
    ...objection,
  });
  if (total !== voters) return fault({ code: 'TOTAL_DIFFERS', text: `${total} ≠ ${voters}` });
  const named = Object.values(entered?.named ?? {}).map((position) => figureOf(position));
  const least: Partial<Counted> = {
    for: count.chairChoice === 'for' ? 1 : 0,
    abstain: counted.deemedAbstaining,
    notTakingPart: count.recusedSeatIds.length,
  };
  const short = figures.find(
    (figure) =>
      counted[figure] < (least[figure] ?? 0) + named.filter((one) => one === figure && one !== 'for').length,
  );
  return short ? { field: short, code: 'BELOW_KNOWN' } : null;
}

export function countLines(item: ItemNow, before: ProclaimedVote, after: ProclaimedVote): CorrectionLine[] {
  const rows: [Said | string, number | null | undefined, number | null][] = [
    [countPhrases.present, before.count.present, after.count.present],
    [countPhrases.represented, before.count.represented, after.count.represented],
  ];
  for (const { id, name, votes } of after.candidates)
    rows.push([name, before.candidates.find((one) => one.id === id)?.votes, votes]);
  for (const one of figures)
    rows.push([countPhrases[one], before.count.counted[one], after.count.counted[one]]);
  return rows
    .filter(([, was, is]) => was !== is)
    .map(([label, was, is]) => ({ rank: item.rank, label, before: String(was), after: String(is) }));
}
