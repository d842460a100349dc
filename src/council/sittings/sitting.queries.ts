import { sql } from 'kysely';
import { memoize } from '#kit/base/memoize.ts';
import { readTogether } from '#kit/base/shared-reads.ts';
import { createCache } from '#kit/cache/cache.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { civilDay } from '#kit/dates/instant.ts';
import { prepared } from '#kit/db/connection.ts';
import type { ReadDb } from '#kit/db/database.ts';
import { readRules } from '../assemblies/profile.queries.ts';
import { readRenewals } from '../assemblies/renewals.queries.ts';
import { titleSaid } from '../core/wording.rules.ts';
import type { ConvocationTables } from '../model/convocation.tables.ts';
import type { ProfileTables } from '../model/member.tables.ts';
import { groupsOn, renewalOn } from '../model/renewal.rules.ts';
import type {
  BroadcastNow,
  ClosedSessionNow,
  ConvocationNow,
  ItemNow,
  SeatNow,
  SittingNow,
} from '../model/sitting.rules.ts';
import type { CouncilTables, DebateTables } from '../model/sitting.tables.ts';
import { readCorrections } from './corrections.queries.ts';
import { correctedSitting } from './corrections.rules.ts';
import { sittingDay } from './day.rules.ts';
import { readItems } from './items.queries.ts';
import { unconvenedMembers } from './unconvened.queries.ts';
import { chairsOfTheDay, readProxies } from './voices.queries.ts';

/** The addresses in force of a sitting's broadcast: the last row of each kind. */
export async function readBroadcast(db: ReadDb, sittingId: string): Promise<BroadcastNow> {
  const rows = await db
    .withTables<ConvocationTables>()
    .selectFrom('council.sitting_broadcast')
    .select(['kind', 'address'])
    .distinctOn('kind')
    .where('sitting_id', '=', sittingId)
    .orderBy('kind')
    .orderBy('number', 'desc')
    .execute();
  const of = (kind: keyof BroadcastNow) => rows.find((row) => row.kind === kind)?.address ?? null;
  return { live: of('live'), recording: of('recording') };
}

/** How many rows there are of this kind: the next one's number is one more. */
export async function countBroadcasts(
  db: ReadDb,
  sittingId: string,
  kind: keyof BroadcastNow,
): Promise<number> {
  const row = await db
    .withTables<ConvocationTables>()
    .selectFrom('council.sitting_broadcast')
    .select(({ fn }) => fn.max('number').as('last'))
    .where('sitting_id', '=', sittingId)
    .where('kind', '=', kind)
    .executeTakeFirst();
  return row?.last ?? 0;
}

/** Why and when a sitting was cancelled; null when it was not. */
export async function readCancellation(
  db: ReadDb,
  sittingId: string,
): Promise<{ readonly reason: string; readonly at: Date } | null> {
  const row = await db
    .withTables<ConvocationTables>()
    .selectFrom('council.sitting_cancellation')
    .select(['reason', 'at'])
    .where('sitting_id', '=', sittingId)
    .executeTakeFirst();
  return row ?? null;
}

/** The requests for a closed session of this sitting, in order, granted or not. */
export async function readClosedSessions(
  db: ReadDb<CouncilTables>,
  sittingId: string,
): Promise<ClosedSessionNow[]> {
  const rows = await db
    .withTables<DebateTables>()
    .selectFrom('council.closed_session as closed')
    .leftJoin('council.closed_session_end as ended', 'ended.closed_session_id', 'closed.id')
    .selectAll('closed')
    .select('ended.at as ended_at')
    .where('closed.sitting_id', '=', sittingId)
    .orderBy('closed.number')
    .execute();
  if (rows.length === 0) return [];
  const requesters = await db
    .withTables<DebateTables>()
    .selectFrom('council.closed_session_requester as requester')
    .innerJoin('council.seat as seat', 'seat.id', 'requester.seat_id')
    .select(['requester.closed_session_id', 'seat.number'])
    .where(
      'requester.closed_session_id',
      'in',
      rows.map((row) => row.id),
    )
    .orderBy('seat.number')
    .execute();
  const asked = Map.groupBy(requesters, (one) => one.closed_session_id);
  return rows.map((row) => ({
    id: row.id,
    number: row.number,
    requestedBy: row.requested_by,
    requesterSeats: (asked.get(row.id) ?? []).map((one) => one.number),
    present: row.present,
    represented: row.represented,
    for: row.votes_for,
    against: row.votes_against,
    abstain: row.abstentions,
    required: row.required,
    result: row.result,
    at: row.at,
    endedAt: row.ended_at,
  }));
}

/** How a sitting was convened and where the ruling on its urgency stands; null when nobody was convened. */
export async function readConvocationNow(db: ReadDb, sittingId: string): Promise<ConvocationNow | null> {
  const row = await db
    .withTables<ConvocationTables>()
    .selectFrom('council.convocation as convocation')
    .leftJoin('council.urgency_ruling as ruling', 'ruling.sitting_id', 'convocation.sitting_id')
    .select(['convocation.notice', 'convocation.sent_at as sentAt', 'ruling.outcome'])
    .where('convocation.sitting_id', '=', sittingId)
    .executeTakeFirst();
  if (!row) return null;
  const { notice, sentAt, outcome } = row;
  return { notice, sentAt, urgency: notice === 'urgent' ? (outcome ?? 'to_rule') : 'none' };
}

/** The whole sitting as it is now: what pages render and what acts decide on. Its seats are those of its day, else of `today`. */
export async function readSitting(db: ReadDb<CouncilTables>, id: string, today: string): Promise<SittingNow> {
  const row = await db
    .selectFrom('council.sitting as sitting')
    .innerJoin('council.assembly as assembly', 'assembly.id', 'sitting.assembly_id')
    .selectAll('sitting')
    .select(['assembly.slug as assembly_slug', 'assembly.name as assembly_name', 'assembly.organisation_id'])
    .select([
      'assembly.siret',
      'assembly.seats',
      'assembly.profile',
      'assembly.open_to',
      'assembly.personal_votes',
    ])
    .where('sitting.id', '=', id)
    .executeTakeFirstOrThrow();
  const transitions = await db
    .selectFrom('council.sitting_transition')
    .select(['event', 'to_state as to', 'at'])
    .where('sitting_id', '=', id)
    .orderBy('at')
    .execute();
  const day = sittingDay({ plannedAt: row.planned_at, transitions }, today);
  const convocation = await readConvocationNow(db, id);
  const seats = await readSeats(db, id, row.assembly_id, day);
  const renewals = await readRenewals(db, row.assembly_id);
  const groups = await db
    .selectFrom('council.political_group')
    .select(['id', 'rank', 'name', 'standing'])
    .where('assembly_id', '=', row.assembly_id)
    .orderBy('rank')
    .execute();
  return {
    id,
    slug: row.slug,
    title: titleSaid(row.title_fr, row.title_en),
    standing: row.standing,
    venue: row.venue,
    state: row.state,
    version: row.version,
    plannedAt: row.planned_at,
    convocation:
      convocation && row.state === 'convened'
        ? { ...convocation, unconvened: (await unconvenedMembers(db, id)).length }
        : convocation,
    personalVotes: row.personal_votes,
    profile: row.profile,
    rules: await readRules(db.withTables<ProfileTables>(), { id: row.assembly_id, profile: row.profile }),
    assembly: {
      id: row.assembly_id,
      slug: row.assembly_slug,
      name: row.assembly_name,
      organisationId: row.organisation_id,
      siret: row.siret,
      seats: renewalOn(renewals, day)?.seats ?? row.seats,
      openTo: row.open_to,
    },
    seats,
    // A proxy that lapsed because a member left before the sitting has no place in its record.
    proxies: (await readProxies(db, id)).filter(
      (proxy) =>
        proxy.state !== 'lapsed' ||
        [proxy.grantorSeatId, proxy.holderSeatId].every((held) => seats.some((seat) => seat.id === held)),
    ),
    items: await chairedItems(db, id, seats),
    closedSessions: await readClosedSessions(db, id),
    broadcast: await readBroadcast(db, id),
    cancellation: row.state === 'cancelled' ? await readCancellation(db, id) : null,
    transitions,
    members: groups.some((group) => group.standing === 'fictitious') ? 'fictitious' : 'real',
    groups: groupsOn(groups, seats, renewals, day).map(({ standing: _, ...group }) => group),
  };
}

async function chairedItems(
  db: ReadDb<CouncilTables>,
  sittingId: string,
  seats: readonly SeatNow[],
): Promise<ItemNow[]> {
  const items = await chairsOfTheDay(db, await readItems(db, sittingId), seats);
  return Promise.all(
    items.map(async (item) => ({ ...item, amendments: await chairsOfTheDay(db, item.amendments, seats) })),
  );
}

/** The seats of the assembly on that civil day, each with its presence in the sitting. */
export async function readSeats(
  db: ReadDb<CouncilTables>,
  sittingId: string,
  assemblyId: string,
  day: string,
): Promise<SeatNow[]> {
  const rows = await db
    .selectFrom('council.seat as seat')
    .leftJoin(
      (events) =>
        events
          .selectFrom('council.presence_event')
          .select(['seat_id', 'kind', 'at', 'number', 'substitute_id'])
          .where('sitting_id', '=', sittingId)
          .distinctOn('seat_id')
          .orderBy('seat_id')
          .orderBy('number', 'desc')
          .as('last'),
      (join) => join.onRef('last.seat_id', '=', 'seat.id'),
    )
    .leftJoin('council.substitute as named', (join) =>
      join
        .onRef('named.assembly_id', '=', 'seat.assembly_id')
        .onRef('named.number', '=', 'seat.number')
        .on('named.starts_on', '<=', day)
        .on((on) => on.or([on('named.ends_on', 'is', null), on('named.ends_on', '>', day)])),
    )
    .select(['seat.id', 'seat.number', 'seat.person_id', 'seat.group_id', 'last.kind', 'last.at'])
    .select(['last.substitute_id', 'named.id as named_id', 'named.person_id as named_person'])
    .select(sql<number>`coalesce(last.number, 0)`.as('events'))
    .where('seat.assembly_id', '=', assemblyId)
    .where('seat.starts_on', '<=', day)
    .where((where) => where.or([where('seat.ends_on', 'is', null), where('seat.ends_on', '>', day)]))
    .orderBy('seat.number')
    .modifyEnd(prepared)
    .execute();
  return rows.map((row) => ({
    id: row.id,
    number: row.number,
    personId: row.person_id,
    groupId: row.group_id,
    substitute:
      row.named_id === null || row.named_person === null
        ? null
        : { id: row.named_id, personId: row.named_person },
    sits: row.substitute_id === null ? ('titular' as const) : ('substitute' as const),
    presence: row.kind === 'arrived' ? ('present' as const) : ('absent' as const),
    since: row.at,
    presenceEvents: row.events,
  }));
}

interface Head {
  readonly id: string;
  readonly version: number;
}

const sittingsCached = 64;

// A sitting at one version never changes, and a full hall asks for the same one at the same second.
const cacheOf = memoize((db: ReadDb) => ({
  headOf: headsOf(db.withTables<CouncilTables>()),
  sittings: createCache<SittingNow>(sittingsCached),
}));

/** The whole sitting as it is now, corrections included, or null. Cheap when nothing happened since the last call: one row is read. */
export async function findSitting(ctx: Pick<Ctx, 'db' | 'now'>, slug: string): Promise<SittingNow | null> {
  const { headOf, sittings } = cacheOf(ctx.db);
  const head = await headOf(slug);
  if (!head) return null;
  // A sitting neither opened nor planned shows who sits today: tomorrow it is read again.
  const today = civilDay(ctx.now());
  return sittings.get(head.id, `${head.version} ${today}`, async () =>
    correctedSitting(
      await readSitting(ctx.db.withTables<CouncilTables>(), head.id, today),
      await readCorrections(ctx.db, head.id),
    ),
  );
}

/** The last row of the sitting at an address: one reading serves all those who came before it began. */
function headsOf(db: ReadDb<CouncilTables>): (slug: string) => Promise<Head | undefined> {
  return readTogether(async (slugs) => {
    const rows = await db
      .selectFrom('council.sitting')
      .select(['id', 'slug', 'version'])
      .where('slug', 'in', [...slugs])
      .execute();
    return new Map(rows.map((row) => [row.slug, row]));
  });
}
