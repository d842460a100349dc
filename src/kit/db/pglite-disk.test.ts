import assert from 'node:assert/strict';
import fs from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { filesFolder } from '../../../test/harness/files-folder.ts';
import { blankArchive } from '../../../test/harness/test-database.ts';
import { startEngine } from './pglite-engine.ts';
import { maintain } from './pglite-maintenance.ts';
import { pgliteSource } from './pglite-source.ts';

test('the embedded database on disk', async (t) => {
  const folder = join(filesFolder(), 'database');
  const { exitCode } = process;
  const source = pgliteSource(await startEngine({ folder, template: await blankArchive() }));
  const connection = await source.acquire();
  source.release(connection);
  // Emscripten sets the exit code of the process.
  t.after(() => source.close().then(() => Object.assign(process, { exitCode: exitCode ?? 0 })));
  const synced: number[] = [];
  const { fsyncSync } = fs;
  t.mock.method(fs, 'fsyncSync', (fd: number) => {
    synced.push(fs.fstatSync(fd).ino);
    fsyncSync(fd);
  });
  const syncsOf = (path: string): number =>
    synced.filter((ino) => ino === fs.statSync(join(folder, path)).ino).length;
  const value = async (sql: string): Promise<string> =>
    String(Object.values((await connection.query(sql, [])).rows[0] ?? {})[0]);
  await connection.exec('create table counted (number integer primary key, filler text)');

  await t.test('syncs its log at each commit, and not for a read', async () => {
    const log = join('pg_wal', await value('select pg_walfile_name(pg_current_wal_insert_lsn())'));
    synced.length = 0;
    for (let number = 0; number < 50; number += 1)
      await connection.query('insert into counted values ($1)', [number]);
    assert.equal(syncsOf(log), 50);
    await value('select count(*) from counted');
    assert.equal(syncsOf(log), 50);
  });

  await t.test('syncs tables and folders at a checkpoint', async () => {
    await connection.exec('checkpoint');
    for (const path of [
      await value(`select pg_relation_filepath('counted')`),
      'global/pg_control',
      'pg_xact',
    ])
      assert.ok(syncsOf(path) > 0, path);
  });

  await t.test(
    'is vacuumed and analysed, so that a table rewritten again and again stops growing',
    async () => {
      await connection.exec(
        `insert into counted select n, repeat('x', 200) from generate_series(100, 2000) n`,
      );
      const sizes: number[] = [];
      for (let round = 0; round < 5; round += 1) {
        await connection.exec('update counted set number = number + 10000');
        await maintain(source);
        sizes.push(Number(await value(`select pg_relation_size('counted')`)));
      }
      assert.ok(Math.max(...sizes) < 1.1 * Number(sizes[0]), String(sizes));
      assert.equal(await value(`select reltuples from pg_class where relname = 'counted'`), '1951');
    },
  );

  await t.test('still runs a statement after many others, and does not keep them all', async () => {
    for (const n of [...Array(700).keys(), 0])
      assert.deepEqual((await connection.query(`select ${n} as n`, [])).rows, [{ n }]);
    assert.ok(Number(await value('select count(*) from pg_prepared_statements')) <= 501);
  });

  await t.test('takes a checkpoint once its log has grown', async () => {
    await connection.exec(`select pg_logical_emit_message(true, 'filler', repeat('x', 17000000))`);
    await maintain(source);
    assert.equal(
      await value('select pg_current_wal_insert_lsn() - redo_lsn < 1000000 from pg_control_checkpoint()'),
      'true',
    );
  });
});
