// Which organisations the table's address keeps, in which order and in which groups.

import type { Lang } from '#kit/base/i18n.ts';
import { type Condition, combinedTest, conditionTest, type Filter } from '#kit/lists/filters.ts';
import { groupRows, type SummedColumn, summedColumns } from '#kit/lists/groups.ts';
import { type DataColumn, dataColumns, type Group, type List } from '#kit/lists/list.ts';
import type { ListQuery } from '#kit/lists/query.ts';
import { sortedRows } from '#kit/lists/values.ts';
import { contactKeys, isContactKey } from '../contacts/cells.rules.ts';
import { plainText } from '../core/plain-text.rules.ts';
import { unknownValue } from '../core/vocabulary.rules.ts';
import type { Field, StoredActor } from '../fields/field.rules.ts';
import { isMembershipKey, membershipKeys, reminderColumn } from '../memberships/cells.rules.ts';
import { type ActorFilters, everyActor, type Facet } from '../model/filters.rules.ts';
import { isShippedKey } from '../model/shipped-fields.rules.ts';
import { matchedActors } from '../search/filters.queries.ts';
import { cellText, isFigure } from './columns.rules.ts';
import { inNameOrder } from './name-order.queries.ts';
import {
  columnValues,
  contactValues,
  currentYear,
  memberValues,
  reminderValues,
  type TableReader,
} from './rows.queries.ts';

export interface TableRequest {
  readonly ctx: TableReader;
  readonly list: List<StoredActor>;
  readonly fields: readonly Field[];
  readonly query: ListQuery<StoredActor>;
  readonly lang: Lang;
}

export interface TableOrder {
  /** Of the rows that the query keeps, group after group. */
  readonly ranks: readonly number[];
  /** Empty unless the query asks for groups. */
  readonly groups: readonly Group[];
}

/** The filters that the search index answers, by column. */
const indexedFacets: Readonly<Record<string, Facet>> = {
  kind: 'kind',
  layer: 'layer',
  domains: 'domain',
  commune: 'commune',
};

/** Only a filter, an order or a group that the index lacks reads the organisations' values. */
export async function tableOrder(request: TableRequest): Promise<TableOrder> {
  const { list, query, lang } = request;
  const { sort, group } = query;
  let ranks = await filteredRanks(request);
  const column = dataColumns(list).find((one) => one.id === sort?.id);
  if (sort?.id === 'name' && sort.descending) ranks.reverse();
  if (sort && column && sort.id !== 'name')
    ranks = sortedRows(ranks, await columnByRank(request, column), sort.descending, lang);
  if (!group) return { ranks, groups: [] };
  const summed: SummedColumn<number>[] = [];
  for (const one of summedColumns(list, query))
    summed.push((await columnByRank(request, one)) as SummedColumn<number>);
  const by = await filterByRank(request, group);
  const descending = sort?.id === group.id && sort.descending;
  const groups = groupRows(ranks, { by, summed, key: String, descending, lang });
  return { ranks: groups.flatMap((one) => one.keys.map(Number)), groups };
}

async function filteredRanks(request: TableRequest): Promise<number[]> {
  const { conditions, any } = request.query;
  const narrowing = any ? [] : conditions.filter((one) => isIndexed(one) && isPositive(one));
  const facets = narrowing.map((one) => [indexedFacets[one.filter.id], wantedValues(one)]);
  const found = await searchedRanks(request, { ...everyActor, ...Object.fromEntries(facets) });
  const tests: ((rank: number) => boolean)[] = [];
  for (const condition of conditions.filter((one) => !narrowing.includes(one)))
    tests.push(
      isIndexed(condition)
        ? await indexedTest(request.ctx, condition)
        : conditionTest({ ...condition, filter: await filterByRank(request, condition.filter) }),
    );
  return tests.length === 0 ? found : found.filter(combinedTest(tests, any));
}

/** The index does not know the territory's own kinds. */
function isIndexed({ filter, oneOf, noneOf, empty }: Condition<StoredActor>): boolean {
  if (filter.type !== 'choice' || !(filter.id in indexedFacets)) return false;
  return filter.id !== 'kind' || (empty === null && ![...oneOf, ...noneOf].some((one) => one.includes('.')));
}

function isPositive({ noneOf, empty }: Condition<StoredActor>): boolean {
  return noneOf.length === 0 && empty !== false;
}

function wantedValues({ oneOf, noneOf, empty }: Condition<StoredActor>): readonly string[] {
  // « None of » keeps the empty rows already.
  return empty && (oneOf.length > 0 || noneOf.length === 0) ? [...oneOf, unknownValue] : oneOf;
}

async function indexedTest(
  ctx: TableReader,
  condition: Condition<StoredActor>,
): Promise<(rank: number) => boolean> {
  const holding = async (values: readonly string[]): Promise<Set<number> | null> => {
    if (values.length === 0) return null;
    const facet = String(indexedFacets[condition.filter.id]);
    const { total, ranks } = await matchedActors(ctx, { ...everyActor, [facet]: values });
    return new Set(ranks('name', new Map(), 0, total));
  };
  const wanted = await holding(wantedValues(condition));
  const unwanted = await holding([...condition.noneOf, ...(condition.empty === false ? [unknownValue] : [])]);
  return (rank) => (wanted?.has(rank) ?? true) && !unwanted?.has(rank);
}

/** By relevance for a search without an order, otherwise by name. */
async function searchedRanks(request: TableRequest, filters: ActorFilters): Promise<number[]> {
  const { ctx, query } = request;
  const own = await ownMatches(request);
  const { total, ranks, match } = await matchedActors(ctx, { ...filters, q: query.search });
  const byRelevance = query.search !== '' && !query.sort;
  let found = ranks(byRelevance ? 'relevance' : 'name', new Map(), 0, total);
  if (own.size > 0) {
    // Names that only come close to the words give way to a column that has them.
    const exact = new Set(match === 'exact' ? found : []);
    const all = await matchedActors(ctx, filters);
    const named = all
      .ranks('name', new Map(), 0, all.total)
      .filter((rank) => own.has(rank) || exact.has(rank));
    found = byRelevance ? [...new Set([...exact, ...named])] : named;
  }
  return byRelevance ? found : inNameOrder(ctx, found);
}

/** The ranks of the actors whose own columns hold every word. The public index has none of them, since some are private. */
async function ownMatches({ ctx, fields, query, lang }: TableRequest): Promise<Set<number>> {
  const words = plainText(query.search)
    .split(/\s+/)
    .filter((word) => word !== '');
  const own = fields.filter((field) => field.own && field.type !== 'boolean');
  if (words.length === 0 || own.length === 0) return new Set();
  const actors = await columnValues(
    ctx,
    own.map((field) => field.key),
    currentYear(ctx),
  );
  const matches = (actor: StoredActor): boolean => {
    const texts = own.map((field) =>
      field.type === 'number' ? field.read(actor) : cellText(field, actor, lang),
    );
    const text = plainText(texts.join(' '));
    return words.every((word) => text.includes(word));
  };
  return new Set(actors.filter(matches).map((actor) => actor.rank));
}

/** Reading one column costs as much as reading all that are stored beside it, so these are kept together. */
function valuesWith({ ctx, fields }: TableRequest, key: string): Promise<readonly StoredActor[]> {
  const year = currentYear(ctx);
  if (isMembershipKey(key))
    return memberValues(ctx, ['membership', ...Object.values(membershipKeys(year))], year);
  if (isContactKey(key)) return contactValues(ctx, Object.keys(contactKeys), year);
  if (key === reminderColumn.key) return reminderValues(ctx, [key], year);
  const figures = fields.filter((one) => isFigure(one.key));
  const stored = fields.filter((one) => (one.own || isShippedKey(one.key)) && !one.long);
  const together = [figures, stored].find((some) => some.some((one) => one.key === key));
  return columnValues(ctx, together?.map((one) => one.key) ?? [key], year);
}

/** `read`, from an organisation's rank. */
async function byRank<Value>(
  request: TableRequest,
  key: string,
  read: (actor: StoredActor) => Value,
): Promise<(rank: number) => Value> {
  const actors = await valuesWith(request, key);
  const ranked = new Map<number, StoredActor>();
  for (const actor of actors) ranked.set(actor.rank, actor);
  return (rank) => read(ranked.get(rank) ?? { id: '', slug: '', rank, values: {} });
}

async function columnByRank(
  request: TableRequest,
  column: DataColumn<StoredActor>,
): Promise<DataColumn<number>> {
  const { cell: _, ...rest } = column;
  const range = column.type === 'number' && column.range && (await byRank(request, column.id, column.range));
  return {
    ...rest,
    ...(range && { range }),
    value: await byRank<unknown>(request, column.id, column.value),
  } as DataColumn<number>;
}

async function filterByRank(request: TableRequest, filter: Filter<StoredActor>): Promise<Filter<number>> {
  if (filter.type === 'choice') return { ...filter, values: await byRank(request, filter.id, filter.values) };
  return { ...(await columnByRank(request, filter)), label: filter.label } as Filter<number>;
}
