import assert from 'node:assert/strict';
import { test } from 'node:test';
import { type ConnectionSource, inTransaction } from '#kit/db/connection.ts';
import { MigrationFailed } from '#kit/db/database-error.ts';
import { appliedMigrations, migrate, migrationFiles, migrationText } from '#kit/db/migrate.ts';
import { openServer } from '#kit/db/server-source.ts';
import { openInThread } from '../harness/test-database.ts';
import { freshDatabase, postgresServer } from '../postgres/server.ts';
import { fixture, lostRows, readSnapshot, restore, select } from './snapshot.ts';
import { releasedTables } from './upgraded.ts';

const snapshot = readSnapshot(fixture('2431bf4-own.json.br'));

async function assertWholeOrNothing(source: ConnectionSource): Promise<void> {
  await restore(source, snapshot);
  const applied = async (): Promise<string[]> =>
    [...(await inTransaction(source, appliedMigrations)).keys()].sort();
  const columns = (): Promise<unknown> => select(source, 'select count(*) from pg_attribute');
  const released = await applied();
  const before = await columns();
  const files = await migrationFiles();
  const last = await migrationText(files.at(-1) ?? '');
  const connection = await source.acquire();
  const exec = (sql: string): Promise<void> => connection.exec(sql === last ? `${sql}; select 1 / 0` : sql);
  const failing: ConnectionSource = {
    ...source,
    acquire: async () => ({ ...connection, exec }),
    release: () => {},
  };
  await assert.rejects(
    migrate(failing, new Date()).finally(() => source.release(connection)),
    MigrationFailed,
  );
  assert.deepEqual(await applied(), released);
  assert.deepEqual([await columns(), await lostRows(source, snapshot, {})], [before, []]);
  await migrate(source, new Date());
  assert.deepEqual(await applied(), files);
}

test('an upgrade that fails at its last migration leaves the embedded database as the release had it', async () => {
  const source = await openInThread(await releasedTables(snapshot));
  await assertWholeOrNothing(source).finally(() => source.close());
});

test('the same on a server', async (t) => {
  const server = await postgresServer({ tuned: true });
  if (!server) return t.skip('no PostgreSQL server here');
  t.after(() => server.stop());
  const source = openServer(await freshDatabase(server));
  await assertWholeOrNothing(source).finally(() => source.close());
});
