import assert from 'node:assert/strict';
import { loadEvidenceExample } from '#evidence/example/example.ts';
import { listEntries } from '#journal/public.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { loadLabelExample } from '#label/example/example.ts';
import { loadPeopleExample } from '#people/example/example.ts';
import { onEmpty } from '../../test/harness/world.ts';
import { addPaymentOrder } from './example-year/waiting.example.ts';

/** Fails just after the commit of its `count`th action. */
function crashingAfter(ctx: Ctx, count: number): Ctx {
  let left = count;
  const publish = (): void => {
    left -= 1;
    if (left === 0) throw new Error('crash');
  };
  return { ...ctx, live: { ...ctx.live, publish } };
}

onEmpty(
  'an interrupted load of people, evidence and candidatures resumes, and journals each action once',
  async ({ ctx }) => {
    for (const [load, count] of [
      [loadPeopleExample, 35],
      [loadEvidenceExample, 35],
      [loadLabelExample, 12],
    ] as const) {
      await assert.rejects(load(crashingAfter(ctx, count)), /crash/);
      assert.ok((await load(ctx)) > 0);
      assert.equal(await load(ctx), 0);
    }
    const counts: Record<string, number> = {};
    for (const { event } of await listEntries(ctx, { limit: 1000 })) counts[event] = (counts[event] ?? 0) + 1;
    assert.deepEqual(counts, {
      'organisation.added': 17,
      'mandate.granted': 147,
      'function.recorded': 13,
      'public_role.recorded': 4,
      'source.recorded': 28,
      'indicator.recorded': 24,
      'figure.recorded': 65,
      'event.recorded': 17,
      'example.loaded': 3,
      'answer.saved': 5,
      'figure.chosen': 2,
      'governance.composed': 1,
      'expert.described': 8,
      'session.created': 1,
    });
  },
);

onEmpty('a start goes on when an interrupted load left the funds without their awards', async ({ ctx }) => {
  assert.equal(await addPaymentOrder(ctx), 0);
});
