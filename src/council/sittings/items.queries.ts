import type { ReadDb } from '#kit/db/database.ts';
import { titleSaid } from '../core/wording.rules.ts';
import type { DeliberationTables } from '../model/deliberation.tables.ts';
import type {
  AmendsNow,
  GroupTimeGiven,
  InterventionNow,
  ItemNow,
  QuorumFound,
} from '../model/sitting.rules.ts';
import type { CouncilTables, DebateTables } from '../model/sitting.tables.ts';
import { isByCandidate } from './item.rules.ts';
import { inSpeakingOrder } from './speaker-order.rules.ts';
import { readItemVoices } from './voices.queries.ts';
import { readNominations, readVotes } from './votes.queries.ts';

/** What makes these items amendments, by the id of the amendment. */
export async function readAmends(
  db: ReadDb<CouncilTables>,
  itemIds: readonly string[],
): Promise<ReadonlyMap<string, AmendsNow>> {
  const rows = await db
    .withTables<DebateTables>()
    .selectFrom('council.amendment as amendment')
    .innerJoin('council.item as parent', 'parent.id', 'amendment.parent_id')
    .leftJoin('council.seat as seat', 'seat.id', 'amendment.author_seat_id')
    .selectAll('amendment')
    .select(['parent.rank as parent_rank', 'seat.number as seat_number'])
    .where('amendment.item_id', 'in', itemIds)
    .execute();
  return new Map(
    rows.map((row) => [
      row.item_id,
      {
        parentId: row.parent_id,
        parentRank: row.parent_rank,
        number: row.number,
        authorSeatNumber: row.seat_number,
        authorGroupId: row.author_group_id,
        text: row.text,
        receivedAt: row.received_at,
      },
    ]),
  );
}

/** The last time given to each group on each of these items. */
export async function readGroupTimes(
  db: ReadDb<CouncilTables>,
  itemIds: readonly string[],
): Promise<ReadonlyMap<string, GroupTimeGiven[]>> {
  const rows = await db
    .withTables<DebateTables>()
    .selectFrom('council.group_time')
    .selectAll()
    .where('item_id', 'in', itemIds)
    .distinctOn(['item_id', 'group_id'])
    .orderBy('item_id')
    .orderBy('group_id')
    .orderBy('number', 'desc')
    .execute();
  const given = rows.map((row) => ({
    itemId: row.item_id,
    groupId: row.group_id,
    quotaS: row.quota_s,
    number: row.number,
  }));
  return Map.groupBy(given, (one) => one.itemId);
}

/** The last order of the list of speakers of each item: ids of interventions. */
export async function readSpeakerOrders(
  db: ReadDb<CouncilTables>,
  itemIds: readonly string[],
): Promise<ReadonlyMap<string, readonly string[]>> {
  const rows = await db
    .withTables<DebateTables>()
    .selectFrom('council.speaker_order')
    .select(['item_id', 'intervention_ids'])
    .where('item_id', 'in', itemIds)
    .distinctOn('item_id')
    .orderBy('item_id')
    .orderBy('number', 'desc')
    .execute();
  return new Map(rows.map((row) => [row.item_id, row.intervention_ids]));
}

/** The deliberations that these items made without a vote, by item: where each is read, and in which words it was proclaimed. */
export async function readWithoutVote(
  db: ReadDb<CouncilTables>,
  itemIds: readonly string[],
): Promise<ReadonlyMap<string, NonNullable<ItemNow['withoutVote']>>> {
  const rows = await db
    .withTables<DeliberationTables>()
    .selectFrom('council.deliberation as made')
    .innerJoin('council.deliberation_version as first', (join) =>
      join.onRef('first.deliberation_id', '=', 'made.id').on('first.version', '=', 1),
    )
    .select(['made.item_id as itemId', 'made.slug', 'first.wording_fr as fr', 'first.wording_en as en'])
    .where('made.item_id', 'in', itemIds)
    .where('made.vote_id', 'is', null)
    .execute();
  return new Map(
    rows.flatMap(({ itemId, slug, fr, en }) =>
      itemId === null ? [] : [[itemId, { slug, wording: { fr, en } }]],
    ),
  );
}

/** The agenda of a sitting in order, each item with its amendments, quorum snapshots, interventions and votes. */
export async function readItems(db: ReadDb<CouncilTables>, sittingId: string): Promise<ItemNow[]> {
  const items = await db
    .selectFrom('council.item')
    .selectAll()
    .where('sitting_id', '=', sittingId)
    .orderBy('rank')
    .execute();
  const ids = items.map((item) => item.id);
  if (ids.length === 0) return [];
  const steps = await db
    .selectFrom('council.item_transition')
    .select(['item_id', 'event', 'at'])
    .where('item_id', 'in', ids)
    .orderBy('at')
    .execute();
  const quorum = await readQuorum(db, ids);
  const interventions = await readInterventions(db, ids);
  const votes = await readVotes(db, ids);
  const withoutVote = await readWithoutVote(db, ids);
  const voicesOf = await readItemVoices(db, ids);
  const amends = await readAmends(db, ids);
  const groupTimes = await readGroupTimes(db, ids);
  const nominations = await readNominations(
    db,
    items.filter((item) => isByCandidate(item, votes.get(item.id) ?? [])).map((item) => item.id),
  );
  const read = items.map((item): ItemNow => {
    const own = steps.filter((one) => one.item_id === item.id);
    // An amendment is voted as its text is: same chair, same interests, same requests.
    const { chair, ...voices } = voicesOf(item.amends_item_id ?? item.id);
    const openings = own.filter((one) => one.event === 'open' || one.event === 'reopen');
    return {
      id: item.id,
      rank: item.rank,
      title: titleSaid(item.title_fr, item.title_en),
      object: item.object,
      subject: item.subject,
      rapporteur: item.rapporteur,
      kind: item.kind,
      nomination: nominations.get(item.id) ?? null,
      presidentSeatId: item.chair_seat_id,
      chairSeatId: chair ?? item.chair_seat_id,
      ...voices,
      matterCode: item.matter_code,
      matterName: item.matter_name,
      carriedFrom: item.carried_from,
      budgetSentOn: item.budget_sent_on,
      state: item.state,
      openedAt: openings.at(-1)?.at ?? null,
      changedAt: own.at(-1)?.at ?? null,
      // An amendment is voted inside the discussion of its text: the quorum found there is its own.
      quorum: quorum.get(item.amends_item_id ?? item.id) ?? [],
      interventions: interventions.get(item.id) ?? [],
      votes: votes.get(item.id) ?? [],
      withoutVote: withoutVote.get(item.id) ?? null,
      amends: amends.get(item.id) ?? null,
      amendments: [],
      groupTimes: groupTimes.get(item.id) ?? [],
    };
  });
  const amendments = Map.groupBy(read, (one) => one.amends?.parentId ?? null);
  return read
    .filter((one) => one.amends === null)
    .map((one) => ({ ...one, amendments: amendments.get(one.id) ?? [] }));
}

async function readQuorum(
  db: ReadDb<CouncilTables>,
  itemIds: readonly string[],
): Promise<ReadonlyMap<string, QuorumFound[]>> {
  const rows = await db
    .selectFrom('council.quorum_snapshot')
    .selectAll()
    .where('item_id', 'in', itemIds)
    .orderBy('at')
    .orderBy('id')
    .execute();
  if (rows.length === 0) return new Map();
  const present = await db
    .selectFrom('council.quorum_present')
    .selectAll()
    .where(
      'snapshot_id',
      'in',
      rows.map((row) => row.id),
    )
    .execute();
  const seats = Map.groupBy(present, (one) => one.snapshot_id);
  const found = rows.map((row) => ({
    itemId: row.item_id,
    at: row.at,
    inOffice: row.in_office,
    notCounted: row.not_counted,
    present: row.present,
    required: row.required,
    reached: row.reached,
    seatIds: (seats.get(row.id) ?? []).map((one) => one.seat_id),
  }));
  return Map.groupBy(found, (one) => one.itemId);
}

async function readInterventions(
  db: ReadDb<CouncilTables>,
  itemIds: readonly string[],
): Promise<ReadonlyMap<string, InterventionNow[]>> {
  const rows = await db
    .selectFrom('council.intervention')
    .selectAll()
    .where('item_id', 'in', itemIds)
    .orderBy('rank')
    .execute();
  if (rows.length === 0) return new Map();
  const events = await db
    .selectFrom('council.intervention_event')
    .selectAll()
    .where(
      'intervention_id',
      'in',
      rows.map((row) => row.id),
    )
    .orderBy('number')
    .execute();
  const orders = await readSpeakerOrders(db, itemIds);
  const byIntervention = Map.groupBy(events, (one) => one.intervention_id);
  const interventions = rows.map((row) => ({
    id: row.id,
    itemId: row.item_id,
    rank: row.rank,
    kind: row.kind,
    groupId: row.group_id,
    seatId: row.seat_id,
    speaker: row.speaker,
    quotaS: row.quota_s,
    events: (byIntervention.get(row.id) ?? []).map((one) => ({
      kind: one.kind,
      at: one.at,
      number: one.number,
      becauseOf: one.because_of,
    })),
  }));
  const byItem = Map.groupBy(interventions, (one) => one.itemId);
  return new Map(
    [...byItem].map(([itemId, listed]) => [itemId, [...inSpeakingOrder(listed, orders.get(itemId) ?? [])]]),
  );
}
