import assert from 'node:assert/strict';
import { saveForm } from '../../../test/harness/actor-steps.ts';
import { checkColumns, confirmImport, sendOwnFile } from '../../../test/harness/import-steps.ts';
import { previewed } from '../../../test/harness/list-versions.ts';
import { storedRows } from '../../../test/harness/stored.ts';
import { applyPreview, join, uploadPeople } from '../../../test/harness/subscriber-steps.ts';
import type { SeenPage } from '../../../test/harness/visitor.ts';
import { onPeople, type World } from '../../../test/harness/world.ts';
import { refusalsImportPath } from '../contacts/paths.rules.ts';
import { readContacts } from '../contacts/queries.ts';
import { ownColumns } from '../fields/queries.ts';
import { readMemberships } from '../memberships/queries.ts';
import { subscribeSettingsPath } from '../subscribers/rules.ts';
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
