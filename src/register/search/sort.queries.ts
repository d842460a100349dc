import { memoize } from '#kit/base/memoize.ts';
import { valueList } from '#kit/fields/field.ts';
import { type ListedRow, listedRows } from '../core/listed.queries.ts';
import type { Reader } from '../core/territory.queries.ts';
import { domains, nameOf } from '../core/vocabulary.rules.ts';
import type { Field } from '../fields/field.rules.ts';
import { stages } from '../figure-data/stage.rules.ts';
import { type ActorSort, isFieldSort } from '../model/filters.rules.ts';
import { ownFieldSaid } from '../model/subdomain.rules.ts';
import { linkCounts } from '../search-index/queries.ts';
import { sortableFigures } from './figure-filters.queries.ts';
import { publicFields } from './own-filters.queries.ts';
import { valueRows } from './value-rows.queries.ts';

/** A number for each actor rank. The largest comes first, and an actor without one comes last. */
type SortValues = ReadonlyMap<number, number>;

export interface Order {
  readonly sort: ActorSort;
  readonly values: SortValues;
}

type Comparison = (a: string, b: string) => number;
const alphabetical: Comparison = new Intl.Collator('fr', { numeric: true }).compare;

function placesOf<Row extends { readonly rank: number }>(
  rows: readonly Row[],
  keyOf: (row: Row) => string | null | undefined,
  compare: Comparison = alphabetical,
): SortValues {
  const keys = [...new Set(rows.flatMap((row) => keyOf(row) ?? []))].sort(compare);
  const places = new Map(keys.map((key, at) => [key, keys.length - at]));
  return new Map(rows.map((row) => [row.rank, places.get(keyOf(row) ?? '') ?? -1]));
}

const byListed = {
  domain: memoize((rows: readonly ListedRow[]) =>
    placesOf(
      rows,
      (row) => nameOf(domains, row.domains[0] ?? '')?.fr ?? ownFieldSaid(row.subdomains[0] ?? '')?.fr,
    ),
  ),
  commune: memoize((rows: readonly ListedRow[]) => placesOf(rows, (row) => row.commune)),
};

/** The largest number, the latest date, the furthest stage and « yes » come first. Words are in alphabetical order. */
function comparisonOf(field: Field): Comparison {
  const stage = (code: string): number => (stages as readonly string[]).indexOf(code);
  if (field.key === 'stage') return (a, b) => stage(b) - stage(a);
  if (field.type === 'number') return (a, b) => Number(b) - Number(a);
  if (field.type === 'date' || field.type === 'boolean') return (a, b) => alphabetical(b, a);
  const text = (code: string): string => field.choices.find((one) => one.code === code)?.label.fr ?? code;
  return (a, b) => alphabetical(text(a), text(b));
}

export async function orderOf(ctx: Reader, sort: ActorSort): Promise<Order> {
  if (sort === 'headcount' || sort === 'raised') return { sort, values: (await sortableFigures(ctx))[sort] };
  if (sort === 'domain' || sort === 'commune') return { sort, values: byListed[sort](await listedRows(ctx)) };
  if (!isFieldSort(sort)) return { sort, values: sort === 'linked' ? await linkCounts(ctx) : new Map() };
  const field = (await publicFields(ctx)).find((one) => one.key === sort);
  if (!field) return { sort: 'name', values: new Map() };
  const rows = await valueRows(ctx);
  return {
    sort,
    values: placesOf(rows, (row) => valueList(row.values[sort] ?? null)[0], comparisonOf(field)),
  };
}
