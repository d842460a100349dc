import { type Selectable, sql } from 'kysely';
import { type Accepted, recordTogether } from '#journal/record-together.ts';
import { isId } from '#kit/base/ids.ts';
import { assert, ok, type Result, refuse } from '#kit/base/result.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { may, type Viewer } from '#kit/context/viewer.ts';
import { civilDay } from '#kit/dates/instant.ts';
import { prepared } from '#kit/db/connection.ts';
import { sendAhead, type Tx } from '#kit/db/database.ts';
import type { KeyStore } from '#kit/files/key-store.ts';
import { Stop } from '#kit/http/stop.ts';
import { murmurOf } from '#kit/live/live.ts';
import { councilPermissions } from '../core/permissions.ts';
import type { OpenTo } from '../law/profile.rules.ts';
import { type Refused, sittingConstraints } from '../model/refusals.rules.ts';
import { type SeatNow, seatOf } from '../model/sitting.rules.ts';
import type { CouncilTables } from '../model/sitting.tables.ts';
import { sittingDay } from '../sittings/day.rules.ts';
import { readSeats } from '../sittings/sitting.queries.ts';
import { type SittingActed, sittingEvent } from '../sittings/transaction.actions.ts';
import { chairsOfTheDay, readItemVoices, readProxies } from '../sittings/voices.queries.ts';
import { readCandidacyIds } from '../sittings/votes.queries.ts';
import { type BallotChoice, ballotRefusals, type VoteHall, voiceSeat } from './ballot.rules.ts';
import { type BallotBox, readBox, saveBox } from './box.actions.ts';

/** The sitting that ballots fall into, locked. */
export interface LockedSitting extends Pick<VoteHall, 'state' | 'venue'> {
  readonly sittingId: string;
  readonly organisationId: string;
  readonly assemblyId: string;
  readonly openTo: OpenTo;
  readonly plannedAt: Date | null;
  /** Grows by one with each transaction that changes the sitting or its seats, this one included. */
  readonly version: number;
}

/** What the ballots of one transaction are judged on. */
export interface BallotRoom {
  readonly organisationId: string;
  readonly openTo: OpenTo;
  readonly sittingId: string;
  /** What it was read for. */
  readonly version: number;
  readonly today: string;
  readonly voteIds: readonly string[];
  /** The hall as one vote finds it; a vote that was never opened here has none. */
  hallOf(voteId: string): VoteHall;
  /** How many ballots each voice has in each vote, by « vote seat ». */
  readonly attempts: Map<string, number>;
  /** Voices already in the box of a secret vote, by « vote seat ». */
  readonly boxed: Set<string>;
  /** By secret vote; null where its key is missing. */
  readonly boxes: ReadonlyMap<string, BallotBox | null>;
  readonly keys: KeyStore;
}

/** Locks the sitting for as many ballots as come: a full hall votes at the same second. Null when it does not exist. */
export async function lockForBallots(tx: Tx, slug: string): Promise<LockedSitting | null> {
  const row = await tx
    .withTables<CouncilTables>()
    .updateTable('council.sitting as sitting')
    .from('council.assembly as assembly')
    .set((set) => ({ version: set('sitting.version', '+', 1) }))
    .where('sitting.slug', '=', slug)
    .whereRef('assembly.id', '=', 'sitting.assembly_id')
    .returning(['sitting.id', 'sitting.state', 'sitting.venue', 'sitting.assembly_id', 'sitting.planned_at'])
    .returning(['sitting.version', 'assembly.organisation_id', 'assembly.open_to'])
    .modifyEnd(prepared)
    .executeTakeFirst();
  if (!row) return null;
  return {
    sittingId: row.id,
    organisationId: row.organisation_id,
    assemblyId: row.assembly_id,
    openTo: row.open_to,
    plannedAt: row.planned_at,
    version: row.version,
    state: row.state,
    venue: row.venue,
  };
}

/** Reads once, after the lock, what these ballots are judged on: it cannot change under them. */
export async function readBallotRoom(
  tx: Tx,
  sitting: LockedSitting,
  asked: { readonly voteIds: readonly string[]; readonly today: string; readonly keys: KeyStore },
): Promise<BallotRoom> {
  const db = tx.withTables<CouncilTables>();
  const transitions = await db
    .selectFrom('council.sitting_transition')
    .select(['event', 'at'])
    .where('sitting_id', '=', sitting.sittingId)
    .execute();
  const day = sittingDay({ plannedAt: sitting.plannedAt, transitions }, asked.today);
  const seats = await readSeats(db, sitting.sittingId, sitting.assemblyId, day);
  const proxies = await readProxies(db, sitting.sittingId);
  const voteIds = asked.voteIds.filter(isId);
  const votes = await readVotesWithItems(tx, sitting.sittingId, voteIds, seats);
  const idsOf = (secret: boolean): string[] =>
    [...votes].filter(([, { vote }]) => (vote?.mode === 'secret') === secret).map(([id]) => id);
  const hall = { state: sitting.state, venue: sitting.venue, seats, proxies };
  const boxes = new Map<string, BallotBox | null>();
  for (const id of idsOf(true)) boxes.set(id, await readBox(tx, asked.keys, id));
  return {
    organisationId: sitting.organisationId,
    openTo: sitting.openTo,
    sittingId: sitting.sittingId,
    version: sitting.version,
    ...asked,
    hallOf: (voteId) => ({ ...hall, ...(votes.get(voteId) ?? { vote: null, item: null }) }),
    attempts: await readAttempts(tx, idsOf(false), seats),
    boxed: await readBoxed(tx, idsOf(true)),
    boxes,
  };
}

async function readVotesWithItems(
  tx: Tx,
  sittingId: string,
  voteIds: readonly string[],
  seats: VoteHall['seats'],
): Promise<ReadonlyMap<string, Pick<VoteHall, 'vote' | 'item'>>> {
  if (voteIds.length === 0) return new Map();
  const db = tx.withTables<CouncilTables>();
  const rows = await db
    .selectFrom('council.vote as vote')
    .innerJoin('council.item as item', 'item.id', 'vote.item_id')
    .select(['vote.id', 'vote.state', 'vote.mode', 'item.kind', 'item.chair_seat_id'])
    // An amendment is voted as its text is: same chair, same interests.
    .select(({ fn }) => fn.coalesce('item.amends_item_id', 'item.id').as('item_id'))
    .where('vote.id', 'in', voteIds)
    .where('item.sitting_id', '=', sittingId)
    .execute();
  if (rows.length === 0) return new Map();
  const voicesOf = await readItemVoices(
    db,
    rows.map((row) => row.item_id),
  );
  const items = rows.map((row) => {
    const { chair, recusals } = voicesOf(row.item_id);
    const president = row.chair_seat_id;
    return { kind: row.kind, presidentSeatId: president, chairSeatId: chair ?? president, recusals };
  });
  const chaired = await chairsOfTheDay(db, items, seats);
  const nominations = rows.filter((row) => row.kind === 'nomination').map((row) => row.id);
  const candidates = new Map<string, readonly string[]>();
  for (const id of nominations) candidates.set(id, await readCandidacyIds(db, id));
  return new Map(
    rows.map(({ id, state, mode }, index) => [
      id,
      { vote: { id, state, mode, candidacyIds: candidates.get(id) ?? [] }, item: chaired[index] ?? null },
    ]),
  );
}

/** One look at the end of the index for each voice: reading every attempt would cost more at each change of mind. */
async function readAttempts(
  tx: Tx,
  voteIds: readonly string[],
  seats: VoteHall['seats'],
): Promise<Map<string, number>> {
  if (voteIds.length === 0) return new Map();
  const seatIds = seats.map((seat) => seat.id);
  const { rows } = await sql<{ vote_id: string; seat_id: string; attempt: number }>`
    select asked.vote_id, voice.seat_id, last.attempt
    from unnest(${voteIds}::uuid[]) as asked (vote_id)
    cross join unnest(${seatIds}::uuid[]) as voice (seat_id)
    cross join lateral (
      select ballot.attempt from council.ballot
      where ballot.vote_id = asked.vote_id and ballot.seat_id = voice.seat_id
      order by ballot.attempt desc limit 1
    ) as last`.execute(tx);
  return new Map(rows.map((row) => [`${row.vote_id} ${row.seat_id}`, row.attempt]));
}

async function readBoxed(tx: Tx, voteIds: readonly string[]): Promise<Set<string>> {
  if (voteIds.length === 0) return new Set();
  const rows = await tx
    .withTables<CouncilTables>()
    .selectFrom('council.secret_voter')
    .select(['vote_id', 'seat_id'])
    .where('vote_id', 'in', voteIds)
    .execute();
  return new Set(rows.map((row) => `${row.vote_id} ${row.seat_id}`));
}

/** What an accepted ballot leaves: a row of a public vote, or, in secret, who has voted. */
export type BallotRow =
  | { readonly mode: 'public'; readonly row: Selectable<CouncilTables['council.ballot']> }
  | { readonly mode: 'secret'; readonly voter: CouncilTables['council.secret_voter'] };

/**
 * Adds these ballots in one statement a table, sent as one value: a list of 124 rows would cost more to spell than to
 * store. Of a secret ballot it stores only who voted.
 */
export async function storeBallots(tx: Tx, ballots: readonly BallotRow[]): Promise<void> {
  const open = ballots.flatMap((one) => (one.mode === 'public' ? [one.row] : []));
  const voters = ballots.flatMap((one) => (one.mode === 'secret' ? [one.voter] : []));
  if (open.length > 0)
    await sendAhead(tx, (ahead) =>
      sql`${prepared} insert into council.ballot (vote_id, seat_id, attempt, choice, candidacy_id, cast_at, origin, cast_by_seat_id)
      select vote_id, seat_id, attempt, choice, candidacy_id, cast_at, origin, cast_by_seat_id
      from jsonb_populate_recordset(null::council.ballot, ${JSON.stringify(open)}::jsonb)`.execute(ahead),
    );
  if (voters.length === 0) return;
  await sql`insert into council.secret_voter (vote_id, seat_id, cast_by_seat_id)
    select vote_id, seat_id, cast_by_seat_id
    from jsonb_populate_recordset(null::council.secret_voter, ${JSON.stringify(voters)}::jsonb)`.execute(tx);
}

async function storeCastBallots(
  tx: Tx,
  ballots: readonly BallotRow[],
  room: BallotRoom | null,
): Promise<void> {
  assert(room !== null, 'an accepted ballot has a sitting');
  await storeBallots(tx, ballots);
  for (const box of room.boxes.values())
    if (box && ballots.some((one) => one.mode === 'secret' && one.voter.vote_id === box.voteId))
      await saveBox(tx, room.keys, box);
}

export interface CastBallot {
  readonly slug: string;
  /** The vote that was on the page: a ballot meant for one item never falls into another. */
  readonly voteId: string;
  /** The number of the seat whose voice it is: the person's own, or that of a colleague who gave them a proxy. */
  readonly seatNumber: number;
  readonly choice: BallotChoice;
  /** Whom a choice `candidate` names; nobody for any other. */
  readonly candidacyId?: string | null;
  readonly once: string;
}

interface Asked {
  readonly viewer: Viewer;
  readonly cast: CastBallot;
  readonly keys: KeyStore;
  readonly today: string;
}

/**
 * A member votes from their own seat, for themselves or for the colleague whose proxy they hold: two ballots, which may
 * differ (L2121-20 CGCT). In a public ballot each one is a new row and the last counts, until the close; a secret one is
 * put in the box once. The journal says who voted and not how: that comes out at the close, or never. Ballots of one
 * second are carried out together, each decided for itself and acknowledged after the commit.
 */
export function castBallot(ctx: Ctx, viewer: Viewer, cast: CastBallot): Promise<SittingActed> {
  const asked = { viewer, cast, keys: ctx.files.keys, today: civilDay(ctx.now()) };
  return castTogether(ctx, { key: cast.slug, once: cast.once, asked });
}

const castTogether = recordTogether<Asked, LockedSitting | null, BallotRoom | null, BallotRow, Refused>({
  lock: lockForBallots,
  read: async (tx, sitting, asked, before) => {
    if (!sitting || !asked[0]) return null;
    const { today, keys } = asked[0];
    const voteIds = [...new Set(asked.map((one) => one.cast.voteId))];
    // Nothing was written to the sitting since the previous ballots, which `before` has counted.
    const isCurrent = before?.version === sitting.version - 1 && before.today === today;
    if (isCurrent && voteIds.every((id) => before.voteIds.includes(id)))
      return { ...before, version: sitting.version };
    return readBallotRoom(tx, sitting, { voteIds, today, keys });
  },
  decide: decideBallot,
  write: storeCastBallots,
  constraints: sittingConstraints,
  full: { code: 'TOO_MANY_WAITING' },
});

function decideBallot(
  room: BallotRoom | null,
  { viewer, cast }: Asked,
  at: Date,
): Result<Accepted<BallotRow>, Refused> {
  if (!room || room.organisationId !== viewer.acting?.organisationId) throw new Stop('NOT_FOUND');
  const hall = room.hallOf(cast.voteId);
  const voter = seatOf(hall, viewer.personId);
  const voice = voiceSeat(hall, cast.seatNumber);
  const refusals = [...refusalsOf(room, hall, viewer, voter, cast)];
  if (refusals.length > 0 || !hall.vote || !voter || !voice) return refuse(...refusals);
  const castBy = voice.id === voter.id ? null : voter.id;
  const key = `${hall.vote.id} ${voice.id}`;
  const data = { vote: hall.vote.id, seat: voice.number, ...(castBy && { by: voter.number }) };
  const { candidacyId = null } = cast;
  const ids = { vote_id: hall.vote.id, seat_id: voice.id, cast_by_seat_id: castBy };
  if (hall.vote.mode === 'secret') {
    // Said before the database does: several ballots of one seat may come in one transaction.
    if (room.boxed.has(key)) return refuse<Refused>({ code: 'ALREADY_IN_THE_BOX' });
    const box = room.boxes.get(hall.vote.id);
    if (!box) return refuse<Refused>({ code: 'BALLOT_KEY_MISSING' });
    room.boxed.add(key);
    box.ballots.push(candidacyId ?? cast.choice);
    return accepted(room, { mode: 'secret', voter: ids }, data);
  }
  assert(cast.choice !== 'blank', 'a blank is refused in a public ballot');
  const attempt = (room.attempts.get(key) ?? 0) + 1;
  room.attempts.set(key, attempt);
  const row = {
    ...ids,
    attempt,
    choice: cast.choice,
    candidacy_id: candidacyId,
    cast_at: at,
    origin: 'member',
  } as const;
  return accepted(room, { mode: 'public', row }, { ...data, attempt });
}

function* refusalsOf(
  room: BallotRoom,
  hall: VoteHall,
  viewer: Viewer,
  voter: SeatNow | null,
  cast: CastBallot,
): Generator<Refused> {
  if (!may(viewer, councilPermissions, 'ballot.cast', room.organisationId))
    yield { code: 'ROLE_NOT_ALLOWED' };
  const { choice, candidacyId = null } = cast;
  const given = { voter, personId: viewer.personId, voiceNumber: cast.seatNumber, choice, candidacyId };
  for (const code of ballotRefusals(hall, given)) yield { code };
}

/** One ballot among hundreds: the screens hear of it at the pace they can be served. */
function accepted(
  room: BallotRoom,
  row: BallotRow,
  data: Readonly<Record<string, string | number>>,
): Result<Accepted<BallotRow>, never> {
  const { sittingId: id, openTo } = room;
  const event = sittingEvent({ id, assembly: { openTo } }, 'ballot.cast', data);
  return ok({ rows: [row], events: [{ ...event, topic: murmurOf(event.subject) }] });
}
