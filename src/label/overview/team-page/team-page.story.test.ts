import assert from 'node:assert/strict';
import { gatherPledge, signPledge, writeAnswer } from '../../../../test/harness/dossier-steps.ts';
import { outsideWriter } from '../../../../test/harness/dossier-writers.ts';
import { inviteLetter } from '../../../../test/harness/letter-steps.ts';
import type { SeenPage } from '../../../../test/harness/visitor.ts';
import { filled } from '../../../../test/harness/wording.ts';
import { story } from '../../../../test/harness/world.ts';
import { stageWords } from '../../candidature/drafting/messages.ts';
import { letterSigningWords } from '../../candidature/letters/signing.messages.ts';
import { dossierNavWords } from '../../core/dossier.messages.ts';
import { teamPageWords } from './messages.ts';

const file = '/candidatures/digital-grenoble-repetition';

function stateOf({ root }: SeenPage, name: { fr: string }) {
  const stage = root.querySelectorAll('.stages li').find((one) => one.querySelector('b')?.text === name.fr);
  return stage?.getAttribute('data-state');
}

story(
  'the team’s page follows the draft and its letters, and a writer gets only the draft',
  async (world) => {
    const lead = await world.enter('mandate/territory-lead');
    const open = () => lead.get(`${file}/dossier`);
    const before = await open();
    const names = [stageWords.dossier, dossierNavWords.support, stageWords.vote, dossierNavWords.file];
    assert.deepEqual(
      names.map((name) => stateOf(before, name)),
      ['current', 'to-come', 'to-come', 'to-come'],
    );
    assert.equal(before.root.querySelectorAll('.page-main details').length, 0);

    await writeAnswer(lead, file, 'masse-critique', 'Une **vallée** de <puces>.');
    await gatherPledge(world, lead, file);
    const signed = await open();
    assert.equal(stateOf(signed, dossierNavWords.support), 'done');
    assert.match(signed.root.querySelector('.dossier-sheets')?.text ?? '', /Une vallée de <puces>\./);

    const request = {
      structure: 'Halle du Port',
      email: 'halle@exemple.invalid',
      lang: 'fr',
      once: 'second',
    };
    await lead.post(`${file}/dossier/lettres`, request);
    const waiting = await open();
    assert.equal(stateOf(waiting, dossierNavWords.support), 'current');
    waiting.shows(filled(stageWords.letters, 1, 2), 'Banque du Port');

    const writer = await outsideWriter(world, lead, file, 'wanda@example.org');
    const own = await writer.get(`${file}/dossier`);
    own.shows(teamPageWords.asRead);
    own.lacks('Banque du Port');
    assert.equal(own.root.querySelector('.stages'), null);

    const outline = (await writer.get(`${file}/dossier/questions/projet`)).root.querySelectorAll(
      '.dossier-outline [data-state]',
    );
    assert.equal(outline.length, 12);
    assert.equal(outline[0]?.getAttribute('data-state'), 'in-progress');
    const current = outline.filter((one) => one.hasAttribute('aria-current'));
    assert.deepEqual(
      current.map((one) => one.getAttribute('href')),
      ['#question-projet'],
    );
  },
);

story('once filed, the team’s page and its home show the stages of the review', async (world) => {
  const lead = await world.enter('mandate/territory-lead');
  const office = await world.enter('mandate/programme-office');
  await office.post('/instruction', {});
  const team = world.visitor();
  await team.submit(await team.get('/entrer-comme'), 'Entrer comme Porteur 3 (fictif)');
  const path = '/candidatures/vague-2014-grenoble';
  for (const address of [`${path}/dossier`, '/mon-espace']) {
    const stages = (await team.get(address)).root.querySelectorAll('.stages li');
    assert.deepEqual(
      stages.map((one) => one.getAttribute('data-state')),
      ['done', 'current', 'to-come', 'to-come', 'to-come'],
    );
  }
  const { root } = await office.get(`${path}/depots/1`);
  assert.ok(root.querySelector('.page-main > .dossier-cover:first-child'));
  assert.match(
    root.querySelector('.page-side [data-kind=properties] .hash')?.text ?? '',
    /^sha256:[0-9a-f]{64}$/,
  );
  assert.equal((await lead.get(`${path}/dossier`)).status, 404);
});

story('the team’s home names a supporter as its corrected letter does', async (world) => {
  const { team, link } = await inviteLetter(world, 'Banque du Prot');
  const bank = world.visitor();
  const signed = await signPledge(bank, await bank.get(link));
  await signPledge(bank, await bank.follow(signed, letterSigningWords.correct), {
    structure: 'Banque du Port',
  });
  (await team.get('/mon-espace')).shows('Banque du Port').lacks('Banque du Prot');
});
