import assert from 'node:assert/strict';
import { sql } from 'kysely';
import { canCheck } from '../../../test/current-test.ts';
import { onEmpty } from '../../../test/harness/world.ts';
import { type Database, shareConnection, type Tx, transact } from './database.ts';
import { takeSnapshot } from './pglite-snapshot.ts';

async function stored(db: Database): Promise<string[]> {
  const { rows } = await sql<{ word: string }>`select word from tried order by word`.execute(db);
  return rows.map(({ word }) => word);
}

/** Runs `meanwhile` while a transaction that ran `write` is open, then ends that transaction with `end`. */
async function during(
  database: Database,
  write: (tx: Tx) => Promise<unknown>,
  meanwhile: () => Promise<void>,
  end: (tx: Tx) => Promise<unknown> = async () => {},
): Promise<void> {
  const [written, checked] = [Promise.withResolvers<void>(), Promise.withResolvers<void>()];
  const transaction = transact(database, async (tx) => {
    await write(tx);
    written.resolve();
    await checked.promise;
    await end(tx);
  });
  try {
    await Promise.race([written.promise, transaction]);
    await meanwhile();
  } finally {
    checked.resolve();
    await transaction;
  }
}

onEmpty('others read what was committed while a shared transaction is open', async ({ parts, source }) => {
  if (!canCheck(source.kind === 'server' && 'a server has a connection for each')) return;
  const { database } = parts;
  await sql`create table tried (word text primary key)`.execute(database);
  await sql`insert into tried values ('changed'), ('deleted'), ('kept')`.execute(database);
  await sql`create function totem.tried() returns bigint language sql volatile
    as 'select count(*) from tried'`.execute(database);
  const write = async (tx: Tx): Promise<void> => {
    await shareConnection(tx);
    await sql`insert into tried values ('added'), ('added too')`.execute(tx);
    await sql`update tried set word = 'new' where word = 'changed'`.execute(tx);
    await sql`delete from tried where word = 'deleted'`.execute(tx);
  };
  const row = {
    a: String.raw`l'été \' $2 $& "😀" -- \\`,
    b: null,
    c: 2n ** 60n,
    d: '2026-03-29',
    e: new Date(1e12),
    f: ['x"', "y',\\"],
    g: { h: ["'"] },
    i: false,
    j: '$1',
  };
  const waiting: Promise<unknown>[] = [];
  await during(database, write, async () => {
    waiting.push(
      sql`select totem.tried() as count`.execute(database).then(({ rows }) => rows),
      sql`with one as (insert into tried values ('later') returning word) select word from one`
        .execute(database)
        .then(({ rows }) => rows),
    );
    assert.deepEqual(await stored(database), ['changed', 'deleted', 'kept']);
    const { rows } = await sql`select ${row.a}::text a, ${row.b}::int b, -- it's $1
      ${row.c}::int8 c, ${row.d}::date d, ${row.e}::timestamptz e, ${row.f}::text[] f, ${row.g}::jsonb g,
      ${row.i}::bool i, '$1' j`.execute(database);
    assert.deepEqual(rows, [row]);
  });
  assert.deepEqual(await Promise.all(waiting), [[{ count: 4n }], [{ word: 'later' }]]);
  const committed = ['added', 'added too', 'kept', 'later', 'new'];
  assert.deepEqual(await stored(database), committed);

  const empty = (tx: Tx): Promise<unknown> => sql`delete from tried`.execute(tx);
  const fail = (tx: Tx): Promise<unknown> => sql`select from nowhere`.execute(tx);
  let early: Promise<string[]> | undefined;
  const failing = during(
    database,
    (tx) => shareConnection(tx).then(() => empty(tx)),
    async () => assert.deepEqual(await early, committed, 'a read that was already waiting is answered'),
    fail,
  );
  early = stored(database);
  await assert.rejects(failing, { code: '42P01' });

  let late: Promise<string[]> | undefined;
  const sharedLate = during(
    database,
    (tx) => empty(tx).then(() => shareConnection(tx)),
    async () => {
      late = stored(database);
    },
    fail,
  );
  await assert.rejects(sharedLate, { code: '42P01' });
  assert.deepEqual(await late, committed, 'a transaction that has written is not shared');
});

onEmpty(
  'a read that fails on the snapshot leaves the transaction and the snapshot usable',
  async ({ source }) => {
    const { exec, query, querySnapshot } = await source.acquire();
    if (!querySnapshot) return void canCheck('only the embedded database reads on a snapshot');
    await exec(`create table tried (n int); insert into tried values (0); ${takeSnapshot}`);
    await query('insert into tried values (1)', []);
    const failing = [
      'select 1 / n from tried',
      'select from nowhere',
      'select n from tried for update',
      `select nextval('register.actor_rank_seq')`,
    ];
    for (const text of failing) {
      await assert.rejects(querySnapshot(text, []));
      assert.deepEqual((await querySnapshot('select n from tried', [])).rows, [{ n: 0 }]);
    }
    assert.deepEqual((await query('select n from tried order by n', [])).rows, [{ n: 0 }, { n: 1 }]);
  },
);
