import assert from 'node:assert/strict';
import { after, test } from 'node:test';
import { readRegistrations } from '#events/registrations/queries.ts';
import { exampleId } from '#kit/base/ids.ts';
import { publishEvent } from '../harness/community-steps.ts';
import { race, serverWorld } from './server-world.ts';

const world = await serverWorld();
after(() => world?.close());
const skip = world ? false : 'no PostgreSQL server here';

test('of six people who each ask twice for the last seat, one gets it and five wait', { skip }, async () => {
  assert.ok(world);
  const lead = world.visitor();
  await lead.post('/entrer-comme', { mandate: exampleId('mandate/territory-lead') });
  const id = await publishEvent(lead, { day: '2099-06-01', capacity: '1' });
  const answers = await race(12, (index) =>
    world
      .visitor()
      .post(`/agenda/${id}`, { name: 'Personne fictive', email: `p${index % 6}@exemple.invalid` }),
  );
  assert.deepEqual(answers.map((one) => one.status).sort(), [...Array(6).fill(200), ...Array(6).fill(422)]);
  assert.deepEqual(
    (await readRegistrations(world.ctx, id)).map((row) => row.state),
    ['registered', ...Array(5).fill('waiting')],
  );
});
