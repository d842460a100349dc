import assert from 'node:assert/strict';
import { findingsPath } from '#register/public.ts';
import { beginImport, checkColumns, confirmImport } from '../../../test/harness/import-steps.ts';
import { newUser } from '../../../test/harness/site-steps.ts';
import type { SeenPage, Visitor } from '../../../test/harness/visitor.ts';
import { onPeople } from '../../../test/harness/world.ts';
import { editorWords } from '../core/editor.messages.ts';
import { highlightWords } from './highlights.messages.ts';

const textsOf = ({ root }: SeenPage, selector: string): string[] =>
  root.querySelectorAll(selector).map((one) => one.text.replace(/\s+/g, ' ').trim());

/** Twelve companies in two towns. The first raised 40 of their 51 million euros. */
async function importCompanies(lead: Visitor): Promise<void> {
  const rows = Array.from({ length: 12 }, (_, at) => [
    `Société ${'ABCDEFGHIJKL'.charAt(at).repeat(4)}`,
    'Start-up',
    at < 8 ? 'Grenoble' : 'Meylan',
    at < 7 ? 'Santé' : 'Énergie',
    at < 6 ? 'Matériel' : 'Logiciel',
    2013 + at,
    at === 0 ? '40 M€' : '1 M€',
  ]);
  const head = ['Nom', 'Type', 'Commune', 'Secteur', 'Couche', 'Année de création', 'Total des fonds levés'];
  const file = [head, ...rows].map((row) => row.join(';')).join('\n');
  (await confirmImport(lead, await checkColumns(lead, await beginImport(lead, file)))).withStatus(200);
}

onPeople(
  'the territory’s page has counts after one import, and a claim only once it is kept',
  async (world) => {
    const [lead, visitor] = [await world.enter('mandate/territory-lead'), world.visitor()];
    await lead.post('/territoire/perimetre/modifier', { perimeter: '200040715' });
    const empty = await visitor.get('/territoire');
    assert.deepEqual(textsOf(empty, 'h1'), ['Pourquoi Grenoble ?']);
    assert.deepEqual(textsOf(empty, '.case-figures li').slice(1), ['49 communes1']);
    assert.deepEqual(textsOf(await lead.get('/mon-espace'), '.standing'), []);

    await importCompanies(lead);
    const counted = await visitor.get('/territoire');
    assert.deepEqual(textsOf(counted, '.case-figures li'), [
      '12 entreprises1',
      '450 608 habitants2',
      '49 communes2',
    ]);
    assert.deepEqual(textsOf(counted, '.block-card li'), [
      ...['Santé 7', 'Énergie 5'],
      ...['2010–2014 2', '2015–2019 5', '2020–2024 5'],
      ...['Grenoble 8', 'Meylan 4'],
    ]);
    assert.deepEqual(textsOf(counted, '[data-kind=champions] h2, [data-kind=chain] h2'), [
      highlightWords.round.fr,
      highlightWords.chain.fr,
    ]);
    assert.deepEqual(textsOf(counted, '.block-steps > li > span'), [
      '6 font du matériel',
      '6 font du logiciel',
    ]);
    counted.lacks(highlightWords.chooseFindings);

    for (const finding of ['champions-funds', 'chain'])
      (await lead.post(findingsPath, { act: 'keep', finding })).withStatus(200);
    const opening = (await visitor.get('/')).root.querySelector('.home-section');
    assert.equal(opening?.getAttribute('data-kind'), 'findings');
    const kept = await visitor.get('/territoire');
    assert.deepEqual(textsOf(kept, '[data-kind=champions] h2, [data-kind=chain] h2'), [
      'Les 5 entreprises les mieux financées ont levé 86 % des fonds connus',
      '6 entreprises font du matériel et 6 font du logiciel',
    ]);
    assert.match(
      textsOf(kept, '[data-kind=champions] .case-caption')[0] ?? '',
      /Une seule entreprise fait 78 %/,
    );
    const marks = kept.root.querySelectorAll('sup a').map((one) => one.getAttribute('href'));
    const notes = kept.root.querySelectorAll('.case-notes li').map((one) => `#${one.id}`);
    assert.deepEqual([...new Set(marks)], notes);

    const home = await lead.get('/mon-espace');
    assert.match(textsOf(home, '.standing')[0] ?? '', /Entreprises ?12 ?\+1 en 3 ans/);
    assert.match(textsOf(home, 'main h2')[0] ?? '', /^Où en sommes-nous/);
    assert.deepEqual(textsOf(await lead.get('/acteurs/tableau'), '.shell-tabs li a > span:first-child'), [
      'Où nous en sommes',
      'Collecte des chiffres',
      'Rapports',
    ]);
  },
);

onPeople('a territory’s page without findings or the chain keeps its plain opening', async (world) => {
  const lead = await world.enter('mandate/territory-lead');
  const anna = newUser(world, lead);
  await importCompanies(lead);
  for (const id of ['findings', 'chain']) {
    await anna.open(`/territoire/pages/territoire/sections/${id}/retrait`);
    await anna.submit(editorWords.removeSection.fr);
  }
  await anna.submit(editorWords.publish.fr);
  const page = await world.visitor().get('/territoire');
  assert.deepEqual(textsOf(page, '.hero, .case-notes'), []);
  assert.equal(textsOf(page, '.page-head h1').length, 1);
  assert.equal(textsOf(page, '.home-companies > li').length, 8);
});
