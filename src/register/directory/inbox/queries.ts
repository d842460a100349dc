import { type RawBuilder, sql } from 'kysely';
import { isId } from '#kit/base/ids.ts';
import { prepared } from '#kit/db/connection.ts';
import { owned, type Reader } from '#register/actors/core/territory.queries.ts';
import type { Decision } from './decision.rules.ts';

/** A number, or the SQL value that gives it. */
export type Count = Promise<number> | RawBuilder<number>;

/** The SQL values are read in one statement, because the side menu reads them again after every write. */
export async function readCounts(ctx: Reader, counts: readonly Count[]): Promise<number[]> {
  const values = counts.map((one) => (one instanceof Promise ? sql`0` : one));
  const [{ rows }, known] = await Promise.all([
    sql<{ counts: number[] }>`${prepared} select array[${sql.join(values)}]::int[] as counts`.execute(ctx.db),
    Promise.all(counts.map((one) => (one instanceof Promise ? one : null))),
  ]);
  return known.map((count, rank) => count ?? rows[0]?.counts[rank] ?? 0);
}

async function decisionsWhere(ctx: Reader, condition: RawBuilder<unknown>): Promise<Decision[]> {
  const { rows } = await sql<Decision>`
    select id, rank::int, batch, origin, verdict, reason, cardinality(keys) as count, keys[1] as "firstKey", names, subject, at,
      mandate_id as "mandateId", undone_at as "undoneAt", kept
    from register.inbox_decision where ${owned(ctx)} and ${condition} order by inbox_decision.rank desc`.execute(
    ctx.db,
  );
  return rows;
}

/** The latest first. */
export function readDecisions(ctx: Reader): Promise<Decision[]> {
  return decisionsWhere(ctx, sql`true`);
}

/** The decisions of a batch, or the one with this id. */
export async function findDecisions(ctx: Reader, name: string): Promise<Decision[]> {
  if (isId(name)) return decisionsWhere(ctx, sql`id = ${name}::uuid`);
  return /^[0-9a-f]{32}$/.test(name)
    ? decisionsWhere(ctx, sql`(batch = ${name} or undo_batch = ${name})`)
    : [];
}

/** The last decision that stands on one of these items, among those after this rank. */
export async function decisionOn(ctx: Reader, keys: readonly string[], after = 0): Promise<Decision | null> {
  const condition = sql`rank > ${after} and undone_at is null and keys && ${keys}::text[]`;
  return (await decisionsWhere(ctx, condition))[0] ?? null;
}

export async function lastRank(ctx: Reader): Promise<number> {
  const { rows } = await sql<{ rank: number | null }>`
    select max(rank)::int as rank from register.inbox_decision where ${owned(ctx)}`.execute(ctx.db);
  return rows[0]?.rank ?? 0;
}
