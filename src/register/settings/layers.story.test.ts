import assert from 'node:assert/strict';
import { saveForm } from '../../../test/harness/actor-steps.ts';
import { importLines } from '../../../test/harness/link-steps.ts';
import { leadInGrenoble, undo } from '../../../test/harness/list-versions.ts';
import { mergeProfiles } from '../../../test/harness/merge-steps.ts';
import { storedRows } from '../../../test/harness/stored.ts';
import { answerSurvey, createSurvey, downloadLinks } from '../../../test/harness/survey-steps.ts';
import { rowsOf, save } from '../../../test/harness/table-steps.ts';
import type { Visitor } from '../../../test/harness/visitor.ts';
import { onPeople, type World } from '../../../test/harness/world.ts';
import { answerWords } from '../survey/messages.ts';
import { lastConfirmed } from '../updates/review.queries.ts';
import { layerWords } from './layers.messages.ts';
import { layersPath } from './layers.rules.ts';

const list = [
  'Nom;Type;Ville;Secteur;Modèle',
  'Alvea;Start-up;Grenoble;IA;hardware',
  'Borel;Start-up;Grenoble;Santé;saas',
  'Cirra;Start-up;Grenoble;Robotique;saas',
  'Dunea;Start-up;Grenoble;Énergie;commission',
];

async function shownLayers(world: World): Promise<Record<string, unknown>> {
  const rows = await storedRows(world, 'register.actor', { state: 'listed' });
  return Object.fromEntries(rows.filter((row) => row['layer']).map((row) => [row['slug'], row['layer']]));
}

async function apply(lead: Visitor, changes: Record<string, string> = {}): Promise<void> {
  assert.equal(
    (await saveForm(lead, layersPath, changes, layerWords.apply.fr)).withStatus(200).path,
    '/acteurs/paysage',
  );
}

onPeople('layers are proposed from tags, corrected, overridden by hand and removed', async (world) => {
  const lead = await leadInGrenoble(world);
  await importLines(lead, list);
  const page = await lead.follow(await lead.get('/acteurs/paysage'), layerWords.open);
  assert.equal(page.rows(layerWords.proposal).length, 4);
  assert.ok(!(await world.visitor().get('/acteurs/paysage')).body.includes(layersPath));
  assert.deepEqual(await shownLayers(world), {});
  await apply(lead);
  assert.deepEqual(await shownLayers(world), { alvea: 'hardware', borel: 'software', cirra: 'domain' });
  assert.equal((await saveForm(lead, layersPath, {}, layerWords.apply.fr)).status, 422);

  const [alvea, borel] = await rowsOf(lead, 'colonne=layer');
  await save(lead, [alvea, { layer: 'Transversal' }], [borel, { layer: '' }]);
  await apply(lead, { 'tag-saas': 'none', 'tag-energie': 'domain' });
  assert.deepEqual(await shownLayers(world), { alvea: 'transversal', cirra: 'hardware', dunea: 'domain' });

  (await lead.send((await lead.get(layersPath)).form(layerWords.withdraw), {})).withStatus(200);
  assert.deepEqual(await shownLayers(world), { alvea: 'transversal' });
  await apply(lead);
  assert.deepEqual(await shownLayers(world), { alvea: 'transversal', cirra: 'hardware', dunea: 'domain' });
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
  assert.equal((await later.get(layersPath)).root.querySelector('form[action$="/retrait"]'), null);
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
