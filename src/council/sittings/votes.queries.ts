import type { ReadDb } from '#kit/db/database.ts';
import type { DeliberationTables } from '../model/deliberation.tables.ts';
import type {
  BallotCandidate,
  CandidacyNow,
  Counted,
  NominationNow,
  ProclamationNow,
  VoteCount,
  VoteNow,
} from '../model/sitting.rules.ts';
import type { CouncilTables } from '../model/sitting.tables.ts';
import { readOrdinaryCounts, readSecretVoters } from './voices.queries.ts';

type Db = ReadDb<CouncilTables>;

/** What these nominations fill and who stands, by item. */
export async function readNominations(
  db: Db,
  itemIds: readonly string[],
): Promise<ReadonlyMap<string, NominationNow>> {
  if (itemIds.length === 0) return new Map();
  const posts = await db
    .selectFrom('council.nomination')
    .selectAll()
    .where('item_id', 'in', itemIds)
    .orderBy('rank')
    .execute();
  const decisions = await db
    .selectFrom('council.secrecy_decision')
    .selectAll()
    .where('item_id', 'in', itemIds)
    .orderBy('number')
    .execute();
  const candidacies = await readCandidacies(db, itemIds);
  const read = itemIds.map((id): [string, NominationNow] => {
    const said = posts.filter((one) => one.item_id === id);
    const secrecy = decisions.findLast((one) => one.item_id === id);
    return [
      id,
      {
        post: said.at(-1)?.post ?? null,
        posts: said.at(-1)?.posts ?? 1,
        declarations: said.at(-1)?.rank ?? 0,
        candidacies: candidacies.get(id) ?? [],
        secrecy: secrecy ?? null,
      },
    ];
  });
  return new Map(read);
}

async function readCandidacies(
  db: Db,
  itemIds: readonly string[],
): Promise<ReadonlyMap<string, CandidacyNow[]>> {
  const rows = await db
    .selectFrom('council.candidacy')
    .selectAll()
    .where('item_id', 'in', itemIds)
    .orderBy('rank')
    .execute();
  if (rows.length === 0) return new Map();
  const ids = rows.map((row) => row.id);
  const steps = await db
    .selectFrom('council.candidacy_step')
    .selectAll()
    .where('candidacy_id', 'in', ids)
    .orderBy('number')
    .execute();
  const births = await db
    .selectFrom('council.candidate_birth')
    .selectAll()
    .where('candidacy_id', 'in', ids)
    .orderBy('number')
    .execute();
  const read = rows.map((row) => {
    const step = steps.findLast((one) => one.candidacy_id === row.id);
    const birth = births.findLast((one) => one.candidacy_id === row.id);
    return {
      itemId: row.item_id,
      id: row.id,
      rank: row.rank,
      name: row.name,
      seatId: row.seat_id,
      born: birth?.born ?? null,
      births: birth?.number ?? 0,
      state: step?.kind === 'withdrawn' ? ('withdrawn' as const) : ('standing' as const),
      steps: step?.number ?? 0,
    };
  });
  return Map.groupBy(read, (one) => one.itemId);
}

/** Who is on the ballot of each vote, in the order they were noted; votes once it is closed. */
export async function readBallotCandidates(
  db: Db,
  voteIds: readonly string[],
): Promise<ReadonlyMap<string, BallotCandidate[]>> {
  const rows = await db
    .selectFrom('council.vote_candidate as standing')
    .innerJoin('council.candidacy as candidacy', 'candidacy.id', 'standing.candidacy_id')
    .leftJoin('council.candidate_count as counted', (join) =>
      join
        .onRef('counted.vote_id', '=', 'standing.vote_id')
        .onRef('counted.candidacy_id', '=', 'standing.candidacy_id'),
    )
    .select(['standing.vote_id as voteId', 'candidacy.id', 'candidacy.name', 'counted.votes'])
    .where('standing.vote_id', 'in', voteIds)
    .orderBy('candidacy.rank')
    .execute();
  return Map.groupBy(rows, (one) => one.voteId);
}

/** The candidacies on the ballot of one vote: what a ballot is judged on. */
export async function readCandidacyIds(db: Db, voteId: string): Promise<string[]> {
  const rows = await db
    .selectFrom('council.vote_candidate')
    .select('candidacy_id')
    .where('vote_id', '=', voteId)
    .execute();
  return rows.map((row) => row.candidacy_id);
}

/** The votes of these items in order, by item: the last ballot of each seat, the count, the proclamation. */
export async function readVotes(
  db: ReadDb<CouncilTables>,
  itemIds: readonly string[],
): Promise<ReadonlyMap<string, VoteNow[]>> {
  const votes = await db
    .selectFrom('council.vote')
    .select(['id', 'item_id', 'number', 'mode', 'state', 'opened_at', 'closed_at'])
    .where('item_id', 'in', itemIds)
    .orderBy('number')
    .execute();
  if (votes.length === 0) return new Map();
  const ids = votes.map((vote) => vote.id);
  const ballots = await db
    .selectFrom('council.ballot')
    .selectAll()
    .where('vote_id', 'in', ids)
    .distinctOn(['vote_id', 'seat_id'])
    .orderBy('vote_id')
    .orderBy('seat_id')
    .orderBy('attempt', 'desc')
    .execute();
  const byVote = Map.groupBy(ballots, (one) => one.vote_id);
  const secretVoters = await readSecretVoters(db, ids);
  const candidates = await readBallotCandidates(db, ids);
  const entered = await readOrdinaryCounts(db, ids);
  const counts = await readCounts(db, ids);
  const proclamations = await readProclamations(db, ids);
  const deliberations = await readDeliberationSlugs(db, ids);
  const read = votes.map((vote) => ({
    id: vote.id,
    itemId: vote.item_id,
    number: vote.number,
    mode: vote.mode,
    state: vote.state,
    openedAt: vote.opened_at,
    closedAt: vote.closed_at,
    ballots: (byVote.get(vote.id) ?? []).map((one) => ({
      seatId: one.seat_id,
      choice: one.choice,
      candidacyId: one.candidacy_id,
      attempt: one.attempt,
      castAt: one.cast_at,
      castBySeatId: one.cast_by_seat_id,
      origin: one.origin,
    })),
    secretVoters: secretVoters.get(vote.id) ?? [],
    candidates: candidates.get(vote.id) ?? [],
    entered: entered.get(vote.id) ?? null,
    count: counts.get(vote.id) ?? null,
    proclamation: proclamations.get(vote.id) ?? null,
    deliberationSlug: deliberations.get(vote.id) ?? null,
  }));
  return Map.groupBy(read, (one) => one.itemId);
}

/** Counts written before secret ballots existed say nothing of blanks and nulls: there were none. */
function countedOf(row: Omit<Counted, 'blank' | 'null'> & Partial<Counted>): Counted {
  return { ...row, blank: row.blank ?? 0, null: row.null ?? 0 };
}

async function readCounts(
  db: ReadDb<CouncilTables>,
  voteIds: readonly string[],
): Promise<ReadonlyMap<string, VoteCount>> {
  const rows = await db
    .selectFrom('council.vote_count')
    .selectAll()
    .where('vote_id', 'in', voteIds)
    .execute();
  return new Map(
    rows.map((row) => [
      row.vote_id,
      {
        at: row.at,
        present: row.present,
        represented: row.represented,
        representedSeats: row.represented_seats,
        recusedSeatIds: row.recused_seats,
        counted: countedOf(row.counted),
        leftSeatIds: row.left_seats,
        silentSeatIds: row.silent_seats,
        chairChoice: row.chair_choice,
      },
    ]),
  );
}

async function readProclamations(
  db: ReadDb<CouncilTables>,
  voteIds: readonly string[],
): Promise<ReadonlyMap<string, ProclamationNow>> {
  const rows = await db
    .selectFrom('council.proclamation')
    .selectAll()
    .where('vote_id', 'in', voteIds)
    .execute();
  return new Map(
    rows.map((row) => [
      row.vote_id,
      {
        at: row.at,
        inOffice: row.in_office,
        present: row.present,
        represented: row.represented,
        counted: countedOf(row.counted),
        outcome: row.outcome,
        reason: row.reason,
        prose: { fr: row.prose_fr, en: row.prose_en },
      },
    ]),
  );
}

async function readDeliberationSlugs(
  db: ReadDb<CouncilTables>,
  voteIds: readonly string[],
): Promise<ReadonlyMap<string | null, string>> {
  const rows = await db
    .withTables<DeliberationTables>()
    .selectFrom('council.deliberation')
    .select(['vote_id', 'slug'])
    .where('vote_id', 'in', voteIds)
    .execute();
  return new Map(rows.map((row) => [row.vote_id, row.slug]));
}
