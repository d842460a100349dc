// The rows of the table, in the order of their names. It sorts « Atelier 9 » before « Atelier 30 ». The index compares digit by digit,
// and public lists and files keep its order.
import { type RawBuilder, sql } from 'kysely';
import { compareTexts, exchangeRows } from '#kit/cache/sorted-rows.ts';
import { TextColumn } from '#kit/cache/text-column.ts';
import { batchActors, cachedByActor, type Those, thoseActors } from '#register/actors/core/cache.queries.ts';
import { owned, type Reader } from '#register/actors/core/territory.queries.ts';

/** Team-only actors included. An update changes `byId` and `sortKeys` in place. */
export interface ListedRanks {
  readonly byName: readonly number[];
  readonly byId: Map<string, number>;
  readonly sortKeys: TextColumn;
  /** The last id of each batch, but for the last batch. */
  readonly batchEnds: readonly string[];
}

interface NamedRow {
  readonly id: string;
  readonly rank: number;
  readonly sortKey: string;
}

/** The first batch of the listed actors that meet the condition, by id. A few long values are quicker to receive than many rows. */
async function readNames(ctx: Reader, condition: RawBuilder<unknown>): Promise<NamedRow[]> {
  const { rows } = await sql<Record<'ids' | 'ranks' | 'slugs', string> & { names: string[] | null }>`
    select string_agg(id::text, ' ') as ids, string_agg(rank::text, ' ') as ranks, string_agg(slug, ' ') as slugs,
      json_agg(sort_name) as names
    from (select id, rank, slug, sort_name from register.actor
      where state = 'listed' and ${owned(ctx)} and ${condition} order by id limit ${batchActors}) as batch`.execute(
    ctx.db,
  );
  const [row] = rows;
  if (!row?.names) return [];
  const [ids, ranks, slugs] = [row.ids.split(' '), row.ranks.split(' '), row.slugs.split(' ')];
  return row.names.map((name, at) => ({
    id: ids[at] ?? '',
    rank: Number(ranks[at]),
    sortKey: `${name.replace(/\d+/g, (digits) => digits.padStart(15, '0'))}\u0000${slugs[at]}`,
  }));
}

async function load(ctx: Reader): Promise<ListedRanks> {
  const [byId, sortKeys] = [new Map<string, number>(), new TextColumn()];
  const all: NamedRow[] = [];
  const batchEnds: string[] = [];
  for (;;) {
    const after = batchEnds.at(-1);
    const rows = await readNames(ctx, after === undefined ? sql`true` : sql`id > ${after}::uuid`);
    for (const { id, rank, sortKey } of rows) {
      byId.set(id, rank);
      sortKeys.set(rank, sortKey);
    }
    // The last sort then only merges the batches.
    all.push(...rows.toSorted(byKey));
    const last = rows[batchActors - 1];
    if (!last) break;
    batchEnds.push(last.id);
  }
  sortKeys.finish();
  return { byName: all.sort(byKey).map((row) => row.rank), byId, sortKeys, batchEnds };
}

function byKey(a: NamedRow, b: NamedRow): number {
  return compareTexts(a.sortKey, b.sortKey);
}

async function update(before: ListedRanks, changed: ReadonlySet<string>, ctx: Reader): Promise<ListedRanks> {
  const { byId, sortKeys } = before;
  if (changed.size === 0) return before;
  if (sortKeys.hasManyEdits) return load(ctx);
  const fresh = new Map((await readNames(ctx, thoseActors(changed)('id'))).map((row) => [row.id, row]));
  const removed = new Set<number>();
  const added: number[] = [];
  for (const id of changed) {
    const [rank, row] = [byId.get(id), fresh.get(id)];
    if (rank !== undefined && row?.sortKey === sortKeys.at(rank)) continue;
    if (rank !== undefined) removed.add(rank);
    if (!row) {
      byId.delete(id);
      continue;
    }
    byId.set(id, row.rank);
    sortKeys.set(row.rank, row.sortKey);
    added.push(row.rank);
  }
  if (removed.size + added.length === 0) return before;
  const others = before.byName.filter((rank) => !removed.has(rank));
  const compare = (a: number, b: number): number => compareTexts(sortKeys.at(a), sortKeys.at(b));
  return { ...before, byName: exchangeRows(others, [], added, compare) };
}

export const listedRanks: (ctx: Reader) => Promise<ListedRanks> = cachedByActor({ load, update });

/** These ranks of listed actors, by name; without any, all. */
export async function inNameOrder(ctx: Reader, ranks?: readonly number[]): Promise<readonly number[]> {
  const { byName } = await listedRanks(ctx);
  if (!ranks) return byName;
  const wanted = new Set(ranks);
  return byName.filter((rank) => wanted.has(rank));
}

/** So few are read by their ids, since another territory may have many more. */
const fewActors = 1000;

/** Conditions that together take in every listed actor once. They may take in other actors too. */
export function batchesOf({ byId, batchEnds }: ListedRanks): Those[] {
  if (byId.size <= fewActors) return [thoseActors(byId.keys())];
  return [...batchEnds, null].map((last, at) => {
    const after = batchEnds[at - 1];
    const condition = (column: string): RawBuilder<boolean> =>
      sql`(${after ? sql`${sql.ref(column)} > ${after}::uuid` : sql`true`}
        and ${last ? sql`${sql.ref(column)} <= ${last}::uuid` : sql`true`})`;
    return Object.assign(condition, { ids: 'all' as const });
  });
}
