import assert from 'node:assert/strict';
import { saveForm } from '../../../../../test/harness/actor-steps.ts';
import { confirmImport, judgeList } from '../../../../../test/harness/import-steps.ts';
import { rowsOf } from '../../../../../test/harness/table-steps.ts';
import { onPeople } from '../../../../../test/harness/world.ts';

onPeople('the table finds any contact by name, and a known word only where it is whole', async (world) => {
  const lead = await world.enter('mandate/territory-lead');
  const list =
    'Nom;Description;Atelier\nAirvane;Des vannes;Fontaine\nBravo;AI for factories;\nCorto;Des cordes;Pôle AI\n';
  await confirmImport(lead, await judgeList(lead, list));
  const found = async (q: string): Promise<unknown[]> =>
    (await rowsOf(lead, `q=${encodeURIComponent(q)}`)).map((row) => row.cells['name']);
  assert.deepEqual(await found('Vuillermoz'), []);
  for (const name of ['Paul Exemple (fictif)', 'Aimée Vuillermoz (fictive)'])
    await saveForm(lead, '/acteurs/airvane/contacts/nouveau', { name });
  for (const q of ['vuillermoz aimee', 'Vuill', 'Paul', 'Airv'])
    assert.deepEqual(await found(q), ['Airvane'], q);
  assert.deepEqual(await found('AI'), ['Bravo', 'Corto']);

  const visitor = world.visitor();
  for (const q of ['AI', 'Vuillermoz'])
    assert.doesNotMatch((await visitor.get(`/acteurs.csv?q=${q}`)).body, /Airvane/);
  assert.match((await visitor.get('/acteurs/suggestions?q=Ai')).body, /Airvane/);
  (await visitor.get('/acteurs?q=AI')).shows('Airvane');
});
