import assert from 'node:assert/strict';
import { onEmpty, type World } from '../../../test/harness/world.ts';
import type { Connection } from './connection.ts';
import { linesOf, select, tablesOf } from './table-dump.ts';

async function connectionOf({ source }: World): Promise<Connection> {
  const connection = await source.acquire();
  source.release(connection);
  return connection;
}

async function dumped(connection: Connection, schema: string, name: string): Promise<string> {
  const table = (await tablesOf(connection, [schema])).find((one) => one.name === `${schema}.${name}`);
  assert.ok(table);
  const parts: string[] = [];
  for await (const lines of linesOf(connection, table)) parts.push(...lines);
  return parts.join('');
}

onEmpty('dumped rows are copied back as they were, whatever their text', async (world) => {
  const connection = await connectionOf(world);
  await connection.exec(`create schema trial; create table trial.thing (
    number integer primary key, "end" text, list text[], data jsonb, at timestamptz, ratio float8,
    twice integer generated always as (2 * number) stored)`);
  const texts = [null, '', '\\N', '\\.', 'a\tb\r\nc\\', '\uFEFF« é » 🗳', '{"a",NULL}'];
  for (const [number, text] of texts.entries())
    await connection.query(
      `insert into trial.thing values ($1, $2::text, array[$2::text], jsonb_build_object('a', $2::text), now(), 0.1::float8 + 0.2)`,
      [number, text],
    );
  await connection.exec('insert into trial.thing (number) select generate_series(10, 1500)');
  const stored = () => select(connection, 'select thing::text from trial.thing order by number');
  const before = await stored();
  const text = await dumped(connection, 'trial', 'thing');
  await connection.exec('delete from trial.thing');
  await connection.copy('trial.thing (number, "end", list, data, at, ratio)', text);
  assert.deepEqual(await stored(), before);
});

onEmpty('a part stays small where long rows follow short ones', async (world) => {
  const connection = await connectionOf(world);
  await connection.exec(`create schema trial; create table trial.thing (number integer primary key, note text);
    insert into trial.thing select number, case when number between 201 and 212
      then (select string_agg(md5(part::text), '') from generate_series(1, 15625) as part) else 'x' end
    from generate_series(1, 300) as number`);
  const parts: string[][] = [];
  for await (const lines of linesOf(connection, { name: 'trial.thing', columns: ['number', 'note'] }))
    parts.push(lines);
  assert.ok(parts.every((lines) => lines.join('').length < 2_600_000));
  assert.deepEqual(
    parts.flat().map((line) => Number.parseInt(line, 10)),
    Array.from({ length: 300 }, (_, rank) => rank + 1),
  );
});

onEmpty('a dump does not keep the order in which secret ballots were cast', async (world) => {
  const connection = await connectionOf(world);
  await connection.exec(`set local session_replication_role = replica;
    insert into council.secret_ballot (vote_id, choice) select gen_random_uuid(), 'for' from generate_series(1, 40)`);
  const cast = await select<{ id: string }>(connection, 'select id from council.secret_ballot order by ctid');
  const ids = (await dumped(connection, 'council', 'secret_ballot')).match(/^\S+/gm);
  assert.notDeepEqual(
    ids,
    cast.map(({ id }) => id),
  );
  assert.deepEqual(ids, cast.map(({ id }) => id).sort());
});
