import assert from 'node:assert/strict';
import { correct, linkWith } from '../../../test/harness/corrections.ts';
import { newAssembly } from '../../../test/harness/real-assembly.ts';
import { story } from '../../../test/harness/world.ts';
import { findAssembly } from '../assemblies/queries.ts';

story('the clerk withdraws a description of the groups, and restores it', async (world) => {
  const clerk = await world.enter('mandate/council-secretariat');
  const shown = async () => (await findAssembly(world.ctx, 'grenoble-alpes-metropole'))?.descriptions.length;
  const path = linkWith(await clerk.get('/conseil/groupes/description'), '/description/');
  assert.equal(await shown(), 2);
  assert.equal((await (await newAssembly(world, 3)).get(path)).status, 404);
  await correct(clerk, path, 'withdraw');
  assert.equal(await shown(), 1);
  assert.equal((await world.visitor().get('/conseil')).status, 200);
  await correct(clerk, path, 'restore');
  assert.equal(await shown(), 2);
});
