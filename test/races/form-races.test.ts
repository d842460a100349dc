import assert from 'node:assert/strict';
import { test } from 'node:test';
import { exampleId } from '#kit/base/ids.ts';
import { race, serverWorld } from './server-world.ts';

test('of ten edits of one form sent at once, one is saved and nine are told', async (t) => {
  const world = await serverWorld();
  if (!world) return t.skip('no PostgreSQL server here');
  t.after(world.close);
  const path = '/territoire/registre';
  const lead = world.visitor();
  await lead.post('/entrer-comme', { mandate: exampleId('mandate/territory-lead') });
  const { fields } = (await lead.get(path)).form('Enregistrer');
  const answers = await race(10, (rank) =>
    lead.post(path, { ...fields, once: `edit-number-${rank}`, headingFr: `Titre ${rank}` }),
  );
  assert.deepEqual(answers.map((one) => one.status).sort(), [200, ...Array(9).fill(409)]);
  const winner = answers.findIndex((one) => one.status === 200);
  assert.equal((await lead.get(path)).form('Enregistrer').fields['headingFr'], `Titre ${winner}`);
});
