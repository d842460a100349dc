import { type RawBuilder, sql } from 'kysely';
import { memoize } from '#kit/base/memoize.ts';
import { rowCounter } from '#kit/cache/row-counter.ts';
import { compareTexts } from '#kit/cache/sorted-rows.ts';
import type { PartialDate } from '#kit/dates/partial-date.ts';
import type { ActorName } from './actor.rules.ts';
import { cachedCounts, cachedRows, type Those } from './cache.queries.ts';
import { type Counting, countingKey } from './counting.rules.ts';
import { owned, type Reader } from './territory.queries.ts';
import { listedFor } from './visibility.queries.ts';
import type { Kind } from './vocabulary.rules.ts';

/** What charts and totals need of a listed actor. */
export interface ListedRow extends ActorName {
  readonly id: string;
  readonly rank: number;
  readonly sortName: string;
  readonly kind: Kind;
  readonly siren: string | null;
  readonly layer: string | null;
  readonly domains: readonly string[];
  readonly subdomains: readonly string[];
  readonly commune: string | null;
  readonly communeCode: string | null;
  readonly country: string | null;
  readonly counting: Counting | null;
  readonly activeFrom: PartialDate | null;
  readonly activeUntil: PartialDate | null;
}

type Sorted = Pick<ListedRow, 'sortName' | 'slug'>;

export function byName(a: Sorted, b: Sorted): number {
  return compareTexts(a.sortName, b.sortName) || compareTexts(a.slug, b.slug);
}

/** The team's choice for a row of `register.actor` that is one of those, as an SQL value. */
export function countingOf(those: Those): RawBuilder<Counting | null> {
  return sql`(select jsonb_object_agg(actor_id, value) from register.standing_own_value
    where field = ${sql.lit(countingKey)} and ${those('actor_id')}) ->> id::text`;
}

/** How many public actors of each kind are listed. */
export const countKinds = cachedCounts(
  (ctx: Reader, those: Those) => sql<{ rank: number; value: Kind }>`
    select rank, kind as value from register.actor where ${listedFor(ctx)} and ${owned(ctx)} and ${those('id')}`,
);

/** How many organisations the public directory has. It reads neither their rows nor the search index. */
export async function directorySize(ctx: Reader): Promise<number> {
  return [...(await countKinds(ctx)).values()].reduce((sum, count) => sum + count, 0);
}

/** Whether the directory has an organisation for this reader. It waits for no cache. */
export async function hasListed(ctx: Reader): Promise<boolean> {
  const query = sql`select from register.actor where ${listedFor(ctx)} and ${owned(ctx)} limit 1`;
  return (await query.execute(ctx.db)).rows.length > 0;
}

/** The territory's listed actors, by name. */
export const listedRows = cachedRows(
  async (ctx: Reader, those: Those): Promise<ListedRow[]> => {
    const { rows } = await sql<ListedRow>`
      select id, rank, slug, name, sort_name as "sortName", kind, siren, layer, domains, subdomains, commune,
        commune_code as "communeCode", active_from as "activeFrom", active_until as "activeUntil", country,
        ${countingOf(those)} as counting
      from register.actor where ${listedFor(ctx)} and ${owned(ctx)} and ${those('id')}`.execute(ctx.db);
    return rows;
  },
  { compare: byName, hasTeamCopy: true },
);

export interface CommuneCount {
  name: string | null;
  count: number;
}

const bySpelling = rowCounter<ListedRow>(byName, (row) => [`${row.communeCode ?? ''}/${row.commune ?? ''}`]);

/** These actors by commune code; null for those without one. Of several spellings of a name, the last in order is taken. */
export const communeCounts = memoize(
  (rows: readonly ListedRow[]): ReadonlyMap<string | null, CommuneCount> => {
    const counts = new Map<string | null, CommuneCount>();
    for (const [key, count] of bySpelling(rows)) {
      const cut = key.indexOf('/');
      const code = key.slice(0, cut) || null;
      counts.set(code, { name: key.slice(cut + 1) || null, count: count + (counts.get(code)?.count ?? 0) });
    }
    return counts;
  },
);

export function countIn<Key>(counts: Map<Key, number>, key: Key): void {
  counts.set(key, (counts.get(key) ?? 0) + 1);
}
