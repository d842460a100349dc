import assert from 'node:assert/strict';
import { test } from 'node:test';
import { sql } from 'kysely';
import { rowsChecks } from '#funding/audit/verification.queries.ts';
import { verifyBooks } from '#funding/public.ts';
import { openDatabase, readOnly } from '#kit/db/database.ts';
import { migrate } from '#kit/db/migrate.ts';
import { openPglite } from '#kit/db/pglite-source.ts';
import { readSnapshot, restore } from './snapshot.ts';
import { releasedTables } from './upgraded.ts';

test('the upgrade does not cover up what the release’s own seals would have shown', async (t) => {
  const snapshot = readSnapshot(new URL('fixtures/2431bf4-own.json.br', import.meta.url));
  const source = await openPglite({ folder: null, template: await releasedTables(snapshot) });
  t.after(() => source.close());
  await restore(source, snapshot);
  const connection = await source.acquire();
  await connection.exec(`begin; set local session_replication_role = replica;
    update funding.entry set act = 'x';
    update funding.envelope set iban = 'FR76';
    insert into funding.bank_account (id, application_id, iban, given_by, on_day, at)
    select gen_random_uuid(), application_id, 'FR76', given_by, on_day, at from funding.bank_account limit 1;
    commit`);
  source.release(connection);
  await migrate(source, new Date(snapshot.takenAt));

  const db = readOnly(openDatabase(source));
  assert.partialDeepStrictEqual(await verifyBooks({ db }), { fault: 'ENTRY_ALTERED' });
  const found = new Set<string>();
  for (const check of rowsChecks)
    for (const row of (await sql<{ fault: string; table: string }>`${check}`.execute(db)).rows)
      found.add(`${row.fault} ${row.table}`);
  assert.deepEqual([...found], ['ROW_ALTERED envelope', 'ROW_UNSEALED bank_account']);
});
