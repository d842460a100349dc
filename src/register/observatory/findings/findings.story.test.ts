import assert from 'node:assert/strict';
import { strFromU8, unzipSync } from 'fflate';
import sharp from 'sharp';
import { newsMailPath } from '#kit/lists/list.ts';
import { mailingWords } from '#people/outbox/mailing.messages.ts';
import { linkWords } from '#people/outbox/mailings/messages.ts';
import { saveForm } from '../../../../test/harness/actor-steps.ts';
import { apiAs } from '../../../../test/harness/api-client.ts';
import { findingCard as cardOf } from '../../../../test/harness/finding-steps.ts';
import { importLines } from '../../../../test/harness/link-steps.ts';
import { leadInGrenoble } from '../../../../test/harness/list-versions.ts';
import { importPublicList, nationalCompanies, nationalList } from '../../../../test/harness/national-list.ts';
import { pdfText } from '../../../../test/harness/pdf-text.ts';
import { draftReport, publishReport } from '../../../../test/harness/report-steps.ts';
import type { SeenPart } from '../../../../test/harness/seen-part.ts';
import { deliveredMail } from '../../../../test/harness/sent-mail.ts';
import { storedRows } from '../../../../test/harness/stored.ts';
import { startExternal } from '../../../../test/harness/support-steps.ts';
import { rowsOf, save } from '../../../../test/harness/table-steps.ts';
import { territoryLead } from '../../../../test/harness/territories.ts';
import type { SeenPage, Visitor } from '../../../../test/harness/visitor.ts';
import { onPeople, type World } from '../../../../test/harness/world.ts';
import { comparisonWords } from '../benchmark/page.messages.ts';
import { findingsPath, pictureFilePath, publicFindingPath } from './kept.rules.ts';
import { findingRefusals, findingWords as w, withdrawalWords } from './messages.ts';
import { proposedFindings } from './proposals.queries.ts';
import { keptSectors } from './queries.ts';

const names = 'Alvea Borel Cirra Dunea Elmis Fovea Galix Helio Ixora Jonka Kelvo'.split(' ');
const list = [
  'Nom;Type;Ville;Effectif 2025;Issu de;Incubateur',
  ...names.map(
    (name, at) =>
      `${name};Start-up;Grenoble;${at < 5 ? 30 : 5};${at < 4 ? 'Institut Fictif' : ''};${at > 7 ? 'Couvarium' : ''}`,
  ),
];
const key = 'cooperation-research';
const sentence = '4 entreprises sont issues d’un laboratoire ou d’une école';

async function keepThree(world: World): Promise<{ lead: Visitor; page: SeenPage }> {
  const lead = await leadInGrenoble(world);
  await importLines(lead, list);
  (await world.visitor().get(publicFindingPath(key))).withStatus(404);
  return { lead, page: await lead.send((await lead.get(findingsPath)).form(w.keepBest)) };
}

const keptOn = (page: SeenPart): string[] =>
  page.root.querySelectorAll('[aria-labelledby=retenus] h3').map((one) => one.text.replace(/\s/g, ' '));

async function close(lead: Visitor, ...places: number[]): Promise<void> {
  const rows = await rowsOf(lead, 'kind=startup');
  for (const at of places) await save(lead, [rows[at], { active_until: '2025' }]);
}

onPeople(
  'the team keeps and orders findings, and only kept ones have a page and a picture',
  async (world) => {
    const { lead, page } = await keepThree(world);
    const [first, second, third] = keptOn(page.shows(w.noList));
    assert.deepEqual([first, keptOn(page).length], [sentence, 3]);
    const moved = await lead.send(cardOf(page, sentence).form(`${w.down.fr}, ${sentence}`));
    assert.deepEqual(keptOn(moved), [second, first, third]);

    const visitor = world.visitor();
    (await visitor.get(publicFindingPath(key))).shows(sentence, '4 sur 11', 'Grenoble-Alpes-Métropole');
    const { format, width } = await sharp(await visitor.download(pictureFilePath(key))).metadata();
    assert.ok(format === 'png' && width >= 800);

    const other = await territoryLead(world, 'Armor', 'armor@exemple.invalid');
    (await other.get(`/territoires/armor${findingsPath}`)).shows(w.none).lacks(sentence);
    (await visitor.get(`/territoires/armor${publicFindingPath(key)}`)).withStatus(404);

    const removed = await lead.send(cardOf(moved, sentence).form(w.remove));
    assert.deepEqual(keptOn(removed), [second, third]);
    (await visitor.get(pictureFilePath(key))).withStatus(404);
    const again = await lead.send(cardOf(removed, sentence).form(w.keep));
    assert.deepEqual(keptOn(again), [second, third, first]);
    const unknown = await lead.post(findingsPath, { act: 'keep', finding: 'rank-density-1' });
    assert.deepEqual(unknown.refusals(findingRefusals), { _form: 'FINDING_GONE' });
  },
);

onPeople(
  'a title stands above the statement, leaves when the claim changes, and the team is told',
  async (world) => {
    const { lead, page } = await keepThree(world);
    const form = cardOf(page, sentence).form(w.save);
    cardOf(page, sentence).shows('{count} pour « 4 »');
    const refused = await lead.send(form, { fr: '4 pépites', en: '{gems} gems' });
    assert.deepEqual(refused.refusals(findingRefusals), { fr: 'TYPED_NUMBER', en: 'UNKNOWN_FIGURE' });
    refused.shows('« {gems} »');
    await lead.send(form, { fr: '{count} <pépites> sur {total} sortent des labos', en: '{count} gems' });
    const visitor = world.visitor();
    (await visitor.get(`/en${publicFindingPath(key)}`)).shows('4 gems', '4 companies were spun off');
    for (const path of ['/territoire', '/territoire/presse'])
      (await visitor.get(path)).shows('4 <pépites> sur 11', sentence, 'C’est un minimum');

    await close(lead, 0);
    (await visitor.get(publicFindingPath(key))).shows('3 <pépites> sur 10 sortent des labos');
    await saveForm(lead, '/acteurs/nouveau', { name: 'Lumo', kind: 'startup', commune: 'Grenoble' });
    const alone = sentence.replace('4', '3');
    (await visitor.get(publicFindingPath(key))).shows(alone).lacks('pépites');
    const told = await lead.follow(await lead.get('/mon-espace'), `${w.task.fr} (1)`);
    await lead.send(cardOf(told, alone).shows(w.staleTitle).form(w.save));
    (await visitor.get(publicFindingPath(key))).shows('3 <pépites> sur 11 sortent des labos');
    (await lead.get('/mon-espace')).lacks(w.task);

    await close(lead, 1);
    (await visitor.get(publicFindingPath(key))).withStatus(404);
    const gone = cardOf(await lead.get(findingsPath), '3 <pépites> sur 11 sortent des labos');
    await lead.send(gone.shows(withdrawalWords.unsupported).form(w.remove));
    assert.deepEqual(await storedRows(world, 'register.kept_finding', { key }), []);
  },
);

onPeople('the press kit, a dossier and its talk print the statement under a title', async (world) => {
  const { lead, page } = await keepThree(world);
  await lead.send(cardOf(page, sentence).form(w.save), { fr: 'Nos labos essaiment' });
  const dossier = await startExternal(lead);
  const files = ['dossier.pdf', 'dossier.docx', 'dossier/presentation.pdf', 'dossier/presentation.pptx'];
  for (const path of ['/territoire/presse.pdf', ...files.map((name) => `${dossier}/${name}`)]) {
    const bytes = await lead.download(path);
    const parts = path.endsWith('.pdf') ? [] : Object.values(unzipSync(bytes));
    const text = parts.length > 0 ? parts.map((part) => strFromU8(part)).join() : pdfText(bytes);
    const expected = /Nos labos essaiment.*4 entreprises sont issues.*C’est un minimum/;
    assert.ok(expected.test(text.replace(/\s+/g, ' ')), path);
  }
});

onPeople('confidential figures and team-only companies change no finding', async (world) => {
  const { lead } = await keepThree(world);
  const cards = async (): Promise<string[]> =>
    (await lead.get(findingsPath)).root.querySelectorAll('.block-card').map((one) => one.text);
  const before = await cards();
  const api = await apiAs(world, 'territory-lead');
  const round = (actorId: string, at: number, confidential: boolean) =>
    api.done('POST', '/facts', {
      actorId,
      type: 'round',
      date: '2024',
      amountCents: (at + 1) * 1e8,
      confidential,
    });
  for (const [at, name] of names.entries()) await round(name.toLowerCase(), at, true);
  await api.done('POST', '/facts', {
    actorId: 'kelvo',
    type: 'headcount',
    date: '2026',
    number: 90,
    confidential: true,
  });
  await saveForm(lead, '/acteurs/nouveau', {
    name: 'Secretal',
    kind: 'startup',
    commune: 'Grenoble',
    visibility: 'team',
  });
  assert.deepEqual(await cards(), before);
  await api.done('POST', '/facts', {
    actorId: 'jonka',
    type: 'headcount',
    date: '2026',
    number: 90,
    confidential: false,
  });
  assert.notDeepEqual(await cards(), before);
});

onPeople('a report and a mailing take a kept finding, and a published report keeps it', async (world) => {
  const { lead, page } = await keepThree(world);
  await lead.send(cardOf(page, sentence).form(w.save), { fr: 'Nos labos essaiment' });
  await saveForm(lead, '/acteurs/alvea/contacts/nouveau', { email: 'ana@exemple.invalid' });
  await deliveredMail(world);
  const write = async (): Promise<SeenPage> =>
    lead.send((await lead.get(newsMailPath('/territoire/personnes'))).form(mailingWords.preview), {
      subject: 'Nos chiffres',
      text: `http://localhost:3000${publicFindingPath(key)}`,
    });
  await lead.send((await write()).form(mailingWords.send));
  const [mail] = await deliveredMail(world);
  assert.match(
    mail?.text.replace(/\s/g, ' ') ?? '',
    /Nos labos essaiment.*Source.*11.*4 entreprises sont issues.*C’est un minimum/,
  );

  (await draftReport(lead, 2023)).lacks(sentence);
  await publishReport(lead, await draftReport(lead, 2026));
  await close(lead, 0, 1);
  (await world.visitor().get('/rapports-annuels/2026')).shows(
    'Nos labos essaiment',
    sentence,
    'C’est un minimum',
  );
  (await write()).shows(linkWords.unpublished).lacks(sentence);
});

onPeople('a territory with a national list and no speciality is told so', async (world) => {
  const lead = await leadInGrenoble(world);
  // Half of the ten local companies are in robotics, and a sixth of the others: too few to rule out chance.
  const rows = nationalCompanies(10).map((one, at) => [...one, at < 5 || at >= 110 ? 'robotics' : 'health']);
  await importPublicList(lead, ['Nom;Ville;Secteur', ...rows.map((row) => row.join(';'))].join('\n'));
  const page = (await lead.get(findingsPath)).lacks(w.noList);
  assert.ok(page.text.indexOf(w.keep.fr) < page.text.indexOf(comparisonWords.noSpeciality.fr));
  for (const one of [page, await lead.follow(page, w.counts)])
    one.shows(
      w.noWeakness,
      comparisonWords.noSpeciality,
      '« Robotique » est plus présent ici (50 %, contre 19 %',
    );
});

onPeople('a kept speciality names its sector, which the landscape’s file lists first', async (world) => {
  const lead = await leadInGrenoble(world);
  await importPublicList(lead, nationalList());
  const speciality = (await proposedFindings(world.ctx)).find(({ kind }) => kind === 'speciality');
  assert.deepEqual(await keptSectors(world.ctx), []);
  await lead.post(findingsPath, { act: 'keep', finding: speciality?.key ?? '' });
  const [sector = 'none'] = await keptSectors(world.ctx);
  const { body } = await world.visitor().get('/acteurs/paysage.csv');
  assert.match(body.split('\r\n')[1] ?? body, new RegExp(`^${sector},.*,6$`));
});
