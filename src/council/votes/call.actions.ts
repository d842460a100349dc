import { newId } from '#kit/base/ids.ts';
import { ok, refuse } from '#kit/base/result.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { may, type Viewer } from '#kit/context/viewer.ts';
import type { Tx } from '#kit/db/database.ts';
import { found } from '#kit/http/stop.ts';
import { councilPermissions } from '../core/permissions.ts';
import type { BallotMode } from '../law/ballot-mode.rules.ts';
import { ballotStates } from '../law/ballot-state.rules.ts';
import { statesOf } from '../model/amendment-state.rules.ts';
import { nextRound, running } from '../model/nomination-round.rules.ts';
import type { Refused } from '../model/refusals.rules.ts';
import {
  type ItemNow,
  itemAt,
  lastVote,
  type SeatNow,
  type SittingNow,
  seatOf,
} from '../model/sitting.rules.ts';
import type { CouncilTables } from '../model/sitting.tables.ts';
import { sitterRefusal } from '../model/substitute.rules.ts';
import { itemChecks } from '../sittings/checks.rules.ts';
import { askingOf } from '../sittings/conduct.rules.ts';
import { takeStep } from '../sittings/steps.rules.ts';
import {
  type ItemStep,
  inSitting,
  runSittingAction,
  type SittingActed,
  sittingEvent,
  stopSpeeches,
  storeItemStep,
} from '../sittings/transaction.actions.ts';
import { readRequestCount } from '../sittings/voices.queries.ts';
import { emptyBox, runEndOfVote } from './box.actions.ts';
import { callableModes } from './callable-modes.rules.ts';

/**
 * Puts the item under discussion to the vote: the debate ends. In a public or secret ballot each member votes from their
 * own page; in an ordinary vote the secretariat counts the hands. A mode that the requests or the law exclude is
 * refused (L2121-21, L5211-11-1 CGCT). The quorum is not judged again: it was at the opening of the discussion.
 */
export function callVote(
  ctx: Ctx,
  viewer: Viewer,
  given: {
    readonly slug: string;
    readonly rank: number;
    readonly mode: BallotMode;
    readonly once: string;
  },
): Promise<SittingActed> {
  return runSittingAction(ctx, viewer, given, {
    find: (sitting) => found(itemAt(sitting, given.rank)),
    work: (tx, sitting, at, item) => callVoteStep({ tx, viewer, sitting, item, at }, given.mode),
  });
}

/** The work of `callVote`. `candidates`: those on the ballot, when not all stand for this post. */
export async function callVoteStep(
  { tx, viewer, sitting, item, at }: ItemStep,
  mode: BallotMode,
  candidates: readonly string[] = running(item).map((one) => one.id),
): Promise<SittingActed> {
  const asking = askingOf(sitting, viewer, item);
  const taken = takeStep(statesOf(item), item.state, 'call_vote', itemChecks(sitting, item), asking);
  const unlawful = callableModes(sitting, item)[mode].map((code) => ({ code }));
  if (!taken.ok) return refuse(...taken.refusals, ...unlawful);
  if (unlawful.length > 0) return refuse<Refused>(...unlawful);
  const vote = { id: newId(at), number: item.votes.length + 1 };
  await stopSpeeches(tx, item, 'end', at);
  // The debate on the text waits while its amendment is voted.
  const parent = item.amends && itemAt(sitting, item.amends.parentRank);
  if (parent) await stopSpeeches(tx, parent, 'pause', at);
  await storeItemStep(tx, item, taken.value, at);
  await tx
    .withTables<CouncilTables>()
    .insertInto('council.vote')
    .values({
      ...vote,
      item_id: item.id,
      mode,
      state: 'open',
      opened_at: at,
      closed_at: null,
    })
    .execute();
  await storeCandidates(tx, vote.id, candidates);
  const data = {
    item: item.rank,
    vote: vote.id,
    mode,
    ...(item.nomination && { round: nextRound(item), candidates }),
  };
  return ok([sittingEvent(sitting, 'vote.opened', data)]);
}

/** The ballot of a nomination holds who stands now; nobody joins nor leaves it before the close. */
async function storeCandidates(tx: Tx, voteId: string, candidacyIds: readonly string[]): Promise<void> {
  if (candidacyIds.length === 0) return;
  await tx
    .withTables<CouncilTables>()
    .insertInto('council.vote_candidate')
    .values(candidacyIds.map((id) => ({ vote_id: voteId, candidacy_id: id })))
    .execute();
}

/** Annuls a ballot that was not proclaimed, and takes the item back to its discussion. Public ballots stay on record; secret ones that were not counted are never read. */
export function annulVote(
  ctx: Ctx,
  viewer: Viewer,
  given: { readonly slug: string; readonly rank: number; readonly once: string },
): Promise<SittingActed> {
  return runEndOfVote(ctx, viewer, given, async ({ tx, sitting, item, at }) => {
    const vote = lastVote(item);
    if (!vote) return refuse<Refused>({ code: 'BALLOT_NOT_OPEN' });
    const asking = askingOf(sitting, viewer);
    const annulled = takeStep(ballotStates, vote.state, 'annul', {}, asking);
    if (!annulled.ok) return annulled;
    const back = takeStep(statesOf(item), item.state, 'annul_vote', itemChecks(sitting, item), asking);
    if (!back.ok) return back;
    await tx
      .withTables<CouncilTables>()
      .updateTable('council.vote')
      .set({ state: annulled.value.to, ...emptyBox })
      .where('id', '=', vote.id)
      .execute();
    await storeItemStep(tx, item, back.value, at);
    return ok([sittingEvent(sitting, 'vote.annulled', { item: item.rank, vote: vote.id })]);
  });
}

export interface RequestedBallot {
  readonly slug: string;
  readonly rank: number;
  /** `own`: from the member's page; numbers: the secretariat notes who asks in the hall. */
  readonly seats: 'own' | readonly number[];
  /** `none` takes the request back. */
  readonly wanted: 'public' | 'secret' | 'none';
  readonly once: string;
}

/**
 * Notes that members present ask for a public or a secret ballot on the item under discussion (L2121-21 CGCT). The
 * thresholds, a quarter and a third of the members present, are counted when the vote is called.
 */
export function requestBallot(ctx: Ctx, viewer: Viewer, given: RequestedBallot): Promise<SittingActed> {
  return inSitting(ctx, viewer, given, async (tx, sitting, at) => {
    const item = sitting.items.find((one) => one.rank === given.rank) ?? null;
    const seats = seatsOf(sitting, viewer, given.seats);
    const refusals = [...refusalsOf(sitting, viewer, item, seats, given)];
    if (refusals.length > 0 || !item) return refuse(...refusals);
    const db = tx.withTables<CouncilTables>();
    const counts = await readRequestCount(db, item.id);
    await db
      .insertInto('council.ballot_request')
      .values(
        seats.map((seat) => ({
          id: newId(at),
          item_id: item.id,
          seat_id: seat.id,
          wanted: given.wanted,
          at,
          number: counts(seat.id) + 1,
        })),
      )
      .execute();
    const numbers = seats.map((seat) => seat.number);
    return ok([
      sittingEvent(sitting, 'ballot.requested', { item: item.rank, seats: numbers, wanted: given.wanted }),
    ]);
  });
}

function seatsOf(sitting: SittingNow, viewer: Viewer, asked: RequestedBallot['seats']): readonly SeatNow[] {
  const own = seatOf(sitting, viewer.personId);
  if (asked === 'own') return own ? [own] : [];
  return sitting.seats.filter((seat) => asked.includes(seat.number));
}

function* refusalsOf(
  sitting: SittingNow,
  viewer: Viewer,
  item: ItemNow | null,
  seats: readonly SeatNow[],
  given: RequestedBallot,
): Generator<Refused> {
  const verb = given.seats === 'own' ? 'seat.take' : 'sitting.conduct';
  if (!may(viewer, councilPermissions, verb, sitting.assembly.organisationId))
    yield { code: 'ROLE_NOT_ALLOWED' };
  if (sitting.personalVotes) yield { code: 'PERSONAL_VOTES_ONLY' };
  if (!item) yield { code: 'ITEM_UNKNOWN' };
  else if (item.state !== 'under_discussion') yield { code: 'REQUEST_NOT_NOW' };
  const asked = given.seats === 'own' ? 1 : new Set(given.seats).size;
  if (seats.length < Math.max(asked, 1)) yield { code: given.seats === 'own' ? 'NO_SEAT' : 'SEAT_UNKNOWN' };
  if (given.wanted !== 'none' && seats.some((seat) => seat.presence === 'absent'))
    yield { code: 'VOTER_NOT_PRESENT' };
  const [own] = given.seats === 'own' ? seats : [];
  const other = own && sitterRefusal(own, viewer.personId);
  if (other) yield { code: other };
}
