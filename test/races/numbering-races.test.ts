import assert from 'node:assert/strict';
import { after, test } from 'node:test';
import { giveNextNumber } from '#council/deliberations/numbering.actions.ts';
import { listDeliberations } from '#council/deliberations/queries.ts';
import { type JournalEvent, record } from '#journal/record.ts';
import { ok, refuse } from '#kit/base/result.ts';
import { proclaimedDeliberation } from '../harness/rehearsal-deliberation.ts';
import { serverWorld } from './server-world.ts';

const world = await serverWorld();
after(() => world?.close());
const skip = world ? false : 'no PostgreSQL server here';

test('deliberations numbered at once leave no gap, even when some are rolled back', { skip }, async () => {
  assert.ok(world);
  const { ctx } = world;
  for (const name of 'abcdefghij') await proclaimedDeliberation(ctx, { name });
  await Promise.all(
    (await listDeliberations(ctx)).map(({ id }, rank) =>
      record<JournalEvent[], string>(
        ctx,
        (events) => events,
        async (tx) => {
          const events = await giveNextNumber(tx, id, ctx.now());
          return rank % 5 === 1 ? refuse('ROLLED_BACK') : ok(events);
        },
      ),
    ),
  );
  const counters = (await listDeliberations(ctx)).flatMap((one) => one.number?.text.slice(-3) ?? []);
  assert.deepEqual(counters.sort(), ['001', '002', '003', '004', '005', '006', '007', '008']);
});
