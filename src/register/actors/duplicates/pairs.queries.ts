import { sql } from 'kysely';
import { cached } from '#journal/public.ts';
import { sha256 } from '#kit/base/ids.ts';
import { mapWithPauses, withPauses } from '#kit/base/sequence.ts';
import { runStepsWithPauses, sortInSteps } from '#kit/base/steps.ts';
import { shareValues } from '#kit/cache/share-values.ts';
import { replaceRows } from '#kit/cache/sorted-rows.ts';
import type { ReadDb } from '#kit/db/database.ts';
import { idArray } from '#kit/db/parameters.ts';
import { type ActorProfile, findActor } from '../actors/actor.queries.ts';
import { profilesNow, profilesPrint } from '../actors/lookup.queries.ts';
import { type ActorReadings, actorReadings, type FieldTold, tellFields } from '../actors/values.queries.ts';
import { mergedValues } from '../actors/values.rules.ts';
import { cachedByActor, thoseActors, thoseInBatches } from '../core/cache.queries.ts';
import { cacheKey, owned, type Reader } from '../core/territory.queries.ts';
import { teamReader } from '../core/visibility.queries.ts';
import { type MergedLinks, mergedLinks } from '../links/links.rules.ts';
import type { MergedFrom } from '../model/actor-fields.rules.ts';
import {
  byConsequence,
  byProposedSurvivor,
  type DuplicateActor,
  type DuplicatePair,
  hasTwoSirens,
  type PairVerdict,
  recognisedBy,
  standingVerdict,
} from '../model/pair.rules.ts';
import { linkKey } from './find-duplicates.rules.ts';
import { indexedActors } from './indexed-actors.queries.ts';
import { type ComparedActor, type Match, PairIndex } from './pair-index.rules.ts';

/** Every listed actor as doubles are looked for, or those of these ids; in the order of their slugs. */
export async function duplicateActors(
  ctx: Reader,
  ids: readonly string[] | 'all' = 'all',
): Promise<ComparedActor[]> {
  const kept = ids === 'all' ? sql`true` : sql`a.id = any(${idArray(ids)})`;
  const valued = ids === 'all' ? sql`true` : sql`v.actor_id = any(${idArray(ids)})`;
  const linked =
    ids === 'all' ? sql`true` : sql`(r.from_id = any(${idArray(ids)}) or r.to_id = any(${idArray(ids)}))`;
  const { rows } = await sql<ComparedActor>`
    select a.id, a.slug, a.name, a.kind, a.siren, a.commune, a.commune_code as "communeCode", a.country, a.website,
      a.source_id in (select id from register.source where origin = 'request') as "isRequested",
      array_prepend(a.name, coalesce(v.names, '{}')) as names, case when a.siren is null then '{}' else coalesce(v.sirens, '{}') end as sirens,
      coalesce(v.sources, 0) as sources, coalesce(l.links, 0) as links, coalesce(l.others, '{}') as "linkedTo"
    from register.actor as a
    left join (
      select v.actor_id,
        array_agg(distinct v.content #>> '{}') filter (where v.field in ('name', 'other_names') and jsonb_typeof(v.content) = 'string') as names,
        array_agg(distinct v.content #>> '{}') filter (where v.field = 'siren' and jsonb_typeof(v.content) = 'string') as sirens,
        count(distinct v.source_id)::int as sources
      from register.standing_value as v where ${valued} group by v.actor_id
    ) as v on v.actor_id = a.id
    left join (
      select one.id, count(*)::int as links, array_agg(one.other::text order by one.other) as others
      from register.standing_relation as r, lateral (values (r.from_id, r.to_id), (r.to_id, r.from_id)) as one (id, other) where ${linked} group by one.id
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

/** Beyond, nobody is compared: a register of this size is of a country, and would not hold in memory beside the rest. */
export const actorsMax = 200_000;
/** The embedded database runs one statement at a time, so a large register is read in parts. */
const readAtOnce = 500;
const indexedAtOnce = 12_500;
/** Other requests may be served after so many actors. */
const comparedAtOnce = 50;

export interface FoundPairs {
  /** How many actors were looked at; more than `actorsMax`: none was. */
  readonly actors: number;
  /** The most certain first, then the most links and sources. */
  readonly pairs: readonly DuplicatePair[];
}

interface IndexedPairs extends FoundPairs {
  /** Null when the register is too large. */
  readonly index: PairIndex | null;
}

/** The pairs of listed actors that may be one, whatever was said of them. After a write, only the actors concerned are compared again. */
export const foundPairs: (ctx: Reader) => Promise<FoundPairs> = cachedByActor({
  load: searchAll,
  update: async (before, changed, ctx): Promise<IndexedPairs> => {
    const { index } = before;
    if (changed.size === 0) return before;
    if (index === null) return searchAll(ctx);
    const affected = new Set<string>();
    for (const ids of partsOf([...changed]))
      for (const id of index.replace(new Set(ids), await indexedActors(ctx, thoseActors(ids))))
        affected.add(id);
    if (index.size > actorsMax) return searchAll(ctx);
    const fresh = await pairsOf(ctx, index, affected);
    const isOutdated = ({ a, b }: DuplicatePair): boolean => affected.has(a.id) || affected.has(b.id);
    return { index, actors: index.size, pairs: replaceRows(before.pairs, isOutdated, fresh, byConsequence) };
  },
});

async function searchAll(ctx: Reader): Promise<IndexedPairs> {
  const { rows } = await sql<{ count: number }>`select count(*)::int as count from register.actor
    where state = 'listed' and ${owned(ctx)}`.execute(ctx.db);
  const actors = rows[0]?.count ?? 0;
  if (actors > actorsMax) return { index: null, actors, pairs: [] };
  const index = new PairIndex();
  const asked = new Set<string>();
  for await (const those of actors <= indexedAtOnce ? [thoseActors()] : thoseInBatches(ctx, indexedAtOnce))
    for await (const some of withPauses(partsOf(await indexedActors(ctx, those), comparedAtOnce)))
      for (const actor of some) if (index.add(actor)) asked.add(actor.id);
  const pairs = await pairsOf(ctx, index, asked);
  return { index, actors: index.size, pairs: await runStepsWithPauses(sortInSteps(pairs, byConsequence)) };
}

function* partsOf<Item>(items: readonly Item[], size = readAtOnce): Generator<readonly Item[]> {
  for (let from = 0; from < items.length; from += size) yield items.slice(from, from + size);
}

/** Links and sources are read only for the actors that match another. */
async function pairsOf(ctx: Reader, index: PairIndex, ids: ReadonlySet<string>): Promise<DuplicatePair[]> {
  const matches: Match[] = [];
  for await (const some of withPauses(partsOf([...ids], comparedAtOnce)))
    for (const id of some) matches.push(...index.matchesOf(id, (other) => ids.has(other)));
  const actors = new Map<string, ComparedActor>();
  for (const some of partsOf([...new Set(matches.flat())]))
    for (const actor of shareValues(await duplicateActors(ctx, some))) actors.set(actor.id, actor);
  return (
    await mapWithPauses(partsOf(matches, comparedAtOnce), (some) => index.pairsOf(some, actors))
  ).flat();
}

export interface ListedPair extends DuplicatePair {
  /** When the team gave its verdict; absent while the pair is open. */
  readonly saidAt?: Date;
}

export interface DuplicateList {
  readonly actors: number;
  /** By what was said of each: open, for later, kept apart. */
  readonly byVerdict: Readonly<Record<PairVerdict, readonly ListedPair[]>>;
}

/** The pairs that may be one, each with what the team said of it. */
export const listDuplicates: (ctx: Reader) => Promise<DuplicateList> = cached({
  dependsOn: ['register'],
  key: cacheKey,
  // The first page counts them: without this short list, it would index every actor again whenever memory was short.
  isPinned: true,
  limit: 5000,
  sizeOf: ({ byVerdict: { open, later, apart } }) => 1 + open.length + later.length + apart.length,
  load: readDuplicates,
});

async function readDuplicates(ctx: Reader): Promise<DuplicateList> {
  const { actors, pairs } = await foundPairs(ctx);
  const said = new Map((await pairsSaid(ctx.db)).map((one) => [`${one.low} ${one.high}`, one]));
  const judged = new Set([...said.values()].flatMap(({ low, high }) => [low, high]));
  const byVerdict: Record<PairVerdict, ListedPair[]> = { open: [], later: [], apart: [] };
  for (const pair of pairs) {
    const own = judged.has(pair.a.id) ? said.get(linkKey(pair.a, pair.b)) : undefined;
    const verdict = own ? standingVerdict(own, pairPrint([pair.a, pair.b])) : 'open';
    byVerdict[verdict].push(own && verdict !== 'open' ? { ...pair, saidAt: own.at } : pair);
  }
  return { actors, byVerdict };
}

export interface PairSide {
  readonly profile: ActorProfile;
  readonly told: readonly FieldTold[];
  /** What the merged profile would show with this one kept. */
  readonly merged: readonly FieldTold[];
  /** The numbers of the imports that brought its values. */
  readonly imports: readonly string[];
}

export interface PairTold {
  /** The slug of the profile that a merge proposes to keep. */
  readonly proposed: string;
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
  const [first, second] = [
    await findActor(teamReader(ctx), slugs[0]),
    await findActor(teamReader(ctx), slugs[1]),
  ];
  if (first === null || second === null || slugs[0] === slugs[1]) return null;
  const readings = [await actorReadings(ctx, slugs[0]), await actorReadings(ctx, slugs[1])] as const;
  const read = await profilesPrint(ctx.db, ids);
  const [said] = await pairsSaid(ctx.db, [ids[0] ?? '', ids[1] ?? '']);
  const compared = await duplicateActors(ctx, ids);
  const verdict = said ? standingVerdict(said, pairPrint(compared)) : 'open';
  const { pairs } = await foundPairs(ctx);
  const from = hasTwoSirens(first.actor, second.actor) ? 'other_siren' : 'duplicate';
  return {
    sides: [sideOf(first, readings[0], readings[1], from), sideOf(second, readings[1], readings[0], from)],
    proposed: compared.toSorted(byProposedSurvivor)[0]?.slug ?? slugs[0],
    links: mergedLinks(slugs, [first.relations, second.relations]),
    found: pairs.find(({ a, b }) => slugs.includes(a.slug) && slugs.includes(b.slug)) ?? null,
    verdict,
    saidAt: verdict === 'open' ? null : (said?.at ?? null),
    read,
  };
}

function sideOf(profile: ActorProfile, own: ActorReadings, other: ActorReadings, from: MergedFrom): PairSide {
  const imports = new Set(own.values.flatMap((one) => one.importNumber ?? []));
  return {
    profile,
    told: tellFields(own),
    merged: tellFields({ values: mergedValues(own.values, other.values, from), choices: own.choices }),
    imports: [...imports],
  };
}
