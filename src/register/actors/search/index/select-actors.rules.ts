import type { Said } from '#kit/base/i18n.ts';
import { unknownValue } from '../../core/vocabulary.rules.ts';
import type { FacetNames } from '../../model/facet-label.rules.ts';
import {
  type ActorFilters,
  type ActorSort,
  type Facet,
  type FacetAsked,
  facets,
  withoutValues,
} from '../../model/filters.rules.ts';
import { isOwnSector } from '../../model/subdomain.rules.ts';
import { areaName, type TownCentres, townsIn } from '../../places/search-areas.rules.ts';
import { addDoc, countDocs, type DocSet, eachDoc, intersectCounted, someDoc } from './doc-set.rules.ts';
import { allPass, type CellCounts, countCells } from './facets.rules.ts';
import { type DocGroup, type Found, findDocuments } from './find-documents.rules.ts';
import { addCells, perCell, type SearchIndex } from './search-index.rules.ts';

/** How many links each actor has, by the database’s number of it; those without any are absent. */
export type LinkCounts = ReadonlyMap<number, number>;

/** The orders by a number that the caller gives for each actor, the largest first and the unknown last. */
function isByValue(sort: ActorSort): boolean {
  return sort !== 'relevance' && sort !== 'name' && sort !== 'oldest';
}

/**
 * Every document in an order of the list: by name; the oldest first, unknown last; the most linked first. Ties by name.
 * Relevance is by name, group after group.
 */
export function documentsBy(index: SearchIndex, sort: ActorSort, links: LinkCounts): Uint32Array {
  if (sort === 'oldest')
    return bucketed(
      index.byName,
      (doc) => index.documents.activeFromOf[doc] ?? '~',
      (a, b) => (a < b ? -1 : 1),
    );
  if (isByValue(sort))
    return bucketed(
      index.byName,
      (doc) => links.get(index.documents.rankOf[doc] ?? -1) ?? (sort === 'linked' ? 0 : -1),
      (a, b) => b - a,
    );
  return index.byName;
}

/** Stable, and as fast as there are few different keys: each document goes to the next place of its key. */
function bucketed<K>(
  docs: Uint32Array,
  keyOf: (doc: number) => K,
  compare: (a: K, b: K) => number,
): Uint32Array {
  const numbers = new Map<K, number>();
  const keys = new Uint32Array(docs.length);
  const counts: number[] = [];
  docs.forEach((doc, at) => {
    const key = keyOf(doc);
    let number = numbers.get(key);
    if (number === undefined) {
      number = numbers.size;
      numbers.set(key, number);
      counts.push(0);
    }
    keys[at] = number;
    counts[number] = (counts[number] ?? 0) + 1;
  });
  const next = new Uint32Array(numbers.size);
  let from = 0;
  for (const [, number] of [...numbers].sort(([a], [b]) => compare(a, b))) {
    next[number] = from;
    from += counts[number] ?? 0;
  }
  const ordered = new Uint32Array(docs.length);
  for (let at = 0; at < docs.length; at += 1) {
    const key = keys[at] ?? 0;
    const place = next[key] ?? 0;
    ordered[place] = docs[at] ?? 0;
    next[key] = place + 1;
  }
  return ordered;
}

/** An order of the list, both ways: the document at each place, and the place of each document. */
export interface ListOrder {
  readonly docs: Uint32Array;
  readonly places: Uint32Array;
}

export function listOrder(docs: Uint32Array, size: number): ListOrder {
  const places = new Uint32Array(size);
  for (let at = 0; at < docs.length; at += 1) places[docs[at] ?? 0] = at;
  return { docs, places };
}

/** Marking a document at its place takes as long as so many steps along the order. */
const stepsPerMark = 4;

/** The database’s numbers at these places of the list: the groups one after the other, each in the order given. */
export function cutList(
  index: SearchIndex,
  groups: Iterable<DocGroup>,
  order: ListOrder,
  from: number,
  limit: number,
): number[] {
  const ranks: number[] = [];
  let skip = from;
  for (const { docs: group, count, scoreOf } of groups) {
    if (skip >= count) {
      skip -= count;
      continue;
    }
    const wanted = Math.min(count, skip + limit - ranks.length);
    // Either the order is walked until enough of the group were met, or the group is marked in the order.
    const isDense = wanted * index.documents.size < stepsPerMark * count * count;
    const docs = scoreOf
      ? bestScored(group, scoreOf, order, wanted).slice(skip)
      : isDense
        ? metInOrder(group, order, skip, wanted)
        : markedInOrder(index, group, order, skip, wanted);
    for (const doc of docs) ranks.push(index.documents.rankOf[doc] ?? 0);
    if (ranks.length === limit) break;
    skip = 0;
  }
  return ranks;
}

/** The first `count` by score, then in the order given. It holds twice as many at most. */
function bestScored(
  group: DocSet,
  scoreOf: (doc: number) => number,
  { docs, places }: ListOrder,
  count: number,
): number[] {
  // A score and a place in one number, the best being the lowest.
  const keys = new Float64Array(2 * count + 1);
  const size = places.length;
  let [length, worst] = [0, Number.POSITIVE_INFINITY];
  eachDoc(group, (doc) => {
    const key = (places[doc] ?? 0) - Math.round(scoreOf(doc) * 1000) * size;
    if (key > worst) return;
    keys[length] = key;
    length += 1;
    if (length < keys.length) return;
    worst = keys.sort()[count] ?? worst;
    length = count;
  });
  const best = keys.subarray(0, length).sort().subarray(0, count);
  return Array.from(best, (key) => docs[((key % size) + size) % size] ?? 0);
}

function metInOrder(group: DocSet, { docs }: ListOrder, from: number, until: number): number[] {
  const found: number[] = [];
  let met = 0;
  for (let at = 0; at < docs.length && met < until; at += 1) {
    const doc = docs[at] ?? 0;
    if (((group[doc >>> 5] ?? 0) & (1 << (doc & 31))) === 0) continue;
    if (met >= from) found.push(doc);
    met += 1;
  }
  return found;
}

function markedInOrder(
  index: SearchIndex,
  group: DocSet,
  { docs, places }: ListOrder,
  from: number,
  until: number,
): number[] {
  const marked = index.pool.take();
  eachDoc(group, (doc) => addDoc(marked, places[doc] ?? 0));
  const found: number[] = [];
  let met = 0;
  someDoc(marked, (place) => {
    if (met >= from) found.push(docs[place] ?? 0);
    met += 1;
    return met === until;
  });
  return found;
}

/** The actors that answer filters, with every count of the page. Holds until the index changes: to be read at once. */
export interface Selection {
  readonly counts: CellCounts;
  /** How many they are: the total of the counts, which need not be made for it. */
  readonly total: number;
  readonly match: Found['match'];
  /** What was asked for and does not exist: the filter did without it. */
  readonly ignored: readonly FacetAsked[];
  /** What a town or a field of the territory’s own is called; null for one that does not stand. */
  readonly nameOf: FacetNames;
  /** The listed towns that a value of the town filter stands for. */
  townsOf(value: string): string[];
  /** The database’s numbers of those at these places of the list, in its order. */
  ranks(sort: ActorSort, links: LinkCounts, from: number, limit: number): number[];
  /** The best partial matches that pass the filters. With `shown`, the matches that are not in it come first. */
  partialRanks(shown?: RankSet): number[];
  /** Whether a name holds every word. */
  isName(): boolean;
}

type RankSet = Pick<ReadonlySet<number>, 'has'>;

const partialMax = 24;

/** `own`: the names of the territory’s own fields that stand, by their codes. `only`: the ranks to keep to, if any. */
export function selectActors(
  index: SearchIndex,
  filters: ActorFilters,
  own: ReadonlyMap<string, Said>,
  only: RankSet | null = null,
  notes: SearchIndex | null = null,
  centres: TownCentres = new Map(),
): Selection {
  const known = wholeRegister(index);
  const exists: Partial<Record<Facet, (value: string) => boolean>> = {
    // Where nobody is listed, the register knows of no town.
    commune: (code) =>
      code === unknownValue || known.counts.facets.commune.has(code) || areaName(code) !== null,
    domain: (code) => !isOwnSector(code) || own.has(code),
  };
  const ignored = facets.flatMap((facet) =>
    filters[facet].filter((value) => exists[facet]?.(value) === false).map((value) => ({ facet, value })),
  );
  const heard = withoutValues(filters, ignored);
  const filtered = facets.some((facet) => heard[facet].length > 0);
  const searched = filters.q !== '';
  // A list without words takes sets too: unless the pool begins again, they would be kept until the next search.
  if (!searched) index.pool.restart(index.documents.size);
  const matched = searched ? findDocuments(index, filters.q, notes) : null;
  const found = only === null ? matched : keepOnly(index, matched, only);
  const { turn } = index.pool;
  // An area stays among the values, so that one without any listed town finds nobody.
  const townsOf = (area: string): string[] => townsIn(area, [...known.counts.facets.commune.keys()], centres);
  const commune = heard.commune.flatMap((value) => (areaName(value) ? [value, ...townsOf(value)] : value));
  const passing = index.cells.passing({ ...heard, commune });
  const heldStill = (): void => {
    if (index.pool.turn !== turn) throw new Error('Impossible: a list read after another search');
  };
  const counted = once(() => {
    if (found === null && !filtered) return known.counts;
    heldStill();
    return countCells(index.cells, found === null ? known.perCell : perCell(index, found.all), passing);
  });
  return {
    get counts() {
      return counted();
    },
    get total() {
      return found === null || filtered ? counted().total : found.total;
    },
    match: found?.match ?? 'exact',
    ignored,
    townsOf,
    nameOf: (facet, value) => {
      if (facet === 'domain') return own.get(value) ?? null;
      const town = facet === 'commune' ? index.cells.townOf(value) : null;
      return town === null ? null : { fr: town, en: town };
    },
    ranks: (sort, links, from, limit) => {
      heldStill();
      const all = found?.all ?? index.documents.alive;
      const whole = [{ docs: all, count: found?.total ?? index.documents.size - index.documents.dead }];
      const groups = sort === 'relevance' ? (found?.groups() ?? whole) : whole;
      const listed = filtered ? eachPassing(index, groups, passing) : groups;
      const order = known.order(sort, links);
      return cutList(index, listed, order, from, limit);
    },
    partialRanks: (shown) => {
      heldStill();
      const groups = partialGroups(index, matched, only, shown);
      const listed = filtered ? eachPassing(index, groups, passing) : groups;
      return cutList(index, listed, known.order('relevance', new Map()), 0, partialMax);
    },
    isName: () => matched?.isName?.() ?? false,
  };
}

function* partialGroups(
  index: SearchIndex,
  found: Found | null,
  only: RankSet | null,
  shown?: RankSet,
): Iterable<DocGroup> {
  if (!found?.partial) return;
  for (const group of [...(shown ? found.groups() : []), found.partial()]) {
    const docs = index.pool.take();
    eachDoc(group.docs, (doc) => {
      const rank = index.documents.rankOf[doc] ?? -1;
      if ((only?.has(rank) ?? true) && !shown?.has(rank)) addDoc(docs, doc);
    });
    yield { ...group, docs, count: countDocs(docs) };
  }
}

function keepOnly(index: SearchIndex, found: Found | null, ranks: RankSet): Found {
  const all = index.pool.take();
  let total = 0;
  eachDoc(found?.all ?? index.documents.alive, (doc) => {
    if (!ranks.has(index.documents.rankOf[doc] ?? -1)) return;
    addDoc(all, doc);
    total += 1;
  });
  function* groups(): Iterable<DocGroup> {
    for (const group of found?.groups() ?? [{ docs: all }]) {
      const docs = index.pool.copy(all);
      yield { ...group, docs, count: intersectCounted(docs, group.docs) };
    }
  }
  return { match: found?.match ?? 'exact', all, total, groups };
}

function once<T extends object>(make: () => T): () => T {
  let made: T | null = null;
  return () => {
    made ??= make();
    return made;
  };
}

function* eachPassing(
  index: SearchIndex,
  groups: Iterable<DocGroup>,
  passing: Uint8Array,
): Iterable<DocGroup> {
  const whole = index.pool.take();
  addCells(index, (cell) => passing[cell] === allPass, whole);
  for (const group of groups) {
    const docs = index.pool.copy(whole);
    yield { ...group, docs, count: intersectCounted(docs, group.docs) };
  }
}

/** What is the same for every list until the index changes. */
interface Whole {
  readonly version: number;
  readonly perCell: Uint32Array;
  readonly counts: CellCounts;
  order(sort: ActorSort, links: LinkCounts): ListOrder;
}

const wholes = new WeakMap<SearchIndex, Whole>();

function wholeRegister(index: SearchIndex): Whole {
  const before = wholes.get(index);
  if (before?.version === index.version) return before;
  const ofAlive = perCell(index, index.documents.alive);
  const orders = new Map<ActorSort, { readonly links: LinkCounts; readonly order: ListOrder }>();
  const whole: Whole = {
    version: index.version,
    perCell: ofAlive,
    counts: countCells(index.cells, ofAlive, new Uint8Array(index.cells.size).fill(allPass)),
    order: (sort, links) => {
      const before = orders.get(sort);
      if (before && (!isByValue(sort) || before.links === links)) return before.order;
      const order = listOrder(documentsBy(index, sort, links), index.documents.size);
      orders.set(sort, { links, order });
      return order;
    },
  };
  wholes.set(index, whole);
  return whole;
}
