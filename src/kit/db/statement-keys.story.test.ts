import assert from 'node:assert/strict';
import { randomUUID } from 'node:crypto';
import { verifyAll } from '#journal/public.ts';
import { onEmpty, type World } from '../../../test/harness/world.ts';
import type { Connection } from './connection.ts';
import { statementKeyChecks, statementKeys } from './statement-keys.ts';

async function connectionOf({ source }: World): Promise<Connection> {
  const connection = await source.acquire();
  source.release(connection);
  return connection;
}

/** Leaves these tables no rule but the keys, so that a row needs no other column. */
const withoutRules = (tables: readonly string[]) => `do $$
  declare tables regclass[] := '{${tables}}'; statement text;
  begin for statement in
    select format('alter table %s disable trigger %I', tgrelid::regclass, tgname) from pg_trigger
    where tgrelid = any (tables) and not tgisinternal and tgname !~ '^(_keys|key) '
    union all select format('alter table %s drop constraint if exists %I cascade', conrelid::regclass, conname) from pg_constraint
    where conrelid = any (tables) and contype in ('c', 'f', 'p', 'u', 'x')
    union all select format('alter table %s alter %I drop not null', attrelid::regclass, attname) from pg_attribute
    where attrelid = any (tables) and attnum > 0 and attnotnull and attidentity = ''
  loop execute statement; end loop; end $$`;

onEmpty('each key checked by statement refuses an orphan, and the loss of a parent', async (world) => {
  const connection = await connectionOf(world);
  const keys = await statementKeys(connection);
  assert.ok(keys.some((key) => key.name === 'field_value_actor_id_fkey'));
  await connection.exec(withoutRules([...new Set(keys.flatMap((key) => [key.table, key.parent]))]));
  await connection.exec('savepoint empty');
  for (const { name, table, columns, parent, parentColumns } of keys) {
    const [used, unused, absent] = [1, 2, 3].map(() => `(${columns.map(() => `'${randomUUID()}'`)})`);
    const refuses = async (statement: string): Promise<void> => {
      await assert.rejects(connection.exec(statement), { code: '23503', constraint: name }, statement);
      await connection.exec('rollback to filled');
    };
    await connection.exec(`insert into ${parent} (${parentColumns}) values ${used}, ${unused};
      insert into ${table} (${columns}) values ${used}, ${used}, (${columns.map(() => 'null')}); savepoint filled`);

    await refuses(`insert into ${table} (${columns}) values ${used}, ${absent}, ${unused}`);
    await refuses(`update ${table} set (${columns}) = row${absent}`);
    await refuses(`delete from ${parent}`);
    await refuses(`update ${parent} set (${parentColumns}) = row${absent}`);
    await refuses(`truncate ${parent}`);

    await connection.exec(`update ${parent} set (${parentColumns}) = row(${parentColumns});
      update ${table} set (${columns}) = row${unused};
      delete from ${parent} where (${parentColumns}) = ${used};
      truncate ${table}, ${parent}; rollback to empty`);
  }
});

onEmpty('an orphan is refused when it is copied in, and found when triggers were off', async (world) => {
  const connection = await connectionOf(world);
  const broken = { code: '23503', constraint: 'import_row_import_id_fkey' };
  const copy = () =>
    connection.copy(
      'register.import_row (import_id, line, cells, outcome, remarks, changes)',
      `${randomUUID()}\t1\t[]\tcreated\t[]\t[]\n`,
    );
  await connection.exec('savepoint empty');
  await assert.rejects(copy(), broken);
  await connection.exec('rollback to empty; alter table register.import_row disable trigger user');
  await copy();
  await assert.rejects(connection.exec((await statementKeyChecks(connection)).join(';')), broken);
  await connection.exec('rollback to empty');
});

onEmpty(
  'verification finds an orphan that was loaded before the triggers, as pg_restore does',
  async (world) => {
    const connection = await connectionOf(world);
    await connection.exec(`savepoint empty; alter table register.import_row disable trigger user;
    insert into register.import_row (import_id, line, cells, outcome, remarks, changes)
    values ('${randomUUID()}', 1, '[]', 'created', '[]', '[]');
    alter table register.import_row enable trigger user`);
    assert.deepEqual((await verifyAll(world.ctx)).definitions.faults, [
      { fault: 'VIOLATED', kind: 'trigger', name: 'register.import_row import_row_import_id_fkey' },
    ]);
    await connection.exec('rollback to empty');
  },
);

onEmpty('a key with a cascade cannot be checked by statement', async (world) => {
  const connection = await connectionOf(world);
  await connection.exec('savepoint before');
  await assert.rejects(
    connection.exec(
      `select totem.check_keys_by_statement('register.actor_change', 'actor_change_change_id_fkey')`,
    ),
    /is not a plain foreign key/,
  );
  await connection.exec('rollback to before');
});
