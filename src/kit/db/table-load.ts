// Fills an empty database with dumped tables. Owning the database is enough: nothing here needs a superuser.
import type { Connection } from './connection.ts';
import { appliedMigrations, createMigrationTable, migrationText } from './migrate.ts';
import { statementKeyChecks } from './statement-keys.ts';
import { ownRelations, select, tablesOf } from './table-dump.ts';

/** Runs `work` in a transaction that has the `portableSettings`: a new one each time, or always the same. */
export type RunStep = <T>(work: (connection: Connection) => Promise<T>) => Promise<T>;

/** Dropping a table takes dozens of locks, and a server with 30 connections has about 3,000. */
const batchSize = 10;

export async function inBatches(runStep: RunStep, statements: readonly string[]): Promise<void> {
  for (let at = 0; at < statements.length; at += batchSize)
    await runStep((connection) => connection.exec(statements.slice(at, at + batchSize).join(';')));
}

/** The schemas that these migrations create. */
export async function schemasOf(migrations: readonly string[]): Promise<string[]> {
  const texts = await Promise.all(migrations.map(migrationText));
  const named = texts.flatMap((text) => [...text.matchAll(/^create schema (?:if not exists )?(\w+)/gim)]);
  return ['totem', ...named.map(([, name]) => String(name))];
}

/** A few tables of the database, whoever made them, but for those of extensions and of these schemas. */
export async function someTables(connection: Connection, except: readonly string[] = []): Promise<string[]> {
  const rows = await select<{ name: string }>(
    connection,
    `select oid::regclass::text as name from pg_class where relkind in ('r', 'p')
       and relnamespace::regnamespace::text !~ '^(pg_|information_schema$)'
       and not exists (select from pg_depend where classid = 'pg_class'::regclass and objid = pg_class.oid and deptype = 'e')
       and relnamespace::regnamespace::text <> all (string_to_array($1, ' '))
     order by 1 limit 3`,
    except.join(' '),
  );
  return rows.map((row) => row.name);
}

/**
 * Runs those of these migrations that the database lacks, empties the tables, and runs `copyRows` with triggers and foreign
 * keys off, as the rows were checked when first written and come in any order. The foreign keys are then checked again.
 */
export async function loadTables(
  runStep: RunStep,
  migrations: readonly string[],
  copyRows: () => Promise<void>,
): Promise<void> {
  await runStep((connection) => connection.exec(createMigrationTable));
  const applied = await runStep(appliedMigrations);
  for (const file of migrations.filter((name) => !applied.has(name)))
    await runStep(async (connection) => connection.exec(await migrationText(file)));
  const schemas = await schemasOf(migrations);
  const suspended = await runStep((connection) => checksOf(connection, schemas));
  await inBatches(runStep, ['set constraints all immediate', ...suspended.map((one) => one.off)]);
  const tables = await runStep((connection) => tablesOf(connection, schemas));
  await inBatches(
    runStep,
    tables.map(({ name }) => `delete from ${name}`),
  );
  await copyRows();
  await inBatches(
    runStep,
    suspended.map((one) => one.back),
  );
  await inBatches(runStep, await runStep(statementKeyChecks));
}

/** For each foreign key and trigger, the statements that turn it off and back on. */
function checksOf(
  connection: Connection,
  schemas: readonly string[],
): Promise<{ off: string; back: string }[]> {
  return select(
    connection,
    `select format('alter table %s drop constraint %I', name, conname) as off,
       format('alter table %s add constraint %I %s', name, conname, pg_get_constraintdef(c.oid)) as back
     from ${ownRelations} own join pg_constraint c on conrelid = own.oid and contype = 'f'
     union all
     select format('alter table %s disable trigger %I', name, tgname), format('alter table %s enable trigger %I', name, tgname)
     from ${ownRelations} own join pg_trigger on tgrelid = own.oid and not tgisinternal and tgenabled = 'O'`,
    schemas.join(' '),
  );
}
