import assert from 'node:assert/strict';
import { shownStateNames } from '#label/candidature/candidatures/shown-state.messages.ts';
import { territoryLinkWords } from '#label/elsewhere/past/territories.messages.ts';
import { yearWords } from '#network/members/years.messages.ts';
import { yearsPath } from '#network/members/years.rules.ts';
import { nationalWords } from '#network/national/messages.ts';
import { progressWords } from '#network/progress/messages.ts';
import { spreadsheetWords } from '#network/spreadsheet/messages.ts';
import {
  allowLoopback,
  company,
  networkJson,
  order,
  SimulatedTerritory,
  startSite,
} from '../../../test/harness/network-site.ts';
import { importDeclared, importLabels, programmeIn, valuesOf } from '../../../test/harness/office-past.ts';
import { ownProgramme } from '../../../test/harness/own-programme.ts';
import { filled } from '../../../test/harness/wording.ts';
import { onEmpty } from '../../../test/harness/world.ts';
import { resultWords } from '../core/messages.ts';
import { territoryWords } from '../territory/messages.ts';
import { programmeWords } from './messages.ts';

const labels = [
  'Causses;2014;2018;48',
  'French Tech Causses 2019;2019;2025;48',
  'Causses;15/02/2026;2030;48',
  'Morvan;2014;2018;58',
];
const declared = [
  'Causses;2014;4000',
  'Causses;2020;6000',
  'Causses;2026;9000',
  'Morvan;2014;700',
  'Landes;2025;50',
];

onEmpty(
  'three labels and a spreadsheet are one territory, whose past year the office closes and corrects',
  async (world) => {
    const office = await (await ownProgramme(world)).person('Bruno', ['programme_office', 'office']);
    await importLabels(office, labels);
    await importDeclared(office, declared);
    const page = await world.visitor().get('/programme');
    page
      .row(programmeWords.byTerritory, 'Causses')
      .shows('2014, 2019, 2026', '4 000 → 9 000', resultWords.declared);
    page.row(programmeWords.byTerritory, 'Morvan').shows('700');
    page.shows(filled(resultWords.afterLabel, '700'));
    (
      await office.follow(await office.get('/candidatures/causses-2026/suivi'), progressWords.allLabels)
    ).shows(filled(territoryWords.sinceEarlier, '2014'));
    assert.partialDeepStrictEqual(valuesOf((await programmeIn(world, 2026)).axes[0].figures), {
      labelled: 1,
      labelsGiven: 4,
      jobsTotal: 9750,
      jobsTotalChange: 5000,
    });

    const in2020 = async () => {
      const { status, total } = await programmeIn(world, 2020);
      return [status.state, status.versions.length, valuesOf(total)['jobsTotal']];
    };
    const publish = async (answers) =>
      (
        await office.send((await office.get(yearsPath)).form(yearWords.publish), { year: '2020', ...answers })
      ).withStatus(200);
    assert.deepEqual(await in2020(), ['reconstructed', 0, 6700]);
    await publish({ reason: 'Import terminé' });
    (await importDeclared(office, ['Causses;2020;6100'])).shows(
      '6 000',
      filled(spreadsheetWords.finalYears, '2020'),
    );
    (await office.get('/reseau?au=2020-12-31')).shows(nationalWords.asInResults, '6 700');
    assert.deepEqual(await in2020(), ['final', 1, 6700]);
    (await office.get('/mon-espace')).shows(filled(yearWords.toPublish, '2020'));
    await publish({ reason: 'Enquête révisée' });
    (await office.get('/mon-espace')).lacks(filled(yearWords.toPublish, '2020'));
    const { id } = (await networkJson(world)).territories.find((one) => one.name === 'Causses');
    await order(world, 'remove', id);
    assert.deepEqual(await in2020(), ['final', 2, 6800]);
    assert.equal(valuesOf((await programmeIn(world, 2015)).total)['jobsTotal'], 4700);
    (await world.visitor().get('/programme?annee=2020')).shows('Enquête révisée', '4 000 → 6 100');
    await publish({ reason: 'Compté par erreur', leftOut: [id] });
    assert.deepEqual(await in2020(), ['final', 3, 700]);
  },
);

onEmpty('labels imported without territories stay apart until the office confirms them', async (world) => {
  const office = await (await ownProgramme(world)).person('Bruno', ['programme_office', 'office']);
  await importLabels(office, labels.slice(0, 3), { linksTerritories: false });
  await importDeclared(office, declared);
  const change = async () => valuesOf((await programmeIn(world, 2026)).total)['jobsTotalChange'];
  assert.equal(await change(), undefined);
  (await office.get('/mon-espace')).shows(filled(territoryLinkWords.task, 3));
  await office.send((await office.get('/labels/territoires')).form(territoryLinkWords.save));
  assert.equal(await change(), 5000);
  (await office.get('/labels')).lacks(shownStateNames.expired_historical);
  assert.partialDeepStrictEqual((await programmeIn(world, 2026)).axes[0].figures[0], {
    value: 1,
    atLeast: false,
  });
});

onEmpty(
  'a past year keeps its champions, and counts a shared company once after a removal',
  async (world) => {
    allowLoopback(world);
    await ownProgramme(world);
    const entries = [
      company('Alpha', { siren: '123456782', jobs: { 2026: 100 } }),
      company('Bravo', { jobs: { 2026: 5 } }),
    ];
    const territories = ['Léon', 'Trégor'].map((name) => new SimulatedTerritory(name, entries));
    const sites = await Promise.all(territories.map((one) => startSite(() => one.files())));
    for (const one of territories) one.select(['alpha', 'bravo']);
    for (const { url } of sites) await order(world, 'add', url);
    world.at('2027-03-01T09:00:00Z');
    territories[0].select(['bravo']);
    await order(world, 'remove', sites[1].url);
    await order(world, 'refresh');
    const figuresIn = async (year: number) => valuesOf((await programmeIn(world, year)).axes[0].figures);
    assert.partialDeepStrictEqual(await figuresIn(2026), { champions: 3, jobsTotal: 110 });
    assert.partialDeepStrictEqual(await figuresIn(2027), { champions: 1, jobsTotal: 105 });
  },
);
