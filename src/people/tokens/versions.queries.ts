import { sql } from 'kysely';
import type { RecordVersion } from '#kit/api/resource.ts';
import type { Ctx } from '#kit/context/ctx.ts';

type Reader = Pick<Ctx, 'db'>;

export interface Comparison {
  /** The hash of the journal's last row when it began. */
  readonly head: string;
  /** Every change that is found afterwards gets a later date. */
  readonly at: Date;
}

export async function lastComparison({ db }: Reader, list: string): Promise<Comparison | null> {
  const { rows } = await sql<Comparison>`
    select version as head, changed_at as at from people.api_version where list = ${list} and record_id = ''`.execute(
    db,
  );
  return rows[0] ?? null;
}

/** Those that are new in the list, or stored with another version. */
export async function differingVersions(
  { db }: Reader,
  list: string,
  records: readonly RecordVersion[],
): Promise<RecordVersion[]> {
  const { rows } = await sql<RecordVersion>`
    select id, version from json_to_recordset(${JSON.stringify(records)}::json) as given (id text, version text)
    where version is distinct from (
      select stored.version from people.api_version as stored where list = ${list} and record_id = given.id)`.execute(
    db,
  );
  return rows;
}

/** The stored records that are not among `present`, which must all be stored. */
export async function missingRecords(
  { db }: Reader,
  list: string,
  present: readonly string[],
): Promise<string[]> {
  const stored = sql`from people.api_version where list = ${list} and record_id <> '' and version is not null`;
  const counted = await sql<{ count: number }>`select count(*)::int as count ${stored}`.execute(db);
  if (counted.rows[0]?.count === present.length) return [];
  const { rows } = await sql<{ id: string }>`
    select record_id as id ${stored} except select unnest(${present}::text[])`.execute(db);
  return rows.map((row) => row.id);
}

export interface ChangedRecords {
  readonly changed: readonly string[];
  readonly removed: readonly string[];
}

export async function recordsChangedAfter(
  { db }: Reader,
  list: string,
  since: Date,
): Promise<ChangedRecords> {
  const { rows } = await sql<Record<keyof ChangedRecords, string | null>>`
    select string_agg(record_id, ' ') filter (where version is not null) as changed,
      string_agg(record_id, ' ' order by record_id) filter (where version is null) as removed
    from people.api_version where list = ${list} and record_id <> '' and changed_at > ${since}`.execute(db);
  return { changed: rows[0]?.changed?.split(' ') ?? [], removed: rows[0]?.removed?.split(' ') ?? [] };
}
