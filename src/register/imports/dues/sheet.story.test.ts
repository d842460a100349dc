import assert from 'node:assert/strict';
import { test } from 'node:test';
import { importPermissions, registerPermissions } from '#register/actors/core/permissions.ts';
import { ownColumns } from '#register/actors/fields/queries.ts';
import { memberWords } from '#register/community/memberships/messages.ts';
import { readMemberships } from '#register/community/memberships/queries.ts';
import { membersPath } from '#register/community/memberships/rules.ts';
import { saveForm } from '../../../../test/harness/actor-steps.ts';
import { apiAs } from '../../../../test/harness/api-client.ts';
import { checkColumns, confirmImport, sendOwnFile } from '../../../../test/harness/import-steps.ts';
import { previewed, undo } from '../../../../test/harness/list-versions.ts';
import { proposedList } from '../../../../test/harness/proposed-list.ts';
import { applyPreview, uploadPeople } from '../../../../test/harness/subscriber-steps.ts';
import { onPeople, type World } from '../../../../test/harness/world.ts';
import { summaryWords } from '../changes/summary.messages.ts';
import { followerWords } from '../proposals/followers.rules.ts';
import { importRefusals } from '../steps.messages.ts';
import { duesWords } from './messages.ts';

const sheet = `Entreprise;Contact;Email;Référent;Statut adhésion;Cotisation 2026
Arvelle;Ada Fictive;ada@arvelle.example;Claire;Adhérent;Payée
Belcaire;Bob Fictif;bob@belcaire.example;Julien;Adhérent;En attente
Corvane;Cléo Fictive;cleo@corvane.example;Claire;Prospect;
Dorlisse;Dan Fictif;dan@dorlisse.example;Julien;Adhérent;Payée`;

const fromSheet = ['Arvelle 2026 ? paid', 'Belcaire 2026 ? unpaid', 'Dorlisse 2026 ? paid'];

async function members(world: World): Promise<string[]> {
  return (await readMemberships(world.ctx)).map(
    (one) => `${one.organisation} ${one.year} ${one.duesCents ?? '?'} ${one.paid ? 'paid' : 'unpaid'}`,
  );
}

const ownNames = async (world: World) => (await ownColumns(world.ctx)).map(({ label }) => label.fr);
const enter = (world: World) => world.enter('mandate/territory-lead');

onPeople(
  'one sheet makes the companies, their contacts and their memberships, and is undone',
  async (world) => {
    const [lead, api] = [await enter(world), await apiAs(world, 'territory-lead')];
    const columns = await sendOwnFile(lead, sheet);
    columns.shows(followerWords.colleagues);
    const preview = await checkColumns(lead, columns);
    preview.shows(summaryWords.contactCount.fr(4)).shows(duesWords.toStore.fr(3));
    preview.shows(duesWords.ofYear.fr(2026, 2, 1));
    assert.deepEqual(await members(world), []);
    const done = await confirmImport(lead, preview);
    done.shows(duesWords.stored.fr(3));
    assert.deepEqual(await members(world), fromSheet);
    assert.ok((await readMemberships(world.ctx)).every(({ slug }) => slug !== null));
    assert.equal((await api.all('/contacts')).length, 4);
    assert.deepEqual(await ownNames(world), ['Référent']);

    const [, { id }] = await readMemberships(world.ctx);
    await saveForm(lead, `${membersPath}/${id}/paiements/nouveau`, { cents: '80' });
    (await lead.get(done.path)).shows(duesWords.stored.fr(3));
    await undo(lead, done);
    const left = await readMemberships(world.ctx);
    assert.deepEqual(
      left.map((one) => [one.organisation, one.receivedCents]),
      [['Belcaire', 8000n]],
    );
    assert.deepEqual(await api.all('/contacts'), []);
  },
);

onPeople('a sheet with a column for each year gives a membership for each filled cell', async (world) => {
  const lead = await enter(world);
  const file = `Company,Status,Dues 2025,Paid on 2025,Dues 2026,Paid on 2026,Owner
Arvelle,Member,100,2025-02-01,150,2026-02-03,Claire
Belcaire,Former member,100,2025-03-01,,,Claire
Corvane,Prospect,,,,,Julien
Dorlisse,Member,,,150,,Julien`;
  await confirmImport(lead, await previewed(lead, file, 'members.csv', { visibility: 'public' }));
  assert.deepEqual(await members(world), [
    'Arvelle 2025 10000 paid',
    'Arvelle 2026 15000 paid',
    'Belcaire 2025 10000 paid',
    'Dorlisse 2026 15000 unpaid',
  ]);
  assert.deepEqual(await ownNames(world), ['Status', 'Owner']);
});

onPeople('whether amounts are paid is asked, and asked again for the next file', async (world) => {
  const lead = await enter(world);
  const asked = async (name: string) => {
    const page = await checkColumns(
      lead,
      await sendOwnFile(lead, `Nom;Cotisation 2026\n${name};150\nCorvane;`),
    );
    assert.ok(page.path.endsWith('/colonnes') && page.root.querySelector('[name=dues-paid]'));
    return page;
  };
  await confirmImport(lead, await checkColumns(lead, await asked('Arvelle'), { 'dues-paid': 'yes' }));
  await confirmImport(lead, await checkColumns(lead, await asked('Belcaire'), { 'dues-paid': 'no' }));
  assert.deepEqual(await members(world), ['Arvelle 2026 15000 paid', 'Belcaire 2026 15000 unpaid']);
});

onPeople(
  'a sheet that only changes dues is imported, unless they changed since its preview',
  async (world) => {
    const [lead, api] = [await enter(world), await apiAs(world, 'territory-lead')];
    await confirmImport(lead, await previewed(lead, sheet, 'liste.csv'));
    const later = sheet.replace('En attente', 'Payée').replace('Prospect;', 'Adhérent;Payée');
    const preview = await previewed(lead, later, 'liste.csv');
    preview.shows(memberWords.importCount.fr(2));
    const [, { id }] = await readMemberships(world.ctx);
    await api.done('PATCH', `/memberships/${id}`, { paid: true, notify: false });
    const again = await confirmImport(lead, preview);
    again.shows(importRefusals.REGISTER_MOVED).shows(memberWords.importCount.fr(1));
    const done = await confirmImport(lead, again);
    assert.equal((await members(world)).filter((one) => one.endsWith(' paid')).length, 4);
    await undo(lead, done);
    assert.deepEqual(await members(world), fromSheet.with(1, 'Belcaire 2026 ? paid'));
  },
);

onPeople('a row that is set aside gets its membership only once it is ticked', async (world) => {
  const lead = await enter(world);
  const file = 'Entreprise;Cotisation 2026\nArvelle;oui\nCorvane;oui\nhttps://belcaire.example;oui';
  const preview = await previewed(lead, file, 'liste.csv');
  preview.shows(duesWords.toStore.fr(2));
  await confirmImport(lead, preview, [4]);
  assert.equal((await members(world)).length, 3);
});

onPeople(
  'a row that is ticked as a listed company is asked about if it contradicts its dues',
  async (world) => {
    const lead = await enter(world);
    const file = (row: string) => `Entreprise;Ville;Cotisation 2026;Payé\n${row}`;
    await confirmImport(lead, await previewed(lead, file('Arvelle;Grenoble;200;oui'), 'a.csv'));
    const preview = await previewed(lead, file('Arvelle Group;Grenoble;300;non'), 'b.csv', {
      replaces: 'none',
    });
    const confirm = (page: typeof preview, fields: Record<string, string>) => {
      const form = page.form(
        page.root.querySelector('form[action$="/application"] button').text.replace(/\s+/g, ' '),
      );
      return lead.navigate(form.action, new URLSearchParams({ ...form.fields, ...fields }));
    };
    const asked = await confirm(preview, { same: '2' });
    asked.shows(importRefusals.DUES_OF_TICKED_ROW);
    assert.deepEqual(await members(world), ['Arvelle 2026 20000 paid']);
    await confirm(asked, { [asked.root.querySelector('[name^=dues-]').attributes.name]: 'update' });
    assert.deepEqual(await members(world), ['Arvelle Group 2026 30000 unpaid']);
  },
);

onPeople('memberships that came first from the same sheet are linked, and not doubled', async (world) => {
  const lead = await enter(world);
  const file = sheet.replace(/\nCorvane.*/, '');
  const first = await uploadPeople(lead, `${membersPath}/import`, file, { year: '2026' });
  first.shows(memberWords.importUnlisted);
  await applyPreview(lead, first);
  const preview = await previewed(lead, file, 'liste.csv');
  preview.shows(duesWords.toStore.fr(0));
  const done = await confirmImport(lead, preview);
  assert.deepEqual(await members(world), fromSheet);
  assert.ok((await readMemberships(world.ctx)).every(({ slug }) => slug !== null));
  await undo(lead, done);
  assert.deepEqual(await members(world), fromSheet);
});

onPeople(
  'a post that names its own columns keeps its effect, and « Référent » may be a contact',
  async (world) => {
    const [lead, api] = [await enter(world), await apiAs(world, 'territory-lead')];
    const { path } = await sendOwnFile(lead, sheet);
    const posted = { kind: 'sme', c0: 'name', c3: 'contact_name', c5: 'column:text:new' };
    await confirmImport(lead, await lead.navigate(path, new URLSearchParams(posted)));
    assert.deepEqual(await members(world), []);
    assert.deepEqual(await ownNames(world), ['Cotisation 2026 (2)']);
    assert.equal((await api.all('/contacts')).length, 4);

    const rows = ['Estival', 'Falun', 'Garance'].map((name) => `${name};Eva Fictive;eva@groupe.example`);
    const other = ['Nom;Référent;Email référent', ...rows].join('\n');
    const preview = await previewed(lead, other, 'groupe.csv', { followers: 'contacts' });
    await confirmImport(lead, preview.shows(summaryWords.contactCount.fr(3)));
    assert.deepEqual(await ownNames(world), ['Cotisation 2026 (2)']);
  },
);

test('a list that gives no dues keeps its private columns', async () => {
  for (const file of [
    'Nom;Adhérent;Date d’adhésion;Statut;Montant\nArvelle;oui;14/01/2021;En attente;500\nCorvane;non;;Validé;',
    'Name;Team members;Amount received\nArvelle;4;500000\nCorvane;12;2000000',
    'Nom;Nombre de membres;Montant;Payé\nArvelle;120;5000;oui\nCorvane;30;2000;non',
    'Nom;Cotisations sociales 2026;Payé\nArvelle;12000;oui\nCorvane;8000;non',
  ])
    assert.deepEqual(new Set((await proposedList(file)).fields), new Set(['name', 'private']));
});

test('the dues of a long list are proposed as memberships', async () => {
  const rows = Array.from({ length: 5_001 }, (_, rank) => `Société ${rank};150`);
  const { fields, review } = await proposedList(['Nom;Cotisation 2026', ...rows].join('\n'));
  assert.deepEqual([fields, review.faults], [['name', 'dues:dues'], []]);
});

test('whoever may import organisations may record dues', () => {
  for (const role of importPermissions['import.keep'])
    assert.ok(registerPermissions['actor.edit'].includes(role));
});
