// `pg_restore` creates triggers after it loads the rows, so it does not check the keys that triggers keep.
import { sql } from 'kysely';
import type { Ctx } from '#kit/context/ctx.ts';
import { type StatementKey, statementKeysQuery } from '#kit/db/statement-keys.ts';
import type { DefinitionFault } from './definitions.rules.ts';

/** The keys for which a row has no parent. */
export async function violatedKeys({ db }: Pick<Ctx, 'db'>): Promise<DefinitionFault[]> {
  const keys = await sql.raw<StatementKey>(statementKeysQuery).execute(db);
  const faults: DefinitionFault[] = [];
  for (const { name, table, columns, parent, parentColumns } of keys.rows) {
    const own = sql.join(columns.map((column) => sql.id('child', column)));
    const referred = sql.join(parentColumns.map((column) => sql.id('parent', column)));
    const { rows } = await sql<{ orphans: number }>`
      select count(*)::int as orphans from ${sql.table(table)} as child where (${own}) is not null
        and not exists (select from ${sql.table(parent)} as parent where (${referred}) = (${own}))`.execute(
      db,
    );
    if (rows[0]?.orphans) faults.push({ fault: 'VIOLATED', kind: 'trigger', name: `${table} ${name}` });
  }
  return faults;
}
