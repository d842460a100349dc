import assert from 'node:assert/strict';
import { completionPath } from '#register/actors/core/table-selection.rules.ts';
import { lastConfirmed } from '#register/actors/updates/review.queries.ts';
import { answerWords } from '#register/for-companies/survey/messages.ts';
import { completionWords } from '#register/team-table/completion/messages.ts';
import { saveForm } from '../../../../test/harness/actor-steps.ts';
import { importLines } from '../../../../test/harness/link-steps.ts';
import { leadInGrenoble, undo } from '../../../../test/harness/list-versions.ts';
import { mergeProfiles } from '../../../../test/harness/merge-steps.ts';
import { storedRows } from '../../../../test/harness/stored.ts';
import { answerSurvey, createSurvey, downloadLinks } from '../../../../test/harness/survey-steps.ts';
import { rowsOf, save } from '../../../../test/harness/table-steps.ts';
import type { Visitor } from '../../../../test/harness/visitor.ts';
import { onPeople, type World } from '../../../../test/harness/world.ts';
import { layerWords } from './layers.messages.ts';

const list = [
  'Nom;Type;Ville;Secteur;Modèle;Description',
  'Alvea;Start-up;Grenoble;IA;hardware;Des puces pour les calculs',
  'Borel;Start-up;Grenoble;Santé;saas;Un logiciel pour les cabinets',
  'Cirra;Start-up;Grenoble;Santé;biotech;Un vaccin contre la grippe',
  'Dunea;Start-up;Grenoble;Énergie;saas;Des réacteurs nucléaires',
];

async function shownLayers(world: World): Promise<Record<string, unknown>> {
  const rows = await storedRows(world, 'register.actor', { state: 'listed' });
  return Object.fromEntries(rows.filter((row) => row['layer']).map((row) => [row['slug'], row['layer']]));
}

async function apply(lead: Visitor): Promise<void> {
  (await saveForm(lead, completionPath, {}, layerWords.apply.fr)).withStatus(200);
}

onPeople('proposed layers are accepted at once, overridden by hand and removed', async (world) => {
  const lead = await leadInGrenoble(world);
  await importLines(lead, list);
  const page = await lead.follow(await lead.get('/acteurs/paysage'), layerWords.open);
  assert.ok(!(await world.visitor().get('/acteurs/paysage')).body.includes(completionPath));
  assert.deepEqual(await shownLayers(world), {});
  (await lead.send(page.form(layerWords.apply), {})).lacks(layerWords.apply);
  assert.deepEqual(await shownLayers(world), { alvea: 'hardware', borel: 'software', cirra: 'domain' });
  assert.equal((await lead.post(`${completionPath}/familles`, {})).status, 422);

  const [alvea, borel] = await rowsOf(lead, 'colonne=layer');
  await save(lead, [alvea, { layer: 'Transversal' }], [borel, { layer: '' }]);
  (await lead.send((await lead.get(completionPath)).form(layerWords.withdraw), {})).withStatus(200);
  assert.deepEqual(await shownLayers(world), { alvea: 'transversal' });
  await apply(lead);
  assert.deepEqual(await shownLayers(world), { alvea: 'transversal', cirra: 'domain' });
});

onPeople('the grid saves the layers that it shows, as corrected, with a text and figures', async (world) => {
  const lead = await leadInGrenoble(world);
  await importLines(lead, list);
  const saved = await lead.send((await lead.get(completionPath)).form(completionWords.save), {
    'layer-cirra': '',
    'layer-dunea': 'hardware',
    'summary_en-dunea': 'Nuclear reactors',
    'raised_2025-dunea': '2 000 000',
  });
  assert.deepEqual(await shownLayers(world), { alvea: 'hardware', borel: 'software', dunea: 'hardware' });
  const names = saved.root.querySelectorAll('.form-grid tbody th a').map((link) => link.text);
  assert.deepEqual(names, ['Dunea', 'Alvea', 'Borel', 'Cirra']);
  (await world.visitor().get('/en/acteurs/dunea')).shows('Nuclear reactors');
});

onPeople('an inferred layer confirms no profile, and lets its import be undone', async (world) => {
  const lead = await leadInGrenoble(world);
  const imported = await importLines(lead, list);
  const confirmed = await lastConfirmed(world.ctx, 'alvea');
  world.at('2026-11-24T06:00:00Z');
  const later = await world.enter('mandate/territory-lead');
  await apply(later);
  assert.equal(await lastConfirmed(world.ctx, 'alvea'), confirmed);
  await undo(later, imported);
  assert.deepEqual(await storedRows(world, 'register.actor', { state: 'listed' }), []);
  assert.equal((await later.get(completionPath)).root.querySelector('form[action$="/retrait"]'), null);
});

onPeople('an imported layer prevails over an inferred one, also from a merged profile', async (world) => {
  const lead = await leadInGrenoble(world);
  await importLines(lead, list);
  await apply(lead);
  const given = ['Nom;Type;Ville;Famille technologique', 'Borel;Start-up;Grenoble;Matériel'];
  await importLines(lead, [...given, 'Zephir;Start-up;Grenoble;Transversal'], 'familles.csv');
  await mergeProfiles(lead, ['alvea', 'zephir'], 'Alvea');
  assert.deepEqual(await shownLayers(world), { alvea: 'transversal', borel: 'hardware', cirra: 'domain' });
});

onPeople('the survey asks for the layer, and an answer that leaves it alone keeps it', async (world) => {
  const lead = await leadInGrenoble(world);
  await importLines(lead, list);
  await apply(lead);
  const survey = await createSurvey(lead, { year: '2026', closesOn: '2027-02-28' });
  const links = await downloadLinks(lead, '/territoire/acteurs/selection/enquete?selection=tout');
  const company = world.visitor();
  assert.equal((await answerSurvey(company, links.get('Alvea') ?? '', { layer: 'domain' })).status, 303);
  const untouched = await answerSurvey(company, links.get('Borel') ?? '', { headcount: '4' });
  assert.equal(untouched.status, 303);
  await lead.submit(await lead.get(`${survey}/reponses/decision?selection=tout`), answerWords.accept.fr);
  assert.deepEqual(await shownLayers(world), { alvea: 'domain', borel: 'software', cirra: 'domain' });
});
