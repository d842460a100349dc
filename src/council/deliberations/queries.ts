import type { Selectable } from 'kysely';
import { isWithdrawn } from '#evidence/public.ts';
import { present } from '#kit/base/result.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import type { ReadDb } from '#kit/db/database.ts';
import { readAhead } from '#kit/formats/csv-stream.ts';
import type { InsideReader } from '../assemblies/closed-doors.rules.ts';
import { titleSaid } from '../core/wording.rules.ts';
import { actsMatterOf } from '../law/acts-matter.rules.ts';
import type { OpenTo, ProfileName } from '../law/profile.rules.ts';
import type { Deliberation, GroupPosition, NamedSource, QuorumKept } from '../model/deliberation.rules.ts';
import type { DeliberationTables } from '../model/deliberation.tables.ts';
import type { Correction } from '../model/sitting.rules.ts';
import { readCorrections } from '../sittings/corrections.queries.ts';

type Version = Selectable<DeliberationTables['council.deliberation_version']>;
type Matter = Selectable<DeliberationTables['council.deliberation_matter']>;

/** The row of a deliberation with what it is joined to. */
interface Head
  extends Pick<DeliberationTables['council.deliberation'], 'id' | 'slug' | 'standing' | 'subject'> {
  readonly assembly_id: string;
  readonly assembly_slug: string;
  readonly assembly_name: string;
  readonly organisation_id: string;
  readonly siret: string | null;
  readonly profile: ProfileName;
  readonly open_to: OpenTo;
  readonly number: string | null;
  readonly number_source: NamedSource | null;
  readonly sitting_slug: string | null;
  readonly sitting_fr: string | null;
  readonly sitting_en: string | null;
  readonly item_rank: number | null;
}

export interface DeliberationRows {
  readonly head: Head;
  /** From the first to the last. */
  readonly versions: readonly Version[];
  readonly matter: Matter | null;
  readonly positions: readonly GroupPosition[];
  readonly quorum: QuorumKept | null;
}

/** The deliberation that these rows tell: the last version counts. */
export function deliberationOf({
  head,
  versions,
  matter,
  positions,
  quorum,
}: DeliberationRows): Deliberation {
  const last = present(versions.at(-1), `deliberation ${head.id} has a first version`);
  return {
    id: head.id,
    slug: head.slug,
    standing: head.standing,
    subject: head.subject,
    assembly: {
      id: head.assembly_id,
      slug: head.assembly_slug,
      name: head.assembly_name,
      organisationId: head.organisation_id,
      siret: head.siret,
      profile: head.profile,
      openTo: head.open_to,
    },
    sitting: sittingOf(head),
    number: head.number === null ? null : { text: head.number, source: head.number_source },
    matter: matter === null ? null : actsMatterOf(matter.code),
    matterRank: matter?.rank ?? 0,
    ...knownOf(last),
    counts: countsOf(last),
    others: { blank: last.blank_votes, null: last.null_votes, notTakingPart: last.not_taking_part },
    quorum,
    positions,
    versions: versions.map((row) => ({
      version: row.version,
      at: row.at,
      reason: row.reason,
      date: row.decided_on,
      wording: { fr: row.wording_fr, en: row.wording_en },
      counts: countsOf(row),
    })),
  };
}

function sittingOf(head: Head): Deliberation['sitting'] {
  const { sitting_slug: slug, sitting_fr: fr, sitting_en: en, item_rank: rank } = head;
  if (slug === null || fr === null || rank === null) return null;
  return { slug, title: titleSaid(fr, en), rank };
}

function knownOf(last: Version) {
  const { capacity_fr: fr, capacity_en: en, not_before: after, not_after: before } = last;
  return {
    title: { fr: last.title_fr, en: last.title_en },
    object: last.object,
    rapporteur:
      last.rapporteur === null
        ? null
        : { name: last.rapporteur, capacity: fr === null || en === null ? null : { fr, en } },
    date: last.decided_on,
    bounds: after === null || before === null ? null : { after, before },
    dateMark: last.date_mark,
    mode: last.mode,
    outcome: last.outcome,
    wording: { fr: last.wording_fr, en: last.wording_en },
    minutes: {
      presentation: last.presentation_min,
      total: last.total_min,
      precision: last.minutes_precision,
    },
    note: last.note_fr === null || last.note_en === null ? null : { fr: last.note_fr, en: last.note_en },
    sources: last.sources,
  };
}

function countsOf(row: Version): Deliberation['counts'] {
  return {
    inOffice: { value: row.in_office, mark: row.in_office_mark },
    present: { value: row.present, mark: row.present_mark },
    represented: { value: row.represented, mark: row.represented_mark },
    for: { value: row.votes_for, mark: row.votes_for_mark },
    against: { value: row.votes_against, mark: row.votes_against_mark },
    abstain: { value: row.abstentions, mark: row.abstentions_mark },
  };
}

type Db = ReadDb<DeliberationTables>;

/** Which deliberations: all of them (null), or those at this address, about this subject, with this id. */
export type DeliberationFilter = {
  readonly column: 'slug' | 'subject' | 'id' | 'organisation';
  /** One value, or a list that is not empty. */
  readonly value: string | readonly string[];
  /** Also reads withdrawn past resolutions, which are otherwise left out. */
  readonly withdrawn?: boolean;
  /** Leaves out the versions that were recorded after this moment. */
  readonly recordedBy?: Date;
} | null;

/** The kind under which withdrawals of past resolutions are stored. */
export const deliberationKind = 'council/deliberation';

/**
 * Deliberations as they are known today, newest first; one without a date sorts by the last day it can be. Those made behind
 * closed doors are for a reader of that very assembly, save of an item that an interest ever kept them out of.
 */
export async function readDeliberations(
  ctx: Pick<Ctx, 'db'>,
  filter: DeliberationFilter,
  reader: InsideReader | null = null,
): Promise<Deliberation[]> {
  const db = ctx.db.withTables<DeliberationTables>();
  const heads = await readHeads(db, filter, reader);
  if (heads.length === 0) return [];
  const ids = heads.map((head) => head.id);
  const recordedBy = filter?.recordedBy;
  const versions = (await readVersions(db, ids)).filter((one) => !recordedBy || one.at <= recordedBy);
  const matters = await readMatters(db, ids);
  const positions = await readPositions(db, ids);
  const quorums = await readQuorums(db, ids);
  const corrections = await readCorrections(db, ...new Set(heads.flatMap((head) => head.sitting_id ?? [])));
  return heads
    .filter((head) => !recordedBy || versions.some((one) => one.deliberation_id === head.id))
    .map((head) =>
      withCorrections(
        deliberationOf({
          head,
          versions: versions.filter((one) => one.deliberation_id === head.id),
          matter: matters.findLast((one) => one.deliberation_id === head.id) ?? null,
          positions: positions.filter((one) => one.deliberationId === head.id).map((one) => one.position),
          quorum: quorums.get(head.id) ?? null,
        }),
        head.item_id,
        corrections.filter(
          (one) => one.sittingId === head.sitting_id && one.ranks.includes(head.item_rank ?? 0),
        ),
      ),
    )
    .toSorted(newestFirst);
}

/** A correction adds a version with its counts and title; the quorum is not in a version. */
function withCorrections(
  act: Deliberation,
  itemId: string | null,
  corrections: readonly Correction[],
): Deliberation {
  if (corrections.length === 0) return act;
  const { quorum } = act;
  const corrected = corrections
    .flatMap((one) => one.quorums ?? [])
    .findLast((one) => one.itemId === itemId && one.found.at.getTime() === quorum?.at.getTime());
  return {
    ...act,
    corrections,
    quorum: quorum && { ...quorum, present: corrected?.found.present ?? quorum.present },
  };
}

/** The deliberation with its address, or null. */
export async function readDeliberation(
  ctx: Pick<Ctx, 'db'>,
  slug: string,
  reader: InsideReader | null = null,
): Promise<Deliberation | null> {
  const [one] = await readDeliberations(ctx, { column: 'slug', value: slug }, reader);
  return one ?? null;
}

type Dated = Pick<Deliberation, 'slug' | 'date' | 'bounds'>;

function newestFirst(a: Dated, b: Dated): number {
  return sortDay(b).localeCompare(sortDay(a)) || a.slug.localeCompare(b.slug);
}

function sortDay(one: Dated): string {
  return one.date ?? one.bounds?.before ?? '';
}

export function readHeads(db: Db, filter: DeliberationFilter, reader: InsideReader | null) {
  let query = db
    .selectFrom('council.deliberation as d')
    .innerJoin('council.assembly as a', 'a.id', 'd.assembly_id')
    .leftJoin('council.sitting as s', 's.id', 'd.sitting_id')
    .leftJoin('council.item as i', 'i.id', 'd.item_id')
    .leftJoin('council.register_number as n', 'n.deliberation_id', 'd.id')
    .select(['d.id', 'd.slug', 'd.standing', 'd.subject', 'd.assembly_id', 'n.number'])
    .select(['d.sitting_id', 'd.item_id'])
    .select(['a.slug as assembly_slug', 'a.name as assembly_name', 'a.organisation_id', 'a.siret'])
    .select(['a.profile', 'a.open_to'])
    .select(['s.slug as sitting_slug', 's.title_fr as sitting_fr', 's.title_en as sitting_en'])
    .select(['i.rank as item_rank', 'n.source as number_source']);
  if (!filter?.withdrawn) query = query.where(({ not }) => not(isWithdrawn(deliberationKind, 'd.id')));
  if (filter?.column === 'organisation')
    query = query.where('a.organisation_id', 'in', [filter.value].flat());
  else if (filter !== null) query = query.where(`d.${filter.column}`, 'in', [filter.value].flat());
  if (reader === null) return query.where('a.open_to', '=', 'everybody').execute();
  const { organisationId, personId } = reader;
  return query
    .where((where) =>
      where.or([
        where('a.open_to', '=', 'everybody'),
        where.and([
          where('a.organisation_id', '=', organisationId),
          where.not(
            where.exists(
              where
                .selectFrom('council.recusal as kept')
                .innerJoin('council.seat as seat', 'seat.id', 'kept.seat_id')
                .select('kept.id')
                .whereRef('kept.item_id', '=', 'd.item_id')
                .where('seat.person_id', '=', personId),
            ),
          ),
        ]),
      ]),
    )
    .execute();
}

function readVersions(db: Db, ids: readonly string[]) {
  return db
    .selectFrom('council.deliberation_version')
    .selectAll()
    .where('deliberation_id', 'in', ids)
    .orderBy('version')
    .execute();
}

function readMatters(db: Db, ids: readonly string[]) {
  return db
    .selectFrom('council.deliberation_matter')
    .selectAll()
    .where('deliberation_id', 'in', ids)
    .orderBy('rank')
    .execute();
}

/**
 * The quorum that was found, by deliberation: at the last opening of the discussion before its vote, or before it was made
 * without one (CE Ass., n° 77054).
 */
async function readQuorums(db: Db, ids: readonly string[]): Promise<ReadonlyMap<string, QuorumKept>> {
  const rows = await db
    .selectFrom('council.deliberation as d')
    .leftJoin('council.vote as v', 'v.id', 'd.vote_id')
    .innerJoin('council.quorum_snapshot as q', 'q.item_id', 'd.item_id')
    .select(['d.id', 'q.at', 'q.in_office', 'q.not_counted', 'q.present', 'q.required'])
    .where('d.id', 'in', ids)
    .where('q.reached', '=', 'reached')
    .where(({ eb, fn }) => eb('q.at', '<=', fn.coalesce('v.opened_at', 'd.recorded_at')))
    .distinctOn('d.id')
    .orderBy('d.id')
    .orderBy('q.at', 'desc')
    .orderBy('q.id', 'desc')
    .execute();
  return new Map(
    rows.map(({ id, at, in_office, not_counted, present, required }) => [
      id,
      { at, inOffice: in_office, notCounted: not_counted, present, required },
    ]),
  );
}

/** What each group said, without the rows that a later one replaces. */
async function readPositions(
  db: Db,
  ids: readonly string[],
): Promise<{ deliberationId: string; position: GroupPosition }[]> {
  const rows = await db
    .selectFrom('council.group_position as p')
    .leftJoin('council.described_group as g', 'g.id', 'p.described_group_id')
    .leftJoin('council.group_description as d', 'd.id', 'g.description_id')
    .leftJoin('council.group_position as later', 'later.replaces', 'p.id')
    .leftJoin('council.political_group as own', 'own.id', 'p.group_id')
    .select(['p.id', 'p.deliberation_id', 'p.group_name', 'p.position', 'p.objection', 'p.mark', 'p.source'])
    .select(['g.name as described_name', 'g.seats as described_seats', 'd.as_of', 'own.name as own_name'])
    .where('p.deliberation_id', 'in', ids)
    .where('later.id', 'is', null)
    // That is how the clerk's removal of a position is stored.
    .where((where) => where('p.group_id', 'is', null).or('p.position', '<>', 'not_mentioned'))
    .orderBy('p.rank')
    .execute();
  return rows.map((row) => ({
    deliberationId: row.deliberation_id,
    position: {
      id: row.id,
      group: row.own_name ?? row.group_name,
      position: row.position,
      objection: row.objection,
      mark: row.mark,
      source: row.source,
      described:
        row.described_name === null
          ? null
          : { name: row.described_name, seats: row.described_seats, asOf: row.as_of },
    },
  }));
}

/** The deliberation at this address, as it is known today; null when there is none. */
export function findDeliberation(
  ctx: Pick<Ctx, 'db'>,
  slug: string,
  reader: InsideReader | null = null,
): Promise<Deliberation | null> {
  return readDeliberation(ctx, slug, reader);
}

/** The public deliberations of the assembly being read (elsewhere, of all), newest first, rehearsals included: `standing` tells them apart. */
export function listDeliberations(ctx: Pick<Ctx, 'db' | 'council'>): Promise<Deliberation[]> {
  return readDeliberations(ctx, ctx.council ? { column: 'organisation', value: ctx.council.id } : null);
}

/** Newest first. */
async function publicIds(ctx: Pick<Ctx, 'db' | 'council'>, which: 'all' | 'real'): Promise<string[]> {
  let query = ctx.db
    .withTables<DeliberationTables>()
    .selectFrom('council.deliberation as d')
    .innerJoin('council.assembly as a', 'a.id', 'd.assembly_id')
    .innerJoin('council.deliberation_version as v', 'v.deliberation_id', 'd.id')
    .select(['d.id', 'd.slug', 'v.decided_on as date', 'v.not_before as after', 'v.not_after as before'])
    .where('a.open_to', '=', 'everybody')
    .where(({ not }) => not(isWithdrawn(deliberationKind, 'd.id')))
    .distinctOn('d.id')
    .orderBy('d.id')
    .orderBy('v.version', 'desc');
  if (ctx.council) query = query.where('a.organisation_id', '=', ctx.council.id);
  if (which === 'real') query = query.where('d.standing', '<>', 'rehearsal');
  return (await query.execute())
    .map(({ after, before, ...one }) => ({ ...one, bounds: after && before ? { after, before } : null }))
    .sort(newestFirst)
    .map((one) => one.id);
}

/** The council's last public decisions, without rehearsals. */
export async function latestDeliberations(
  ctx: Pick<Ctx, 'db' | 'council'>,
  count: number,
): Promise<Deliberation[]> {
  const ids = (await publicIds(ctx, 'real')).slice(0, count);
  return ids.length === 0 ? [] : readDeliberations(ctx, { column: 'id', value: ids });
}

/** Every public deliberation for a file, in batches. The rows and their order are fixed at the start: one withdrawn meanwhile is still given. */
export async function deliberationBatches(
  ctx: Pick<Ctx, 'db' | 'council'>,
): Promise<AsyncGenerator<Deliberation[]>> {
  const ids = await publicIds(ctx, 'all');
  return readAhead(ids, async (some) => {
    const read = await readDeliberations(ctx, { column: 'id', value: some, withdrawn: true });
    return read.sort((a, b) => some.indexOf(a.id) - some.indexOf(b.id));
  });
}

/**
 * The deliberations about a subject (`label/candidature/<id>`), newest first. Those of a committee that sits behind closed
 * doors are given to a `reader` of it only.
 */
export function deliberationsOf(
  ctx: Pick<Ctx, 'db'>,
  subject: string,
  reader: InsideReader | null = null,
): Promise<Deliberation[]> {
  return readDeliberations(ctx, { column: 'subject', value: subject }, reader);
}
