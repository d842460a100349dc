import assert from 'node:assert/strict';
import { after, test } from 'node:test';
import { record } from '#journal/record.ts';
import { exampleId } from '#kit/base/ids.ts';
import { ok } from '#kit/base/result.ts';
import { openDeadline } from '#label/candidature/candidatures/deadlines.actions.ts';
import { settleDeadlines } from '#label/held/deadlines/actions.ts';
import type { LabelTables } from '#label/model/tables.ts';
import { race, serverWorld } from './server-world.ts';

const world = await serverWorld();
after(() => world?.close());
const skip = world ? false : 'no PostgreSQL server here';
const id = exampleId('candidature/digital-grenoble-repetition');
const subject = `label/candidature/${id}`;

test('ten programs work out the deadlines at once: each reminder leaves once, the label expires once', {
  skip,
}, async () => {
  assert.ok(world);
  const { ctx } = world;
  await record(ctx, { event: 'test.prepared', subject }, async (tx) => {
    const db = tx.withTables<LabelTables>();
    await db.updateTable('label.candidature').set({ state: 'back_in_play' }).where('id', '=', id).execute();
    // Opened while its reminders were still to come, and left alone since.
    const opened = new Date('2020-01-01T09:00:00Z');
    await openDeadline(tx, opened, id, { kind: 'renewal_end', due: '2020-06-30' });
    await openDeadline(tx, opened, id, { kind: 'reply_end', due: '2020-03-01' });
    return ok(null);
  });
  const done = await race(10, () => settleDeadlines(ctx, 'http://localhost:3000'));
  const sum = (of: 'reminded' | 'acted') => done.reduce((total, one) => total + one[of], 0);
  assert.deepEqual([sum('reminded'), sum('acted')], [1, 1]);
  const steps = await ctx.db
    .withTables<LabelTables>()
    .selectFrom('label.candidature_transition')
    .select('actor')
    .where('candidature_id', '=', id)
    .where('event', '=', 'not_renewed')
    .execute();
  assert.deepEqual(steps, [{ actor: 'clock' }]);
});
