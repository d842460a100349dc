import { sql } from 'kysely';
import { owned, type Reader } from '#register/actors/core/territory.queries.ts';
import { fileOfImport, findImport, type ImportNow, type KeptFile } from '../queries.ts';

export interface NationalImport {
  readonly one: ImportNow;
  /** Null if it was discarded, since it named people. */
  readonly file: KeptFile | null;
}

/** The last import of each list that covers the country, in the order in which they were made. */
export async function nationalImports(ctx: Reader): Promise<NationalImport[]> {
  const { rows } = await sql<{ id: string; team: string }>`
    with applied as (
      select i.id, i.number, i.organisation_id as team, i.file_sha256, i.sheet, b.replaces, b.counts is not null as has_counts
      from register.benchmark as b join register.import as i on i.id = b.import_id
      where ${owned(ctx, 'b')} and i.state = 'applied')
    select id, team from (
      select distinct on (file_sha256, sheet) id, number, team from applied
      where has_counts and id not in (select unnest(replaces) from applied) order by file_sha256, sheet, number desc
    ) as latest order by number`.execute(ctx.db);
  const imports: NationalImport[] = [];
  for (const { id, team } of rows) {
    const one = await findImport(ctx.db, team, id);
    if (one) imports.push({ one, file: await fileOfImport(ctx.db, one) });
  }
  return imports;
}
