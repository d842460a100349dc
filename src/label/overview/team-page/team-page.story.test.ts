import assert from 'node:assert/strict';
import type { Lang, Said } from '#kit/base/i18n.ts';
import { findingWords } from '#register/observatory/findings/messages.ts';
import { findingsPath } from '#register/public.ts';
import { gatherPledge, signPledge, writeAnswer } from '../../../../test/harness/dossier-steps.ts';
import { outsideWriter } from '../../../../test/harness/dossier-writers.ts';
import { inviteLetter } from '../../../../test/harness/letter-steps.ts';
import { leadInGrenoble } from '../../../../test/harness/list-versions.ts';
import { importPublicList, nationalList } from '../../../../test/harness/national-list.ts';
import { storePlan } from '../../../../test/harness/store-plan.ts';
import { startExternal } from '../../../../test/harness/support-steps.ts';
import { territoryLead } from '../../../../test/harness/territories.ts';
import type { SeenPage } from '../../../../test/harness/visitor.ts';
import { filled } from '../../../../test/harness/wording.ts';
import { onPeople, story } from '../../../../test/harness/world.ts';
import { stepWords } from '../../candidature/drafting/steps.messages.ts';
import { letterSigningWords } from '../../candidature/letters/signing.messages.ts';
import { planWords } from '../../candidature/plan/page.messages.ts';
import { dossierNavWords } from '../../core/dossier.messages.ts';
import { teamPageWords } from './messages.ts';

const file = '/candidatures/digital-grenoble-repetition';

const toneOf = ({ root }: SeenPage, step: string) =>
  root.querySelector(`[aria-labelledby=step-${step}] .badge`)?.getAttribute('data-tone');
const currentTab = ({ root }: SeenPage) => root.querySelector('.page-top .view-tabs [aria-current]')?.text;
const next = (label: Said) => (lang: Lang) => teamPageWords.resume[lang](label[lang]);

onPeople(
  'a new team is led from its list to its documents, and keeps the steps on the way',
  async (world) => {
    const lead = await leadInGrenoble(world);
    const dossier = await startExternal(lead);
    const open = () => lead.get(`${dossier}/dossier`);
    const upload = await lead.follow(await open(), next(stepWords.importList));
    assert.equal(currentTab(upload), dossierNavWords.territory.fr);
    const body = new FormData();
    body.append('file', new Blob(['Nom;Ville\nAlvea;Grenoble']), 'liste.csv');
    const action = upload.root.querySelector('main form[enctype]')?.getAttribute('action') ?? '';
    assert.equal(currentTab(await lead.navigate(action, body)), dossierNavWords.territory.fr);

    await importPublicList(lead, nationalList());
    const findings = await lead.follow(await open(), next(stepWords.chooseFindings));
    const kept = await lead.send(findings.form(findingWords.keepBest));
    assert.equal(currentTab(kept), dossierNavWords.territory.fr);
    assert.notEqual(currentTab(await lead.get(findingsPath)), dossierNavWords.territory.fr);
    const overview = await lead.follow(kept, dossierNavWords.overview);
    assert.equal(
      currentTab(await lead.follow(overview, next(stepWords.nameChampions))),
      dossierNavWords.territory.fr,
    );

    const other = await territoryLead(world, 'Armor', 'armor@exemple.invalid');
    const named = `/territoires/armor${findingsPath}?candidature=${dossier.split('/').at(-1)}`;
    (await other.get(named)).withStatus(200).lacks(dossierNavWords.territory);

    await writeAnswer(lead, dossier, 'votre-projet', 'Un port.');
    const written = await open();
    assert.equal(written.link(next(dossierNavWords.sending)), `${dossier}/dossier/verification`);
    const files = written.root.querySelectorAll('.step-documents a[data-turbo]');
    assert.deepEqual(
      files.map((one) => one.getAttribute('href')?.replace(`${dossier}/`, '')),
      ['dossier.pdf', 'dossier.docx', 'dossier.zip', 'dossier/presentation.pptx', 'dossier/presentation.pdf'],
    );
  },
);

story(
  'the team’s page follows the draft and its letters, and a writer gets only the draft',
  async (world) => {
    const lead = await world.enter('mandate/territory-lead');
    const open = () => lead.get(`${file}/dossier`);
    const before = await open();
    assert.deepEqual([toneOf(before, 'support'), toneOf(before, 'answers')], ['todo', 'warning']);

    await writeAnswer(lead, file, 'masse-critique', 'Une **vallée** de <puces>.');
    await gatherPledge(world, lead, file);
    (await open()).shows(filled(stepWords.letters, 1)).find('link', stepWords.seeLetters);

    const request = {
      structure: 'Halle du Port',
      email: 'halle@exemple.invalid',
      lang: 'fr',
      once: 'second',
    };
    await lead.post(`${file}/dossier/lettres`, request);
    const waiting = await open();
    assert.equal(toneOf(waiting, 'support'), 'warning');
    waiting.shows(filled(stepWords.asked, 2), filled(stepWords.remind, 1));

    const writer = await outsideWriter(world, lead, file, 'wanda@example.org');
    const own = await writer.get(`${file}/dossier`);
    own
      .shows(teamPageWords.dossier)
      .lacks(dossierNavWords.territory, dossierNavWords.support, teamPageWords.talk);
    assert.equal(own.root.querySelectorAll('.step-cards > section').length, 1);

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

story('a step opens on where it stands and on its next action', async (world) => {
  const lead = await world.enter('mandate/territory-lead');
  await storePlan(world.ctx, 'digital-grenoble-repetition');
  const head = async (path: string) =>
    (await lead.get(`${file}/dossier/${path}`)).root.querySelector('.page-head');
  assert.equal(
    (await head('plan'))?.querySelector('.button:not([data-kind])')?.text,
    planWords.addFunding.fr,
  );
  assert.match((await head('questions/projet'))?.text ?? '', /\d sur \d+/);
  const documents = await head('lecture');
  assert.match(documents?.text ?? '', /Il manque \d+/);
  for (const end of ['.pdf', '.pptx']) assert.ok(documents?.querySelector(`a[href*="${end}"]`), end);
});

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
