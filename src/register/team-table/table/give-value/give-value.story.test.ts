import assert from 'node:assert/strict';
import { confirmImport, judgeList } from '../../../../../test/harness/import-steps.ts';
import { storedRows } from '../../../../../test/harness/stored.ts';
import { rowsOf } from '../../../../../test/harness/table-steps.ts';
import type { SeenPage } from '../../../../../test/harness/visitor.ts';
import { onPeople } from '../../../../../test/harness/world.ts';
import { tableWords } from '../messages.ts';

onPeople('one small form gives a selection a sector, new or not', async (world) => {
  const lead = await world.enter('mandate/territory-lead');
  await confirmImport(lead, await judgeList(lead, 'Nom;Type\nAlpha;Start-up\nBeta;Start-up\n'));
  const give = async (answers: Record<string, string>): Promise<SeenPage> => {
    const page = await lead.get('/territoire/acteurs/selection/valeur?selection=tout');
    assert.equal(page.root.querySelectorAll('main input[type=checkbox]').length, 0);
    return lead.send(page.form(tableWords.save), answers);
  };
  const sectors = async (): Promise<unknown[]> => (await rowsOf(lead)).map((row) => row.cells['domains']);
  for (const newSector of ['Glisse ; Neige', 'x'.repeat(101), '???'])
    assert.equal((await give({ newSector })).status, 422);
  assert.equal((await give({ newSector: 'Glisse', mode: 'remove' })).status, 422);
  assert.deepEqual(await storedRows(world, 'register.subdomain'), []);

  for (const newSector of ['Glisse, neige', 'GLISSE, NEIGE']) (await give({ newSector })).withStatus(200);
  assert.deepEqual(await sectors(), ['Glisse, neige', 'Glisse, neige']);
  assert.equal((await storedRows(world, 'register.subdomain')).length, 1);
  await give({ value: 'health', newSector: 'Lacs, torrents', mode: 'replace' });
  assert.equal((await rowsOf(lead, 'domains=health')).length, 2);
  await give({ value: 'health', mode: 'remove' });
  assert.deepEqual(await sectors(), ['Lacs, torrents', 'Lacs, torrents']);
});
