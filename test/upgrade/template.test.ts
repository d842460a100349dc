import assert from 'node:assert/strict';
import { existsSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { test } from 'node:test';
import { createFromTemplate } from '#cli/embedded-folder.ts';
import { openHome } from '#cli/open-home.ts';
import { readCall } from '#cli/read-call.ts';
import { readDefinitions } from '#journal/catalog.queries.ts';
import { type ConnectionSource, inTransaction } from '#kit/db/connection.ts';
import { openDatabase, readOnly } from '#kit/db/database.ts';
import { appliedMigrations, migrationFiles, templateDate } from '#kit/db/migrate.ts';
import { schemasOf } from '#kit/db/table-load.ts';
import { openInThread, preparedArchive } from '../harness/test-database.ts';
import { describeSchemas } from '../schema-files/describe.ts';
import { everyRow, rowsOf, varyingValue } from '../schema-files/rows.ts';

async function contentOf(source: ConnectionSource): Promise<Record<string, unknown>> {
  return {
    rows: (await everyRow(source)).map((row) => row.replace(varyingValue, '')).sort(),
    schemas: await describeSchemas(source),
    definitions: await readDefinitions(
      { db: readOnly(openDatabase(source)) },
      await schemasOf(await migrationFiles()),
    ),
    migrations: await inTransaction(source, appliedMigrations),
    sequences: await rowsOf(source, 'select * from pg_sequences order by 1, 2'),
    extensions: await rowsOf(source, 'select extname, extversion from pg_extension order by 1'),
    locale: await rowsOf(
      source,
      'select datname, encoding, datcollate, datctype from pg_database order by 1',
    ),
    settings: await rowsOf(source, 'select name, setting from pg_file_settings order by 1'),
  };
}

test('a copy of the template, even one left by an interrupted start, becomes what the migrations make', async (t) => {
  const folder = mkdtempSync(join(tmpdir(), 'totem-first-start-'));
  t.after(() => rmSync(folder, { recursive: true, force: true }));
  assert.ok(await createFromTemplate(folder), 'The template does not fit: run `npm run template`.');
  const home = await openHome(readCall(['start', '--data', folder], {}).settings, () => {});
  const migrated = await openInThread(await preparedArchive());
  try {
    assert.deepEqual(await contentOf(home.source), await contentOf(migrated));
    const dates = await rowsOf<{ at: Date }>(
      home.source,
      'select distinct applied_at as at from totem.migration',
    );
    assert.deepEqual(
      dates.map(({ at }) => at > templateDate),
      [true],
      'it must not count as an upgraded database',
    );
    assert.equal(existsSync(join(folder, 'backups')), false);
  } finally {
    await Promise.all([home.close(), migrated.close()]);
  }
});
