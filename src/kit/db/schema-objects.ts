// Statements that move or drop what schemas hold, one object each, so that they can be spread over transactions.
import type { Connection } from './connection.ts';
import { select } from './table-dump.ts';

/** Without extensions, which are in `totem` when the role has that name, and without the sequences of columns. */
const objects = `(select object.type, object.identity from pg_depend as own
  join pg_namespace on refclassid = 'pg_namespace'::regclass and refobjid = pg_namespace.oid,
  pg_identify_object(classid, objid, 0) as object
  where nspname = any (string_to_array($1, ' '))
    and classid in ('pg_class'::regclass, 'pg_proc'::regclass, 'pg_type'::regclass)
    and not exists (select from pg_depend as part where (part.classid, part.objid, part.objsubid) = (own.classid, own.objid, 0)
      and part.deptype in ('a', 'e', 'i'))
  order by classid <> 'pg_class'::regclass, objid desc) as objects`;

async function statements(
  connection: Connection,
  schemas: readonly string[],
  pattern: string,
): Promise<string[]> {
  const query = `select format($2, type, identity) as statement from ${objects}`;
  const rows = await select<{ statement: string }>(connection, query, schemas.join(' '), pattern);
  return rows.map((row) => row.statement);
}

/** Tables first and the newest first, so that each statement drops little else. The schemas stay. */
export function dropStatements(connection: Connection, schemas: readonly string[]): Promise<string[]> {
  return statements(connection, schemas, 'drop %s if exists %s cascade');
}

export async function moveObjects(connection: Connection, from: string, to: string): Promise<void> {
  await connection.exec((await statements(connection, [from], `alter %s %s set schema ${to}`)).join(';'));
}

export async function existingSchemas(connection: Connection, names: readonly string[]): Promise<string[]> {
  const query = `select nspname as name from pg_namespace where nspname = any (string_to_array($1, ' '))`;
  return (await select<{ name: string }>(connection, query, names.join(' '))).map((row) => row.name);
}

export async function hasTable(connection: Connection, name: string): Promise<boolean> {
  return (await select(connection, 'select 1 where to_regclass($1) is not null', name)).length > 0;
}
