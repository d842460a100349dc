import assert from 'node:assert/strict';
import { sqlOn } from '../../../test/harness/other-file.ts';
import { story } from '../../../test/harness/world.ts';
import { type DepositContent, depositHash } from '../model/deposit-content.rules.ts';

const historical = `select slug, state, about_fr, version from label.candidature where standing = 'historical' order by slug`;

story(
  'the office rehearses the wave of 2014: fifteen files, known claims with their source, the facts untouched',
  async (world) => {
    const before = await sqlOn(world, historical);
    const labels = (await world.visitor().get('/labels?au=2014-11-12')).root.querySelector('main')?.text;
    assert.ok(labels);
    const office = await world.enter('mandate/programme-office');
    const list = await office.submit(await office.get('/instruction'), 'Rejouer la vague de 2014');
    assert.match(list.text, /15 dossiers/);
    assert.equal(list.root.querySelectorAll('tbody tr').length, 15);
    assert.equal(list.text.match(/Déposée Candidature d’essai/g)?.length, 15);
    assert.match(list.text, /Territoire 3 \(fictif\), pour Grenoble/);
    assert.match(list.text, /Les quinze dossiers sont déposés/);

    const marseille = await office.get('/candidatures/vague-2014-aix-marseille/depots/1');
    assert.match(marseille.text, /9 600 entreprises, 35 500 emplois, 6,7 Md€.*https:\/\/www\.bpifrance\.fr/);
    const lille = await office.get('/candidatures/vague-2014-lille/depots/1');
    assert.doesNotMatch(lille.text, /selon/);
    assert.match(lille.text, /Essai : le dossier de 2014 n’a pas été publié/);
    const seen = (await world.visitor().get('/candidatures/vague-2014-lille')).text;
    assert.match(seen, /ce qui arrive à cette candidature n’est pas arrivé/);

    const deposits = (await sqlOn(
      world,
      `select content, sha256 from label.deposit as d join label.candidature as c on c.id = d.candidature_id
       where c.slug like 'vague-2014-%'`,
    )) as { content: DepositContent; sha256: string }[];
    assert.equal(deposits.length, 15);
    for (const { content, sha256 } of deposits) assert.equal(depositHash(content), sha256);
    assert.deepEqual(await sqlOn(world, historical), before);
    assert.equal(
      (await world.visitor().get('/labels?au=2014-11-12')).root.querySelector('main')?.text,
      labels,
    );
  },
);

story(
  'each team has a lead whom « Entrer comme… » lists, and who sees their own file only',
  async (world) => {
    const office = await world.enter('mandate/programme-office');
    await office.submit(await office.get('/instruction'), 'Rejouer la vague de 2014');
    const players = await world.visitor().get('/entrer-comme');
    const visitor = world.visitor();
    const inside = await visitor.submit(players, 'Entrer comme Porteur 3 (fictif)');
    assert.match(inside.text, /pour Grenoble/);
    const check = await visitor.get('/candidatures/vague-2014-grenoble/dossier/verification');
    assert.match(check.text, /Rien ne manque/);
    assert.equal((await visitor.get('/candidatures/vague-2014-lyon/dossier')).status, 404);
  },
);

story('the wave is rehearsed once, by the office of a demonstration', async (world) => {
  for (const mandate of ['deciding-authority', 'territory-lead', 'expert'])
    assert.equal((await (await world.enter(`mandate/${mandate}`)).post('/instruction', {})).status, 404);
  const state = await world.enter('mandate/deciding-authority');
  assert.doesNotMatch((await state.get('/instruction')).text, /Rejouer la vague/);
  const office = await world.enter('mandate/programme-office');
  await office.post('/instruction', {});
  assert.match((await office.post('/instruction', {})).text, /15 dossiers/);
  assert.doesNotMatch((await office.get('/instruction')).text, /Rejouer la vague de 2014/);
});
