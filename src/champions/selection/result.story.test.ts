import assert from 'node:assert/strict';
import { saveForm } from '../../../test/harness/actor-steps.ts';
import { criteriaFields, publishCohort, writeRules } from '../../../test/harness/champions-steps.ts';
import { addFact, importFacts } from '../../../test/harness/fact-steps.ts';
import { confirmImport, judgeList } from '../../../test/harness/import-steps.ts';
import { storedRows } from '../../../test/harness/stored.ts';
import { territoryLead } from '../../../test/harness/territories.ts';
import type { SeenPage } from '../../../test/harness/visitor.ts';
import { filled } from '../../../test/harness/wording.ts';
import { onPeople, type World } from '../../../test/harness/world.ts';
import { cohortWords as w } from '../cohorts/messages.ts';
import { verdictNames } from './messages.ts';
import { resultWords } from './result.messages.ts';

const track = { ...criteriaFields('headcount >= 10'), 'rank-fact': 'turnover', places: '2' };
const secret = /456\D?789|Liasse secrète/;

/** By turnover: Zeta, Alpha (confidential), Beta. Gamma and Delta are too small, and Omega has no accounts. */
async function leadWithCompanies(world: World) {
  const lead = await world.enter('mandate/territory-lead');
  const names = ['Alpha', 'Beta', 'Delta', 'Gamma', 'Omega', 'Zeta'].map((one) => `${one};Start-up\n`);
  await confirmImport(lead, await judgeList(lead, `Nom;Type\n${names.join('')}`));
  await importFacts(
    lead,
    'Nom;CA 2025;Effectif 2025\nAlpha;;30\nBeta;20 M€;20\nDelta;1 M€;2\nGamma;8 M€;9\nOmega;;15\nZeta;30 M€;40\n',
    { title: 'Comptes déposés' },
  );
  await importFacts(lead, 'Nom;CA 2025\nAlpha;23 456 789 €\n', {
    confidential: 'yes',
    title: 'Liasse secrète',
  });
  return lead;
}

/** Each row's rank, name and figures, with `cut-off` for that line. */
function ranking(page: SeenPage, id = 'voie-1'): string[] {
  return page.root.querySelectorAll(`section[aria-labelledby=${id}] tbody tr`).map((row) => {
    if (row.classList.contains('cut-off')) return 'cut-off';
    const cells = row.querySelectorAll('th,td').slice(0, -1);
    return cells.map((cell) => (cell.querySelector('summary') ?? cell).text.replace(/\s/g, '')).join(' ');
  });
}

const ranked = [
  '1 Zeta 30000000€ 40',
  '2 Alpha 23456789€ 30',
  'cut-off',
  '3 Beta 20000000€ 20',
  '— Gamma 8000000€ 9',
  '— Delta 1000000€ 2',
];

onPeople('a selection opens on its ranking, which its cohort freezes for the team alone', async (world) => {
  const lead = await leadWithCompanies(world);
  const result = await writeRules(lead, 'Promotion', track);
  assert.deepEqual(ranking(result), ranked);
  assert.equal(result.root.querySelector('main caption')?.id, 'voie-1');
  assert.equal(result.root.querySelectorAll('.page-actions > .button').length, 1);
  result.shows(w.notPublished, filled(resultWords.placesTaken, '2', '2'));
  result.lacks(w.editEligibility);
  const sources = result.root.querySelectorAll('.result-figure p').map((one) => one.text);
  assert.match(sources.join(), /Comptes déposés.*Liasse secrète/);
  assert.equal(result.root.querySelectorAll('.selection-result .padlock').length, 1);
  assert.deepEqual(ranking(result, 'indecises'), ['Omega']);
  (await lead.follow(result, w.rules)).shows(w.editEligibility);
  assert.equal((await lead.follow(result, w.companies)).root.querySelectorAll('.list tbody tr').length, 6);

  const { path } = await publishCohort(lead, result);
  (await lead.get(result.path)).lacks(w.notPublished, w.changedSince);
  await importFacts(lead, 'Nom;CA 2025\nOmega;90 M€\n');
  const changed = await saveForm(lead, `${result.path}/voies/nouvelle`, {
    titleFr: 'Emploi',
    ...criteriaFields('headcount >= 25'),
  });
  changed.shows(w.changedSince, resultWords.selectedElsewhere);
  assert.deepEqual(ranking(changed, 'voie-2'), ['Alpha 30', 'cut-off', 'Beta 20', 'Gamma 9', 'Delta 2']);
  const cohort = await lead.get(path);
  assert.deepEqual(ranking(cohort), ranked);
  assert.equal(cohort.has('contentinfo'), false);

  const others = [
    world.visitor(),
    await world.enter('mandate/programme-office'),
    await territoryLead(world, 'Armor', 'lead@armor.invalid'),
  ];
  for (const reader of others) {
    const { body } = await reader.get(path);
    assert.ok(body.includes('Alpha'));
    assert.doesNotMatch(body, /Beta|Gamma|Omega|selection-result|30\D?000\D?000/);
    assert.doesNotMatch(body, secret);
  }
});

onPeople(
  'the programme office reads no confidential figure, nor a rank that depends on one',
  async (world) => {
    const lead = await leadWithCompanies(world);
    const office = await world.enter('mandate/programme-office');
    const result = await writeRules(office, 'National', track);
    const cohort = await publishCohort(office, result);
    for (const page of [result, cohort]) {
      assert.deepEqual(ranking(page), [`Alpha ${w.confidential.fr} 30`, 'Zeta 30000000€ 40', 'cut-off']);
      assert.doesNotMatch(page.body, secret);
      page.shows(w.secretRank, verdictNames.in);
    }
    await lead.post('/acteurs/zeta/archiver', { reason: 'Partie' });
    await lead.post('/acteurs/omega/archiver', { reason: 'Partie' });
    const later = await office.get(cohort.path);
    assert.equal(ranking(later)[1], 'Zeta — —');
    later.lacks('Omega');
  },
);

onPeople(
  'as proposed, a selection ranks the territory’s companies, by a lower bound if need be',
  async (world) => {
    const lead = await world.enter('mandate/territory-lead');
    const list = `Nom;Type;Commune;Effectif 2024;Effectif 2025;Fonds levés 2025 (€)
Arvelune;PME;Grenoble;;20;1000
Belcadre;PME;Meylan;12;;2000
Cimorane;Start-up;Eybens;;50-99;25000
Dorsavel;PME;Lyon;;200;90000
École des cimes;Acteur académique;Grenoble;;900;80000`;
    await confirmImport(lead, await judgeList(lead, list));
    await addFact(lead, 'cimorane', 'round', { date: '2024-01-20' });
    const { path } = await writeRules(lead, 'Promotion', { 'rank-fact': 'raised', places: '3' });
    const selected = async (): Promise<string> => {
      const rows = ranking(await lead.get(path));
      const names = rows.slice(0, rows.indexOf('cut-off')).map((row) => row.split(' ')[1]);
      return names.join(' ');
    };
    assert.equal(await selected(), 'Dorsavel Cimorane Belcadre');
    await saveForm(lead, '/territoire/perimetre/modifier', { perimeter: '200040715' });
    assert.equal(await selected(), 'Cimorane Belcadre Arvelune');
    await publishCohort(lead, await lead.get(path));
    const totals = (await world.visitor().get('/champions')).root.querySelectorAll('.showcase-totals strong');
    assert.deepEqual(
      totals.map((one) => one.text.replace(/\s/g, '')),
      ['3', '≥28k€', '≥82'],
    );

    for (const [towns, names] of [
      ['Grenoble ; Meylan', 'Belcadre Arvelune'],
      ['Grenoble-Alpes-Métropole', 'Cimorane Belcadre Arvelune'],
    ]) {
      const town = { 'criterion-2-fact': 'field:commune', 'criterion-2-op': '=', 'criterion-2-value': towns };
      (await saveForm(lead, `${path}/eligibilite`, town)).withStatus(200);
      (await saveForm(lead, `${path}/eligibilite`, {})).withStatus(200);
      assert.equal(await selected(), names);
      (await lead.get(`${path}?voir=regles`)).shows(towns);
    }

    const released = { titleFr: 'Sans la case', asOf: '2025-12-31', year: '2025', once: 'released-form' };
    const created = await lead.post(path.replace(/[^/]+$/, 'nouvelle'), released);
    const [stored] = await storedRows(world, 'champions.rule_version', {
      rule_set_id: created.path.slice(-36),
    });
    assert.deepEqual(stored['content'].eligibility, []);
  },
);
