// Which organisations the table's address keeps, in which order and in which groups.

import { cached } from '#journal/public.ts';
import type { Lang } from '#kit/base/i18n.ts';
import { plainText } from '#kit/base/text.ts';
import { civilDay } from '#kit/dates/instant.ts';
import { combinedTest, conditionTest, type Filter } from '#kit/lists/filters.ts';
import { groupRows, type SummedColumn, summedColumns } from '#kit/lists/groups.ts';
import { type DataColumn, dataColumns, type Group, type List } from '#kit/lists/list.ts';
import { type ListQuery, queryParameters } from '#kit/lists/query.ts';
import { isBlocked } from '#kit/lists/unapplied.ts';
import { sortedRows } from '#kit/lists/values.ts';
import { cacheKey } from '#register/actors/core/territory.queries.ts';
import { teamReader } from '#register/actors/core/visibility.queries.ts';
import type { Field, StoredActor } from '#register/actors/fields/field.rules.ts';
import { everyActor } from '#register/actors/model/filters.rules.ts';
import { matchedActors } from '#register/actors/search/filters.queries.ts';
import { contactNamesField } from '#register/community/contacts/cells.rules.ts';
import { followUpKeys } from '#register/community/contacts/follow-up-cells.rules.ts';
import type { TableReader } from './rows.queries.ts';
import { inNameOrder } from './values/listed-ranks.queries.ts';
import { cellsByRank, isSearched, ranksWithWords } from './values/queries.ts';

export interface TableRequest {
  readonly ctx: TableReader;
  readonly list: List<StoredActor>;
  readonly fields: readonly Field[];
  readonly query: ListQuery<StoredActor>;
  readonly lang: Lang;
  /** The reader, for the filter on their own follow-ups. */
  readonly personId: string | null;
}

export interface TableOrder {
  /** Of the rows that the query keeps, group after group. */
  readonly ranks: readonly number[];
  /** Empty unless the query asks for groups. */
  readonly groups: readonly Group[];
}

/** Kept until the next write, so that the rows that follow and the side panel do not filter and sort again. */
export async function tableOrder(request: TableRequest): Promise<TableOrder> {
  if (isBlocked(request.query)) return { ranks: [], groups: [] };
  return keptOrder(request.ctx, request);
}

function dependsOnReader({ conditions, group }: ListQuery<StoredActor>): boolean {
  return [group, ...conditions.map((one) => one.filter)].some((one) => one?.id === followUpKeys.owner);
}

const keptBytesMax = 8e6;

/** An estimate of the heap that an order takes. Eight are kept at most, and the last one whatever its size. */
function sizeOf({ ranks, groups }: TableOrder): number {
  const perGroup = 200 + 150 * (groups[0]?.sums.length ?? 0);
  const bytes = ranks.length * (groups.length > 0 ? 40 : 8) + groups.length * perGroup;
  return Math.min(keptBytesMax, Math.max(bytes, keptBytesMax / 8));
}

const keptOrder = cached<TableReader, [TableRequest], TableOrder>({
  key: (ctx, { fields, query, lang, personId }) =>
    cacheKey(
      ctx,
      lang,
      civilDay(ctx.now()),
      dependsOnReader(query) && personId,
      fields.map((field) => field.key),
      queryParameters({ ...query, collapsed: [], view: null }),
    ),
  limit: keptBytesMax,
  sizeOf,
  load: (_ctx, request) => readOrder(request),
});

async function readOrder(request: TableRequest): Promise<TableOrder> {
  const { list, query, lang } = request;
  const { sort, group } = query;
  let ranks = await filteredRanks(request);
  const column = dataColumns(list).find((one) => one.id === sort?.id);
  if (sort?.id === 'name' && sort.descending) ranks = ranks.toReversed();
  if (sort && column && sort.id !== 'name')
    ranks = sortedRows(ranks, await columnByRank(request, column), sort.descending, lang);
  if (!group) return { ranks, groups: [] };
  const [by, ...sums] = await Promise.all([
    filterByRank(request, group),
    ...summedColumns(list, query).map((one) => columnByRank(request, one)),
  ]);
  const summed = sums as SummedColumn<number>[];
  const descending = sort?.id === group.id && sort.descending;
  const groups = groupRows(ranks, { by, summed, key: String, descending, lang });
  return { ranks: groups.flatMap((one) => one.keys.map(Number)), groups };
}

async function filteredRanks(request: TableRequest): Promise<readonly number[]> {
  const { conditions, any, search } = request.query;
  const found = await (search === '' ? inNameOrder(request.ctx) : searchedRanks(request));
  const tests: ((rank: number) => boolean)[] = [];
  for (const condition of conditions)
    tests.push(conditionTest({ ...condition, filter: await filterByRank(request, condition.filter) }));
  return tests.length === 0 ? found : found.filter(combinedTest(tests, any));
}

/** By relevance for a search without an order, otherwise by name. */
async function searchedRanks(request: TableRequest): Promise<readonly number[]> {
  const { ctx, query } = request;
  const own = await ownMatches(request);
  const { total, ranks, match } = await matchedActors(teamReader(ctx), { ...everyActor, q: query.search });
  const byRelevance = !query.sort;
  let found = ranks(byRelevance ? 'relevance' : 'name', new Map(), 0, total);
  if (own.size > 0) {
    // Names that only come close to the words give way to a column that has them.
    const exact = match === 'exact' ? found : [];
    const all = await matchedActors(teamReader(ctx), everyActor);
    const named = all.ranks('name', new Map(), 0, all.total).filter((rank) => own.has(rank));
    found = [...new Set([...exact, ...named])];
  }
  return byRelevance ? found : inNameOrder(ctx, found);
}

/** The ranks of the actors whose own columns and contacts hold every word. The public index has none of them, since some are private. */
async function ownMatches({ ctx, fields, query, lang }: TableRequest): Promise<Set<number>> {
  const words = plainText(query.search)
    .split(/\s+/)
    .filter((word) => word !== '');
  const own = [...fields.filter(isSearched), contactNamesField];
  return words.length === 0 ? new Set() : ranksWithWords(ctx, own, words, lang);
}

/** `read`, from an organisation's rank. */
function byRank<Value>(
  { ctx, list, fields, lang }: TableRequest,
  id: string,
  part: 'value' | 'range' | 'choices',
  read: (actor: StoredActor) => Value,
): Promise<(rank: number) => Value> {
  const key = list.datedIds?.[id] ?? id;
  const field = fields.find((one) => one.key === key);
  return cellsByRank(ctx, key, JSON.stringify([part, lang, field?.type, field?.choices]), read);
}

async function columnByRank(
  request: TableRequest,
  column: DataColumn<StoredActor>,
): Promise<DataColumn<number>> {
  const { cell: _, ...rest } = column;
  const range =
    column.type === 'number' && column.range && (await byRank(request, column.id, 'range', column.range));
  return {
    ...rest,
    ...(range && { range }),
    value: await byRank<unknown>(request, column.id, 'value', column.value),
  } as DataColumn<number>;
}

async function filterByRank(request: TableRequest, filter: Filter<StoredActor>): Promise<Filter<number>> {
  if (filter.type === 'choice')
    return { ...filter, values: await byRank(request, filter.id, 'choices', filter.values) };
  return { ...(await columnByRank(request, filter)), label: filter.label } as Filter<number>;
}
