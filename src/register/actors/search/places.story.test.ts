import assert from 'node:assert/strict';
import { listedNames } from '../../../../test/harness/actor-steps.ts';
import { caseBytes } from '../../../../test/harness/cases.ts';
import { checkColumns, confirmImport, sendOwnFile } from '../../../../test/harness/import-steps.ts';
import { save } from '../../../../test/harness/table-steps.ts';
import { onPeople } from '../../../../test/harness/world.ts';
import { settingsWords } from '../core/settings.messages.ts';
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

onPeople(
  'a distance is measured only from a known position, and the others are listed apart',
  async (world) => {
    const lead = await world.enter('mandate/territory-lead');
    const towns = ['Meylan', 'Corrençon-en-Vercors', 'Sarcenas', 'Lyon'];
    for (const commune of towns)
      await save(lead, [null, { name: `Atelier ${commune}`, kind: 'PME', commune }]);
    const visitor = world.visitor();
    const found = async (): Promise<string[][]> => {
      const { root } = await visitor.get('/acteurs?commune=near-38185');
      const apart = root.querySelectorAll('[aria-labelledby=undecided] .card-title').map((one) => one.text);
      return [await listedNames(visitor, '/acteurs.json?commune=near-38185'), apart];
    };
    assert.deepEqual(await found(), [
      ['Atelier Meylan'],
      ['Atelier Corrençon-en-Vercors', 'Atelier Sarcenas'],
    ]);

    const points = { '38129': [5.52, 45.01], '38472': [5.76, 45.28] };
    const features = Object.entries(points).map(([code, coordinates]) => ({
      type: 'Feature',
      properties: { code },
      geometry: { type: 'Point', coordinates },
    }));
    const files = new File([JSON.stringify({ type: 'FeatureCollection', features })], 'points.geojson');
    const form = (await lead.get('/territoire/contours')).form(settingsWords.importContours);
    (await lead.send(form, { files, source: 'IGN' })).withStatus(200);
    assert.deepEqual(await found(), [['Atelier Meylan', 'Atelier Sarcenas'], []]);
  },
);
