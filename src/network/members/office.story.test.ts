import assert from 'node:assert/strict';
import { addFiled, addLabelled, stepOn } from '../../../test/harness/life-steps.ts';
import {
  allowLoopback,
  company,
  networkJson,
  order,
  SimulatedTerritory,
  startSite,
} from '../../../test/harness/network-site.ts';
import { sqlOn } from '../../../test/harness/other-file.ts';
import { ownProgramme } from '../../../test/harness/own-programme.ts';
import { lastEntry, storedRow, storedRows } from '../../../test/harness/stored.ts';
import { filled } from '../../../test/harness/wording.ts';
import { onEmpty, story } from '../../../test/harness/world.ts';
import { membersPath, ownNetworkPath, selectionPath } from '../model/member.rules.ts';
import { failureTexts, measureNames, refusals } from '../model/messages.ts';
import { mapWords, nationalWords, singularNames } from '../national/messages.ts';
import { spreadsheetWords } from '../spreadsheet/messages.ts';
import { territoryWords } from '../territory/messages.ts';
import { taskWords } from '../workspace/messages.ts';
import { memberWords, statusNames } from './messages.ts';

onEmpty(
  'the office adds a site, sees who is out of date, accepts a changed key and removes a selection',
  async (world) => {
    const office = await (await ownProgramme(world)).person('Bruno', ['programme_office', 'office']);
    const armor = new SimulatedTerritory('Armor', [company('Alpha')]);
    const site = await startSite(() => armor.files());
    const form = (await office.get(`${selectionPath}?act=add`)).form(memberWords.addButton);
    const refused = await office.send(form, { url: site.url });
    assert.deepEqual(refused.refusals(refusals), { url: 'NOT_ALLOWED' });
    allowLoopback(world);
    const list = await office.send(refused.form(memberWords.addButton), {});
    list.row(memberWords.title, 'Armor').shows(statusNames.current);
    assert.partialDeepStrictEqual(await lastEntry(world), { event: 'territory.joined', author: 'Bruno' });

    armor.changeKey('replacement');
    armor.entries.push(company('Beta'));
    const refreshed = await office.send(list.form(memberWords.refreshAll), {});
    refreshed.row(memberWords.title, 'Armor').shows(statusNames.key, failureTexts.KEY_CHANGED);
    (await office.get('/mon-espace')).shows(filled(taskWords.key, 1));
    const keyForm = (await office.follow(refreshed, 'Armor')).form(memberWords.acceptKey);
    const guessed = await office.post(keyForm.action, { ...keyForm.fields, key: 'another' });
    assert.deepEqual(guessed.refusals(refusals), { _form: 'KEY_NOT_OFFERED' });
    const accepted = await office.send(keyForm, {});
    assert.partialDeepStrictEqual((await networkJson(world)).territories, [
      { organisations: 2, stale: false },
    ]);

    site.answer = (response) => response.writeHead(500).end();
    (await office.send(accepted.form(memberWords.refresh), {}))
      .row(memberWords.title, 'Armor')
      .shows(statusNames.stale);
    (await office.get('/mon-espace')).shows(filled(taskWords.stale, 1));
    assert.match(await (await office.raw(`${membersPath}.csv`)).text(), /Armor.*HTTP_ERROR/);
    await office.send(
      (await office.get(`${selectionPath}?act=remove&selection=tout`)).form(memberWords.remove),
      {},
    );
    assert.deepEqual(
      [(await networkJson(world)).territories, await storedRows(world, 'network.company')],
      [[], []],
    );
  },
);

onEmpty('a territory without Totem sends a spreadsheet, which a second one corrects', async (world) => {
  (await world.visitor().get('/reseau')).lacks(nationalWords.ownNetwork);
  const office = await (await ownProgramme(world)).person('Bruno', ['programme_office', 'office']);
  (await office.get('/reseau')).shows(nationalWords.ownNetwork);
  const preview = async (text) => {
    const page = await office.get(`${membersPath}/import`);
    const button = page.root.querySelector('main form[enctype] button').text;
    return office.send(page.form(button), { file: new File([text], 'chiffres.csv') });
  };
  const first = await preview(`Territoire;Année;Entreprises;Emplois;Fonds levés (k€);Département;Source
Causses;2025;40;1 200;2500;Lozère;Enquête CCI
Causses;2024;35;;800;48;
Landes;2025;beaucoup;;;;
Morvan;2031;3;;;;
Essai (fictif);2025;3;;;;`);
  first.shows(spreadsheetWords.badYear, spreadsheetWords.fictitious, 'beaucoup');
  await office.send(first.form(filled(spreadsheetWords.apply, 1)), {});
  const causses = { name: 'Causses', url: null, departments: ['48'], companies: 40, organisations: null };
  const { territories, companiesWithoutSiren } = await networkJson(world);
  assert.partialDeepStrictEqual(territories, [{ ...causses, jobs: 1200, raisedCents: 250_000_000 }]);
  assert.deepEqual([territories.length, companiesWithoutSiren], [1, 40]);
  const page = await world.visitor().get('/reseau');
  page.shows(filled(nationalWords.withSource, 'Causses', 'Enquête CCI'));
  assert.equal(page.root.querySelector('.network-totals span').text, singularNames.territories.fr);
  assert.match(await (await office.raw('/reseau.csv')).text(), /Causses.*Enquête CCI/);

  const blank = await preview('Territoire;Année;Entreprises;Fonds levés\nCausses;2025;40;\n');
  blank.shows(filled(spreadsheetWords.erasedCount, 1), filled(spreadsheetWords.otherYear, 2024, 2025));
  blank.shows(filled(spreadsheetWords.erased, measureNames.raised.fr));
  blank.lacks('Enquête CCI');
  const second = await preview('Territory,Year,Companies,Jobs\ncausses,2025,41,\n');
  second.shows(filled(spreadsheetWords.erased, `${spreadsheetWords.source.fr} Enquête CCI`));
  await office.send(second.form(filled(spreadsheetWords.apply, 1)), {});
  assert.partialDeepStrictEqual((await networkJson(world)).territories, [
    { ...causses, companies: 41, jobs: null, raisedCents: 250_000_000 },
  ]);
  assert.equal((await networkJson(world, '?annee=2024')).territories[0].companies, 35);
});

story(
  'a labelled team asks to join; its follow-up and audit take its figures; an ended label leaves',
  async (world) => {
    allowLoopback(world, true);
    const { id } = await addLabelled(world, 'essai');
    await addFiled(world, id, { jobs: 100, commitments: [] });
    const armor = new SimulatedTerritory('Armor', [
      company('Alpha', { jobs: { 2025: 480, 2026: 731 } }),
      company('Beta'),
    ]);
    const site = await startSite(() => armor.files());
    const lead = await world.enter('mandate/essai-lead');
    const own = await lead.get(`/territoires/essai${ownNetworkPath}`);
    await lead.send(own.form(territoryWords.ask), { site: site.url });
    await order(world, 'refresh');
    assert.deepEqual(site.requests, []);

    const office = await world.enter('mandate/programme-office');
    const request = await storedRow(world, 'network.member', { state: 'asked' });
    const asked = await office.get(`${selectionPath}?selection=lignes&ligne=${request.id}`);
    const member = await office.follow(await office.send(asked.form(memberWords.addButton), {}), 'Armor');
    const names = async (query = '') =>
      (await networkJson(world, query)).territories.map((one) => [one.name, one.label?.slug]);
    assert.deepEqual(await names(), [['Armor', 'essai']], 'the fictitious territories have left');
    const unlinked = await office.send(member.form(memberWords.saveLabel), { label: '' });
    assert.deepEqual(await names(), [['Armor', undefined]]);
    await office.send(unlinked.form(memberWords.saveLabel), { label: 'essai' });

    const page = `${site.url}/acteurs/tableau/effectif?annee=2026&derniers=oui`;
    assert.equal((await world.visitor().get('/candidatures/essai/suivi')).link('731'), page);
    assert.equal((await lead.get(own.path)).row(territoryWords.caption, '731').link('731'), page);
    world.at('2027-11-01T09:00:00Z');
    const auditor = await world.enter('mandate/programme-office');
    assert.equal((await auditor.post('/instruction/essai/audit', {})).status, 200);
    const [{ after }] = await sqlOn(world, 'select after from label.audit where candidature_id = $1', [id]);
    assert.partialDeepStrictEqual(after.figures, [
      {
        figure: { given: { value: 731, precision: 'more_than', asOf: '2026', definition: 'territory_jobs' } },
      },
    ]);

    await stepOn(world, 'essai', 'not_confirmed');
    world.at('2027-12-05T09:00:00Z');
    assert.deepEqual([await names(), await names('?au=2027-01-10')], [[], [['Armor', 'essai']]]);
    assert.ok(!(await world.visitor().get('/reseau?q=alpha')).text.includes('Armor'));
  },
);

onEmpty('a spreadsheet puts a territory abroad, and the next one corrects it', async (world) => {
  const office = await (await ownProgramme(world)).person('Bruno', ['programme_office', 'office']);
  const imported = async (row: string): Promise<unknown[]> => {
    const page = await office.get(`${membersPath}/import`);
    const file = new File([`Territoire;Année;Entreprises;Ville;Pays\n${row}`], 'chiffres.csv');
    const preview = await office.send(page.form(page.root.querySelector('main form[enctype] button').text), {
      file,
    });
    await office.send(preview.form(filled(spreadsheetWords.apply, 1)), {});
    const [{ abroad, departments }] = JSON.parse((await office.get('/reseau.json')).body).territories;
    return [abroad, departments];
  };
  const inCanada = [{ city: 'Laval', country: 'CA' }, []];
  assert.deepEqual(await imported('Rives;2025;40;Laval;Canada'), inCanada);
  assert.ok((await office.get('/reseau')).has('heading', mapWords.abroad));
  assert.match((await office.get('/reseau.csv')).body, /Laval,CA,40,,\s*$/);
  assert.deepEqual(await imported('Rives;2025;41;;'), inCanada);
  assert.deepEqual(await imported('Rives;2025;41;Laval;France'), [undefined, ['53']]);
});
