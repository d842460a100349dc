import assert from 'node:assert/strict';
import { correct, linkWith } from '../../../test/harness/corrections.ts';
import { says } from '../../../test/harness/funding-steps.ts';
import { story } from '../../../test/harness/world.ts';

story('the clerk corrects the name of the assembly and of a group', async (world) => {
  const clerk = await world.enter('mandate/council-secretariat');
  const list = await clerk.get(linkWith(await clerk.get('/conseil/membres'), '/conseil/noms'));
  const [assembly = '', first = '', second = ''] = list.root
    .querySelectorAll('main a[href*="/noms/"]')
    .map((one) => one.getAttribute('href'));
  says(await correct(clerk, assembly, 'save', { name: 'Conseil rectifié' }), 200, 'Conseil rectifié');
  says(await correct(clerk, first, 'save', { name: 'Centre (fictif)' }), 200, 'Centre (fictif)');
  assert.equal((await correct(clerk, second, 'save', { name: 'centre (fictif)' })).status, 422);
  assert.equal((await correct(clerk, second, 'save', { name: 'CÉNTRE (fictif)' })).status, 422);
  says(await correct(clerk, first, 'save', { name: 'Céntre (fictif)' }), 200, 'Céntre (fictif)');
  assert.equal((await correct(clerk, second, 'save', { name: 'Centre (fictif)' })).status, 422);
  says(await correct(clerk, first, 'save', { name: 'Centre (fictif)' }), 200, 'Centre (fictif)');
  says(await clerk.get('/conseil/membres'), 200, 'Centre (fictif)');
});
