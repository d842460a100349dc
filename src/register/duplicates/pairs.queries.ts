import { setImmediate } from 'node:timers/promises';
import { sql } from 'kysely';
import { sha256 } from '#kit/base/ids.ts';
import type { ReadDb } from '#kit/db/database.ts';
import { idArray } from '#kit/db/parameters.ts';
import { type ActorProfile, findActor } from '../actors/actor.queries.ts';
import { profilesNow, profilesPrint } from '../actors/lookup.queries.ts';
import { type ActorReadings, actorReadings, type FieldTold, tellFields } from '../actors/values.queries.ts';
import { mergedValues } from '../actors/values.rules.ts';
import { keptUntilAct } from '../core/last-change.queries.ts';
import { cacheKey, owned, ownedActor, type Reader } from '../core/territory.queries.ts';
import { type MergedLinks, mergedLinks } from '../links/links.rules.ts';
import {
  type DuplicateActor,
  type DuplicatePair,
  type PairVerdict,
  recognisedBy,
  standingVerdict,
} from '../model/pair.rules.ts';
import { type Candidate, duplicateSteps, linkKey, pairsAmong } from './find-duplicates.rules.ts';

/** Every listed actor as doubles are looked for, or those of these ids; in the order of their slugs. */
export async function duplicateActors(
  ctx: Reader,
  ids: readonly string[] | 'all' = 'all',
): Promise<DuplicateActor[]> {
  const kept = ids === 'all' ? sql`true` : sql`a.id = any(${idArray(ids)})`;
  const valued = ids === 'all' ? sql`true` : sql`v.actor_id = any(${idArray(ids)})`;
  const linked =
    ids === 'all' ? sql`true` : sql`(r.from_id = any(${idArray(ids)}) or r.to_id = any(${idArray(ids)}))`;
  const { rows } = await sql<DuplicateActor>`
    select a.id, a.slug, a.name, a.kind, a.commune, a.commune_code as "communeCode", a.website,
      array_prepend(a.name, coalesce(v.names, '{}')) as names, case when a.siren is null then '{}' else coalesce(v.sirens, '{}') end as sirens,
      coalesce(v.sources, 0) as sources, coalesce(l.links, 0) as links
    from register.actor as a
    left join (
      select v.actor_id,
        array_agg(distinct v.content #>> '{}') filter (where v.field in ('name', 'other_names') and jsonb_typeof(v.content) = 'string') as names,
        array_agg(distinct v.content #>> '{}') filter (where v.field = 'siren' and jsonb_typeof(v.content) = 'string') as sirens,
        count(distinct v.source_id)::int as sources
      from register.standing_value as v where ${valued} group by v.actor_id
    ) as v on v.actor_id = a.id
    left join (
      select one.id, count(*)::int as links
      from register.standing_relation as r, lateral (values (r.from_id), (r.to_id)) as one (id) where ${linked} group by one.id
    ) as l on l.id = a.id
    where a.state = 'listed' and ${owned(ctx, 'a')} and ${kept} order by a.slug collate "C"`.execute(ctx.db);
  return rows;
}

/** The fingerprint of what these two are recognised by: the same, nothing has changed that could change an opinion of them. */
export function pairPrint(actors: readonly DuplicateActor[]): string {
  return sha256(recognisedBy(actors));
}

export interface PairSaid {
  readonly low: string;
  readonly high: string;
  readonly verdict: PairVerdict;
  readonly print: string;
  readonly at: Date;
  readonly mandateId: string;
}

/** What was said last of each pair, or of this one. */
export async function pairsSaid(
  db: ReadDb,
  pair: readonly [string, string] | 'all' = 'all',
): Promise<PairSaid[]> {
  const kept =
    pair === 'all'
      ? sql`true`
      : sql`d.low_id = least(${pair[0]}::uuid, ${pair[1]}::uuid) and d.high_id = greatest(${pair[0]}::uuid, ${pair[1]}::uuid)`;
  const { rows } = await sql<PairSaid>`select d.low_id as low, d.high_id as high, d.verdict, d.print, d.at,
      d.mandate_id as "mandateId" from register.standing_pair_decision as d where ${kept}`.execute(db);
  return rows;
}

/** Beyond, names near each other would take the program from everybody for too long: only those who share a key are compared. */
export const nearMax = 20_000;
/** Beyond, not even those: a register of this size is of a country, and would not hold in memory beside the rest. */
export const actorsMax = 200_000;
/** Between two actors of this many, others are served. */
const atOnce = 25;

export interface FoundPairs {
  /** How many actors were looked at; more than `nearMax`: by shared keys alone; more than `actorsMax`: none was. */
  readonly actors: number;
  /** The most certain first, then the most links and sources. */
  readonly pairs: readonly DuplicatePair[];
}

const lastSearch = new Map<string, { readonly print: string; readonly found: Promise<Candidate[]> }>();

/** The pairs of listed actors that may be one, whatever was said of them. Looked for again only when something they rest on changed. */
export const foundPairs = keptUntilAct(async (ctx): Promise<FoundPairs> => {
  const actors = await duplicateActors(ctx);
  const linked = await linkedPairs(ctx);
  const print = sha256(JSON.stringify(actors.map((one) => ({ ...one, links: 0, sources: 0 }))));
  const before = lastSearch.get(cacheKey(ctx));
  const found = before?.print === print ? before.found : search(actors);
  lastSearch.set(cacheKey(ctx), { print, found });
  return { actors: actors.length, pairs: pairsAmong(await found, actors, linked) };
});

async function search(actors: readonly DuplicateActor[]): Promise<Candidate[]> {
  if (actors.length > actorsMax) return [];
  const candidates: Candidate[] = [];
  let steps = 0;
  for (const found of duplicateSteps(actors, actors.length > nearMax ? 'same keys' : 'near names')) {
    steps += 1;
    if (steps % atOnce === 0) await setImmediate();
    candidates.push(...found);
  }
  return candidates;
}

async function linkedPairs(ctx: Reader): Promise<ReadonlySet<string>> {
  const { rows } = await sql<{ pair: string }>`
    select distinct least(from_id, to_id) || ' ' || greatest(from_id, to_id) as pair from register.standing_relation where ${ownedActor(ctx, 'from_id')}
    order by 1`.execute(ctx.db);
  return new Set(rows.map((row) => row.pair));
}

export interface ListedPair extends DuplicatePair {
  readonly verdict: PairVerdict;
  /** When that was said; null for nothing said, or said of what both were before they changed. */
  readonly saidAt: Date | null;
}

export interface DuplicateList {
  readonly actors: number;
  /** By what was said of each: open, for later, kept apart. */
  readonly byVerdict: Readonly<Record<PairVerdict, readonly ListedPair[]>>;
}

/** The pairs that may be one, each with what the team said of it. */
export const listDuplicates = keptUntilAct(async (ctx): Promise<DuplicateList> => {
  const { actors, pairs } = await foundPairs(ctx);
  const said = new Map((await pairsSaid(ctx.db)).map((one) => [`${one.low} ${one.high}`, one]));
  const listed = pairs.map((pair): ListedPair => {
    const own = said.get(linkKey(pair.a, pair.b));
    const verdict = own === undefined ? 'open' : standingVerdict(own, pairPrint([pair.a, pair.b]));
    return { ...pair, verdict, saidAt: verdict === 'open' ? null : (own?.at ?? null) };
  });
  const of = (verdict: PairVerdict) => listed.filter((one) => one.verdict === verdict);
  return { actors, byVerdict: { open: of('open'), later: of('later'), apart: of('apart') } };
});

export interface PairSide {
  readonly profile: ActorProfile;
  readonly told: readonly FieldTold[];
  /** What the merged profile would show with this one kept. */
  readonly merged: readonly FieldTold[];
  /** The numbers of the imports that brought its values. */
  readonly imports: readonly string[];
}

export interface PairTold {
  readonly sides: readonly [PairSide, PairSide];
  readonly links: MergedLinks;
  /** Why they may be one; null for a pair that somebody chose and nothing proposes. */
  readonly found: DuplicatePair | null;
  readonly verdict: PairVerdict;
  readonly saidAt: Date | null;
  /** The fingerprint of both: what is confirmed is what was read. */
  readonly read: string;
}

/** Two listed profiles side by side, and what would be shown of them merged; null when one of them is not listed. */
export async function tellPair(ctx: Reader, slugs: readonly [string, string]): Promise<PairTold | null> {
  const known = await profilesNow(ctx, slugs);
  const ids = slugs.flatMap((slug) => known.get(slug)?.id ?? []);
  const [first, second] = [await findActor(ctx, slugs[0]), await findActor(ctx, slugs[1])];
  if (first === null || second === null || slugs[0] === slugs[1]) return null;
  const readings = [await actorReadings(ctx, slugs[0]), await actorReadings(ctx, slugs[1])] as const;
  const read = await profilesPrint(ctx.db, ids);
  const [said] = await pairsSaid(ctx.db, [ids[0] ?? '', ids[1] ?? '']);
  const verdict = standingVerdict(said, pairPrint(await duplicateActors(ctx, ids)));
  const { pairs } = await foundPairs(ctx);
  return {
    sides: [sideOf(first, readings[0], readings[1]), sideOf(second, readings[1], readings[0])],
    links: mergedLinks(slugs, [first.relations, second.relations]),
    found: pairs.find(({ a, b }) => slugs.includes(a.slug) && slugs.includes(b.slug)) ?? null,
    verdict,
    saidAt: verdict === 'open' ? null : (said?.at ?? null),
    read,
  };
}

function sideOf(profile: ActorProfile, own: ActorReadings, other: ActorReadings): PairSide {
  const imports = new Set(own.values.flatMap((one) => one.importNumber ?? []));
  return {
    profile,
    told: tellFields(own),
    merged: tellFields({ values: mergedValues(own.values, other.values), choices: own.choices }),
    imports: [...imports],
  };
}
