// The directory's search, for other lists: a cohort, the site's pages, the network's companies, needs.
import { runSteps } from '#kit/base/steps.ts';
import { plainText } from '#kit/base/text.ts';
import { everyActor } from '../../model/filters.rules.ts';
import type { IndexedActor } from './documents.rules.ts';
import { createSearchIndex, type SearchIndex } from './search-index.rules.ts';
import { selectActors } from './select-actors.rules.ts';

export interface SearchedItem {
  readonly names: readonly string[];
  readonly texts: readonly (string | null | undefined)[];
  readonly town?: string | null;
  /** Codes of shipped sectors. */
  readonly sectors?: readonly string[];
  /** Orders equal answers. Without it, their numbers do. */
  readonly sortName?: string;
}

/** `rank`: the number by which a search names the item. */
export function documentOf(item: SearchedItem, rank: number): IndexedActor {
  return {
    rank,
    listed: true,
    sortName: item.sortName ?? '',
    names: plainText(item.names.join(' | ')),
    town: plainText(item.town ?? ''),
    texts: plainText(item.texts.join(' | ')),
    kind: '',
    layer: null,
    domains: item.sectors ?? [],
    subdomains: [],
    commune: null,
    communeCode: null,
    reasons: [],
    activeFrom: null,
  };
}

export function indexDocuments(documents: readonly IndexedActor[]): SearchIndex {
  const index = createSearchIndex();
  index.put(documents);
  runSteps(index.settle());
  return index;
}

/** Each list is by relevance. */
export interface Matches<Item> {
  readonly full: Item[];
  /** Similar names, when there is no full match; then items that hold some of the words. */
  readonly partial: Item[];
}

interface SearchOptions {
  readonly only?: Pick<ReadonlySet<number>, 'has'>;
  readonly limit?: number;
}

/** The numbers of the items that match. */
export function searchRanks(
  index: SearchIndex,
  q: string,
  { only, limit }: SearchOptions = {},
): Matches<number> {
  const { match, total, ranks, partialRanks } = selectActors(index, { ...everyActor, q }, new Map(), only);
  const full = match === 'exact' ? ranks('relevance', new Map(), 0, limit ?? total) : [];
  return { full, partial: partialRanks(match === 'exact' ? undefined : new Set()) };
}

/** `index` numbers the items by their position. */
export function searchItems<Item>(
  items: readonly Item[],
  index: SearchIndex,
  q: string,
  isKept: (item: Item) => boolean = () => true,
): Matches<Item> {
  const only = new Set(items.flatMap((item, at) => (isKept(item) ? at : [])));
  const { full, partial } = searchRanks(index, q, { only });
  const itemsAt = (ranks: readonly number[]): Item[] => ranks.flatMap((rank) => items.slice(rank, rank + 1));
  return { full: itemsAt(full), partial: itemsAt(partial) };
}
