// What a restore may replace: a site that was started, and that nobody has set up.
import type { Connection } from '#kit/db/connection.ts';
import { appliedMigrations, migrationFiles, pendingMigrations } from '#kit/db/migrate.ts';
import { existingSchemas, hasTable } from '#kit/db/schema-objects.ts';
import { select } from '#kit/db/table-dump.ts';
import { schemasOf, someTables } from '#kit/db/table-load.ts';

/** The target of a restore already holds data; the message says where. */
export class TargetNotEmpty extends Error {}

/** An earlier release is running on the target. It would serve a half-restored site. */
export class TargetInUse extends Error {}

/**
 * Inside a transaction, until the end of which no account can be created. Answers the schemas of the site to replace, and none for an
 * empty database. Throws `TargetNotEmpty` if the database has an account, or anything of another program or of a newer Totem.
 */
export async function replaceableSchemas(connection: Connection, target: string): Promise<string[]> {
  const refuse = (found: readonly string[]): never => {
    throw new TargetNotEmpty(`${target} (${found.join(', ')}…)`);
  };
  const applied = await appliedMigrations(connection);
  await pendingMigrations(applied).catch(() => refuse(['totem.migration']));
  const own = (await hasTable(connection, 'totem.migration')) ? await schemasOf([...applied.keys()]) : [];
  const needed = (await schemasOf(await migrationFiles())).filter(
    (name) => name !== 'totem' && !own.includes(name),
  );
  const foreign = [...(await someTables(connection, own)), ...(await existingSchemas(connection, needed))];
  if (foreign.length > 0) refuse(foreign);
  if (!(await hasTable(connection, 'people.person'))) return own;
  const refuseAccounts = async (): Promise<void> => {
    if ((await select(connection, 'select 1 from people.person limit 1')).length > 0)
      refuse(['people.person']);
  };
  // First without the lock, for which a live site's writes would wait.
  await refuseAccounts();
  await connection.exec('lock table people.person in share mode');
  await refuseAccounts();
  return own;
}

/** The name that this site gives to its automatic backups. */
export async function backupSeriesIn(connection: Connection, schema: string): Promise<string | null> {
  if (!(await hasTable(connection, `${schema}.backup_settings`))) return null;
  const [row] = await select<{ series: string }>(connection, `select series from ${schema}.backup_settings`);
  return row?.series ?? null;
}
