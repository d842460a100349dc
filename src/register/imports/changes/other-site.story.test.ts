import assert from 'node:assert/strict';
import { parse } from 'csv-parse/sync';
import { listedNames } from '../../../../test/harness/actor-steps.ts';
import {
  checkColumns,
  confirmImport,
  judgeList,
  sendOwnFile,
  someSource,
} from '../../../../test/harness/import-steps.ts';
import { onPeople } from '../../../../test/harness/world.ts';
import { outcomeNames, remarkWords } from '../rows.messages.ts';
import { importStepsWords } from '../steps.messages.ts';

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

onPeople(
  'another site’s acteurs.csv keeps each row’s source, and the button counts as the preview does',
  async (world) => {
    const lead = await world.enter('mandate/territory-lead');
    const published = async () => (await world.visitor().raw('/acteurs.csv')).text();
    await confirmImport(lead, await judgeList(lead, 'Nom\nAlgorel\n', { source: { mark: 'P' } }));
    await confirmImport(lead, await checkColumns(lead, await sendOwnFile(lead, 'Nom\nBioxane\n', 'a.csv')));
    const file = (await published()).replaceAll('localhost:3000', 'ailleurs.example');
    const source = {
      title: 'Annuaire voisin',
      url: 'https://ailleurs.example/acteurs.csv',
      published: '2020',
    };

    const renamed = file.replace('Algorel', 'Cobaltis').replace('Bioxane', 'Dunelle');
    const preview = await judgeList(lead, renamed, { source });
    preview.lacks(remarkWords.SOURCE_UNREAD);
    await confirmImport(lead, preview);
    const [algorel, bioxane, cobaltis, dunelle] = parse(await published(), { columns: true, bom: true }).map(
      (row) => Object.entries(row).filter(([heading]) => /^(?:source|mark$)/.test(heading)),
    );
    assert.deepEqual([cobaltis, dunelle], [algorel, bioxane]);
    assert.partialDeepStrictEqual(Object.fromEntries(cobaltis), {
      mark: 'P',
      source_url: someSource.url,
      source_date: someSource.published,
    });

    // Another source that confirms a name changes nothing that shows.
    const confirming = await judgeList(lead, 'Nom\nAlgorel\n', { source });
    confirming.shows(`${outcomeNames.updated.fr} (1)`);
    confirming.form(`${importStepsWords.confirm.fr(0, 1, ['0', '1'])} ${importStepsWords.beforeTicks.fr}`);
  },
);
