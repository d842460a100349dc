import assert from 'node:assert/strict';
import { sql } from 'kysely';
import { onEmpty } from '../../../test/harness/world.ts';
import { type Database, sendAhead, type Tx, transact } from './database.ts';

onEmpty('a statement gives the same values each time it runs', async ({ source }) => {
  const connection = await source.acquire();
  const row = {
    a: 'é😀'.repeat(9_000),
    b: '',
    c: null,
    d: 2n ** 60n,
    e: '2026-03-29',
    f: new Date(1e12),
    g: ['x"', 'y,'],
    h: { i: [1] },
    j: false,
  };
  const text =
    'select $1::text a, $2::text b, $3::int c, $4::int8 d, $5::date e, $6::timestamptz f, $7::text[] g, $8::jsonb h, $9::bool j';
  for (let run = 0; run < 8; run += 1)
    assert.deepEqual((await connection.query(text, Object.values(row))).rows, [row]);
});

onEmpty('a failure names its cause, and the next statement runs', async ({ source }) => {
  const connection = await source.acquire();
  await connection.exec('create table tried (n int primary key)');
  const insert = 'insert into tried values ($1)';
  const failures = [
    [insert, 0, { code: '23505', constraint: 'tried_pkey' }],
    [insert, 'x', { code: '22P02' }],
    ['select $1 from nowhere', 0, { code: '42P01' }],
  ] as const;
  for (const [index, [text, value, error]] of failures.entries()) {
    assert.equal((await connection.query(insert, [index])).affectedRows, 1);
    await connection.exec('savepoint tried');
    await assert.rejects(connection.query(text, [value]), error);
    await assert.rejects(connection.query(insert, [9]), { code: '25P02' });
    await connection.exec('rollback to tried');
  }
  assert.equal((await connection.query('update tried set n = n', [])).affectedRows, 3);
  assert.equal((await connection.query('delete from tried', [])).affectedRows, 3);
});

onEmpty('statements sent ahead run in order, and a failure among them commits nothing', async ({ parts }) => {
  const { database } = parts;
  await sql`create table tried (n int primary key)`.execute(database);
  const add = (n: number) => (tx: Tx) => sql`insert into tried values (${n})`.execute(tx);
  const stored = async (db: Database) =>
    (await sql<{ n: number }>`select n from tried order by n`.execute(db)).rows.map(({ n }) => n);
  await transact(database, async (tx) => {
    await sendAhead(tx, add(1));
    const between = await sendAhead(tx, stored);
    await sendAhead(tx, add(2));
    assert.deepEqual([await stored(tx), await between()], [[1, 2], [1]]);
  });
  const twoStatements = async (tx: Tx) => [await add(5)(tx), await add(6)(tx)];
  const failures = [
    [add(1), { constraint: 'tried_pkey' }],
    [twoStatements, /sends one statement/],
  ] as const;
  for (const [faulty, error] of failures)
    for (const next of [async () => {}, add(4), (tx: Tx) => sendAhead(tx, add(4))]) {
      const work = async (tx: Tx) => {
        await sendAhead(tx, add(3));
        await sendAhead<unknown>(tx, faulty);
        await next(tx);
      };
      await assert.rejects(transact(database, work), error);
    }
  assert.deepEqual(await stored(database), [1, 2]);
});
