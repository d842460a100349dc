// Stores what a comparison of a list found. It changes no record, so the journal has no entry for it.
import { type RawBuilder, sql } from 'kysely';
import { record } from '#journal/record.ts';
import { ok } from '#kit/base/result.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import type { Comparison } from './versions.queries.ts';

const unusedListDays = 90;

export interface DatedVersion {
  readonly id: string;
  /** Null for a record that left the list. */
  readonly version: string | null;
  readonly at: Date;
}

async function upsert(ctx: Ctx, list: string, rows: RawBuilder<unknown>): Promise<void> {
  await record(ctx, [], async (tx) => {
    await sql`select pg_advisory_xact_lock(hashtext('people.api_version'), hashtext(${list}))`.execute(tx);
    await sql`insert into people.api_version (list, record_id, version, changed_at) ${rows}
      on conflict (list, record_id) do update set version = excluded.version, changed_at = excluded.changed_at`.execute(
      tx,
    );
    return ok(null);
  });
}

/** They are dated after the last comparison, since a program may already have asked for everything until then. */
export async function storeChangedVersions(
  ctx: Ctx,
  list: string,
  changes: readonly DatedVersion[],
): Promise<void> {
  if (changes.length === 0) return;
  const earliest = sql`(select changed_at + interval '1 millisecond' from people.api_version
    where list = ${list} and record_id = '')`;
  await upsert(
    ctx,
    list,
    sql`select ${list}, id, version, greatest(at, ${earliest})
    from json_to_recordset(${JSON.stringify(changes)}::json) as given (id text, version text, at timestamptz)`,
  );
}

export function storeComparison(ctx: Ctx, list: string, { head, at }: Comparison): Promise<void> {
  return upsert(
    ctx,
    list,
    sql`select ${list}, '', ${head}, greatest(${at}::timestamptz, max(changed_at))
    from people.api_version where list = ${list}`,
  );
}

export async function deleteUnusedVersions(ctx: Ctx): Promise<void> {
  await record(ctx, [], async (tx) => {
    await sql`delete from people.api_version where list in (select list from people.api_version group by list
      having max(changed_at) < ${ctx.now()}::timestamptz - make_interval(days => ${unusedListDays}))`.execute(
      tx,
    );
    return ok(null);
  });
}
