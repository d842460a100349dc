import assert from 'node:assert/strict';
import { test } from 'node:test';
import { setTimeout as sleep } from 'node:timers/promises';
import { inTransaction } from '#kit/db/connection.ts';
import { openServer } from '#kit/db/server-source.ts';
import { select } from '#kit/db/table-dump.ts';
import { loadTables } from '#kit/db/table-load.ts';
import { freshDatabase, postgresServer } from '../postgres/server.ts';

const migrations = ['1315-keys-by-statement.sql'];
const tables = `create table totem.parent (id integer primary key);
  create table totem.child (parent_id integer constraint child_parent references totem.parent);
  insert into totem.parent select generate_series(1, 10);
  select totem.check_keys_by_statement('totem.child', 'child_parent')`;
const broken = { code: '23503', constraint: 'child_parent' };
const add = (id: number) => `insert into totem.child values (${id})`;
const remove = (id: number) => `delete from totem.parent where id = ${id}`;

test('a key checked by statement leaves no orphan on a server', async (t) => {
  const server = await postgresServer();
  if (!server) return t.skip('no PostgreSQL server here');
  const source = openServer(await freshDatabase(server), { max: 3 });
  t.after(() => source.close().then(server.stop));
  const run = (statement: string) => inTransaction(source, (connection) => connection.exec(statement));
  const load = (rows: string) =>
    inTransaction(source, (connection) =>
      loadTables(
        (work) => work(connection),
        migrations,
        () => connection.exec(rows),
      ),
    );

  await t.test('a restore refuses one', () =>
    assert.rejects(load(`${tables}; alter table totem.child disable trigger user; ${add(99)}`), broken),
  );
  await load(tables);

  /** Commits `first` once `second` waits for it. */
  const overlap = async (first: string, second: string): Promise<void> => {
    const { waiting } = await inTransaction(source, async (connection) => {
      await connection.exec(first);
      const waiting = run(second);
      waiting.catch(() => {});
      const blocked =
        'select from pg_locks where not granted and pg_backend_pid() = any (pg_blocking_pids(pid))';
      for (let tries = 0; (await select(connection, blocked)).length === 0; tries += 1) {
        assert.ok(tries < 1000, `did not wait: ${second}`);
        await sleep(10);
      }
      return { waiting };
    });
    await waiting;
  };

  await t.test('of a new row and the loss of its parent, the later one is refused', async () => {
    await assert.rejects(overlap(add(1), remove(1)), broken);
    await assert.rejects(overlap(remove(2), add(2)), broken);
    await assert.rejects(overlap(add(3), 'update totem.parent set id = 33 where id = 3'), broken);
    await assert.rejects(overlap('update totem.child set parent_id = 4', remove(4)), broken);
    await assert.rejects(overlap(remove(5), 'update totem.child set parent_id = 5'), broken);
    await run('delete from totem.child');
    await assert.rejects(overlap(add(6), 'truncate totem.parent'), broken);
  });

  await t.test('also from an older snapshot', async () => {
    const older = 'set transaction isolation level repeatable read';
    await assert.rejects(overlap(add(7), `${older}; ${remove(7)}`), /READ_COMMITTED_ONLY/);
    await assert.rejects(overlap(remove(8), `${older}; ${add(8)}`), { code: '40001' });
  });
});
