import { sql } from 'kysely';
import type { Reader } from '#register/actors/core/territory.queries.ts';
import { acceptableCodes, type RowCode } from '#register/actors/model/import-row.rules.ts';
import { type ImportNow, isWorthShowing } from '../queries.ts';

export interface RemarkCount {
  readonly code: RowCode;
  readonly rows: number;
  readonly text: string | null;
}

/** On how many rows each remark stands, the most frequent first, with its first text. */
export async function countRemarks(ctx: Reader, importId: string): Promise<RemarkCount[]> {
  const { rows } = await sql<RemarkCount>`
    select c.code, c.count as rows, (
      select remark ->> 'text' from register.import_row as r, jsonb_array_elements(r.remarks) as remark
      where r.import_id = c.import_id and r.line = c.first_line and remark ->> 'code' = c.code limit 1) as text
    from register.import_count as c where c.import_id = ${importId}::uuid and c.subject = 'remark'
    order by 2 desc, 1`.execute(ctx.db);
  return rows;
}

const isLeftOut = sql`outcome in ('alert', 'refused')`;

/** A row that was set aside and then ticked keeps its remark, but is not counted here. */
export async function withoutAccepted(
  ctx: Reader,
  importId: string,
  remarks: readonly RemarkCount[],
): Promise<readonly RemarkCount[]> {
  if (!remarks.some(({ code }) => acceptableCodes.includes(code))) return remarks;
  const { rows } = await sql<{ code: RowCode; count: number }>`
    select remark ->> 'code' as code, count(distinct line)::int from register.import_row, jsonb_array_elements(remarks) as remark
    where import_id = ${importId}::uuid and ${isLeftOut} group by 1`.execute(ctx.db);
  const counts = new Map(rows.map(({ code, count }) => [code, count]));
  return remarks
    .map((one) => (acceptableCodes.includes(one.code) ? { ...one, rows: counts.get(one.code) ?? 0 } : one))
    .filter((one) => one.rows > 0);
}

/** The contacts that a draft adds or updates. Several rows about one organisation may give the same one. */
export async function countContacts(ctx: Reader, { id, judged }: ImportNow): Promise<number> {
  const nameIndex = judged?.columns.find(({ field }) => field === 'name')?.index ?? 0;
  const { rows } = await sql<{ count: number }>`select count(*)::int from (
      select distinct coalesce(actor_id::text, lower(cells ->> ${nameIndex}::int)),
        coalesce(remark #>> '{contact,email}', remark #>> '{contact,name}', remark ->> 'text')
      from register.import_row, jsonb_array_elements(remarks) as remark
      where import_id = ${id}::uuid and remark ->> 'code' = 'CONTACT') as contact`.execute(ctx.db);
  return rows[0]?.count ?? 0;
}

export interface RemarkedRow {
  readonly code: RowCode;
  readonly line: number;
  readonly name: string;
}

const namedMax = 5;
/** A rare remark must not cost a reading of the whole import. */
const searchedRows = 2000;

/** The first few rows on which each remark stands, with their cell in the column of names. */
export async function firstRemarkedRows(
  ctx: Reader,
  importId: string,
  nameIndex: number | null,
): Promise<RemarkedRow[]> {
  const { rows } = await sql<RemarkedRow>`
    select c.code, r.line, coalesce(left(r.cells ->> ${nameIndex}::int, 80), '') as name
    from register.import_count as c, lateral (
      select line, cells from register.import_row
      where import_id = c.import_id and line between c.first_line and c.first_line + ${searchedRows}::int
        and remarks @> jsonb_build_array(jsonb_build_object('code', c.code)) and ${isWorthShowing(sql`c.code`)}
        and (${isLeftOut} or c.code <> all(${acceptableCodes}::text[]))
      order by line limit least(c.count, ${namedMax}::int)) as r
    where c.import_id = ${importId}::uuid and c.subject = 'remark' order by r.line`.execute(ctx.db);
  return rows;
}
