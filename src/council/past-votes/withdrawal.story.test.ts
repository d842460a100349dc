import assert from 'node:assert/strict';
import { exampleId } from '#kit/base/ids.ts';
import { laterVoteWords } from '#label/candidature/filing/later-votes.messages.ts';
import { correct, linkWith } from '../../../test/harness/corrections.ts';
import { pdfText } from '../../../test/harness/pdf-text.ts';
import { newAssembly } from '../../../test/harness/real-assembly.ts';
import { proclaimedDeliberation } from '../../../test/harness/rehearsal-deliberation.ts';
import { fileEverything } from '../../../test/harness/territories.ts';
import { story } from '../../../test/harness/world.ts';
import { findAssembly } from '../assemblies/queries.ts';
import { withdrawalWords } from './messages.ts';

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

const past = { outcome: 'adopted', wordingFr: 'adopté', date: '2026-01-15', 'source-1-title': 'Registre' };

story('a withdrawn past resolution leaves every list, and its number can be used again', async (world) => {
  const clerk = await world.enter('mandate/council-secretariat');
  const visitor = world.visitor();
  const enter = async (titleFr: string) =>
    (await clerk.post('/conseil/deliberation-passee', { ...past, titleFr, once: crypto.randomUUID() })).path;
  const number = async (path: string) => {
    const { fields } = (await clerk.get(`${path}/numero`)).form('Enregistrer');
    return clerk.post(`${path}/numero`, {
      ...fields,
      number: 'D_12',
      matterCode: '7.5',
      sourceTitle: 'Registre',
    });
  };
  const wrong = await enter('Halle aux grains');
  assert.equal((await number(wrong)).status, 200);
  const slug = wrong.split('/').at(-1) ?? '';
  const lists = ['/conseil/deliberations.json', '/recherche?q=grains', '/api/v1/deliberations'];
  const assertListed = async (expected: boolean) => {
    for (const path of lists)
      assert.equal((await (await visitor.raw(path)).text()).includes(slug), expected, path);
    for (const path of [wrong, `${wrong}/extrait`, `${wrong}/extrait.pdf`])
      assert.equal((await visitor.raw(path)).status, expected ? 200 : 404, path);
  };
  await assertListed(true);
  const right = await enter('Halle aux vins');
  assert.equal((await number(right)).status, 422);

  const form = linkWith(await clerk.get(wrong), '/retrait');
  assert.equal((await correct(clerk, form, 'withdraw', { reason: '' })).status, 422);
  assert.equal((await correct(clerk, form, 'withdraw', { reason: 'Mauvais intitulé' })).status, 200);
  await assertListed(false);
  const list = await visitor.get('/conseil/deliberations');
  assert.match(list.text, /Halle aux grains 23 novembre 2026 Retrait Mauvais intitulé/);
  assert.equal(list.root.querySelector(`a[href*="${slug}"]`), null);
  assert.equal(linkWith(await clerk.get('/conseil/deliberations'), slug), form);
  assert.equal((await clerk.get(`${wrong}/complement`)).status, 404);

  assert.match((await number(right)).text, /Numéro D_12/);
  const refused = await correct(clerk, form, 'restore');
  assert.ok(refused.text.includes(withdrawalWords.NUMBER_TAKEN.fr));
  await assertListed(false);
  await correct(clerk, `${right}/retrait`, 'withdraw');
  assert.match((await correct(clerk, form, 'restore')).text, /Numéro D_12 \(Registre.*Mauvais intitulé/);
  await assertListed(true);

  assert.equal((await (await newAssembly(world, 3)).get(form)).status, 404);
  const voted = await proclaimedDeliberation(world.ctx);
  assert.equal((await clerk.get(`/conseil/deliberations/${voted}/retrait`)).status, 404);
});

story(
  'an application drops a withdrawn resolution, and a version submitted before keeps it and says so beside its files',
  async (world) => {
    const file = '/candidatures/digital-grenoble-repetition';
    const subject = `label/candidature/${exampleId('candidature/digital-grenoble-repetition')}`;
    let lead = await world.enter('mandate/territory-lead');
    const submitted = await fileEverything(lead, file);
    let clerk = await world.enter('mandate/council-secretariat');
    const { path } = await clerk.post('/conseil/deliberation-passee', {
      ...past,
      titleFr: 'Halle aux grains',
      subject,
    });
    assert.match((await lead.get(file)).text, /Halle aux grains/);
    world.at('2026-11-24T09:00:00Z');
    clerk = await world.enter('mandate/council-secretariat');
    await correct(clerk, `${path}/retrait`, 'withdraw');
    lead = await world.enter('mandate/territory-lead');
    assert.doesNotMatch((await lead.get(file)).text, /Halle aux grains/);
    const pdf = new Uint8Array(await (await lead.raw(`${submitted}/dossier.pdf`)).arrayBuffer());
    (await lead.get(submitted)).shows('Halle aux grains', () =>
      laterVoteWords.withdrawn.fr('24 novembre 2026'),
    );
    assert.match(pdfText(pdf), /Halle aux grains – adopté/);
  },
);
