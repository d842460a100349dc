import { sql } from 'kysely';
import type { JournalEvent } from '#journal/record.ts';
import type { Said } from '#kit/base/i18n.ts';
import { newId } from '#kit/base/ids.ts';
import { ok, present, refuse } from '#kit/base/result.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import type { Viewer } from '#kit/context/viewer.ts';
import type { ReadDb, Tx } from '#kit/db/database.ts';
import { found } from '#kit/http/stop.ts';
import { ballotStates } from '../law/ballot-state.rules.ts';
import { decidesNothing } from '../law/item-kind.rules.ts';
import { type Choice, outcomeOf } from '../law/outcome.rules.ts';
import { statesOf } from '../model/amendment-state.rules.ts';
import { electionRecord } from '../model/election.rules.ts';
import { itemStates } from '../model/item-state.rules.ts';
import { fillsPost } from '../model/nomination-round.rules.ts';
import type { Refused } from '../model/refusals.rules.ts';
import {
  type ItemNow,
  itemAt,
  lastVote,
  type ProclamationNow,
  type SittingNow,
  standing,
  standingOfActs,
  type VoteCount,
  type VoteNow,
} from '../model/sitting.rules.ts';
import type { CouncilTables } from '../model/sitting.tables.ts';
import { outcomeBy, tallyOf } from '../model/vote-count.rules.ts';
import { electedProse, proposedRound, uncontestedProse } from '../nominations/proclamation.rules.ts';
import { itemChecks } from '../sittings/checks.rules.ts';
import { askingOf } from '../sittings/conduct.rules.ts';
import { onceOpened } from '../sittings/items.actions.ts';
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
import { notedProse, prose } from '../votes/prose.rules.ts';
import { adoptSubmittedMinutes } from './minutes-approval.actions.ts';
import { giveNextNumber } from './numbering.actions.ts';
import { deliberationRecorded, writeDeliberation, writeWithoutVote } from './store.actions.ts';

/** Asks the module that referred a file why an adoption does not hold under its own rule; null when it holds. */
export type Recount = (
  ctx: Pick<Ctx, 'db'>,
  vote: {
    readonly subject: string;
    readonly sittingId: string;
    readonly at: Date;
    /** By person, the last public ballot they cast for their own seat. */
    readonly ballots: ReadonlyMap<string, Choice>;
  },
) => Promise<Said | null>;

/** The result to proclaim: an adoption that fails the recount is not adopted, and says why. */
export async function recountAdoption(
  db: ReadDb,
  { sitting, item, vote }: { readonly sitting: SittingNow; readonly item: ItemNow; readonly vote: VoteNow },
  counted: ProclamationNow,
  recount: Recount | undefined,
): Promise<ProclamationNow> {
  const { subject } = item;
  if (!recount || !sitting.personalVotes || subject === null || item.amends || counted.outcome !== 'adopted')
    return counted;
  const { rows } = await sql<{ personId: string; choice: Choice }>`
    select seat.person_id as "personId", ballot.choice
    from council.ballot as ballot join council.seat as seat on seat.id = ballot.seat_id
    where ballot.vote_id = ${vote.id} and ballot.origin = 'member' and ballot.cast_by_seat_id is null
    order by ballot.cast_at, ballot.attempt`.execute(db);
  const ballots = new Map(rows.map((one) => [one.personId, one.choice]));
  const why = await recount({ db }, { subject, sittingId: sitting.id, at: counted.at, ballots });
  if (why === null) return counted;
  // A wording is a fragment: pages and minutes add the full stop.
  const [fr, en] = [why.fr, why.en].map((sentence) => sentence.replace(/\.$/, ''));
  return {
    ...counted,
    outcome: 'not_adopted',
    reason: 'failed_recount',
    prose: { fr: `non adopté. ${fr}`, en: `not adopted. ${en}` },
  };
}

/**
 * Proclaims the result of a closed ballot: the program proposes by the rules (L2121-20 CGCT), the president proclaims
 * (L2121-16), and the deliberation is born in the same transaction. A round of a nomination that elects nobody makes none
 * and goes back to the discussion (L2121-21).
 */
export function proclaimVote(
  ctx: Ctx,
  viewer: Viewer,
  given: {
    readonly slug: string;
    readonly rank: number;
    readonly once: string;
    readonly event?: 'proclaim' | 'proclaim_round';
  },
  recount?: Recount,
): Promise<SittingActed> {
  const { event = 'proclaim' } = given;
  return runSittingAction(ctx, viewer, given, {
    find: (sitting) => found(itemAt(sitting, given.rank)),
    work: (tx, sitting, at, item) => proclaimStep({ tx, viewer, sitting, item, at }, event, recount),
  });
}

/** The work of `proclaimVote`. */
export async function proclaimStep(
  step: ItemStep,
  asked: 'proclaim' | 'proclaim_round',
  recount?: Recount,
): Promise<SittingActed> {
  const { tx, viewer, sitting, item, at } = step;
  const asking = askingOf(sitting, viewer);
  const checks = itemChecks(sitting, item);
  const event = checks.POSTS_REMAIN === 'raised' ? 'proclaim_round' : asked;
  const taken = takeStep(statesOf(item), item.state, event, checks, asking);
  if (!taken.ok) return taken;
  const vote = lastVote(item);
  if (!vote?.count) return refuse<Refused>({ code: 'BALLOT_NOT_CLOSED' });
  const proclaimed = takeStep(ballotStates, vote.state, 'proclaim', {}, asking);
  if (!proclaimed.ok) return proclaimed;
  const proposed = proclamationOf(sitting, item, vote, vote.count, at);
  const proclamation = await recountAdoption(tx, { sitting, item, vote }, proposed, recount);
  await storeProclamation(tx, vote, proclamation);
  await storeItemStep(tx, item, taken.value, at);
  const { outcome, reason, counted } = proclamation;
  const data = { item: item.rank, vote: vote.id, outcome, reason, counted: { ...counted } };
  const elected = proposedRound(item, vote)?.elected ?? null;
  const proclaimedEvent = sittingEvent(sitting, 'vote.proclaimed', {
    ...data,
    ...(item.nomination && { elected }),
  });
  if (event === 'proclaim_round') return ok([proclaimedEvent]);
  // An amendment makes no deliberation: the text it amends will.
  if (item.amends !== null) return ok([proclaimedEvent]);
  const votes = item.votes.map((one) => (one.id === vote.id ? { ...vote, proclamation } : one));
  const recorded = await recordVoted({ ...step, item: { ...item, votes } }, vote, proclamation);
  const minutes = outcome === 'adopted' ? await adoptSubmittedMinutes(tx, step, counted) : [];
  return ok([proclaimedEvent, recorded, ...minutes]);
}

/** The one place where a vote makes a deliberation. An item with several posts makes one, which names all those elected. */
async function recordVoted(
  { tx, sitting, item, at }: ItemStep,
  vote: VoteNow,
  result: ProclamationNow,
): Promise<JournalEvent> {
  const { nomination } = item;
  const names = electionRecord(item)?.filled.map((one) => one.candidacy.name) ?? [];
  const wording = nomination && nomination.posts > 1 ? electedProse(nomination, names) : result.prose;
  const proclamation = { ...result, at, prose: wording };
  const id = newId(at);
  const { represented } = proclamation;
  const own = { ...sitting, standing: standingOfActs(sitting) };
  await writeDeliberation(tx, { id, sitting: own, item, vote, proclamation, represented });
  await giveNextNumber(tx, id, at);
  return deliberationRecorded(id);
}

function proclamationOf(
  sitting: SittingNow,
  item: ItemNow,
  vote: VoteNow,
  count: VoteCount,
  at: Date,
): ProclamationNow {
  const tally = tallyOf(item, vote.mode, count);
  const by = outcomeBy(sitting, vote);
  const { counted, represented } = count;
  const inOffice = sitting.seats.length;
  const {
    outcome,
    reason,
    prose: said,
  } = proposedRound(item, vote) ?? {
    ...outcomeOf(tally, by),
    prose: prose(tally, by),
  };
  return { at, inOffice, present: count.present, represented, counted, outcome, reason, prose: said };
}

async function storeProclamation(tx: Tx, vote: VoteNow, proclamation: ProclamationNow): Promise<void> {
  const { at, inOffice, counted, outcome, reason } = proclamation;
  const db = tx.withTables<CouncilTables>();
  await db.updateTable('council.vote').set({ state: 'proclaimed' }).where('id', '=', vote.id).execute();
  await db
    .insertInto('council.proclamation')
    .values({
      vote_id: vote.id,
      at,
      in_office: inOffice,
      present: proclamation.present,
      represented: proclamation.represented,
      counted: JSON.stringify(counted),
      outcome,
      reason,
      prose_fr: proclamation.prose.fr,
      prose_en: proclamation.prose.en,
    })
    .execute();
}

export type Settling = 'take_note' | 'withdraw' | 'postpone';

const journalNames: Readonly<Record<Settling, string>> = {
  take_note: 'item.noted',
  withdraw: 'item.withdrawn',
  postpone: 'item.postponed',
};

/**
 * Ends an item without a vote. What the council takes note of is a deliberation like any other (L2121-23, L2131-1 CGCT),
 * born in the same transaction, with no count; what is withdrawn or postponed makes none, nor do information and other business.
 */
export function settleItem(
  ctx: Ctx,
  viewer: Viewer,
  given: {
    readonly slug: string;
    readonly rank: number;
    readonly event: Settling;
    readonly once: string;
  },
): Promise<SittingActed> {
  return runSittingAction(ctx, viewer, given, {
    find: (sitting) => found(itemAt(sitting, given.rank)),
    work: (tx, sitting, at, item) => {
      const step = { tx, viewer, sitting, item, at };
      if (given.event === 'take_note' && decidesNothing(item.kind))
        return onceOpened(step, (opened) => settleStep(opened, 'take_note'));
      const isPartlyFilled = given.event === 'postpone' && item.votes.some(fillsPost);
      return isPartlyFilled ? leaveVacant(step) : settleStep(step, given.event);
    },
  });
}

async function settleStep(
  { tx, viewer, sitting, item, at }: ItemStep,
  event: Settling,
): Promise<SittingActed> {
  const asking = askingOf(sitting, viewer);
  const taken = takeStep(statesOf(item), item.state, event, itemChecks(sitting, item), asking);
  if (!taken.ok) return taken;
  await stopSpeeches(tx, item, 'end', at);
  await storeItemStep(tx, item, taken.value, at);
  const settled = sittingEvent(sitting, journalNames[event], { item: item.rank });
  if (event !== 'take_note') return ok([settled]);
  const minutes = await adoptSubmittedMinutes(tx, { sitting, item, at }, null);
  if (decidesNothing(item.kind)) return ok([settled, ...minutes]);
  const noted = { at, outcome: 'noted', prose: notedProse(item.title) } as const;
  return ok([settled, await writeWithoutVote(tx, sitting, item, noted), ...minutes]);
}

/** Postponing an election that has filled some of its posts: those elected stay so, and get their deliberation. */
async function leaveVacant(step: ItemStep): Promise<SittingActed> {
  const { tx, viewer, sitting, item, at } = step;
  const asking = askingOf(sitting, viewer);
  const taken = takeStep(itemStates, item.state, 'leave_vacant', itemChecks(sitting, item), asking);
  if (!taken.ok) return taken;
  const vote = present(item.votes.findLast(fillsPost), 'a post was filled');
  await stopSpeeches(tx, item, 'end', at);
  await storeItemStep(tx, item, taken.value, at);
  const recorded = await recordVoted(step, vote, present(vote.proclamation, 'its round was proclaimed'));
  const data = { item: item.rank, vacant: electionRecord(item)?.vacant ?? null };
  return ok([sittingEvent(sitting, 'item.postponed', data), recorded]);
}

/**
 * The president reads out the single candidacy for each post, and the nomination takes effect at once, without a ballot
 * (L2121-21 al. 6 CGCT): the deliberation says so and bears no count.
 */
export function appointSingle(
  ctx: Ctx,
  viewer: Viewer,
  given: { readonly slug: string; readonly rank: number; readonly once: string },
): Promise<SittingActed> {
  return inSitting(ctx, viewer, given, (tx, sitting, at) => {
    const item = found(sitting.items.find((one) => one.rank === given.rank));
    return onceOpened({ tx, viewer, sitting, item, at }, appointStep);
  });
}

async function appointStep({ tx, viewer, sitting, item, at }: ItemStep): Promise<SittingActed> {
  const asking = askingOf(sitting, viewer, item);
  const taken = takeStep(itemStates, item.state, 'appoint', itemChecks(sitting, item), asking);
  if (!taken.ok) return taken;
  const appointed = standing(item.nomination);
  const [first] = appointed;
  if (!first || !item.nomination) return refuse<Refused>({ code: 'CANDIDACY_NOT_SINGLE' });
  const prose = uncontestedProse(
    item.nomination,
    appointed.map((one) => one.name),
  );
  await stopSpeeches(tx, item, 'end', at);
  await storeItemStep(tx, item, taken.value, at);
  // The row names the first. The others are the candidacies left standing, which can no longer change.
  await tx
    .withTables<CouncilTables>()
    .insertInto('council.nomination_effect')
    .values({ item_id: item.id, candidacy_id: first.id, at, prose_fr: prose.fr, prose_en: prose.en })
    .execute();
  const recorded = await writeWithoutVote(tx, sitting, item, { at, outcome: 'appointed', prose });
  const data = {
    item: item.rank,
    candidacy: first.id,
    ...(item.nomination.posts > 1 && {
      candidacies: Object.fromEntries(appointed.map((one, index) => [index + 1, one.id])),
    }),
  };
  return ok([sittingEvent(sitting, 'nomination.effected', data), recorded]);
}
