// The table sorts « Atelier 9 » before « Atelier 30 ». The index compares digit by digit, and public lists and files keep its order.
import { sql } from 'kysely';
import { memoize } from '#kit/base/memoize.ts';
import { cachedRows, type Those } from '../core/cache.queries.ts';
import { byName, type ListedRow } from '../core/listed.queries.ts';
import { owned, type Reader } from '../core/territory.queries.ts';

type NamedRow = Pick<ListedRow, 'id' | 'rank' | 'slug' | 'sortName'>;

const paddedNames = cachedRows(
  async (ctx: Reader, those: Those): Promise<NamedRow[]> => {
    const { rows } = await sql<NamedRow>`
      select id, rank, slug, sort_name as "sortName"
      from register.actor where state = 'listed' and ${owned(ctx)} and ${those('id')}`.execute(ctx.db);
    return rows.map((row) => ({
      ...row,
      sortName: row.sortName.replace(/\d+/g, (digits) => digits.padStart(15, '0')),
    }));
  },
  { compare: byName },
);

const ranksOf = memoize((rows: readonly NamedRow[]): readonly number[] => rows.map((row) => row.rank));

/** These ranks of listed actors, by name; without any, all. */
export async function inNameOrder(ctx: Reader, ranks?: readonly number[]): Promise<readonly number[]> {
  const all = ranksOf(await paddedNames(ctx));
  if (!ranks) return all;
  const wanted = new Set(ranks);
  return all.filter((rank) => wanted.has(rank));
}
