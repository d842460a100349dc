import assert from 'node:assert/strict';
import { after, test } from 'node:test';
import { exampleId } from '#kit/base/ids.ts';
import { findMandate } from '#people/public.ts';
import { createToken } from '#people/tokens/actions.ts';
import { race, serverWorld } from './server-world.ts';

const world = await serverWorld();
after(() => world?.close());
const skip = world ? false : 'no PostgreSQL server here';

test('retries at the same moment add one actor, and one of six edits of one ETag is saved', {
  skip,
}, async () => {
  assert.ok(world);
  const { personId } = (await findMandate(world.ctx, exampleId('mandate/territory-lead'))) ?? assert.fail();
  const made = await createToken(
    world.ctx,
    { personId, name: 'Test', scope: 'write', days: 1, demo: false },
    null,
  );
  assert.ok(made.ok);
  const send = (method: string, path: string, data: object, headers: Record<string, string>) =>
    world.visitor().raw(`/api/v1${path}`, {
      method,
      body: JSON.stringify(data),
      headers: {
        authorization: `Bearer ${made.value.token}`,
        'content-type': 'application/json',
        ...headers,
      },
    });
  const actor = { name: 'Acme', kind: 'startup', distinct: true };
  const added = await race(6, () => send('POST', '/actors', actor, { 'idempotency-key': 'k' }));
  const answers = await Promise.all(added.map(async (one) => `${one.status} ${await one.text()}`));
  assert.equal(new Set(answers).size, 1);
  assert.match(answers[0] ?? '', /^201 /);
  const etag = added[0]?.headers.get('etag') ?? '';
  const edits = await race(6, (index) =>
    send('PATCH', '/actors/acme', { activeFrom: `201${index}` }, { 'if-match': etag }),
  );
  assert.deepEqual(edits.map((one) => one.status).sort(), [200, 412, 412, 412, 412, 412]);
});
