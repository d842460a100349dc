import { sql } from 'kysely';
import { memoize } from '#kit/base/memoize.ts';
import { plainText } from '#kit/base/text.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { preparedIfFew, textList } from '#kit/db/parameters.ts';
import { findKnownUnits } from '#sirene/public.ts';
import {
  type ActorDbRow,
  actorSources,
  cardColumns,
  countedCardColumns,
  ownKindOfActor,
  readActor,
} from '../actors/actor.queries.ts';
import { facetNames } from '../actors/subdomains.queries.ts';
import type { Actor } from '../core/actor.rules.ts';
import type { Reader } from '../core/territory.queries.ts';
import { listedFor, publicReader, visibleTo } from '../core/visibility.queries.ts';
import type { Kind } from '../core/vocabulary.rules.ts';
import type { FactsByType } from '../figures/data/fact.rules.ts';
import type { Stage } from '../figures/data/stage.rules.ts';
import type { FacetNames } from '../model/facet-label.rules.ts';
import { type ActorRequest, everyActor } from '../model/filters.rules.ts';
import type { StoredNeed } from '../needs/need.rules.ts';
import { type ActorNeeds, currentNeeds } from '../needs/queries.ts';
import { figuresByRank } from './figure-filters.queries.ts';
import { type ActorCounts, countOwnFacets, matchedActors, readCounts } from './filters.queries.ts';
import { isInGlossary } from './index/glossary.rules.ts';
import { matchedName, wordsOf } from './index/words.rules.ts';
import { withLinkedFacet } from './linked-facet.queries.ts';
import { orderOf } from './sort.queries.ts';
import { stagesByRank } from './value-rows.queries.ts';

interface Named {
  readonly slug: string;
  readonly name: string;
  readonly siren: string | null;
}

/**
 * Actors shown together under one name, by slug, with the code of their legal form as the reference gives it today: beside the town,
 * what tells them apart. Null where it is not known, or where they bear no SIREN; who has no namesake here is absent.
 */
export async function namesakeForms(
  ctx: Pick<Ctx, 'db'>,
  actors: readonly Named[],
): Promise<ReadonlyMap<string, string | null>> {
  const keyOf = (actor: Named) => wordsOf(actor.name).join('');
  const counts = new Map<string, number>();
  for (const actor of actors) counts.set(keyOf(actor), (counts.get(keyOf(actor)) ?? 0) + 1);
  const namesakes = actors.filter((actor) => (counts.get(keyOf(actor)) ?? 0) > 1);
  const sirens = namesakes.flatMap((actor) => actor.siren ?? []);
  const units = sirens.length === 0 ? null : await findKnownUnits(ctx, sirens);
  return new Map(namesakes.map(({ slug, siren }) => [slug, units?.get(siren ?? '')?.legalForm ?? null]));
}

export const pageSize = 24;

/** What a list address shows: the counts of every facet, and one page of actors. */
export interface ActorList extends ActorCards {
  readonly counts: ActorCounts;
  readonly page: number;
  readonly pages: number;
}

export interface ActorCards {
  readonly actors: readonly Actor[];
  /** For namesakes on the page (`namesakeForms`), by slug. */
  readonly namesakes: ReadonlyMap<string, string | null>;
  /** The public facts of the page's actors, by slug. */
  readonly facts: ReadonlyMap<string, FactsByType>;
  readonly stages: ReadonlyMap<string, Stage>;
  /** Today's public needs, by slug. */
  readonly needs: ReadonlyMap<string, readonly StoredNeed[]>;
}

/**
 * The actors that answer a request: the counts and the places from the index, then the rows in one statement. A page past the end is
 * the last one.
 */
export async function listActors(
  ctx: Reader,
  { filters, sort: askedSort, page: asked }: ActorRequest,
  champions?: readonly string[],
): Promise<ActorList> {
  const { sort, values } = await orderOf(ctx, askedSort, champions);
  const own = await withLinkedFacet(ctx, filters, await countOwnFacets(ctx, filters));
  const selection = await matchedActors(ctx, filters);
  const counts = readCounts(selection, filters, own);
  const pages = Math.max(1, Math.ceil(counts.total / pageSize));
  const page = Math.min(asked, pages);
  const ranks = selection.ranks(sort, values, (page - 1) * pageSize, pageSize);
  const cards = await cardsOf(ctx, ranks, selection.nameOf, sort === 'linked' ? values : null);
  return { ...cards, counts, page, pages };
}

export async function cardsOf(
  ctx: Reader,
  ranks: readonly number[],
  nameOf: FacetNames,
  links: ReadonlyMap<number, number> | null = null,
): Promise<ActorCards> {
  const actors = await actorsOf(ctx, ranks, nameOf, links);
  const namesakes = await namesakeForms(ctx, actors);
  const bySlug = <Value>(byRank: ReadonlyMap<number, Value>): Map<string, Value> =>
    new Map(
      actors.flatMap(({ slug }, at) => {
        const value = byRank.get(ranks[at] ?? -1);
        return value ? [[slug, value] as const] : [];
      }),
    );
  const [facts, stages] = [bySlug(await figuresByRank(ctx)), bySlug(await stagesByRank(ctx))];
  const needs = bySlug(needsByRank(await currentNeeds(publicReader(ctx))));
  return { actors, namesakes, facts, stages, needs };
}

/** The stage that the directory shows, by slug, for those of the territory's actors that have one. */
export async function actorStages(ctx: Reader, slugs: readonly string[]): Promise<Map<string, Stage>> {
  const stages = await stagesByRank(ctx);
  const { rows } = await sql<{ slug: string; rank: number }>`
    select slug, rank from register.actor where slug = any(${slugs}::text[])`.execute(ctx.db);
  return new Map(
    rows.flatMap(({ slug, rank }) => {
      const stage = stages.get(rank);
      return stage ? [[slug, stage] as const] : [];
    }),
  );
}

const needsByRank = memoize(
  (rows: readonly ActorNeeds[]) => new Map(rows.map((row) => [row.rank, row.needs])),
);

/** The actors that the database numbers so, in the order given. Counting the links of the most linked is slow: `links` spares it. */
async function actorsOf(
  ctx: Reader,
  ranks: readonly number[],
  nameOf: FacetNames,
  links: ReadonlyMap<number, number> | null = null,
): Promise<Actor[]> {
  if (ranks.length === 0) return [];
  const cards = links ? countedCardColumns : cardColumns;
  const counts = links ? ranks.map((rank) => links.get(rank) ?? 0) : [];
  const { rows } = await sql<ActorDbRow>`${preparedIfFew(ranks)} select ${cards}
    from unnest((select ${ranks}::int[]), (select ${counts}::int[])) with ordinality as cut (rank, links, place)
    join register.actor as a on a.rank = cut.rank ${actorSources} order by cut.place`.execute(ctx.db);
  return rows.map((row) => readActor(row, nameOf));
}

export interface SuggestedActor {
  readonly slug: string;
  readonly name: string;
  readonly kind: Kind;
  readonly ownKind: Actor['ownKind'] | null;
  readonly commune: string | null;
  readonly isTeamOnly: boolean;
  readonly activeUntil: string | null;
  /** The other name that what was typed is found in; null when it is the actor’s own, or none. */
  readonly matched: string | null;
  /** The code of its legal form where another one suggested bears the same name (`namesakeForms`); undefined elsewhere. */
  readonly namesake: string | null | undefined;
}

export interface SuggestedActors {
  /** How many the list would show. */
  readonly total: number;
  readonly match: 'exact' | 'near';
  readonly actors: readonly SuggestedActor[];
}

const suggestedMax = 8;

/** The first actors of the list for what is being typed, without any other filter. */
export async function suggestedActors(ctx: Reader, typed: string): Promise<SuggestedActors> {
  const { total, match, ranks, partialRanks } = await matchedActors(ctx, { ...everyActor, q: typed });
  const full = ranks('relevance', new Map(), 0, suggestedMax);
  const start = plainText(typed);
  // Somebody who has typed « Ai » may be typing a name.
  const first = full.length < suggestedMax && isInGlossary(start) ? [...full, ...partialRanks()] : full;
  const { rows: candidates } = await sql<Row>`
    select a.slug, a.name, a.other_names as "otherNames", a.kind, a.commune, a.siren, a.visibility = 'team' as "isTeamOnly",
      a.active_until as "activeUntil", ${ownKindOfActor} as "ownKind"
    from unnest(${first}::int[]) with ordinality as cut (rank, place) join register.actor as a on a.rank = cut.rank
    order by cut.place`.execute(ctx.db);
  const rows = candidates
    .filter(
      ({ name, otherNames }, at) =>
        at < full.length || [name, ...otherNames].some((one) => plainText(one).startsWith(start)),
    )
    .slice(0, suggestedMax);
  const namesakes = await namesakeForms(ctx, rows);
  const actors = rows.map(({ otherNames, siren: _siren, ...actor }) => ({
    ...actor,
    namesake: namesakes.get(actor.slug),
    matched: matchedName(typed, actor.name, otherNames),
  }));
  return { total: Math.max(total, actors.length), match, actors };
}

type Row = Omit<SuggestedActor, 'matched' | 'namesake'> & {
  readonly otherNames: readonly string[];
  readonly siren: string | null;
};

/** The listed actors among these slugs, of any territory, by name. Their `inclusion` is not read. `withdrawn` adds those that left or were merged. */
export async function listedActors(
  ctx: Reader,
  slugs: readonly string[],
  options?: { withdrawn: true },
): Promise<Actor[]> {
  const state = options ? visibleTo(ctx, 'a') : listedFor(ctx, 'a');
  const { rows } = await sql<ActorDbRow>`select ${cardColumns} from register.actor as a ${actorSources}
    where a.slug = any(${textList(slugs)}) and ${state} order by a.sort_name collate "C", a.slug`.execute(
    ctx.db,
  );
  const nameOf = await facetNames(ctx);
  return rows.map((row) => readActor(row, nameOf));
}
