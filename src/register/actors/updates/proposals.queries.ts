import { sql } from 'kysely';
import { memoize } from '#kit/base/memoize.ts';
import { compareTexts, replaceRows } from '#kit/cache/sorted-rows.ts';
import type { ReadDb } from '#kit/db/database.ts';
import { findUnits, foldDistrict, masked, type Unit } from '#sirene/public.ts';
import { standingValues } from '../actors/values.queries.ts';
import { differenceOf } from '../actors/values.rules.ts';
import { cachedByActor } from '../core/cache.queries.ts';
import { owned, type Reader } from '../core/territory.queries.ts';
import type { ValueContent } from '../model/actor-fields.rules.ts';
import type { Answer, ProposalKind } from '../model/updates.rules.ts';
import {
  type CarriedUnit,
  firstReadings,
  type Proposal,
  proposalsOf,
  type UnitReading,
  worstFirst,
} from './proposals.rules.ts';

export interface Met {
  readonly carried: CarriedUnit;
  readonly unit: Unit;
}

interface ActorRow {
  readonly id: string;
  readonly slug: string;
  readonly name: string;
  readonly siren: string;
  readonly commune: string | null;
  readonly commune_code: string | null;
  readonly active_until: string | null;
}
interface ReadingRow extends UnitReading {
  readonly actor_id: string;
  readonly siren: string;
}
interface DecisionRow {
  readonly actor_id: string;
  readonly siren: string;
  readonly kind: ProposalKind;
  readonly said: string | null;
  readonly answer: Answer | null;
  readonly turns: number;
}

const atOnce = 2_000;

/**
 * Listed actors whose SIREN the reference has, each with its unit and with what was read and decided of it; `among` narrows to these
 * actors, null asks for everybody. In the order of their SIREN.
 */
export async function carriedUnits(ctx: Reader, among: readonly string[] | null): Promise<Met[]> {
  const those = among === null ? sql`true` : sql`id = any(${among}::uuid[])`;
  const { rows: actors } = await sql<ActorRow>`
    select id, slug, name, siren, commune, commune_code, active_until from register.actor
    where state = 'listed' and ${owned(ctx)} and siren in (select siren from sirene.legal_unit) and ${those}
    order by siren, slug collate "C"`.execute(ctx.db);
  if (actors.length === 0) return [];
  const whose = among === null ? sql`true` : sql`actor_id = any(${among}::uuid[])`;
  const { rows: readings } = await sql<ReadingRow>`
    select actor_id, siren, aspect, content, nomenclature from register.standing_reading where ${whose} order by rank`.execute(
    ctx.db,
  );
  const { rows: decisions } = await sql<DecisionRow>`
    select t.actor_id, t.siren, t.kind, l.said, l.answer, t.turns
    from (select actor_id, siren, kind, count(*)::int as turns from register.reference_decision where ${whose} group by 1, 2, 3) as t
    left join (select distinct on (actor_id, siren, kind) actor_id, siren, kind, said, answer
      from register.standing_decision where ${whose} order by actor_id, siren, kind, rank desc) as l
      on l.actor_id = t.actor_id and l.siren = t.siren and l.kind = t.kind`.execute(ctx.db);
  const readingsOf = Map.groupBy(readings, keyOf);
  const decisionsOf = Map.groupBy(decisions, keyOf);
  const met: Met[] = [];
  for (let from = 0; from < actors.length; from += atOnce) {
    const some = actors.slice(from, from + atOnce);
    const units = await findUnits(ctx, [...new Set(some.map((one) => one.siren))]);
    const bySiren = new Map(units.map((unit) => [unit.siren, unit]));
    for (const row of some) {
      const unit = bySiren.get(row.siren);
      const key = keyOf({ actor_id: row.id, siren: row.siren });
      if (unit !== undefined)
        met.push({ unit, carried: carriedOf(row, readingsOf.get(key) ?? [], decisionsOf.get(key) ?? []) });
    }
  }
  return met;
}

function keyOf({ actor_id: actor, siren }: { readonly actor_id: string; readonly siren: string }): string {
  return `${actor} ${siren}`;
}

function carriedOf(
  row: ActorRow,
  readings: readonly UnitReading[],
  decisions: readonly DecisionRow[],
): CarriedUnit {
  const lastOf = ({ kind, said, answer }: DecisionRow) =>
    said === null || answer === null ? null : { said: kind === 'moved' ? foldDistrict(said) : said, answer };
  return {
    actorId: row.id,
    slug: row.slug,
    name: row.name,
    siren: row.siren,
    communeCode: row.commune_code,
    commune: row.commune,
    activeUntil: row.active_until,
    readings,
    decisions: new Map(decisions.map((one) => [one.kind, lastOf(one)])),
    turns: new Map(decisions.map((one) => [one.kind, one.turns])),
  };
}

/** What the reference says of one actor whose SIREN it has. */
export interface ActorNews {
  readonly actorId: string;
  readonly proposals: readonly Proposal[];
  /** Was something of its unit never read? What it is renamed from cannot be known yet. */
  readonly isUnread: boolean;
}

const noProposal: readonly Proposal[] = [];

/**
 * What the reference says of these actors, or of everybody, now. Computed, and stored nowhere: a stored proposal would be wrong at the
 * next edition, and only the answers must last.
 */
export async function newsOf(ctx: Reader, among: readonly string[] | null): Promise<readonly ActorNews[]> {
  return (await carriedUnits(ctx, among)).map((met) => {
    const proposals = proposalsOf(met.carried, met.unit);
    return {
      actorId: met.carried.actorId,
      proposals: proposals.length === 0 ? noProposal : proposals,
      isUnread: isUnread(met),
    };
  });
}

/** What the reference says otherwise of them, worst first. */
export async function listProposals(
  db: ReadDb,
  among: readonly string[] | null = null,
  territory?: Reader['territory'],
): Promise<readonly Proposal[]> {
  return worstFirst((await newsOf({ db, territory }, among)).flatMap((one) => one.proposals));
}

/** Something of this unit could be read first, and was not. */
function isUnread({ carried, unit }: Met): boolean {
  return missingReadings(carried, unit).length > 0;
}

/** What the reference says of a unit, aspect by aspect, where nothing was read before. */
export function missingReadings(carried: CarriedUnit, unit: Met['unit']) {
  return firstReadings(unit, masked).filter(
    (one) => !carried.readings.some((read) => read.aspect === one.aspect),
  );
}

export interface ProposalsNow {
  /** Worst first. */
  readonly proposals: readonly Proposal[];
  /** Actors whose SIREN the reference has. */
  readonly carried: number;
  /** Of these, those whose unit was never read: what they are renamed from cannot be known yet. */
  readonly unread: number;
}

/** A new Sirene edition changes every actor's proposals. */
const cachedNews = cachedByActor({
  reloadAfter: ['sirene', 'register/reference'],
  load: async (ctx): Promise<readonly ActorNews[]> => (await newsOf(ctx, null)).toSorted(byActor),
  update: async (news, changed, ctx) =>
    replaceRows(news, (one) => changed.has(one.actorId), await newsOf(ctx, [...changed]), byActor),
});

function byActor(a: ActorNews, b: ActorNews): number {
  return compareTexts(a.actorId, b.actorId);
}

/** What the reference says otherwise now, worst first. Everybody is looked at the first time, and at each edition; else it is cheap. */
export async function keptProposals(ctx: Reader): Promise<ProposalsNow> {
  return toldOf(await cachedNews(ctx));
}

const toldOf = memoize((all: readonly ActorNews[]): ProposalsNow => {
  return {
    proposals: worstFirst(all.flatMap((one) => one.proposals)),
    carried: all.length,
    unread: all.filter((one) => one.isUnread).length,
  };
});

/** By key, what the page would go on showing if the proposal were accepted; nothing where the new value would be shown. */
export async function besides(
  ctx: Reader,
  proposals: readonly Proposal[],
): Promise<Map<string, ValueContent>> {
  const entering = proposals.filter((one) => one.enters !== null);
  const standing = await standingValues(ctx.db, [...new Set(entering.map((one) => one.actorId))]);
  const told = new Map<string, ValueContent>();
  for (const { key, actorId, enters, edition } of entering) {
    if (enters === null) continue;
    const { values, choices } = standing.get(actorId) ?? { values: [], choices: new Map() };
    const value = {
      ...enters,
      id: 'proposed',
      sourceId: '',
      sourceKey: '',
      mark: 'S' as const,
      readOn: edition.publishedOn,
      rank: Number.MAX_SAFE_INTEGER,
    };
    const change = differenceOf(values, choices, value);
    if (change?.kind === 'beside' && change.before !== null) told.set(key, change.before);
  }
  return told;
}
