import { memoize } from '#kit/base/memoize.ts';
import {
  type Actor,
  documentOf,
  indexDocuments,
  type Matches,
  type Need,
  needFilterNames,
  needText,
  readFilterWords,
  type SearchedItem,
  searchItems,
  sectorFilterNames,
  sectorsOf,
  townFilterNames,
} from '#register/public.ts';

interface Searched {
  readonly actor: Actor;
  readonly searched: SearchedItem;
  readonly needs: readonly Need[];
}

const indexOf = memoize((champions: readonly Searched[]) =>
  indexDocuments(
    champions.map(({ searched, needs }, at) => {
      const sought = needs.flatMap((need) => [needText(need, 'fr'), needText(need, 'en'), need.note]);
      return documentOf({ ...searched, texts: [...searched.texts, ...sought] }, at);
    }),
  ),
);

export function searchChampions<One extends Searched>(
  champions: readonly One[],
  q: string,
  isKept: (one: One) => boolean,
): Matches<One> {
  return q === ''
    ? { full: champions.filter(isKept), partial: [] }
    : searchItems(champions, indexOf(champions), q, isKept);
}

type WordFilters = Readonly<Record<'q' | 'need' | 'domain' | 'commune', string>>;

/** Moves a town, a sector or a need from the words to its filter, which takes one value. */
export function withFiltersInWords<Filters extends WordFilters>(
  champions: readonly Searched[],
  asked: Filters,
): Filters {
  if (asked.q === '') return asked;
  const towns = new Set(champions.flatMap(({ actor }) => actor.commune ?? []));
  const sectors = new Map(champions.flatMap(({ actor }) => sectorsOf(actor)).map((one) => [one.code, one]));
  const read = readFilterWords(asked.q, [
    ...(asked.need === '' ? [needFilterNames] : []),
    ...(asked.domain === '' ? [sectorFilterNames([...sectors.values()])] : []),
    ...(asked.commune === '' ? [townFilterNames([...towns].map((name) => [name, name]))] : []),
  ]);
  const values = new Map(read?.filters.map(({ name, value }) => [name, value]));
  return read?.filters.length === values.size
    ? { ...asked, ...Object.fromEntries(values), q: read.q }
    : asked;
}
