import { runAction } from '#journal/action.ts';
import { ok, refuse } from '#kit/base/result.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import type { Viewer } from '#kit/context/viewer.ts';
import type { Tx } from '#kit/db/database.ts';
import { those } from '#kit/http/route-line.ts';
import { found } from '#kit/http/stop.ts';
import { councilPermissions } from '../core/permissions.ts';
import type { Choice } from '../law/outcome.rules.ts';
import { type Refused, sittingConstraints } from '../model/refusals.rules.ts';
import { itemAt, lastVote, type SittingNow, type VoteNow } from '../model/sitting.rules.ts';
import type { CouncilTables } from '../model/sitting.tables.ts';
import { conducts } from '../sittings/conduct.rules.ts';
import { inSitting, lockSitting, type SittingActed, sittingEvent } from '../sittings/transaction.actions.ts';
import { type MissingVoice, missingVoices } from '../votes/ballot.rules.ts';

export interface SimulatedBallots {
  readonly slug: string;
  readonly rank: number;
  /** How many of the seats left vote against and abstain, from the last seat down; all others vote for. */
  readonly against: number;
  readonly abstain: number;
  readonly once: string;
}

/**
 * In a rehearsal only: the fictitious seats that are present and have not voted get a ballot, so that one person can
 * run a whole sitting. Each is marked simulated, and no real sitting can reach this.
 */
export function simulateBallots(ctx: Ctx, viewer: Viewer, given: SimulatedBallots): Promise<SittingActed> {
  const at = ctx.now();
  return runAction(ctx, {
    allowed: those(councilPermissions, 'sitting.chair'),
    once: given.once,
    lock: async (tx) => {
      const sitting = await lockSitting(tx, viewer, given.slug, at);
      const item = found(itemAt(sitting, given.rank));
      return { sitting, item };
    },
    work: async (tx, { sitting, item }): Promise<SittingActed> => {
      const vote = lastVote(item);
      const refusals = [...simulateBallotsRefusals(sitting, vote, viewer)];
      if (refusals.length > 0 || !vote) return refuse(...refusals);
      const voices = missingVoices(sitting, item, vote).toReversed();
      const choices = voices.map((_, index) => ({ choice: choiceAt(index, given), candidacy_id: null }));
      await storeSimulated(tx, vote, voices, choices, at);
      const seats = voices.map((voice) => voice.seat);
      const numbers = seats.map((seat) => seat.number).toReversed();
      return ok([sittingEvent(sitting, 'ballots.simulated', { vote: vote.id, seats: numbers })]);
    },
    events: (events) => events,
    constraints: sittingConstraints,
  });
}

function choiceAt(index: number, given: SimulatedBallots): 'for' | 'against' | 'abstain' {
  if (index < given.abstain) return 'abstain';
  return index < given.abstain + given.against ? 'against' : 'for';
}

function* simulateBallotsRefusals(
  sitting: SittingNow,
  vote: VoteNow | null,
  viewer: Viewer,
): Generator<Refused> {
  if (!conducts(sitting, viewer)) yield { code: 'ROLE_NOT_ALLOWED' };
  if (sitting.standing !== 'rehearsal') yield { code: 'REHEARSAL_ONLY' };
  if (vote?.state !== 'open') yield { code: 'BALLOT_NOT_OPEN' };
  if (vote?.mode === 'ordinary') yield { code: 'BALLOT_BY_HAND' };
  if (vote && vote.candidates.length > 0) yield { code: 'CANDIDATE_MISSING' };
  if (sitting.state !== 'opened') yield { code: 'SITTING_NOT_OPEN' };
}

export interface SimulatedRound {
  readonly slug: string;
  readonly rank: number;
  /** Votes for each candidacy, by id; null: what was typed is no whole number from 0 to 999. */
  readonly votes: Readonly<Record<string, number | null>>;
  readonly once: string;
}

/**
 * In a rehearsal only: the fictitious seats that are there and have not voted vote for these candidates, and all the
 * others blank (in public, they abstain). Each is marked simulated, and no real sitting can reach this.
 */
export function simulateRound(ctx: Ctx, viewer: Viewer, given: SimulatedRound): Promise<SittingActed> {
  return inSitting(ctx, viewer, given, async (tx, sitting, at) => {
    const item = found(sitting.items.find((one) => one.rank === given.rank));
    const vote = lastVote(item);
    const voices = vote ? missingVoices(sitting, item, vote) : [];
    const refusals = [...simulateRoundRefusals(sitting, vote, viewer, given, voices.length)];
    if (refusals.length > 0 || !vote) return refuse(...refusals);
    const choices = namesOf(vote, given).map((id) => ({ choice: 'candidate' as const, candidacy_id: id }));
    await storeSimulated(tx, vote, voices, choices, at);
    const seats = voices.map((voice) => voice.seat.number);
    return ok([sittingEvent(sitting, 'ballots.simulated', { vote: vote.id, seats })]);
  });
}

/** One candidacy per vote, in the order of the ballot. */
function namesOf(vote: VoteNow, given: SimulatedRound): readonly string[] {
  return vote.candidates.flatMap(({ id }) => Array.from({ length: given.votes[id] ?? 0 }, () => id));
}

/** Gives each voice the choice of the same rank. Those left over vote blank in secret, and abstain in public. */
async function storeSimulated(
  tx: Tx,
  vote: VoteNow,
  voices: readonly MissingVoice[],
  choices: readonly { readonly choice: Choice | 'candidate'; readonly candidacy_id: string | null }[],
  at: Date,
): Promise<void> {
  if (voices.length === 0) return;
  const db = tx.withTables<CouncilTables>();
  const vote_id = vote.id;
  if (vote.mode === 'secret') {
    await db
      .insertInto('council.secret_voter')
      .values(voices.map(({ seat, castBy }) => ({ vote_id, seat_id: seat.id, cast_by_seat_id: castBy })))
      .execute();
    await db
      .insertInto('council.secret_ballot')
      .values(voices.map((_, index) => ({ vote_id, ...(choices[index] ?? { choice: 'blank' as const }) })))
      .execute();
    return;
  }
  await db
    .insertInto('council.ballot')
    .values(
      voices.map(({ seat, castBy }, index) => ({
        vote_id,
        seat_id: seat.id,
        attempt: 1,
        ...(choices[index] ?? { choice: 'abstain' as const }),
        cast_at: at,
        origin: 'simulated' as const,
        cast_by_seat_id: castBy,
      })),
    )
    .execute();
}

function* simulateRoundRefusals(
  sitting: SittingNow,
  vote: VoteNow | null,
  viewer: Viewer,
  given: SimulatedRound,
  missing: number,
): Generator<Refused> {
  if (!conducts(sitting, viewer)) yield { code: 'ROLE_NOT_ALLOWED' };
  if (sitting.standing !== 'rehearsal') yield { code: 'REHEARSAL_ONLY' };
  if (vote?.state !== 'open') yield { code: 'BALLOT_NOT_OPEN' };
  else if (vote.candidates.length === 0) yield { code: 'NOT_A_NOMINATION' };
  if (sitting.state !== 'opened') yield { code: 'SITTING_NOT_OPEN' };
  const votes = Object.values(given.votes);
  if (votes.includes(null)) yield { code: 'COUNTS_INVALID' };
  else if (vote && namesOf(vote, given).length > missing) yield { code: 'VOTES_OVER_BALLOTS' };
}
