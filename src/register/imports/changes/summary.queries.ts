import { sql } from 'kysely';
import type { Reader } from '../../core/territory.queries.ts';
import type { RowCode } from '../../model/import-row.rules.ts';

export interface RemarkCount {
  readonly code: RowCode;
  readonly rows: number;
  readonly line: number;
  readonly text: string | null;
}

/** On how many rows each remark stands, the most frequent first, with its first line and text. */
export async function countRemarks(ctx: Reader, importId: string): Promise<RemarkCount[]> {
  const { rows } = await sql<RemarkCount>`
    select c.code, c.count as rows, c.first_line as line, (
      select remark ->> 'text' from register.import_row as r, jsonb_array_elements(r.remarks) as remark
      where r.import_id = c.import_id and r.line = c.first_line and remark ->> 'code' = c.code limit 1) as text
    from register.import_count as c where c.import_id = ${importId}::uuid and c.subject = 'remark'
    order by 2 desc, 1`.execute(ctx.db);
  return rows;
}
