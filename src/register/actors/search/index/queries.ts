import { setImmediate } from 'node:timers/promises';
import { isDeepStrictEqual } from 'node:util';
import { type RawBuilder, sql } from 'kysely';
import type { Said } from '#kit/base/i18n.ts';
import { memoize } from '#kit/base/memoize.ts';
import { pause } from '#kit/base/sequence.ts';
import { runStepsWithPauses } from '#kit/base/steps.ts';
import { rowsOf } from '#kit/db/parameters.ts';
import { subdomainNames } from '../../actors/subdomains.queries.ts';
import { cachedByActor, cachedRows, type Those, thoseActors } from '../../core/cache.queries.ts';
import { owned, type Reader } from '../../core/territory.queries.ts';
import { listedFor, namesPublicActor } from '../../core/visibility.queries.ts';
import { searchedNames } from '../../places/abroad.rules.ts';
import type { IndexedActor } from './documents.rules.ts';
import { createSearchIndex, type SearchIndex } from './search-index.rules.ts';
import type { LinkCounts } from './select-actors.rules.ts';
import { selectTags } from './tags.queries.ts';
import { beginningsOf, wordsOf } from './words.rules.ts';

interface Searchable {
  readonly index: SearchIndex;
  /** By their codes. */
  readonly ownFields: ReadonlyMap<string, Said>;
}

/** Rows read at once: a few tens of milliseconds of work, between which other visitors are answered. */
const batchRows = 2500;
/** When nobody asked for the index yet. */
const backgroundRows = 1000;
/** When this many documents are dead, and as many as the living, the index is made again. */
const deadMin = 2000;

/**
 * Every listed actor as it is now, ready to be searched, and the names of the territory’s own fields that stand. Read whole the first
 * time; cheap when nothing happened since.
 */
export async function searchIndex(ctx: Reader): Promise<Searchable> {
  const searchable = await cachedIndex(ctx);
  // A search holds until the next one, so readers who shared the update each go on in their own turn of the event loop.
  await setImmediate();
  return searchable;
}

const cachedIndex = cachedByActor({
  hasTeamCopy: true,
  load: async (ctx): Promise<Searchable> => {
    const ownFields = await subdomainNames(ctx);
    return { index: await readWhole(ctx, ownFields), ownFields };
  },
  update: async ({ index, ownFields: before }, changed, ctx): Promise<Searchable> => {
    const ownFields = await subdomainNames(ctx);
    const renamed = await inRenamedSectors(ctx, before, ownFields);
    index.put(await readChanged(ctx, thoseActors([...changed, ...renamed]), ownFields));
    return { index: isWorn(index) ? await readWhole(ctx, ownFields) : index, ownFields };
  },
});

type SectorNames = Searchable['ownFields'];

/** The ids of the actors in an own sector that was added, renamed or withdrawn. */
async function inRenamedSectors(ctx: Reader, before: SectorNames, after: SectorNames): Promise<string[]> {
  const codes = [...before.keys(), ...after.keys()].filter(
    (code) => !isDeepStrictEqual(before.get(code), after.get(code)),
  );
  if (codes.length === 0) return [];
  const { rows } = await sql<{ id: string }>`select id from register.actor
    where subdomains && ${codes}::text[] and ${owned(ctx)}`.execute(ctx.db);
  return rows.map((row) => row.id);
}

interface LinkCountRow {
  readonly id: string;
  readonly rank: number;
  readonly links: number;
}

const linkCountRows = cachedRows(async (ctx, those): Promise<LinkCountRow[]> => {
  const { rows } = await sql<LinkCountRow>`
    select a.id, a.rank, count(*)::int as links from register.actor as a
    join (select from_id as id from register.standing_relation where ${those('from_id')} and ${namesPublicActor('to_id')}
      union all select to_id from register.standing_relation where ${those('to_id')} and ${namesPublicActor('from_id')}
    ) as end_of on end_of.id = a.id
    where ${owned(ctx, 'a')} and ${those('a.id')} group by a.id`.execute(ctx.db);
  return rows;
});

const countsOf = memoize(
  (rows: readonly LinkCountRow[]): LinkCounts => new Map(rows.map((row) => [row.rank, row.links])),
);

/** How many links each actor has, by the database’s number of it. */
export async function linkCounts(ctx: Reader): Promise<LinkCounts> {
  return countsOf(await linkCountRows(ctx));
}

function isWorn({ documents }: SearchIndex): boolean {
  return documents.dead > deadMin && documents.dead * 2 > documents.size;
}

const columns = (
  ctx: Reader,
): RawBuilder<unknown> => sql`a.rank, ${listedFor(ctx, 'a')} as listed, a.sort_name as "sortName", a.search_names as names,
  register.plain(concat_ws(' ', a.commune, a.city)) as town, a.city, a.country,
  substr(a.search_text, length(a.search_names) + 1) as texts,
  a.kind, a.layer, a.domains, a.subdomains, a.commune, a.commune_code as "communeCode", a.active_from as "activeFrom"`;
type ActorRow = Omit<IndexedActor, 'reasons'> & Readonly<Record<'city' | 'country', string | null>>;

async function readWhole(ctx: Reader, sectors: SectorNames): Promise<SearchIndex> {
  const index = createSearchIndex();
  const size = ctx.giveWay ? backgroundRows : batchRows;
  const readAfter = async (after: Pick<ActorRow, 'sortName' | 'rank'>): Promise<ActorRow[]> => {
    await (ctx.giveWay ?? pause)();
    const { rows } = await sql<ActorRow>`select ${columns(ctx)} from register.actor as a
      where (a.sort_name collate "C", a.rank) > (${after.sortName}::text collate "C", ${after.rank}::int) and ${listedFor(ctx, 'a')} and ${owned(ctx, 'a')}
      order by a.sort_name collate "C", a.rank limit ${size}`.execute(ctx.db);
    return rows;
  };
  const additions = await readAdditions(ctx, sectors);
  const put = async (batch: readonly ActorRow[]): Promise<void> => {
    // The next batch's statement leaves first, so that the database works meanwhile.
    await setImmediate();
    index.put(completed(batch, additions));
  };
  let rows = await readAfter({ sortName: '', rank: -1 });
  while (rows.length > 0) {
    const last = rows[size - 1];
    [rows] = await Promise.all([last ? readAfter(last) : [], put(rows)]);
  }
  await runStepsWithPauses(index.settle());
  return index;
}

async function readChanged(
  ctx: Reader,
  those: Those,
  sectors: SectorNames,
): Promise<readonly IndexedActor[]> {
  const written = sql`${those('a.id')} and ${owned(ctx, 'a')}`;
  const actors = sql`select ${columns(ctx)} from register.actor as a where ${written} order by a.sort_name collate "C", a.rank`;
  const { rows } = await sql<AdditionRows & { actors: ActorRow[] }>`
    select ${rowsOf(actors)} as actors, ${rowsOf(selectFormerNames(those('n.actor_id')))} as former,
      ${rowsOf(selectReasons(those('i.actor_id')))} as reasons, ${rowsOf(selectTags(those('v.actor_id')))} as tags`.execute(
    ctx.db,
  );
  return rows.flatMap((row) => completed(row.actors, additionsOf(row, sectors)));
}

interface AdditionRows {
  readonly reasons: readonly { reasons: readonly string[]; ranks: string }[];
  readonly former: readonly { rank: number; names: string }[];
  readonly tags: readonly { rank: number; words: string }[];
}

function additionsOf({ reasons, former, tags }: AdditionRows, sectors: SectorNames): Additions {
  return {
    reasons: new Map(
      reasons.flatMap((row) => row.ranks.split(',').map((rank) => [Number(rank), row.reasons] as const)),
    ),
    former: new Map(former.map((row) => [row.rank, row.names])),
    tags: new Map(tags.map((row) => [row.rank, row.words])),
    sectors,
  };
}

async function readAdditions(ctx: Reader, sectors: SectorNames): Promise<Additions> {
  await (ctx.giveWay ?? pause)();
  const { rows: reasons } = await selectReasons(owned(ctx, 'a')).execute(ctx.db);
  await (ctx.giveWay ?? pause)();
  const { rows: former } = await selectFormerNames(owned(ctx, 'a')).execute(ctx.db);
  const { rows: tags } = await selectTags(owned(ctx, 'a')).execute(ctx.db);
  return additionsOf({ reasons, former, tags }, sectors);
}

/**
 * Why actors are listed, by the database’s numbers of them. Asked once and not batch by batch: it is said by rows of others (migration
 * 0107 marks the actors that they change), a hash of which costs less than so many look-ups. Few combinations: an answer of few rows.
 */
function selectReasons(which: RawBuilder<unknown>): RawBuilder<AdditionRows['reasons'][number]> {
  return sql`
    select reasons, string_agg(rank::text, ',') as ranks from (
      select a.rank, array_agg(distinct i.reason order by i.reason) as reasons
      from register.actor_inclusion as i join register.actor as a on a.id = i.actor_id where ${which} group by a.rank
    ) as one group by reasons`;
}

/** By the database's number of an actor, as `search_names` has them. */
function selectFormerNames(which: RawBuilder<unknown>): RawBuilder<AdditionRows['former'][number]> {
  return sql`
    select a.rank, register.plain(string_agg(n.name, ' | ' order by n.name)) as names
    from register.former_name as n join register.actor as a on a.id = n.actor_id where ${which} group by a.rank`;
}

/** What is read beside the actors' rows, by their rank. */
interface Additions {
  readonly reasons: ReadonlyMap<number, readonly string[]>;
  readonly former: ReadonlyMap<number, string>;
  readonly tags: ReadonlyMap<number, string>;
  readonly sectors: SectorNames;
}

const sectorWords = memoize(({ fr, en }: Said): string =>
  [...new Set([fr, en])]
    .map((name) => [...new Set([...wordsOf(name), ...beginningsOf(name)])].join(' '))
    .join(' | '),
);

function completed(rows: readonly ActorRow[], { reasons, former, tags, sectors }: Additions): IndexedActor[] {
  return rows.map((row) => {
    const formerNames = former.get(row.rank);
    const names = formerNames === undefined ? row.names : `${row.names} | ${formerNames}`;
    const ownSectors = row.subdomains
      .flatMap((code) => sectors.get(code) ?? [])
      .map((name) => sectorWords(name));
    const texts = [row.texts, ...ownSectors, tags.get(row.rank) ?? ''].join(' | ');
    const town = row.country ? `${row.town} ${searchedNames(row.city, row.country)}` : row.town;
    return Object.assign(row, { names, town, texts, reasons: reasons.get(row.rank) ?? [] });
  });
}
