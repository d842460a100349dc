import assert from 'node:assert/strict';
import { choiceWords, storedImportWords, uploadWords } from '#kit/imports/messages.ts';
import { questionName } from '#kit/imports/questions.ts';
import { correct, linkWith } from '../../../../test/harness/corrections.ts';
import { fills, says } from '../../../../test/harness/funding-steps.ts';
import { ownProgramme } from '../../../../test/harness/own-programme.ts';
import { onEmpty, story } from '../../../../test/harness/world.ts';
import { pastRefusals } from '../../core/past.messages.ts';
import { grantedLabels } from '../../examination/decisions/grants.queries.ts';
import { labelsOn } from '../../held/network/labels.queries.ts';
import { importWords, rowFaults } from './import.messages.ts';

const source = { basisFr: 'Accordé.', 'source-1-name': 'Communiqué fictif', 'source-1-mark': 'S' };

onEmpty('a past label needs no call, and it and its steps are corrected and withdrawn', async (world) => {
  const office = await (await ownProgramme(world)).person('Bruno', ['programme_office', 'office']);
  const label = {
    ...source,
    titleFr: 'Armr',
    event: 'labelled',
    date: '2012',
    until: '2030',
    departments: '22',
  };
  says(await fills(office, '/labels/anterieurs', label), 200, 'Armr');
  for (const path of [
    '/candidatures',
    '/candidatures/armr',
    '/candidatures/armr/fil',
    '/appels',
    '/labels',
  ]) {
    const page = await world.visitor().get(path);
    assert.equal(page.status, 200, path);
    assert.doesNotMatch(page.body, /\/appels\/appel-non/, path);
  }
  const grants = async () =>
    (await grantedLabels(world.ctx)).flatMap((one) => one.grants.map(({ step, from }) => [step, from]));
  const past = '/labels/anterieurs/armr';
  assert.deepEqual(await grants(), [[1, '2012-12-31']]);
  says(
    await correct(office, `${past}/correction`, 'save', { titleFr: 'Armor', departments: '29' }),
    200,
    'Armor',
  );
  says(await correct(office, `${past}/etapes/1`, 'save', { date: '2021' }), 200, '2021');
  assert.deepEqual(
    await grants(),
    [[2001, '2021-12-31']],
    'the earlier credential no longer matches a grant',
  );
  assert.equal((await labelsOn(world.ctx, '2015-01-01'))[0]?.standing.kind, 'without');
  says(await correct(office, `${past}/etapes/1`, 'withdraw'), 422, pastRefusals.ONLY_STEP.fr);
  says(await fills(office, past, { ...source, event: 'revoked', date: '2023' }), 200);
  says(
    await correct(office, `${past}/etapes/1`, 'save', { date: '2024' }),
    422,
    pastRefusals.DATE_AFTER_NEXT.fr,
  );
  says(await correct(office, `${past}/etapes/1`, 'withdraw'), 422, pastRefusals.NOT_LAST_STEP.fr);
  await correct(office, `${past}/etapes/2`, 'withdraw');
  assert.equal((await labelsOn(world.ctx, '2025-01-01'))[0]?.standing.kind, 'held');
  says(await fills(office, past, { ...source, event: 'confirmed', date: '2022' }), 200);
  await correct(office, `${past}/correction`, 'withdraw');
  assert.equal((await world.visitor().get('/candidatures/armr')).status, 404);
  assert.deepEqual([await grants(), await labelsOn(world.ctx, '2025-01-01')], [[], []]);
  assert.equal((await fills(office, '/labels/anterieurs', label)).path, '/candidatures/armr-2');
});

story('a past commitment is corrected, and leaves with its label', async (world) => {
  const office = await world.enter('mandate/programme-office');
  const label = '/labels/anterieurs/digital-grenoble-2014/correction';
  const commitment = linkWith(await office.get(label), '/engagements/');
  says(await correct(office, commitment, 'save', { wordingFr: 'Texte rectifié' }), 200, 'Texte rectifié');
  says(await office.get('/engagements'), 200, 'Texte rectifié');
  await correct(office, label, 'withdraw');
  assert.doesNotMatch((await office.get('/engagements')).text, /Texte rectifié/);
});

onEmpty('past labels are imported after a preview, once, and the import is undone', async (world) => {
  const office = await (await ownProgramme(world)).person(
    'Bruno',
    ['programme_office', 'office'],
    ['territory_editor', 'iroise'],
  );
  const csv = [
    'Labels fictifs',
    'Nom;Année;Date de fin;Départements;Territoire;Appel',
    'Armor;2019;31/12/2030;22, 6;Armor Numérique;Vague 2019',
    'Armor;2014;;;;',
    'Armor;2019;;;;',
    'Trégor;demain;;;;',
    'Iroise;2019;;;Iroise Numérique;',
  ].join('\n');
  const preview = async () => {
    const body = new FormData();
    for (const [name, value] of Object.entries({
      ...(await office.get('/labels/imports')).form(uploadWords.next.fr).fields,
      name: 'Liste fictive',
    }))
      body.set(name, value);
    body.set('file', new Blob([csv]), 'labels.csv');
    const columns =
      (await office.raw('/labels/imports', { method: 'POST', body })).headers.get('location') ?? '';
    const page = await office.get(columns);
    // « Armor » only resembles a known territory, so the page asks.
    const question = questionName('territory', 'armor');
    const isAsked = page.root.querySelector(`[name="${question}"][value="+"]`) !== null;
    return office.send(page.form(choiceWords.check), isAsked ? { [question]: '+' } : {});
  };
  const slugs = async () => (await labelsOn(world.ctx, '2025-01-01')).map((one) => one.slug);
  const first = await preview();
  says(first, 200, rowFaults.REPEATED.fr, rowFaults.OWN_TERRITORY.fr, 'Une date n’est pas valide', '22, 06');
  assert.deepEqual(await slugs(), []);
  assert.equal((await office.post(`${first.path}/application`, { seen: 'another preview' })).status, 422);
  const done = await office.submit(first, importWords.apply.fr(2));
  assert.deepEqual(await slugs(), ['armor-2014', 'armor-2019']);
  says(await office.get('/candidatures/armor-2019'), 200, 'Vague 2019', 'Liste fictive');
  const second = await preview();
  says(second, 200, rowFaults.KNOWN.fr);
  says(await office.submit(second, storedImportWords.abandon.fr), 200, storedImportWords.wasAbandoned.fr);
  says(await office.submit(done, storedImportWords.undo.fr), 200, storedImportWords.wasUndone.fr);
  assert.deepEqual(await slugs(), []);
  await office.submit(await preview(), importWords.apply.fr(2));
  assert.deepEqual(await slugs(), ['armor-2014-2', 'armor-2019-2']);
});
