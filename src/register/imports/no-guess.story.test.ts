import assert from 'node:assert/strict';
import { teamFacts } from '#register/actors/company-facts/facts.queries.ts';
import { factFormWords, statedTotalWords } from '#register/actors/company-facts/messages.ts';
import { ownColumns } from '#register/actors/fields/queries.ts';
import { noFacts } from '#register/actors/figures/data/count-once.rules.ts';
import { sharedTotal, withReceivedTotal } from '#register/actors/figures/data/shared-fact.rules.ts';
import { totalRaised } from '#register/actors/figures/data/summary.rules.ts';
import { refusalsImportPath } from '#register/community/contacts/paths.rules.ts';
import { readContacts } from '#register/community/contacts/queries.ts';
import { readMemberships } from '#register/community/memberships/queries.ts';
import { subscribeSettingsPath } from '#register/community/subscribers/rules.ts';
import { saveForm } from '../../../test/harness/actor-steps.ts';
import { checkColumns, confirmImport, sendOwnFile } from '../../../test/harness/import-steps.ts';
import { previewed } from '../../../test/harness/list-versions.ts';
import { storedRows } from '../../../test/harness/stored.ts';
import { applyPreview, join, uploadPeople } from '../../../test/harness/subscriber-steps.ts';
import { rowsOf, save } from '../../../test/harness/table-steps.ts';
import type { SeenPage } from '../../../test/harness/visitor.ts';
import { onPeople, type World } from '../../../test/harness/world.ts';
import { factImportWords } from './facts.messages.ts';

const enter = (world: World) => world.enter('mandate/territory-lead');
const asks = (page: SeenPage, name: string): boolean => page.root.querySelector(`[name^=${name}]`) !== null;

async function dues(world: World): Promise<string[]> {
  return (await readMemberships(world.ctx)).map((one) => `${one.organisation} ${one.duesCents}`).sort();
}

async function valuesOf(world: World, field: string): Promise<unknown[]> {
  return (await storedRows(world, 'register.field_value', { field })).map((row) => row['content']);
}

onPeople('a unit, a currency or a year beside dues goes to the column that the team names', async (world) => {
  const lead = await enter(world);
  const files = [
    [
      'CA 2026;Unité;Cotisation 2026;Payé\nArvelle;1500;k€;500;oui\nBelcaire;3;M€;250;non',
      'unit',
      'accounts',
    ],
    [
      'Fonds levés;Devise;Cotisation 2026;Payé\nElvane;1500000;USD;400;oui\nFulmeo;300000;EUR;150;non',
      'unit',
      'raised',
    ],
    [
      'Exercice;Chiffre d’affaires;Cotisation;Payé\nCorvane;2021;1500000;300;oui\nDorlisse;2020;300000;50;non',
      'dated',
      'figures',
    ],
  ] as const;
  for (const [rows, question, answer] of files) {
    const file = `Entreprise;${rows}`;
    assert.ok(asks(await sendOwnFile(lead, file, `${answer}.csv`), question), answer);
    await confirmImport(
      lead,
      await previewed(lead, file, `${answer}.csv`, { [question]: answer, replaces: 'none' }),
    );
  }
  const expected = [
    'Arvelle 50000',
    'Belcaire 25000',
    'Corvane 30000',
    'Dorlisse 5000',
    'Elvane 40000',
    'Fulmeo 15000',
  ];
  assert.deepEqual(await dues(world), expected);
  assert.ok((await readMemberships(world.ctx)).every(({ year }) => year >= 2026));
  const periods = (await storedRows(world, 'register.actor_figure', {})).map((row) => row['period']);
  assert.ok(periods.includes('2021') && periods.includes('2020'), periods.join());
});

onPeople('a later list is read as the first was, and erases nothing', async (world) => {
  const lead = await enter(world);
  const answers = { replaces: 'none' };
  const first = 'Nom;Adresse;Date de création\nElvora;4 rue des Ormes, 35000 Rennes;11/2018';
  await confirmImport(lead, await previewed(lead, first, 'first.csv', answers));
  const fair = `Nom;Adresse;Date de création;E-mail
Northgate Labs;10 Elm Street Boston, MA 02141, United States;;
Pinecrest Systems;22 Oak Avenue Austin, TX 73301, United States;;
Redwood Sensors;5 Bay Road Oakland, CA 94607, United States;;
Elvora;;2018;"ada@elvora.example; bob@elvora.example"
Galvéo;3 avenue du Parc, 35170 Bruz;;`;
  assert.equal((await sendOwnFile(lead, fair, 'fair.csv')).form('Aperçu').fields['c1'], 'address:kept');
  await confirmImport(lead, await previewed(lead, fair, 'fair.csv', answers));
  assert.match(JSON.stringify(await valuesOf(world, 'commune')), /35047/);
  assert.deepEqual(
    (await ownColumns(world.ctx)).map(({ label }) => label.fr),
    ['Adresse'],
  );
  assert.deepEqual(await valuesOf(world, 'active_from'), ['2018-11']);
  const emails = (await readContacts(world.ctx, 'all')).map(({ email }) => email).sort();
  assert.deepEqual(emails, ['ada@elvora.example', 'bob@elvora.example']);
});

onPeople(
  'a missing name, a first row that may be data and a very small round are asked about',
  async (world) => {
    const lead = await enter(world);
    const nameless = `Ville;Site web;Prénom du contact;Nom du contact;Courriel;Cotisation 2026;Moyen de paiement
Rennes;https://nacrelle.example;Lise;Aubry;lise@nacrelle.example;300;Virement
Bruz;https://ondalys.example;Marc;Belin;marc@ondalys.example;450;Chèque`;
    assert.ok(asks(await sendOwnFile(lead, nameless), 'column-of-name'));

    const names = 'Quartzo\nRivelle\nSabliane';
    assert.ok(asks(await sendOwnFile(lead, names), 'firstRow'));
    await confirmImport(lead, await previewed(lead, names, 'names.csv', { firstRow: 'data' }));
    assert.deepEqual((await valuesOf(world, 'name')).sort(), ['Quartzo', 'Rivelle', 'Sabliane']);

    const rounds =
      'Entreprise;Date;Montant;Type de tour\nQuartzo;2025-03-14;1000 €;Série A\nRivelle;2025-04-15;2000000 €;Série A';
    const columns = await sendOwnFile(lead, rounds, 'rounds.csv');
    assert.ok(asks(columns, 'smallRounds'));
    const preview = await checkColumns(lead, columns, { smallRounds: 'unknown' });
    await lead.send(preview.form(factImportWords.apply), {});
    const stored = await storedRows(world, 'register.company_fact', {});
    assert.deepEqual(stored.map((row) => String(row['cents'])).sort(), ['200000000', 'null']);
  },
);

onPeople('an old refusal does not undo a subscription that was confirmed since', async (world) => {
  const lead = await enter(world);
  const email = 'mia@courrier.example';
  const refusals = async () => (await storedRows(world, 'people.mail_refusal', {})).length;
  const upload = (answers: Record<string, string>) =>
    uploadPeople(lead, refusalsImportPath, `Courriel\n${email}`, { all: 'objected', ...answers });
  await applyPreview(lead, await upload({}));
  assert.equal(await refusals(), 1);
  await saveForm(lead, subscribeSettingsPath, { isOpen: 'yes' });
  await join(world, { email });
  assert.ok(asks(await upload({}), 'laterRefusals'));
  await applyPreview(lead, await upload({ laterRefusals: 'no' }));
  const list = `Entreprise;E-mail;Désabonné\nArvelle;${email};oui`;
  await confirmImport(lead, await previewed(lead, list, 'list.csv', { laterRefusals: 'no' }));
  assert.equal(await refusals(), 0);
  await applyPreview(lead, await upload({ laterRefusals: 'yes' }));
  assert.equal(await refusals(), 1);
});

onPeople('a total that may include a round is asked about, whichever comes first', async (world) => {
  const lead = await enter(world);
  const totals = async (rows: string, replaces = 'none') =>
    confirmImport(
      lead,
      await previewed(lead, `Nom;Total des fonds levés\n${rows}`, 'totals.csv', { year: '2026', replaces }),
    );
  const rounds = async (rows: string) => {
    const columns = await sendOwnFile(lead, `Entreprise;Date;Montant;Type de tour\n${rows}`, 'rounds.csv');
    return checkColumns(lead, columns, { replaces: 'none' });
  };
  const raised = async (slug: string) => {
    const facts = await teamFacts(world.ctx, slug);
    const source = facts.round[0].source;
    const elsewhere = { ...noFacts, round: facts.round.map((one) => ({ ...one, beyondTotal: null })) };
    const shared = withReceivedTotal(elsewhere, sharedTotal(facts) ?? undefined, source);
    assert.equal(totalRaised(shared).euroCents, totalRaised(facts).euroCents);
    return Number(totalRaised(facts).euroCents) / 1e8;
  };
  const first = await totals('Arvelle;19 M€\nBelcaire;5 M€\nCorvane;8 M€');
  const plain = await rounds('Belcaire;2026-03-02;5 M€;Série A\nCorvane;2025-03-02;2 M€;Série A');
  assert.ok(!asks(plain, 'inTotal'));
  await lead.send(plain.form(factImportWords.apply), {});

  const preview = await rounds('Arvelle;2026;21 M€;Série B');
  await lead.send(preview.form(factImportWords.apply), { inTotal: 'no' });
  assert.equal(await raised('arvelle'), 40);
  assert.match((await world.visitor().get('/acteurs/arvelle/faits')).text, /40\s(M€|000\s000)/);
  const overview = () => lead.get('/acteurs/faits-entreprises');
  (await overview()).lacks(statedTotalWords.answer);

  // The answer was about the former total.
  await totals('Arvelle;45 M€\nBelcaire;5 M€\nCorvane;8 M€', /[\da-f-]{36}/.exec(first.path)?.[0]);
  assert.equal(await raised('arvelle'), 45);
  const form = (await lead.follow(await overview(), statedTotalWords.answer)).form(factFormWords.save);
  const unsaid = await lead.send(form, {});
  assert.equal(unsaid.status, 422);
  await lead.send(unsaid.form(factFormWords.save), { inTotal: 'yes' });
  assert.equal(await raised('arvelle'), 45);
  (await overview()).lacks(statedTotalWords.answer);

  await lead.send((await rounds('Corvane;2026;3 M€;Série B')).form(factImportWords.apply), {});
  assert.equal(await raised('corvane'), 8);
  (await overview()).shows(statedTotalWords.answer);

  // An earlier round that the total is too small to hold.
  const larger = await rounds('Corvane;2024-03-02;50 M€;Série B');
  await lead.send(larger.form(factImportWords.apply), { inTotal: 'no' });
  assert.equal(await raised('corvane'), 58);
});

onPeople('a list corrects its own 1 January to a year, and a person any date', async (world) => {
  const lead = await enter(world);
  const shown = async () =>
    (await storedRows(world, 'register.actor', {}))
      .map((row) => `${row['slug']} ${row['active_from']}`)
      .sort();
  for (const rows of ['Arvelle;2000-01-01\nBelcaire;2001-06-15', 'Arvelle;2000\nBelcaire;2001'])
    await confirmImport(lead, await previewed(lead, `Nom;Date de création\n${rows}`, 'list.csv', {}));
  assert.deepEqual(await shown(), ['arvelle 2000', 'belcaire 2001-06-15']);
  await save(lead, [(await rowsOf(lead))[1], { active_from: '2001' }]);
  assert.deepEqual(await shown(), ['arvelle 2000', 'belcaire 2001']);
});

onPeople('dues are not imported by a post that does not say which preview it confirms', async (world) => {
  const lead = await enter(world);
  const preview = await previewed(lead, 'Entreprise;Cotisation 2026;Payé\nArvelle;500;oui', 'dues.csv', {});
  const field = (name: string) =>
    preview.root.querySelector(`form[action$="/application"] [name=${name}]`)?.getAttribute('value') ?? '';
  await lead.post(`${preview.path}/application`, { difference: field('difference'), once: field('once') });
  assert.deepEqual(await dues(world), []);
  await confirmImport(lead, await lead.get(preview.path));
  assert.deepEqual(await dues(world), ['Arvelle 50000']);
});
