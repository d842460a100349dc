import { memoize } from '#kit/base/memoize.ts';
import { valueList } from '#kit/fields/field.ts';
import { type ListedRow, listedRows } from '../core/listed.queries.ts';
import type { Reader } from '../core/territory.queries.ts';
import { domains, nameOf } from '../core/vocabulary.rules.ts';
import type { Field } from '../fields/field.rules.ts';
import { stages } from '../figures/data/stage.rules.ts';
import { type ActorSort, isFieldSort } from '../model/filters.rules.ts';
import { ownFieldSaid } from '../model/subdomain.rules.ts';
import { type SortableFigures, sortableFigures } from './figure-filters.queries.ts';
import { linkCounts } from './index/queries.ts';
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

/** Above any headcount, and above any amount in euros. */
const tiers = { raised: 1e7, champion: 1e13 };

/** Champions, then by funds raised, then start-ups and SMEs by headcount, then other kinds, then those that closed. */
const leadingValues = memoize((rows: readonly ListedRow[]) =>
  memoize(({ raised, headcount }: SortableFigures, championSlugs: string): SortValues => {
    const champions = new Set(championSlugs.split(' '));
    const values = new Map<number, number>();
    for (const { rank, slug, kind, activeUntil } of rows) {
      const euros = raised.get(rank);
      const size = euros ? tiers.raised + euros : headcount.get(rank);
      if (activeUntil !== null) values.set(rank, -3);
      else if (champions.has(slug)) values.set(rank, tiers.champion + (size ?? 0));
      else if (!euros && kind !== 'startup' && kind !== 'sme') values.set(rank, -2);
      else if (size !== undefined) values.set(rank, size);
    }
    return values;
  }),
);

/** `champions` are slugs. Only public figures give an order. */
export async function orderOf(
  ctx: Reader,
  sort: ActorSort,
  champions: readonly string[] = [],
): Promise<Order> {
  if (sort === 'leading')
    return {
      sort,
      values: leadingValues(await listedRows(ctx))(await sortableFigures(ctx), champions.join(' ')),
    };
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
