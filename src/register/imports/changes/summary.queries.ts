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
    select remark ->> 'code' as code, count(distinct line)::int as rows, min(line) as line,
      (array_agg(remark ->> 'text' order by line))[1] as text
    from register.import_row, jsonb_array_elements(remarks) as remark
    where import_id = ${importId}::uuid group by 1 order by 2 desc, 1`.execute(ctx.db);
  return rows;
}
