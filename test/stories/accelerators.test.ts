// Two accelerators over five years, against figures worked out here and against the ledger's rows.
import assert from 'node:assert/strict';
import { clauses } from '#funding/agreements/documents.messages.ts';
import {
  applicationWords,
  expectedWords,
  reportNames,
  stepTitles,
  stepWords,
} from '#funding/applications/messages.ts';
import { reportingWords } from '#funding/awards/reporting.messages.ts';
import { reminderWords } from '#funding/core/mail.messages.ts';
import { actTitles, totalNames } from '#funding/core/messages.ts';
import { fundingRefusals } from '#funding/core/refusals.messages.ts';
import { rehearsalSirets } from '#funding/example/example.ts';
import { applicationPath } from '#funding/model/paths.rules.ts';
import { taskWords } from '#funding/overview/workspace.messages.ts';
import { awardAsOf, readAwards, stateOf } from '#funding/public.ts';
import { startupWords } from '#funding/startups/messages.ts';
import type { Said } from '#kit/base/i18n.ts';
import { formatAmount } from '#kit/base/money.ts';
import { worded } from '#kit/http/objection.ts';
import { choiceWords, previewWords } from '#kit/imports/messages.ts';
import { acceleratorPath } from '#network/awards/published.rules.ts';
import { acceleratorWords } from '#outreach/accelerators/messages.ts';
import { outcomeWords } from '#outreach/accelerators/startups.messages.ts';
import { figureWords } from '#results/core/figures.messages.ts';
import {
  fundPeople,
  invest,
  openFund,
  previewStartups,
  report,
  review,
  saveStartups,
  saves,
} from '../harness/accelerator-steps.ts';
import { saveForm } from '../harness/actor-steps.ts';
import { addFact } from '../harness/fact-steps.ts';
import { fileOf } from '../harness/funding-steps.ts';
import { confirmImport, judgeList } from '../harness/import-steps.ts';
import { company, order, SimulatedTerritory, startSite } from '../harness/network-site.ts';
import { importAnswering, officeFixture, programmeIn, valuesOf } from '../harness/office-past.ts';
import { sqlOn } from '../harness/other-file.ts';
import { ownProgramme } from '../harness/own-programme.ts';
import { followOfficeAt } from '../harness/own-site-steps.ts';
import { runTask } from '../harness/scheduler.ts';
import { outbox } from '../harness/stored.ts';
import { applyPreview } from '../harness/subscriber-steps.ts';
import { serve, withOtherSite } from '../harness/two-sites.ts';
import type { SeenPage } from '../harness/visitor.ts';
import { filled } from '../harness/wording.ts';
import { onEmpty, story, type World } from '../harness/world.ts';

const [rucheSiren, forgeSiren, sharedSiren] = ['000000117', '000000125', '732829320'];

async function openProgramme(world: World) {
  const programme = await ownProgramme(world);
  const people = await fundPeople(programme);
  await openFund(people, programme);
  const goTo = async (day: string): Promise<void> => {
    world.at(`${day}T09:00:00Z`);
    Object.assign(people, await fundPeople(programme, day));
    await runTask(world, 'dues');
  };
  return { world, programme, people, goTo };
}
type Fund = Awaited<ReturnType<typeof openProgramme>> & Record<'ruche' | 'forge', string>;

async function accepted(fund: Fund, name: 'ruche' | 'forge', jobs: number): Promise<void> {
  (await report(fund.people[name], fund[name], { jobs: `${jobs}` })).withStatus(200);
  (await review(fund.people.manager, fund[name])).withStatus(200);
}

async function figuresIn(world: World, year: number) {
  return valuesOf((await programmeIn(world, year)).axes.find((one) => one.key === 'acceleration')?.figures);
}

function outcomesOn(page: SeenPage): Record<string, number> {
  return Object.fromEntries(
    page.root
      .querySelectorAll('[data-outcome]')
      .map((one) => [one.getAttribute('data-outcome'), Number(one.querySelector('.figure-number')?.text)]),
  );
}

async function lateReport(fund: Fund): Promise<void> {
  const { world, people, forge } = fund;
  const late = filled(reminderWords.yearly.late, { day: '2027-11-23' });
  const mails = async () => (await outbox(world, { to: 'forge-2028-01-10@cap.invalid' })).length;
  (await people.manager.get('/mon-espace')).shows(taskWords.late);
  (await people.operator.get(forge)).shows(late, applicationWords.applicant);
  assert.equal(await mails(), 1);
  const reminder = await people.manager.follow(await people.manager.get(forge), reportingWords.remind);
  (await people.manager.send(reminder.form(actTitles.relance))).withStatus(200);
  (await people.manager.get(reminder.path)).shows(fundingRefusals.REMINDED_TODAY);
  assert.equal(await mails(), 2);
  const file = new File([`Company,SIREN,Joined\nAncien nom,${sharedSiren},2027\nDelta,,2027\n`], 'list.csv');
  await saveStartups(people.forge, await previewStartups(people.forge, forge, file), 2);
  await report(people.forge, forge, { jobs: '100' });
  await review(people.manager, forge, { outcome: 'returned', reasons: 'Un zéro de trop.' });
  const returned = filled(expectedWords.correct, { day: '2028-01-10' });
  (await people.forge.get(forge)).shows(returned);
  (await world.visitor().get(forge)).lacks(returned);
  (await people.forge.get(`${forge}/rapport`)).shows('Un zéro de trop.', stepWords.reportWhenPaid);
  await accepted(fund, 'forge', 10);
  (await people.manager.get('/mon-espace')).lacks(taskWords.late);
}

async function correction({ people, ruche }: Fund): Promise<void> {
  const refused = await report(people.ruche, ruche, { jobs: '80' });
  await people.ruche.send(refused.form(stepTitles.report), { confirmsFall: true });
  const warned = await review(people.manager, ruche);
  assert.deepEqual(warned.refusals(fundingRefusals), { confirmsFall: 'FALL_UNCONFIRMED' });
  warned.shows(filled(reportingWords.earlier, { text: '83', day: '2028-11-15' }));
  (await review(people.manager, ruche, { confirmsFall: true })).withStatus(200);
}

async function checkYears(world: World): Promise<void> {
  const first = ['alpha', 'shared', 'gamma'];
  const all = new Set([...first, 'homonyme', 'epsilon', 'shared', 'delta']).size;
  for (const [year, startups, jobs, sold, lost] of [
    [2027, first.length, 63, 0, 0],
    [2028, all, 83 + 15, 0, 0],
    [2029, all, 80 + 18, 0, 0],
    [2030, all, 90 + 20, 900_000, 0],
    [2031, all, 95 + 21, 900_000, 200_000],
  ] as const) {
    const money = { paid: 3_000_000_00, saleProceeds: sold * 100, writtenOff: lost * 100 };
    const ledger = await sqlOn(
      world,
      `select sum(signed_cents) filter (where kind in ('payment', 'past_payment'))::int as paid,
        coalesce(sum(signed_cents) filter (where kind = 'proceeds'), 0)::int as "saleProceeds",
        coalesce(sum(signed_cents) filter (where kind = 'write_off'), 0)::int as "writtenOff"
      from funding.entry where on_day <= $1`,
      [`${year}-12-31`],
    );
    assert.deepEqual({ ...ledger[0] }, money);
    assert.partialDeepStrictEqual(await figuresIn(world, year), {
      ...money,
      startups,
      jobs,
      net: money.paid,
      privateMoney: 6_000_000_00,
      accelerators: 2,
    });
  }
  (await world.visitor().get('/programme')).shows(
    figureWords.saleProceeds.name.fr[0],
    figureWords.writtenOff.name.fr[0],
    figureWords.startups.definition,
  );
}

async function checkOutcomes({ world, programme, ruche }: Fund): Promise<void> {
  const lead = await programme.person('Léa', ['territory_lead', 'iroise']);
  const rows = [
    'Nom;Type;Effectif 2027;Effectif 2030',
    'Alpha;Start-up;4;19',
    'Gamma;Start-up;8;6',
    'Homonyme;Start-up;1;50',
  ];
  await confirmImport(lead, await judgeList(lead, rows.join('\n')));
  await addFact(lead, 'alpha', 'round', { date: '2029', value: '2 M€' });
  await addFact(lead, 'gamma', 'round', { date: '2029', value: '7 M€', confidential: 'yes' });
  const thau = new SimulatedTerritory('Thau', [
    company('Partagee', {
      siren: sharedSiren,
      jobs: { 2026: 5, 2031: 40 },
      raised: { 2025: 100, 2030: 5_000_000_00 },
    }),
    company('Delta', { jobs: { 2027: 3 }, raised: { 2024: 100 } }),
    company('Homonyme'),
  ]);
  thau.select(['partagee']);
  const office = await serve(world);
  await order(world, 'add', (await startSite(() => thau.files())).url);
  const expected = { named: 5, grown: 2, funded: 2, champions: 1 };
  const page = await world.visitor().follow(await world.visitor().get(ruche), startupWords.results);
  assert.deepEqual(outcomesOn(page), expected);
  page.shows(
    filled(outcomeWords.listed, 3),
    filled(outcomeWords.ofCompared, 3),
    formatAmount(2_000_000_00n + 5_000_000_00n, 'fr'),
  );
  page.lacks(acceleratorWords.noCompany, 'Homonyme');
  const other = await world.visitor().get(acceleratorPath(forgeSiren));
  assert.deepEqual(outcomesOn(other), { named: 2, grown: 1, funded: 1, champions: 1 });
  other.shows(filled(outcomeWords.ofCompared, 1), outcomeWords.notMeasuredAgain);
  assert.equal(page.root.querySelector('meta[name=robots]'), null);
  page.lacks(outcomeWords.notMeasuredAgain);
  const results = await world
    .visitor()
    .get(`/recherche?q=${encodeURIComponent(page.root.querySelector('h1')?.text ?? '')}`);
  assert.ok(results.root.querySelector(`main a[href="${acceleratorPath(rucheSiren)}"]`));
  await withOtherSite(world, async (home) => {
    await serve(home);
    const team = await (await ownProgramme(home)).person('Noé', ['territory_lead', 'armor']);
    await confirmImport(team, await judgeList(team, `Nom;Type;SIREN\nRuche;Accélérateur;${rucheSiren}`));
    await followOfficeAt(team, office.url);
    assert.deepEqual(outcomesOn(await home.visitor().get('/acteurs/ruche')), expected);
  });
  await saveForm(lead, '/territoires/iroise/acteurs/alpha/modifier', { visibility: 'team' });
  for (const path of [page.path, ruche, '/reseau.json'])
    assert.doesNotMatch((await world.visitor().get(path)).body, /Alpha/);
}

async function fallingSpending({ world, people, ruche }: Fund): Promise<void> {
  await report(people.ruche, ruche, { spent: '900 000', exits: '1' });
  await review(people.manager, ruche);
  assert.match((await world.visitor().get('/en/chiffres')).text, /1\s*exit(?!s)/);
  const earlier = filled(reportingWords.earlier, {
    text: formatAmount(900_000_00n, 'fr'),
    day: '2031-11-15',
  });
  const refused = await report(people.ruche, ruche, { spent: '600 000' });
  assert.deepEqual(refused.shows(earlier).refusals(fundingRefusals), { spent: 'TOTAL_FALLS' });
  await people.ruche.send(refused.form(stepTitles.report), { confirmsFall: true });
  const warned = await review(people.manager, ruche);
  assert.deepEqual(warned.shows(earlier).refusals(fundingRefusals), { confirmsFall: 'FALL_UNCONFIRMED' });
  const saved = await review(people.manager, ruche, { confirmsFall: true });
  const titles = saved.root.querySelectorAll('#rapports article h3').map((one) => one.text.split(',')[0]);
  assert.deepEqual(titles, [
    ...Array(2).fill(reportNames.progress.fr),
    ...Array(5).fill(reportNames.yearly.fr),
  ]);
  assert.deepEqual(
    saved.root.querySelectorAll('.figure-label').map((one) => one.text),
    [totalNames.committed.fr, totalNames.paid.fr],
  );
}

async function fullExit({ world, people, goTo, ruche, forge }: Fund): Promise<void> {
  await saves(people.manager, `${ruche}/retour`, { kind: 'write_off', amount: '1 500 000', act: 'Perte' });
  await goTo('2033-01-10');
  const late = filled(reminderWords.yearly.late, { day: '2032-11-23' });
  (await world.visitor().get(forge)).shows(late);
  (await world.visitor().get(ruche)).shows(expectedWords.close).lacks(late);
  const tasks = await people.manager.get('/mon-espace');
  assert.ok(tasks.root.querySelector(`a[href^="${ruche}/dispense-rapport"]`));
  await saves(people.manager, (await people.manager.get(ruche)).link(stepTitles.waiveReport), {
    reasons: 'Sortie.',
  });
  assert.deepEqual((await readAwards(world.ctx)).map(stateOf).sort(), ['closed', 'running']);
}

onEmpty('two accelerators are followed for five years', async (world) => {
  const opened = await openProgramme(world);
  const { people } = opened;
  const [ruche, forge] = [await invest(people, 'ruche', 2_000_000), await invest(people, 'forge', 1_000_000)];
  const fund = { ...opened, ruche, forge };
  const agreements = JSON.stringify(
    await sqlOn(world, `select content from funding.document where kind = 'agreement'`),
  );
  for (const text of ['Banque du Port', worded(clauses.yearlyReport, { day: '2027-11-23' }, 'fr')])
    assert.ok(agreements.includes(text), text);
  await fiveYears(fund, reportingWords.endsEarly);
  await fullExit(fund);
});

onEmpty('the same investments, imported, give the same figures', async (world) => {
  const opened = await openProgramme(world);
  const { people, programme } = opened;
  await importAnswering(people.manager, '/financements/enveloppes/fonds/imports', [
    officeFixture('investments')[0],
    ...[2_000_000, 1_000_000].map(
      (euros, rank) =>
        `${['Ruche', 'Forge'][rank]};${rehearsalSirets[rank + 1]};Un programme;Fonds propres;23/11/2026;${euros};${euros};23/11/2026;${euros * 2};20 %`,
    ),
  ]);
  const [forge, ruche] = (await readAwards(world.ctx)).toSorted((a, b) =>
    a.beneficiary.localeCompare(b.beneficiary),
  );
  // Each year's people get their mandates in the organisations that the import made.
  (programme.ids as Map<string, string>)
    .set('agency', ruche.organisationId)
    .set('audit', forge.organisationId);
  await fiveYears(
    { ...opened, ruche: applicationPath(ruche.id), forge: applicationPath(forge.id) },
    reportingWords.stillHeld,
  );
});

async function fiveYears(fund: Fund, earlyEnd: Said): Promise<void> {
  const { world, people, goTo, ruche, forge } = fund;

  await goTo('2027-11-15');
  const pasted = `Nom\tSIREN\tEntrée\nALPHA SAS\t\t2027\nPartagée\t${sharedSiren}\t2027\nGamma\t\t2027\ngamma\t\t`;
  await saveStartups(people.ruche, await previewStartups(people.ruche, ruche, pasted), 3);
  (await world.visitor().get(acceleratorPath(rucheSiren))).shows(acceleratorWords.noCompany);
  await accepted(fund, 'ruche', 63);
  await goTo('2028-01-10');
  await lateReport(fund);

  await goTo('2028-11-15');
  await saveStartups(people.ruche, await previewStartups(people.ruche, ruche, 'Nom\nHomonyme\nEpsilon'), 5);
  const ownYear = await report(people.ruche, ruche, { jobs: '20' });
  assert.deepEqual(ownYear.refusals(fundingRefusals), { jobs: 'TOTAL_FALLS' });
  ownYear.shows(filled(reportingWords.earlier, { text: '63', day: '2027-11-15' }));
  await accepted(fund, 'ruche', 83);
  await accepted(fund, 'forge', 15);

  await goTo('2029-11-15');
  await correction(fund);
  await report(people.forge, forge, { kind: 'final', jobs: '18' });
  (await people.manager.get(`${forge}/examen`)).shows(earlyEnd);
  await review(people.manager, forge);

  await goTo('2030-11-15');
  const reopened = await saves(people.manager, (await people.manager.get(forge)).link(stepTitles.reopen), {
    reasons: 'Erreur.',
  });
  reopened.shows(filled(reminderWords.yearly.soon, { day: '2030-11-23' }));
  await accepted(fund, 'ruche', 90);
  await accepted(fund, 'forge', 20);
  await saves(people.manager, `${ruche}/retour`, {
    kind: 'sale',
    amount: '900 000',
    cost: '500 000',
    bankReference: 'V1',
    act: 'Cession',
  });

  await goTo('2031-11-15');
  await accepted(fund, 'ruche', 95);
  await accepted(fund, 'forge', 21);
  await saves(people.manager, `${forge}/retour`, { kind: 'write_off', amount: '200 000', act: 'Perte' });
  const awards = await readAwards(world.ctx);
  assert.deepEqual(awards.map(stateOf), ['running', 'running']);
  assert.deepEqual(awards.map((one) => stateOf(awardAsOf(one, '2029-12-31'))).sort(), ['closed', 'running']);
  await checkOutcomes(fund);
  await checkYears(world);
  await fallingSpending(fund);
}

onEmpty(
  'terms without a yearly report ask for none until an amendment, and a total falls once both sides confirm it',
  async (world) => {
    const { people, goTo } = await openProgramme(world);
    const path = await invest(people, 'ruche', 2_000_000, { yearlyReportOn: '' });
    await goTo('2028-01-10');
    assert.equal((await sqlOn(world, 'select from funding.reminder')).length, 0);
    for (const jobs of ['63', '20']) {
      await saves(people.ruche, `${path}/rapport`, { said: 'Lu.', jobs, confirmsFall: 'yes' });
      await saves(people.manager, `${path}/examen`, {
        outcome: 'accepted',
        reasons: 'Lu.',
        confirmsFall: 'yes',
      });
    }
    assert.equal((await figuresIn(world, 2028))['jobs'], 20);
    for (const change of [{ yearlyReportOn: '2028-06-30' }, { stake: '21' }]) {
      await saves(people.manager, `${path}/avenant`, { ...change, reasons: 'Suivi.' });
      const amended = await saves(people.manager, `${path}/approbation-avenant`, { act: 'Avenant' });
      amended.shows(filled(reminderWords.yearly.soon, { day: '2028-06-30' }));
    }
  },
);

story('the example’s accelerator shows its startups, and can replace its list', async (world) => {
  const page = await world.visitor().get(acceleratorPath(rucheSiren));
  page.shows(
    'Lumivane (fictive)',
    'Houlia (fictive)',
    filled(outcomeWords.listed, 11),
    outcomeWords.rehearsal,
  );
  const [who, path] = [await world.enter('mandate/beneficiary-1'), fileOf('equity')];
  const faulty = await previewStartups(
    who,
    path,
    'Nom;SIREN;Entrée\nA1;123456789;\nA2;;2099\nA3;732829320;2025',
  );
  faulty.shows(startupWords.badSiren, startupWords.badDate);
  assert.deepEqual((await report(who, path, { startups: '3' })).refusals(fundingRefusals), {
    startups: 'FEWER_THAN_NAMED',
  });
  const preview = await previewStartups(who, path, 'Lumivane (fictive)\nNeuve');
  const named = await who.send(preview.form(choiceWords.check), { firstRow: 'data' });
  await saveStartups(who, await who.send(named.form(previewWords.update), { absent: 'remove' }), 2);
  assert.deepEqual((await report(who, path, {})).refusals(fundingRefusals), { startups: 'TOTAL_FALLS' });

  const twice = await previewStartups(who, path, 'Nom;Entrée\nNeuve;2025-03\nNeuve;2025-09-01');
  twice.shows(filled(startupWords.whichDate, 'Neuve'));
  const question = twice.root.querySelector('[name^="since-"]')?.getAttribute('name') ?? '';
  const chosen = await who.send(twice.form(choiceWords.check), { [question]: '2025-03' });
  await saveStartups(who, chosen, 2);
  const listed = (await who.get(`${path}/rapport`)).shows('Neuve · mars 2025');

  const again = await previewStartups(who, path, 'Nom;Entrée\nNeuve;2025-03\nNeuve;2025-09-01');
  await applyPreview(who, await who.send(again.form(choiceWords.check), { [question]: '2025-03' }));
  assert.equal((await who.get(`${path}/rapport`)).text, listed.text);
});
