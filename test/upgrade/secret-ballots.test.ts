import assert from 'node:assert/strict';
import { test } from 'node:test';
import { migrate } from '#kit/db/migrate.ts';
import { assertUnlinked, storedBallots } from '../harness/secret-ballots.ts';
import { openInThread } from '../harness/test-database.ts';
import { fixture, lostRows, readSnapshot, restore } from './snapshot.ts';
import { releasedTables } from './upgraded.ts';

test('the ballots of a secret vote that release 0.10 stored lose their order, and keep their values', async (t) => {
  const snapshot = readSnapshot(fixture('88e26ce64-people-1.json.br'));
  const source = await openInThread(await releasedTables(snapshot));
  t.after(() => source.close());
  await restore(source, snapshot);
  const before = await storedBallots(source);
  assert.ok(before.slice(0, 24).every(({ choice }) => choice === 'for'));
  await migrate(source, new Date(snapshot.takenAt));
  await assertUnlinked(source);
  assert.notEqual((await storedBallots(source))[0]?.written, before[0]?.written);
  const tables = snapshot.tables.filter(({ name }) => name.startsWith('council.secret_'));
  assert.deepEqual(await lostRows(source, { ...snapshot, tables }), []);
});
