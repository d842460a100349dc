// Filters the people in memory. A filter is tested once for each different value of its column, and not for each person.
import { memoize } from '#kit/base/memoize.ts';
import type { Visit } from '#kit/http/visit.ts';
import { type Condition, combinedTest, conditionTest, type Filter } from '#kit/lists/filters.ts';
import { dataColumns, type List, type RowReader } from '#kit/lists/list.ts';
import { readQuery } from '#kit/lists/query.ts';
import { sortedRows } from '#kit/lists/values.ts';
import type { PersonList } from './list.queries.ts';
import { type ListedPerson, personMatcher } from './list.rules.ts';

interface ValueIndex {
  /** One person for each different value. */
  readonly samples: readonly ListedPerson[];
  /** For each row, the rank of its sample. */
  readonly ranks: Uint32Array;
}

/** By column. The statuses are read again whenever the rows or a refusal change, so they date both. */
const indexesOf = memoize((_statuses: PersonList['statuses']) => new Map<string, ValueIndex>());

function buildIndex(rows: readonly ListedPerson[], filter: Filter<ListedPerson>): ValueIndex {
  const samples: ListedPerson[] = [];
  const byValue = new Map<unknown, number>();
  const ranks = Uint32Array.from(rows, (row) => {
    const value = filter.type === 'choice' ? filter.values(row).join('\n') : filter.value(row);
    const rank = byValue.get(value) ?? samples.push(row) - 1;
    byValue.set(value, rank);
    return rank;
  });
  return { samples, ranks };
}

/** Tests a row by its rank. */
function indexedTest(
  { rows, statuses }: PersonList,
  condition: Condition<ListedPerson>,
): (rank: number) => boolean {
  const [indexes, { filter }] = [indexesOf(statuses), condition];
  const index = indexes.get(filter.id) ?? buildIndex(rows, filter);
  indexes.set(filter.id, index);
  const kept = index.samples.map(conditionTest(condition));
  return (rank) => kept[index.ranks[rank] ?? 0] === true;
}

export function isOthersOnly({ url }: Visit): boolean {
  return url.searchParams.get('contacts') === 'non';
}

/** The rows that the address asks of `list`. */
export function personReader(
  visit: Visit,
  people: PersonList,
  list: List<ListedPerson>,
): RowReader<ListedPerson> {
  return async (slice) => {
    const { conditions, any, search, sort } = readQuery(list, visit.url.searchParams, visit.lang);
    const tests = conditions.map((condition) => indexedTest(people, condition));
    const passes = combinedTest(tests, any);
    let rows = tests.length === 0 ? people.rows : people.rows.filter((_, rank) => passes(rank));
    if (isOthersOnly(visit)) rows = rows.filter((row) => !row.kinds.includes('contact'));
    if (search !== '') rows = rows.filter(personMatcher(search));
    const column = dataColumns(list).find((one) => one.id === sort?.id);
    if (column && sort) rows = sortedRows(rows, column, sort.descending, visit.lang);
    return { rows: slice ? rows.slice(slice.offset, slice.offset + slice.limit) : rows, total: rows.length };
  };
}
