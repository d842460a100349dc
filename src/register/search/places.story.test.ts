import assert from 'node:assert/strict';
import { listedNames } from '../../../test/harness/actor-steps.ts';
import { caseBytes } from '../../../test/harness/cases.ts';
import { checkColumns, confirmImport, sendOwnFile } from '../../../test/harness/import-steps.ts';
import { save } from '../../../test/harness/table-steps.ts';
import { onPeople } from '../../../test/harness/world.ts';
import { matchWords } from './messages.ts';

const searches: readonly (readonly [query: string, full: string, place?: string])[] = [
  ['ordinateur quantique', 'Cryptaline'],
  ['dispositif médical', 'Endovance Voironia Lyonia'],
  ['silicon photonics', 'Abrelux Brasolte'],
  ['« photonique sur silicium »', 'Abrelux Brasolte'],
  ['imagerie', ''],
  ['centre de données', 'Abrelux'],
  ['dispositif médical près de Grenoble', 'Endovance', 'near-38185'],
  ['medical device near Grenoble', 'Endovance', 'near-38185'],
  ['dispositif médical autour d’Échirolles', 'Endovance', 'near-38151'],
  ['photonique en Isère', 'Abrelux Brasolte', 'area-38'],
  ['dispositif médical dans l’Isère', 'Endovance Voironia', 'area-38'],
  ['dispositif médical Pays Voironnais', 'Voironia', 'area-243800984'],
  ['dispositif médical dans la métropole de Grenoble', 'Endovance', 'area-200040715'],
  ['photonique en Savoie', '', 'area-73'],
];

onPeople('a search tells phrases from stray words, and reads places wider than a town', async (world) => {
  const lead = await world.enter('mandate/territory-lead');
  const sent = await sendOwnFile(lead, caseBytes('territory-lists/search.csv'), 'search.csv');
  await confirmImport(lead, await checkColumns(lead, sent, {}));
  await save(
    lead,
    [null, { name: 'Voironia', kind: 'Start-up', commune: 'Voiron', summary_fr: 'Dispositif médical.' }],
    [null, { name: 'Lyonia', kind: 'Start-up', commune: 'Lyon', summary_fr: 'Dispositif médical souple.' }],
  );
  const visitor = world.visitor();
  const pageOf = async (q: string) => (await visitor.get(`/acteurs?${new URLSearchParams({ q })}`)).root;
  const found = [];
  for (const [query] of searches) {
    const page = await pageOf(query);
    const names = page.querySelectorAll('#resultats > .cards .card-title').map((one) => one.text);
    const places = page.querySelectorAll('[name=commune][checked]').map((one) => one.attributes['value']);
    found.push([query, names.join(' '), ...places]);
  }
  assert.deepEqual(found, searches);
  assert.deepEqual(await listedNames(visitor, '/acteurs.json?commune=area-69'), ['Lyonia']);

  const partial = await pageOf('ordinateur optique en Isère');
  assert.equal(partial.querySelector('.results-count')?.text, matchWords.noFull.fr);
  assert.match(partial.querySelector('.filters-on')?.text ?? '', /Isère/);
  assert.match(partial.querySelector('[data-announced]')?.text ?? '', /[1-9].*Isère/);
});
