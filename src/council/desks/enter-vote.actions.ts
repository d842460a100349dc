import type { JournalEvent } from '#journal/record.ts';
import { assert, ok, present, refuse } from '#kit/base/result.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { may, type Viewer } from '#kit/context/viewer.ts';
import { civilDay } from '#kit/dates/instant.ts';
import type { KeyStore } from '#kit/files/key-store.ts';
import { found } from '#kit/http/stop.ts';
import { councilPermissions } from '../core/permissions.ts';
import { proclaimStep } from '../deliberations/proclaim.actions.ts';
import type { Refused } from '../model/refusals.rules.ts';
import { type ItemNow, itemAt, lastVote, type Position, type SittingNow } from '../model/sitting.rules.ts';
import type { CouncilTables } from '../model/sitting.tables.ts';
import { nominationFaults } from '../sittings/checks.rules.ts';
import { askingOf } from '../sittings/conduct.rules.ts';
import { openItemStep } from '../sittings/items.actions.ts';
import { readSitting } from '../sittings/sitting.queries.ts';
import {
  type ItemStep,
  runSittingAction,
  type SittingActed,
  sittingEvent,
} from '../sittings/transaction.actions.ts';
import { type BallotRow, storeBallots } from '../votes/ballot.actions.ts';
import { storeForCount } from '../votes/box.actions.ts';
import { callVoteStep } from '../votes/call.actions.ts';
import { closeVoteStep, storeCount } from '../votes/close.actions.ts';
import {
  ballotKey,
  type PaperCount,
  paperRefusals,
  paperVoters,
  pilesOf,
} from '../votes/paper-count.rules.ts';
import {
  answersOn,
  candidateNamed,
  type Exceptions,
  entryRefusals,
  needsOpening,
  positionOf,
  positions,
  type SpokenMode,
  votersOn,
} from '../votes/roll-call.rules.ts';

interface SpokenVote extends Exceptions {
  readonly mode: SpokenMode;
  /** False leaves the result proposed, so that it can be checked, then proclaimed or cancelled. */
  readonly proclaims: boolean;
}

interface PaperVote extends PaperCount {
  readonly mode: 'secret';
  /** Only a round of an election is proclaimed at once. Another result is left proposed, for the tellers to check. */
  readonly proclaims: boolean;
}

export type EnteredVote = (SpokenVote | PaperVote) & {
  readonly slug: string;
  readonly rank: number;
  /** The `ballotKey` that the form of an election showed. Null for another vote. */
  readonly ballot: string | null;
  readonly once: string;
};

/**
 * Records a show of hands, a roll call or a paper ballot in one transaction: opens the item and calls the vote where that
 * is still to do, stores the votes, closes, and proclaims if asked. Each step is the one that its own button runs.
 */
export function enterVote(ctx: Ctx, viewer: Viewer, given: EnteredVote): Promise<SittingActed> {
  return runSittingAction(ctx, viewer, given, {
    find: (sitting) => found(itemAt(sitting, given.rank)),
    work: async (tx, locked, _at, item) => {
      const refusals = [...refusalsOf(locked, viewer, item, given)];
      if (refusals.length > 0) return refuse(...refusals);
      const events: JournalEvent[] = [];
      for (const [index, run] of stepsOf(item, given).entries()) {
        const at = ctx.now();
        const sitting =
          index === 0 ? locked : await readSitting(tx.withTables<CouncilTables>(), locked.id, civilDay(at));
        const done = await run(
          { tx, viewer, sitting, item: found(itemAt(sitting, given.rank)), at },
          ctx.files.keys,
        );
        if (!done.ok) return done;
        events.push(...done.value);
      }
      return ok(events);
    },
  });
}

function* refusalsOf(
  sitting: SittingNow,
  viewer: Viewer,
  item: ItemNow,
  given: EnteredVote,
): Generator<Refused> {
  if (!may(viewer, councilPermissions, 'presence.note', sitting.assembly.organisationId))
    yield { code: 'ROLE_NOT_ALLOWED' };
  if (given.ballot !== null && given.ballot !== ballotKey(item)) return yield { code: 'ROUND_CHANGED' };
  yield* entryRefusals(sitting, item, askingOf(sitting, viewer, item), given.mode);
  if (given.mode === 'secret') return yield* paperRefusals(sitting, item, given);
  const allowed = new Set(answersOn(item));
  const answers = [given.others, ...given.byGroup.values(), ...given.bySeat.values()];
  if (given.mode === 'public' && !answers.every((one) => allowed.has(one)))
    yield { code: 'CANDIDATE_MISSING', field: 'others' };
  const voters = new Set(votersOn(sitting, item).map(({ seat }) => seat.number));
  for (const number of given.bySeat.keys())
    if (!voters.has(number)) yield { code: 'NO_VOICE', field: `seat-${number}` };
}

type Run = (step: ItemStep, keys: KeyStore) => Promise<SittingActed>;

function stepsOf(item: ItemNow, given: EnteredVote): Run[] {
  const steps: Run[] = [];
  if (needsOpening(item)) steps.push(open);
  if (given.mode === 'secret') return [...steps, ...paperSteps(item, given)];
  if (item.state !== 'voting') steps.push((step) => callVoteStep(step, given.mode));
  steps.push((step) => (given.mode === 'public' ? storeRollCall(step, given) : storeHands(step, given)));
  steps.push(closeVoteStep);
  if (given.proclaims) steps.push(proclaim);
  return steps;
}

function paperSteps(item: ItemNow, given: PaperVote): Run[] {
  const candidates = pilesOf(item).flatMap(({ field, candidate }) =>
    candidate && given.counts.has(field) ? [candidate.id] : [],
  );
  const steps: Run[] = item.state === 'voting' ? [] : [(step) => callVoteStep(step, 'secret', candidates)];
  steps.push((step) => storePapers(step, given), closeVoteStep);
  if (given.proclaims && item.nomination) steps.push(proclaim);
  return steps;
}

/** A tie that needs dates of birth stays proposed, so that the count is not lost. */
async function proclaim(step: ItemStep): Promise<SittingActed> {
  const { BIRTH_DATE_UNKNOWN, NOBODY_ELECTED } = nominationFaults(step.sitting, step.item);
  return BIRTH_DATE_UNKNOWN ? ok([]) : proclaimStep(step, NOBODY_ELECTED ? 'proclaim_round' : 'proclaim');
}

async function open(step: ItemStep): Promise<SittingActed> {
  const opened = await openItemStep(step, 'open');
  return opened.ok ? ok(opened.value.events) : opened;
}

async function storeRollCall(
  { tx, sitting, item, at }: ItemStep,
  exceptions: Exceptions,
): Promise<SittingActed> {
  const vote = present(lastVote(item), 'the vote was called');
  const ballots = votersOn(sitting, item).flatMap((voter): BallotRow[] => {
    const answer = positionOf(voter, exceptions);
    const choice = positions.find((one) => one === answer) ?? 'candidate';
    if (choice === 'none') return [];
    const row = {
      vote_id: vote.id,
      seat_id: voter.seat.id,
      cast_by_seat_id: voter.holder?.id ?? null,
      attempt: 1,
      choice,
      candidacy_id: candidateNamed(item, answer)?.id ?? null,
      cast_at: at,
      origin: 'clerk',
    } as const;
    return [{ mode: 'public', row }];
  });
  await storeBallots(tx, ballots);
  const data = { item: item.rank, vote: vote.id, ballots: ballots.length };
  return ok([sittingEvent(sitting, 'roll_call.entered', data)]);
}

/** Who voted goes in one table and the papers in another, with no link between them. */
async function storePapers({ tx, sitting, item }: ItemStep, count: PaperCount): Promise<SittingActed> {
  const vote = present(lastVote(item), 'the vote was called');
  const papers = pilesOf(item).flatMap((pile) =>
    Array.from({ length: count.counts.get(pile.field) ?? 0 }, () => pile.candidate?.id ?? pile.choice),
  );
  const ballots = paperVoters(sitting, item, count).map(({ seat, holder }): BallotRow => {
    const voter = { vote_id: vote.id, seat_id: seat.id, cast_by_seat_id: holder?.id ?? null };
    return { mode: 'secret', voter };
  });
  assert(papers.length === ballots.length, 'there is one paper for each voter');
  await storeBallots(tx, ballots);
  await storeForCount(tx, vote.id, papers);
  const data = { item: item.rank, vote: vote.id, envelopes: ballots.length };
  return ok([sittingEvent(sitting, 'paper_count.entered', data)]);
}

function storeHands(step: ItemStep, exceptions: Exceptions): Promise<SittingActed> {
  const { sitting, item } = step;
  const answers = votersOn(sitting, item).map(
    (voter) =>
      [
        voter.seat.id,
        present(
          positions.find((one) => one === positionOf(voter, exceptions)),
          'hands name no candidate',
        ),
      ] as const,
  );
  const count = (position: Position): number => answers.filter((one) => one[1] === position).length;
  const chair = answers.find(([seatId]) => seatId === item.chairSeatId)?.[1] ?? 'none';
  return storeCount(step, present(lastVote(item), 'the vote was called'), {
    against: count('against'),
    abstain: count('abstain'),
    notTakingPart: count('none'),
    chairChoice: chair === 'none' ? null : chair,
    named: Object.fromEntries(answers.filter((one) => one[1] !== 'for')),
  });
}
