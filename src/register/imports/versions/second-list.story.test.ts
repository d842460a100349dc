import assert from 'node:assert/strict';
import { questionName } from '#kit/imports/questions.ts';
import { actorFieldNames } from '#register/actors/actors/fields.messages.ts';
import { territoryWords } from '#register/actors/figures/territory-definitions.rules.ts';
import { saveForm } from '../../../../test/harness/actor-steps.ts';
import { caseBytes } from '../../../../test/harness/cases.ts';
import { criteriaFields, writeRules } from '../../../../test/harness/champions-steps.ts';
import { checkColumns } from '../../../../test/harness/import-steps.ts';
import {
  applied,
  headline,
  leadInGrenoble,
  previewed,
  undo,
} from '../../../../test/harness/list-versions.ts';
import { mergeProfiles } from '../../../../test/harness/merge-steps.ts';
import { storedRow, storedRows } from '../../../../test/harness/stored.ts';
import { rowsOf } from '../../../../test/harness/table-steps.ts';
import type { SeenPage, Visitor } from '../../../../test/harness/visitor.ts';
import { onPeople } from '../../../../test/harness/world.ts';
import { summaryWords } from '../changes/summary.messages.ts';
import { raisedToDateField } from '../column-values.rules.ts';
import { identityWords } from '../identity/messages.ts';
import { remarkWords } from '../rows.messages.ts';
import { importRefusals, importStepsWords } from '../steps.messages.ts';
import { versionWords } from './messages.ts';

function preview(lead: Visitor, file: string, answers?: Record<string, string>): Promise<SeenPage> {
  return file.includes('\n')
    ? previewed(lead, file, `liste-${file.length}.csv`, answers)
    : previewed(lead, caseBytes(`second-import/${file}.csv`), `${file}.csv`, answers);
}

async function imported(lead: Visitor, file: string, answers?: Record<string, string>): Promise<SeenPage> {
  return applied(lead, await preview(lead, file, answers));
}

onPeople('later lists, imported as proposed, give the right companies and funds', async (world) => {
  const lead = await leadInGrenoble(world);
  await imported(lead, 'members-january');
  const february = await preview(lead, 'members-february');
  for (const text of ['Calorive', 'Échirolles', 'Robotique']) february.row(summaryWords.willChange, text);
  await applied(lead, february);
  await storedRow(world, 'register.actor', { slug: 'thermavel', name: 'Calorive' });
  assert.doesNotMatch((await world.visitor().get('/acteurs/quartelle')).text, /Robotique/);
  const expected = [
    ['rounds-january', 66, 24.7],
    ['rounds-february', 66, 21.7],
    ['rounds-elsewhere', 66, 21.7],
    ['rounds-one-siren', 67, 51.7],
    ['rounds-two-amounts', 67, 57.7],
    ['funding-column', 70, 57.7],
    ['next-town', 70, 57.7],
    ['laboratories', 70, 57.7],
    ['closed', 71, 57.7],
    ['national-no-address', 72, 57.7],
  ] as const;
  for (const [file, companies, millions] of expected) {
    await imported(lead, file);
    const [count, , euros = 0] = await headline(lead);
    assert.deepEqual([file, count, euros / 1e6], [file, companies, millions]);
  }
  await storedRow(world, 'register.standing_figure', { amount_cents: 12_100_000_000n });
  const track = { ...criteriaFields('raised >= 1 M€'), 'rank-fact': 'raised', places: '5' };
  const rules = await writeRules(lead, 'Champions', track, 2026);
  const selected = (await lead.get(`${rules.path}/publication`)).root.querySelectorAll('main tbody tr');
  assert.deepEqual(selected.map((row) => row.querySelector('th, td')?.text).sort(), [
    'Datrix Partout',
    'Glycoboucle',
    'Kelvaray',
    'Quartelle',
    'Rachibot',
  ]);
  await storedRow(world, 'register.actor', { slug: 'talmera', website: null });
  const schools = await storedRows(world, 'register.actor', { kind: 'academic' });
  assert.deepEqual(
    schools.map((one) => one['subdomains']),
    [[], [], [], []],
  );
  assert.deepEqual(await storedRows(world, 'register.actor', { slug: 'xandore' }), []);
});

onPeople('a round placed elsewhere follows the answer, until its import is undone', async (world) => {
  const lead = await leadInGrenoble(world);
  await imported(lead, 'Nom;Type;Ville;Site;Effectif 2025\nSilvaperle;PME;Grenoble;silvaperle.example;90');
  const rows = ['15/04/2024;5 M€', '15/04/2025;75 M€'].map((end) => `Silvaperle;Versailles;${end}`);
  const file = ['Entreprise;Ville;Date;Montant', ...rows].join('\n');
  const answers = { silvaperle: [1, 90, 80e6, 1], 'site:silvaperle': [1, 0, 0, 1], '+': [1, 90, 0, 2] };
  for (const [company, expected] of Object.entries(answers)) {
    const done = await imported(lead, file, { company, newCompanies: 'public', outside: 'keep' });
    const listed = await storedRows(world, 'register.actor', { state: 'listed' });
    assert.deepEqual([...(await headline(lead)), listed.length], expected);
    await undo(lead, done);
    assert.deepEqual(await headline(lead), [1, 90, 0]);
  }
  await storedRow(world, 'register.pair_decision', { verdict: 'apart' });
});

onPeople('a next version leaves hand edits and other sources, and is undone first', async (world) => {
  const lead = await leadInGrenoble(world);
  const head = 'Nom;Type;Ville;Site\n';
  await imported(lead, `${head}Orvandis;PME;Meylan;orvandis.example`);
  await imported(lead, 'Société;Site web\nOrvandis;orvandis.example');
  await saveForm(lead, '/acteurs/orvandis/modifier', { commune: 'Eybens' });
  await imported(lead, `${head}Orvandis;PME;Grenoble;`);
  await storedRow(world, 'register.actor', { commune: 'Eybens', website: 'https://orvandis.example' });

  const january = await imported(lead, 'rounds-january');
  const { id } = await storedRow(world, 'register.company_fact', { date: '2025-03-28' });
  await saveForm(lead, `/acteurs/orvandis/faits/nouveau?remplace=${id}`, { value: '9 M€', euros: '' });
  const february = (await preview(lead, 'rounds-february')).shows(versionWords.withdrawn);
  (await applied(lead, february)).shows(summaryWords.left);
  assert.equal((await headline(lead))[2], 22e6);
  const refused = await lead.send(january.form(importStepsWords.undo), {});
  assert.deepEqual(refused.refusals(importRefusals), { _form: 'DECISIONS_REST_ON_IT' });
});

onPeople('another year’s rounds, and a row in error, withdraw nothing', async (world) => {
  const lead = await leadInGrenoble(world);
  const file = (year: number, amount: string): string =>
    `Entreprise;Ville;Date;Montant;Tour\nOrvandis;Meylan;28/03/${year};1 M€;Seed\nArdonex;Meylan;28/04/${year};${amount};Seed`;
  await imported(lead, file(2024, '2 M€'));
  await imported(lead, file(2025, '2 M€'));
  await imported(lead, file(2025, 'beaucoup'));
  assert.deepEqual(await headline(lead), [2, 0, 6e6]);
});

onPeople('amounts under any heading are asked about, and a typed town blocks no undo', async (world) => {
  const lead = await leadInGrenoble(world);
  const file = 'Nom;Type;Ville;Cagnotte\nOrvandis;PME;;€12m\nArdonex;PME;Meylan;€500k';
  const done = await imported(lead, file, { amounts: raisedToDateField });
  await storedRow(world, 'register.standing_figure', { amount_cents: 1_200_000_000n });
  assert.equal((await rowsOf(lead, 'tri=-funds_raised'))[0]?.cells['name'], 'Orvandis');
  await saveForm(lead, '/acteurs/orvandis/modifier', { commune: 'Eybens' });
  const { rank } = await storedRow(world, 'register.actor', { slug: 'ardonex' });
  await saveForm(lead, `/territoire/decompte/selection/choix?ligne=${rank}`, { [`jobs-${rank}`]: '12' });
  assert.deepEqual(await headline(lead), [2, 12, 0]);
  await undo(lead, done);
  assert.deepEqual(await headline(lead), [0, 0, 0]);
});

onPeople('of two columns of amounts, the team chooses one', async (world) => {
  const lead = await leadInGrenoble(world);
  const file = 'Entreprise;Ville;Date;Montant;Montant levé;Tour\nOrvandis;Meylan;2025;1 M€;2 M€;Seed';
  await imported(lead, file, { column: '4' });
  assert.deepEqual(await headline(lead), [1, 0, 2e6]);
});

onPeople('names in other scripts are as many organisations', async (world) => {
  const lead = await world.enter('mandate/territory-lead');
  await imported(lead, 'names-mixed-scripts');
  await imported(lead, 'names-other-scripts');
  assert.equal((await storedRows(world, 'register.actor')).length, 8);
});

onPeople('a selected company’s likely duplicate is named before its cohort is published', async (world) => {
  const lead = await leadInGrenoble(world);
  await imported(lead, 'Nom;Type;Ville;CA 2025\nTarvelo;PME;Meylan;9 M€\nGroupe Tarvelo;PME;Meylan;', {
    accounts: 'public',
  });
  const rules = await writeRules(lead, 'Champions', criteriaFields('turnover >= 5 M€'));
  assert.match((await lead.get(`${rules.path}/publication`)).text, /Doublon probable : (?:Groupe )?Tarvelo/);
});

onPeople('a next version keeps the answers, and stores only the figures that changed', async (world) => {
  const lead = await leadInGrenoble(world);
  const file = (staff: number): string =>
    `Nom;Type;Ville;Staff\nOrvandis;PME;Meylan;${staff}\nArdonex;PME;Meylan;20\nTarvelo;PME;Meylan;9000`;
  const columns = await lead.get(`${(await preview(lead, file(5))).path}/colonnes`);
  const year = columns.root.querySelector('[name^="year-"]')?.getAttribute('name') ?? assert.fail();
  const first = await applied(lead, await checkColumns(lead, columns, { [year]: '2025' }));
  const next = await preview(lead, file(40), { visibility: 'team' });
  next.shows(territoryWords.withoutLarge.fr(1));
  next.lacks(remarkWords.FIGURE_BESIDE);
  await applied(lead, next);
  assert.deepEqual(await headline(lead), [3, 60, 0]);
  assert.equal((await storedRows(world, 'register.standing_figure', { period: '2025' })).length, 3);
  const refused = await lead.send(first.form(importStepsWords.undo), {});
  assert.deepEqual(refused.refusals(importRefusals), { _form: 'DECISIONS_REST_ON_IT' });
  await imported(lead, `${file(41)}\nSilvaperle;PME;Meylan;7`);
  assert.deepEqual(await headline(lead), [3, 61, 0]);
});

onPeople('a next version corrects an organisation that has several rows', async (world) => {
  const lead = await leadInGrenoble(world);
  const file = (...ends: string[]): string =>
    ['Nom;Type;Ville;Secteur;Site;Effectif 2025', ...ends.map((end) => `Orvandis;PME;Meylan;${end}`)].join(
      '\n',
    );
  const shown = async (): Promise<unknown[]> => {
    const { text } = await world.visitor().get('/acteurs/orvandis');
    const words = ['Robotique', 'Santé', 'Cybersécurité', 'orvandis.example'].filter((one) =>
      text.includes(one),
    );
    return [
      ...words,
      ...(await storedRows(world, 'register.standing_figure')).map((one) => Number(one['number'])),
    ];
  };
  await imported(lead, file('Santé;orvandis.example;50', 'Robotique;;'));
  await imported(lead, file('Santé;orvandis.example;40', 'Cybersécurité;;'));
  const second = ['Santé', 'Cybersécurité', 'orvandis.example', 40];
  assert.deepEqual(await shown(), second);
  const third = await imported(lead, file('Santé;;', 'Robotique;;'));
  assert.deepEqual(await shown(), ['Robotique', 'Santé']);
  await undo(lead, third);
  assert.deepEqual(await shown(), second);
});

onPeople('a misspelt name is flagged, and merging it either way blocks no undo', async (world) => {
  const lead = await leadInGrenoble(world);
  await imported(lead, 'Nom;Type;Ville;Effectif 2025\nTalvenoris;PME;Meylan;20');
  const files = {
    talvenorls: 'Société;Type;Commune\nTalvenorls;PME;Meylan',
    talvenorys: 'Entreprise;Ville;Date;Montant;Tour\nTalvenorys;Meylan;2025;1 M€;Seed',
  };
  for (const [slug, file] of Object.entries(files)) {
    const done = await imported(lead, file, { company: '+', newCompanies: 'public' });
    const isList = slug === 'talvenorls';
    if (isList) assert.match((await lead.get('/territoire/a-traiter?origine=doublons')).text, /Talvenorls/);
    else await storedRow(world, 'register.pair_decision', { verdict: 'apart' });
    await mergeProfiles(lead, ['talvenoris', slug], isList ? 'Talvenorls' : 'Talvenoris');
    await undo(lead, done);
    assert.deepEqual(await headline(lead), [1, 20, 0]);
    await storedRow(world, 'register.actor', { slug: 'talvenoris', state: 'listed' });
  }
});

onPeople('a column of revenue is turnover once its year is given', async (world) => {
  const lead = await leadInGrenoble(world);
  const columns = await lead.get(`${(await preview(lead, 'funding-column')).path}/colonnes`);
  const year = { [questionName('year', 4, 'revenue')]: '2025' };
  const checked = await checkColumns(lead, columns, year);
  await applied(lead, checked.path.includes('/colonnes') ? await checkColumns(lead, checked, {}) : checked);
  await storedRow(world, 'register.actor_figure', { amount_cents: 500_000_000, period: '2025' });
});

onPeople('a misspelt row says what it clears, and keeps the name in later versions too', async (world) => {
  const lead = await leadInGrenoble(world);
  const head = 'Nom;Type;Ville;Site\nArdonex;PME;Meylan;\n';
  await imported(lead, `${head}Talvenoris;PME;Meylan;capteurs.example`);
  const next = await preview(lead, `${head}Talvenori;PME;Meylan;`);
  next.shows(identityWords.cleared.fr(actorFieldNames.website.fr));
  const form = next.form(
    next.root.querySelector('form[action$="/application"] button')?.text.replace(/\s/g, ' ') ?? '',
  );
  await lead.post(form.action, { ...form.fields, same: '3' });
  await imported(lead, `${head}Talvenori;PME;Meylan;\nOrvandis;PME;Meylan;`);
  await storedRow(world, 'register.actor', { name: 'Talvenoris', website: null });
  assert.equal((await headline(lead))[0], 3);
});

onPeople('a next version changes the main contact, unless it was edited', async (world) => {
  const lead = await leadInGrenoble(world);
  const file = (name: string): string =>
    `Nom;Type;Ville;Contact;E-mail du contact\nArdonex;PME;Meylan;${name};${name}@ardonex.example`;
  const main = (name: string): ReturnType<typeof storedRow> =>
    storedRow(world, 'register.contact', { main: true, name });
  await imported(lead, file('Anne'));
  const second = (await imported(lead, file('Yann'))).shows(remarkWords.MAIN_CONTACT_CHANGED);
  const third = await imported(lead, file('Anne'));
  await main('Anne');
  await undo(lead, third);
  await main('Yann');
  await undo(lead, second);
  const { id } = await main('Anne');
  await saveForm(lead, `/acteurs/ardonex/contacts/${id}`, { phone: '01 99 00 12 34' });
  (await imported(lead, file('Lise'))).shows(remarkWords.MAIN_CONTACT_KEPT);
  await main('Anne');
});

onPeople('a listed company that a file marks as closed is named until its date is entered', async (world) => {
  const lead = await leadInGrenoble(world);
  const head = 'Nom;Type;Ville;Statut\nArdonex;PME;Meylan;En activité\nOrvandis;PME;Meylan;';
  await imported(lead, `${head}En activité`);
  const next = await preview(lead, `${head}Fermée\nTarvelo;PME;Meylan;En activité`);
  assert.match((await lead.get(`${next.path}/colonnes`)).text, /« Fermée »/);
  const done = await applied(lead, next.shows(summaryWords.closed));
  done.lacks(summaryWords.left);
  const offer = done.root.querySelector('[aria-labelledby=closed] a')?.getAttribute('href') ?? assert.fail();
  await lead.send((await lead.get(offer)).form('Enregistrer'), { value: '2025' });
  assert.equal((await headline(lead))[0], 2);
  (await lead.get(done.path)).lacks(summaryWords.closed);
});

onPeople('a contact written with its address in one cell gets both', async (world) => {
  await imported(
    await leadInGrenoble(world),
    'Nom;Ville;Contact\nBrelune;Grenoble;Claire Roux <Claire@exemple.invalid>\n',
  );
  await storedRow(world, 'register.contact', { name: 'Claire Roux', email: 'claire@exemple.invalid' });
});

onPeople('only a new version of a list offers to archive the organisations that it lacks', async (world) => {
  const lead = await leadInGrenoble(world);
  const head = 'Nom;Type;Ville\nArdonex;PME;Meylan\n';
  await imported(lead, `${head}Orvandis;PME;Meylan`);
  (await preview(lead, `${head}Tarvelo;PME;Meylan`)).shows(summaryWords.left);
  (await preview(lead, `${head}Quintalis;PME;Meylan`, { replaces: 'none' })).lacks(summaryWords.left);
});
