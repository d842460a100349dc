// Foreign keys that triggers check once for each statement: docs/decisions/0053-keys-checked-by-statement.md.
import type { Connection } from './connection.ts';
import { select } from './table-dump.ts';

/** Tables have their schema. */
export interface StatementKey {
  readonly name: string;
  readonly table: string;
  readonly columns: string[];
  readonly parent: string;
  readonly parentColumns: string[];
}

export const statementKeysQuery = `select distinct on (2, 1) argument[1] as name, argument[2] as "table", to_json(string_to_array(argument[3], ', ')) as columns,
       format('%s.%I', relnamespace::regnamespace, relname) as parent,
       to_json(string_to_array(argument[4], ', ')) as "parentColumns"
     from pg_trigger join pg_class as c on c.oid = tgrelid, string_to_array(encode(tgargs, 'escape'), chr(92) || '000') as argument
     where tgfoid = to_regproc('totem.refuse_orphans') order by 2, 1`;

/** The keys that `totem.check_keys_by_statement` took out of `pg_constraint`. A database from before it has none. */
export function statementKeys(connection: Connection): Promise<StatementKey[]> {
  return select<StatementKey>(connection, statementKeysQuery);
}

/** Statements that fail as a foreign key does if a row that was written with triggers off has no parent. */
export async function statementKeyChecks(connection: Connection): Promise<string[]> {
  return (await statementKeys(connection)).map(
    ({ name, table, columns, parent, parentColumns }) =>
      `alter table ${table} add constraint ${name} foreign key (${columns}) references ${parent} (${parentColumns});
      alter table ${table} drop constraint ${name}`,
  );
}
