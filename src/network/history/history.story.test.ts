import assert from 'node:assert/strict';
import { historyPath } from '#label/public.ts';
import { resultWords } from '#results/core/messages.ts';
import { programmeWords } from '#results/programme/messages.ts';
import { territoryWords } from '#results/territory/messages.ts';
import {
  allowLoopback,
  company,
  networkJson,
  order,
  SimulatedTerritory,
  startSite,
} from '../../../test/harness/network-site.ts';
import {
  agreedJobs,
  importAnswering,
  importDeclared,
  importLabels,
  officeFixture,
  programmeIn,
  valuesOf,
} from '../../../test/harness/office-past.ts';
import { ownProgramme } from '../../../test/harness/own-programme.ts';
import { storedRow } from '../../../test/harness/stored.ts';
import { filled } from '../../../test/harness/wording.ts';
import { onEmpty, type World } from '../../../test/harness/world.ts';
import { memberWords } from '../members/messages.ts';
import { yearWords } from '../members/years.messages.ts';
import { yearsToPublishAgain } from '../members/years.queries.ts';
import { yearsPath } from '../members/years.rules.ts';
import { membersPath } from '../model/member.rules.ts';
import { importPath } from '../spreadsheet/import.page.ts';
import { historyRefusals, historyWords } from './messages.ts';

const head = 'Territoire;Année;Emplois';

async function openOffice(world: World): Promise<Visitor> {
  return (await ownProgramme(world)).person('Bruno', ['programme_office', 'office']);
}

async function rowOf(world: World, name: string) {
  return (await world.visitor().get('/programme')).row(programmeWords.byTerritory, name);
}

onEmpty(
  'the office merges, separates, renames and names successors, and a final year waits for its correction',
  async (world) => {
    const office = await openOffice(world);
    await importAnswering(
      office,
      '/labels/imports',
      [
        'Nom;Date;Fin;Départements',
        'Bocage;2014;2018;14',
        'Odon;2019;2035;14',
        'Cimes;2014;2035;38',
        'Vercors;2014;2035;',
      ],
      (name) => (name.startsWith('successors-') ? 'later' : undefined),
    );
    await importDeclared(office, [
      'Bocage;2014;800',
      'Odon;2025;900',
      'Cimes;2025;2500',
      'Vercors;2025;2400',
    ]);
    const send = async (slug: string, button, answers = {}) =>
      office.send((await office.get(`${historyPath}/${slug}`)).form(button), answers);
    const publish = async () =>
      office.send((await office.get(yearsPath)).form(yearWords.publish), { year: '2025', reason: 'Revue' });
    await publish();
    assert.equal(await agreedJobs(world, 2025), 6600);

    const list = await office.follow(await office.get('/mon-espace'), filled(historyWords.task, 1));
    await office.send((await office.follow(list, 'Bocage')).form(historyWords.succeed));
    (await rowOf(world, 'Odon')).shows('800 → 900');
    const cycle = await send('odon', historyWords.succeed, { successors: ['bocage'], since: '2020-01-01' });
    assert.deepEqual(cycle.refusals(historyRefusals), { _form: 'OWN_SUCCESSOR' });
    (await send('cimes', historyWords.merge, { duplicate: 'vercors' })).shows(
      filled(yearWords.toPublish, '2025'),
    );
    assert.deepEqual([await agreedJobs(world, 2025), await agreedJobs(world, 2026)], [6600, 3400]);
    await publish();
    assert.equal(await agreedJobs(world, 2025), 3400);
    assert.deepEqual(await yearsToPublishAgain(world.ctx), []);

    const taken = await send('cimes', historyWords.saveNames, { name: 'Odon' });
    assert.deepEqual(taken.refusals(historyRefusals), { _form: 'NAME_TAKEN' });
    await send('cimes', historyWords.saveNames, { name: 'Alpes', others: 'Sillon' });
    await importDeclared(office, ['Sillon;2026;2600']);
    (await rowOf(world, 'Alpes')).shows('2 600');
    await send('cimes', historyWords.separate);
    assert.equal(await agreedJobs(world, 2026), 5900);
    await send('bocage', historyWords.remove);
    await send('bocage', historyWords.unrelated);
    (await office.get('/mon-espace')).lacks(filled(historyWords.task, 1));
    await publish();
    assert.equal(await agreedJobs(world, 2025), 6600);
    assert.equal((await office.get('/journal/verification?format=json')).status, 200);
  },
);

for (const isFiguresFirst of [false, true])
  onEmpty(
    `renamed, merged and split territories count once, ${isFiguresFirst ? 'figures' : 'labels'} first`,
    async (world) => {
      const office = await openOffice(world);
      const answer = (name: string, isOpen: boolean) =>
        isOpen ? (name.startsWith('column-') ? 'companies' : '+') : undefined;
      const steps = [
        () => importAnswering(office, '/labels/imports', officeFixture('labels')),
        () => importAnswering(office, importPath, officeFixture('figures'), answer),
      ];
      for (const step of isFiguresFirst ? steps.reverse() : steps) await step();
      const totals = async () => [
        await agreedJobs(world, 2014),
        await agreedJobs(world, 2020),
        await agreedJobs(world, 2025),
      ];
      assert.deepEqual([...(await totals()), await agreedJobs(world, 2026)], [7300, 7300, 11_800, 11_800]);
      const { figures } = (await programmeIn(world, 2026)).axes[0];
      assert.partialDeepStrictEqual(figures[0], { value: 5, atLeast: false });
      assert.partialDeepStrictEqual(valuesOf(figures), { companiesTotal: 1180, jobsTotalChange: 4000 });
      (await office.get('/programme')).shows('3 capitales, 2 communautés');
      (await rowOf(world, 'Cimes Tech')).shows('1 000 → 2 500');
      (await rowOf(world, 'Saône Forez')).shows('3 500 → 5 000');
      const names = ['Caux Tech', 'Cimes Tech', 'Estuaire Tech', 'Odon Tech', 'Saône Forez'];
      const { territories } = await networkJson(world);
      assert.deepEqual(
        territories.map((one) => one.name),
        names,
      );
      (await world.visitor().get('/territoires')).shows(...names);

      let left = 11_800;
      for (const { id, jobs } of territories) {
        await order(world, 'remove', id);
        left -= jobs;
        assert.deepEqual(
          [...(await totals()), await agreedJobs(world, 2026)],
          [7300, 7300, 11_800, left || null],
        );
      }
    },
  );

onEmpty(
  'a spreadsheet joins another by its label, a row goes to any territory, and a site takes over',
  async (world) => {
    allowLoopback(world);
    const office = await openOffice(world);
    await importLabels(office, ['Cimes;2014;2035;38']);
    await importDeclared(office, ['Vercors;2014;700', 'Cimes;2025;5200']);
    const pageOf = async (name: string) => office.follow(await office.get(membersPath), name);
    await office.send((await pageOf('Vercors')).form(memberWords.saveLabel), { label: 'cimes-2014' });
    const { id } = await storedRow(world, 'people.organisation', { slug: 'cimes' });
    await importAnswering(office, importPath, [head, 'Sillon;2020;3000', 'Sud;2014;500'], (name) =>
      name.startsWith('territory-') ? String(id) : name.startsWith('adds-') ? 'add' : undefined,
    );
    assert.deepEqual([await agreedJobs(world, 2020), await agreedJobs(world, 2025)], [3000, 5200]);

    const cimes = new SimulatedTerritory('Cimes', [company('Alpha', { jobs: { 2014: 83 } })]);
    const { url } = await startSite(() => cimes.files());
    (await office.send((await pageOf('Cimes')).form(memberWords.addButton), { url })).withStatus(200);
    assert.deepEqual([await agreedJobs(world, 2025), await agreedJobs(world, 2026)], [5200, 83]);
    (await rowOf(world, 'Cimes')).shows('83', '1 200 → 5 200').lacks(resultWords.notMeasured);
    (await office.get('/programme/territoires/cimes-2014'))
      .row(territoryWords.declaredYears, '2020')
      .shows('3 000');
    (await office.get('/programme/territoires/cimes-2014?annee=2025')).shows('+4 000');
    (await office.follow(await pageOf('Cimes'), 'Vercors')).form(memberWords.saveLabel);
    const change = async (year: number) =>
      valuesOf((await programmeIn(world, year)).total)['jobsTotalChange'];
    assert.equal(await change(2026), 4000);
    world.at('2027-03-01T09:00:00Z');
    cimes.entries = [company('Alpha', { jobs: { 2014: 20, 2025: 83, 2027: 90 } })];
    await order(world, 'refresh');
    assert.deepEqual([await change(2026), await change(2027)], [4000, 4007]);
  },
);
