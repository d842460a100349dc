import { ok, refuse } from '#kit/base/result.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import type { Viewer } from '#kit/context/viewer.ts';
import type { Tx } from '#kit/db/database.ts';
import type { KeyStore } from '#kit/files/key-store.ts';
import { found } from '#kit/http/stop.ts';
import { statutesOf } from '../law/association.rules.ts';
import { ballotStates } from '../law/ballot-state.rules.ts';
import type { Choice } from '../law/outcome.rules.ts';
import type { Refused } from '../model/refusals.rules.ts';
import {
  type ItemNow,
  itemAt,
  lastVote,
  type OrdinaryCount,
  type SittingNow,
  type VoteNow,
} from '../model/sitting.rules.ts';
import type { CouncilTables } from '../model/sitting.tables.ts';
import { countVote, fitsRoom, type SecretBox } from '../model/vote-count.rules.ts';
import { askingOf, conducts } from '../sittings/conduct.rules.ts';
import { takeStep } from '../sittings/steps.rules.ts';
import {
  type ItemStep,
  inSitting,
  type SittingActed,
  sittingEvent,
} from '../sittings/transaction.actions.ts';
import { emptyBox, readBox, runEndOfVote, storeForCount } from './box.actions.ts';
import { countRefusals } from './ordinary-count.rules.ts';

/**
 * Freezes the votes of each candidate at the close: out of the box, or from the public ballots that count. Answers them
 * by candidacy, for the journal; null when the vote is no nomination.
 */
export async function storeCandidateCounts(
  tx: Tx,
  vote: Pick<VoteNow, 'id' | 'mode' | 'candidates' | 'ballots'>,
): Promise<Record<string, number> | null> {
  if (vote.candidates.length === 0) return null;
  const given =
    vote.mode === 'secret' ? await boxed(tx, vote.id) : vote.ballots.map((one) => one.candidacyId);
  const counts = vote.candidates.map(({ id }) => ({
    vote_id: vote.id,
    candidacy_id: id,
    votes: given.filter((one) => one === id).length,
  }));
  await tx.withTables<CouncilTables>().insertInto('council.candidate_count').values(counts).execute();
  return Object.fromEntries(counts.map((one) => [one.candidacy_id, one.votes]));
}

async function boxed(tx: Tx, voteId: string): Promise<readonly (string | null)[]> {
  const rows = await tx
    .withTables<CouncilTables>()
    .selectFrom('council.secret_ballot')
    .select('candidacy_id')
    .where('vote_id', '=', voteId)
    .execute();
  return rows.map((row) => row.candidacy_id);
}

/**
 * Closes the ballot and freezes the count: an arrival or a departure afterwards changes nothing. Only now do the names
 * and the sense of each public vote enter the journal, so that anybody can count again (L2121-21 CGCT); of a secret one
 * the numbers alone.
 */
export function closeVote(
  ctx: Ctx,
  viewer: Viewer,
  given: { readonly slug: string; readonly rank: number; readonly once: string },
): Promise<SittingActed> {
  return runEndOfVote(ctx, viewer, given, (step) => closeVoteStep(step, ctx.files.keys));
}

/** The work of `closeVote`. */
export async function closeVoteStep(
  { tx, viewer, sitting, item, at }: ItemStep,
  keys: KeyStore,
): Promise<SittingActed> {
  const vote = lastVote(item);
  if (!vote) return refuse<Refused>({ code: 'BALLOT_NOT_OPEN' });
  const asking = askingOf(sitting, viewer);
  const taken = takeStep(ballotStates, vote.state, 'close', {}, asking);
  if (!taken.ok) return taken;
  const refusals = [...countRefusals(sitting, item, vote)];
  if (refusals.length > 0) return refuse(...refusals);
  if (vote.mode === 'secret') {
    const cast = await readBox(tx, keys, vote.id);
    if (!cast) return refuse<Refused>({ code: 'BALLOT_KEY_MISSING' });
    await storeForCount(tx, vote.id, cast.ballots);
  }
  const box = vote.mode === 'secret' ? await openBox(tx, vote.id) : null;
  const count = countVote(sitting, item, vote, box);
  const db = tx.withTables<CouncilTables>();
  await db
    .updateTable('council.vote')
    .set({ state: taken.value.to, closed_at: at, ...emptyBox })
    .where('id', '=', vote.id)
    .execute();
  await db
    .insertInto('council.vote_count')
    .values({
      vote_id: vote.id,
      at,
      present: count.present,
      represented: count.represented,
      represented_seats: JSON.stringify(count.representedSeats),
      recused_seats: JSON.stringify(count.recusedSeatIds),
      counted: JSON.stringify(count.counted),
      left_seats: JSON.stringify(count.leftSeatIds),
      silent_seats: JSON.stringify(count.silentSeatIds),
      chair_choice: count.chairChoice,
    })
    .execute();
  const candidates = await storeCandidateCounts(tx, vote);
  const statutes = sitting.profile === 'association' ? statutesOf(sitting.rules) : null;
  return ok([
    sittingEvent(sitting, 'vote.closed', {
      item: item.rank,
      vote: vote.id,
      mode: vote.mode,
      present: count.present,
      represented: count.represented,
      counted: { ...count.counted },
      ...(candidates && { candidates }),
      ballots: ballotsBySeat(sitting, vote),
      // By which law it was counted, so that a file which tells another is found out.
      profile: sitting.profile,
      statutes: statutes && { ...statutes },
    }),
  ]);
}

/** What was voted in secret, in numbers; the box says nothing else. */
async function openBox(tx: Tx, voteId: string): Promise<SecretBox> {
  const rows = await tx
    .withTables<CouncilTables>()
    .selectFrom('council.secret_ballot')
    .select(['choice', ({ fn }) => fn.countAll<number>().as('count')])
    .where('vote_id', '=', voteId)
    .groupBy('choice')
    .execute();
  const box = { for: 0, against: 0, abstain: 0, blank: 0, null: 0 };
  for (const row of rows) if (row.choice !== 'candidate') box[row.choice] = Number(row.count);
  return box;
}

/** « 57 » → « for », or the id of a candidacy: the public ballot by the number of the seat. */
function ballotsBySeat(sitting: SittingNow, vote: VoteNow): Record<string, string> {
  const numbers = new Map(sitting.seats.map((seat) => [seat.id, String(seat.number)]));
  return Object.fromEntries(
    vote.ballots.map(({ seatId, choice, candidacyId }) => [
      numbers.get(seatId) ?? seatId,
      candidacyId ?? choice,
    ]),
  );
}

export interface EnteredCount {
  readonly slug: string;
  readonly rank: number;
  /** Null: what was typed is no whole number from 0 to 999. */
  readonly against: number | null;
  readonly abstain: number | null;
  readonly notTakingPart: number | null;
  /** What the chair of the item voted; null when the chair took no part or it is not noted. */
  readonly chairChoice: Choice | null;
  /** How many counts had been entered when the form was drawn. */
  readonly countsSeen: number;
  readonly once: string;
}

/**
 * Enters what the clerk counted in an ordinary vote (L2121-20 CGCT): against and abstentions, those for being all the
 * other voices of the room, proxies included, shown for contest until the close. Each entry is a row, the last counts.
 */
export function enterCount(ctx: Ctx, viewer: Viewer, given: EnteredCount): Promise<SittingActed> {
  return inSitting(ctx, viewer, given, async (tx, sitting, at) => {
    const item = found(itemAt(sitting, given.rank));
    const vote = lastVote(item);
    const { against, abstain, notTakingPart, chairChoice } = given;
    const refusals = [...refusalsOf(sitting, item, viewer, given)];
    if (refusals.length > 0 || !vote || against === null || abstain === null || notTakingPart === null)
      return refuse(...refusals);
    return storeCount({ tx, viewer, sitting, item, at }, vote, {
      against,
      abstain,
      notTakingPart,
      chairChoice,
    });
  });
}

export async function storeCount(
  { tx, sitting, item, at }: ItemStep,
  vote: VoteNow,
  count: Omit<OrdinaryCount, 'rank' | 'at'>,
): Promise<SittingActed> {
  const { against, abstain, notTakingPart, chairChoice, named } = count;
  await tx
    .withTables<CouncilTables>()
    .insertInto('council.ordinary_count')
    .values({
      vote_id: vote.id,
      rank: (vote.entered?.rank ?? 0) + 1,
      against,
      abstain,
      not_taking_part: notTakingPart,
      chair_choice: chairChoice,
      named: JSON.stringify(named ?? null),
      at,
    })
    .execute();
  const data = { item: item.rank, vote: vote.id, against, abstain, notTakingPart, chair: chairChoice };
  return ok([sittingEvent(sitting, 'count.entered', data)]);
}

function* refusalsOf(
  sitting: SittingNow,
  item: ItemNow,
  viewer: Viewer,
  given: EnteredCount,
): Generator<Refused> {
  if (!conducts(sitting, viewer)) yield { code: 'ROLE_NOT_ALLOWED' };
  const vote = lastVote(item);
  if (vote?.state !== 'open' || vote.mode !== 'ordinary') yield { code: 'BALLOT_NOT_OPEN' };
  if (sitting.state !== 'opened') yield { code: 'SITTING_NOT_OPEN' };
  const { against, abstain, notTakingPart, countsSeen } = given;
  if (countsSeen < (vote?.entered?.rank ?? 0)) yield { code: 'COUNT_CHANGED' };
  if (against === null || abstain === null || notTakingPart === null) yield { code: 'COUNTS_INVALID' };
  else if (!fitsRoom(sitting, item, { against, abstain, notTakingPart }))
    yield { code: 'COUNTS_OVER_VOICES' };
}
