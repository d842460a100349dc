// The search index of every territory's companies. It is built at the first search, then follows the rows that a reading changed.
import { sql } from 'kysely';
import { cached } from '#journal/public.ts';
import { runStepsWithPauses } from '#kit/base/steps.ts';
import { PackedList } from '#kit/cache/packed-list.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { createSearchIndex, documentOf, type SearchIndex } from '#register/public.ts';
import { directories } from '../members/shared.queries.ts';
import { type SearchedRow, searchedItem } from './companies.rules.ts';

type Reader = Pick<Ctx, 'db'>;

interface RowVersion {
  readonly slug: string;
  /** Of what is searched. */
  readonly hash: number;
}

type Row = SearchedRow & RowVersion & { readonly searched: string };

export interface NetworkIndex {
  readonly index: SearchIndex;
  /** Both by the number that the index gives a row. The member is null once the row is outdated. */
  readonly memberIds: (string | null)[];
  readonly rows: PackedList<RowVersion>;
  /** By member, the sum of the hashes of its rows in the index. */
  readonly sums: Map<string, number>;
  /** How many rows it was built with. */
  readonly builtWith: number;
}

const batchRows = 2500;
/** Words added after the build are searched one by one, so it is built again after so many rows. */
const addedMax = 5000;

const rowHash = sql`hashtext(concat(slug, searched, sectors, summary, champion))`;

async function readSums({ db }: Reader): Promise<Map<string, number>> {
  const { rows } = await sql<{ id: string; sum: string }>`
    select member_id as id, sum(${rowHash})::text from network.company group by 1 order by 1`.execute(db);
  return new Map(rows.map((row) => [row.id, Number(row.sum)]));
}

async function* batchesOf({ db }: Reader, memberId: string): AsyncGenerator<Row[]> {
  for (let after: string | undefined = ''; after !== undefined;) {
    const { rows }: { rows: Row[] } = await sql<Row>`
      select slug, name, siren, commune, sectors, champion, searched, summary, ${rowHash} as hash from network.company
      where member_id = ${memberId} and slug > ${after} order by slug limit ${batchRows}`.execute(db);
    yield rows;
    after = rows[batchRows - 1]?.slug;
  }
}

function addRows(
  { index, memberIds, rows, sums }: NetworkIndex,
  memberId: string,
  added: readonly Row[],
): void {
  const documents = added.map((row) => {
    memberIds.push(memberId);
    sums.set(memberId, (sums.get(memberId) ?? 0) + row.hash);
    // Of equal answers, champions come first.
    const sortName = [row.champion ? 0 : 1, row.searched.slice(0, 14)].join('');
    return documentOf({ ...searchedItem([row]), sortName }, rows.add({ slug: row.slug, hash: row.hash }));
  });
  index.put(documents);
}

async function load(ctx: Reader): Promise<NetworkIndex> {
  const all: NetworkIndex = {
    index: createSearchIndex(),
    memberIds: [],
    rows: new PackedList(),
    sums: new Map(),
    builtWith: 0,
  };
  const members = await sql<{ id: string }>`select id from network.member order by id`.execute(ctx.db);
  for (const { id } of members.rows) for await (const rows of batchesOf(ctx, id)) addRows(all, id, rows);
  await runStepsWithPauses(all.index.settle());
  return { ...all, builtWith: all.rows.length };
}

/** False when too many rows were added. */
async function updateMember(ctx: Reader, all: NetworkIndex, memberId: string): Promise<boolean> {
  const keyOf = (row?: RowVersion): string => `${row?.slug} ${row?.hash}`;
  const outdated = new Map<string, number>();
  all.memberIds.forEach((id, rank) => {
    if (id === memberId) outdated.set(keyOf(all.rows.at(rank)), rank);
  });
  for await (const rows of batchesOf(ctx, memberId)) {
    addRows(
      all,
      memberId,
      rows.filter((row) => !outdated.delete(keyOf(row))),
    );
    if (all.rows.length > all.builtWith + addedMax) return false;
  }
  for (const rank of outdated.values()) {
    all.memberIds[rank] = null;
    all.sums.set(memberId, (all.sums.get(memberId) ?? 0) - (all.rows.at(rank)?.hash ?? 0));
  }
  all.index.put(
    [...outdated.values()].map((rank) => ({ ...documentOf(searchedItem([]), rank), listed: false })),
  );
  return true;
}

export const networkIndex = cached({
  dependsOn: directories,
  load,
  update: async (all, _since, ctx) => {
    const sums = await readSums(ctx);
    for (const id of new Set([...sums.keys(), ...all.sums.keys()]))
      if ((sums.get(id) ?? 0) !== all.sums.get(id) && !(await updateMember(ctx, all, id))) return load(ctx);
    return all;
  },
});
