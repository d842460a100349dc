import assert from 'node:assert/strict';
import { listedNames } from '../../../../test/harness/actor-steps.ts';
import {
  checkColumns,
  confirmImport,
  judgeList,
  sendOwnFile,
} from '../../../../test/harness/import-steps.ts';
import { onPeople } from '../../../../test/harness/world.ts';

onPeople(
  'another site’s acteurs.csv is imported by name and SIREN, even where it uses a slug of ours',
  async (world) => {
    const lead = await world.enter('mandate/territory-lead');
    await confirmImport(lead, await judgeList(lead, 'Nom;Commune\nAlgorel;Sète\nBioxane;Mèze\n'));
    const own = await (await world.visitor().raw('/acteurs.csv')).text();
    const slugField = async (file) =>
      (await sendOwnFile(lead, file)).root.querySelector('[name=c0] [selected]')?.getAttribute('value');

    const sameAddress = own.replaceAll('lgorel', 'lizea').replaceAll('ioxane', 'rumea');
    await confirmImport(lead, await checkColumns(lead, await sendOwnFile(lead, sameAddress)));
    const sameSlugs = own
      .replaceAll('localhost:3000', 'ailleurs.example')
      .replace('Algorel', 'Cobaltis')
      .replace('Bioxane', 'Dunelle');
    await confirmImport(lead, await judgeList(lead, sameSlugs));
    assert.deepEqual((await listedNames(lead)).sort(), [
      'Algorel',
      'Alizea',
      'Bioxane',
      'Brumea',
      'Cobaltis',
      'Dunelle',
    ]);
    assert.equal(await slugField(own), 'slug');
  },
);
