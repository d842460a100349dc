import assert from 'node:assert/strict';
import { rehearsalIbans, rehearsalSirets } from '#funding/example/example.ts';
import { pastWords } from '#funding/past/messages.ts';
import { readAwards, sumAwards } from '#funding/public.ts';
import { exampleId } from '#kit/base/ids.ts';
import { formatAmount } from '#kit/base/money.ts';
import { choiceWords, uploadWords } from '#kit/imports/messages.ts';
import { threadWords } from '#proof/thread/messages.ts';
import { programmeWords } from '#results/programme/messages.ts';
import { fictitiousSiret } from '../../../test/harness/fictitious-numbers.ts';
import { fills } from '../../../test/harness/funding-steps.ts';
import { addLabelled } from '../../../test/harness/life-steps.ts';
import {
  allowLoopback,
  company,
  order,
  SimulatedTerritory,
  startSite,
} from '../../../test/harness/network-site.ts';
import { importDeclared, importLabels, programmeIn, valuesOf } from '../../../test/harness/office-past.ts';
import { sqlOn } from '../../../test/harness/other-file.ts';
import { runTask } from '../../../test/harness/scheduler.ts';
import { lastEntry } from '../../../test/harness/stored.ts';
import { filled } from '../../../test/harness/wording.ts';
import { story, type World } from '../../../test/harness/world.ts';
import { awardsPath } from './attribution.rules.ts';
import { awardWords } from './messages.ts';

async function importAwards(
  world: World,
  rows: readonly string[],
  { axis = 'other', place = 'Territoire' } = {},
): Promise<void> {
  await fills(await world.enter('mandate/operator'), '/financements/enveloppes/nouvelle', {
    nameFr: 'Fonds',
    axis,
    standing: 'real',
    amount: '900 000',
    credits: '900 000',
    day: '2020-01-01',
    act: 'A',
    funder: 'Cap',
    siret: rehearsalSirets[0],
    iban: rehearsalIbans[0],
    manager: exampleId('organisation/fonds-repetition'),
  });
  const manager = await world.enter('mandate/fund-manager');
  const heading = `Bénéficiaire;SIRET;${place};Objet;Montant;Date;Montant versé;Date du versement`;
  const form = (await manager.get('/financements/enveloppes/fonds/imports')).form(uploadWords.next);
  const choices = await manager.send(form, { file: new File([[heading, ...rows].join('\n')], 'aides.csv') });
  const preview = await manager.send(choices.form(choiceWords.check));
  await manager.send(preview.form(filled(pastWords.apply, rows.length)));
}

async function paidByLabel(world: World): Promise<Record<string, number>> {
  const { rows } = JSON.parse((await world.visitor().get('/financements/tableau.json?par=label')).body);
  return Object.fromEntries(
    rows.map((row: Record<string, string>) => [row['key'] ?? 'elsewhere', Number(row['paid_eur'])]),
  );
}

story(
  'imported awards reach their territory, and the office settles a doubt, then changes its mind',
  async (world) => {
    allowLoopback(world);
    const [alpha, both] = [901, 902].map((number) =>
      company(`N${number}`, { siren: fictitiousSiret(number).slice(0, 9) }),
    );
    await importAwards(
      world,
      ['Sète', 'Nantes', 'Sète', 'Nantes'].map(
        (town, rank) =>
          `Société ${rank};${fictitiousSiret(901 + rank)};${town};Projet ${rank};9000;14/03/2024;${1000 * 2 ** rank};20/09/2024`,
      ),
    );
    await addLabelled(world, 'armor');
    const { id } = await addLabelled(world, 'thau');
    await sqlOn(
      world,
      `insert into label.candidature_territory (candidature_id, kind, code) values ($1, 'commune', '34301')`,
      [id],
    );
    const [armor, thau] = [
      new SimulatedTerritory('Armor', [alpha, both]),
      new SimulatedTerritory('Thau', [both]),
    ];
    const sites = [await startSite(() => armor.files()), await startSite(() => thau.files())];
    await order(world, 'add', sites[0].url, { label: 'armor' });
    await order(world, 'add', sites[1].url, { label: 'thau' });
    assert.deepEqual(await paidByLabel(world), { armor: 1000, thau: 4000, elsewhere: 10_000 });

    const office = await world.enter('mandate/programme-office');
    const doubts = await office.follow(await office.get('/mon-espace'), filled(awardWords.task, 1));
    const form = await office.follow(doubts, awardWords.elsewhere);
    await office.send(form.form(awardWords.save), { territory: 'armor' });
    assert.partialDeepStrictEqual(await lastEntry(world), {
      event: 'awards.territory_chosen',
      role: 'programme_office',
    });
    (await office.get('/mon-espace')).lacks(filled(awardWords.task, 1));
    (await office.get('/candidatures/armor/fil')).shows(
      filled(threadWords.awardsNote, formatAmount(300_000n, 'fr')),
      'Société 1',
    );

    await runTask(world, 'award-territories');
    armor.entries = [both];
    await order(world, 'refresh');
    for (const site of sites) site.close();
    assert.deepEqual(await paidByLabel(world), { armor: 3000, thau: 4000, elsewhere: 8000 });

    const chooseForAll = async (territory: string) =>
      office.send((await office.get(`${awardsPath}?act=choose&selection=tout`)).form(awardWords.save), {
        territory,
      });
    await chooseForAll('_ailleurs');
    await runTask(world, 'award-territories');
    assert.deepEqual(await paidByLabel(world), { elsewhere: 15_000 });
    await chooseForAll('_automatique');
    assert.deepEqual(await paidByLabel(world), { thau: 5000, elsewhere: 10_000 });
    assert.equal((await office.get(`${awardsPath}.csv`)).body.trim().split('\n').length, 5);
    assert.equal((await (await world.enter('mandate/territory-lead')).get(awardsPath)).status, 403);
  },
);

story('sums are net of repayments, and a result that nobody reported is absent', async (world) => {
  const sums = sumAwards(await readAwards(world.ctx));
  assert.partialDeepStrictEqual(sums, {
    committed: 63_900_000n,
    paid: 46_600_000n,
    net: 43_600_000n,
    count: 5,
    beneficiaries: 4,
  });
  assert.deepEqual(sums.privateMoney, { cents: 60_000_000n, known: 1, of: 5 });
  assert.deepEqual([sums.results.startups, sums.results.exits], [{ value: 12, known: 1, of: 2 }, undefined]);
});

story(
  'past labels propose the awards of their departments, and the office confirms them at once',
  async (world) => {
    const awards = [
      ['Mende', 2021],
      ['Lozère', 2025],
      ['58', 2025],
    ].map(
      ([place, year], rank) =>
        `Société ${rank};${fictitiousSiret(901 + rank)};${place};Projet ${rank};9000;14/03/${year};${1000 * 2 ** rank};20/09/${year}`,
    );
    await importAwards(world, awards, { axis: 'acceleration', place: 'Département' });
    const office = await world.enter('mandate/programme-office');
    await importLabels(
      office,
      ['Causses;2019;2022;48;Capitale', 'Causses;2023;2030;48;Capitale', 'Morvan;2019;2030;;Capitale'],
      {},
      'Territoire;Date;Fin;Départements;Label',
    );
    await importDeclared(office, ['Morvan;2025;700;58'], 'Territoire;Année;Emplois;Département');
    (await office.get('/programme')).row(programmeWords.byTerritory, 'Morvan').lacks('0 €');
    assert.deepEqual(await paidByLabel(world), { elsewhere: 7000 });
    await office.send((await office.get(`${awardsPath}?act=choose&selection=tout`)).form(awardWords.save), {
      territory: '_propose',
    });
    assert.deepEqual(await paidByLabel(world), {
      'causses-2019': 1000,
      'causses-2023': 2000,
      'morvan-2019': 4000,
    });
    const row = (await office.get('/programme')).row(programmeWords.byTerritory, 'Causses');
    (await office.follow(row, '3 000 €')).shows('Société 0', 'Société 1');
    assert.equal(valuesOf((await programmeIn(world, 2026)).axes[1].figures)['accelerators'], 3);
  },
);
