import assert from 'node:assert/strict';
import { actorFields, storedActors } from '#register/actors/fields/queries.ts';
import { contactWords } from '#register/community/contacts/messages.ts';
import { readContacts } from '#register/community/contacts/queries.ts';
import type { GridRow } from '#register/team-table/table/grid.rules.ts';
import { saveForm } from '../../../test/harness/actor-steps.ts';
import { airtableExport, englishAirtable, frenchAirtable } from '../../../test/harness/airtable-export.ts';
import { sendFacts } from '../../../test/harness/fact-steps.ts';
import {
  checkColumns,
  confirmImport,
  judgeList,
  sendOwnFile,
  settled,
} from '../../../test/harness/import-steps.ts';
import { storedRow, storedRows } from '../../../test/harness/stored.ts';
import { save } from '../../../test/harness/table-steps.ts';
import type { SeenPage, Visitor } from '../../../test/harness/visitor.ts';
import { onPeople, type World } from '../../../test/harness/world.ts';
import { countRemarks } from './changes/summary.queries.ts';
import { factImportWords } from './facts.messages.ts';
import { importStepsWords } from './steps.messages.ts';

const fieldsOf = (page: SeenPage) => page.form('Aperçu').fields;
const questionsOf = (page: SeenPage): string[] => [
  ...new Set(
    page.root
      .querySelectorAll('[aria-labelledby=questions] select, [aria-labelledby=questions] input')
      .map((one) => one.getAttribute('name') ?? ''),
  ),
];
const remarksOf = async (world: World, page: SeenPage): Promise<string[]> =>
  (await countRemarks(world.ctx, page.path.split('/').at(-1) ?? '')).map(({ code }) => code).sort();

/** Each organisation's cells, by its name and then by the name of the column. */
async function tableOf(world: World): Promise<Record<string, Record<string, string>>> {
  const fields = await actorFields(world.ctx);
  return Object.fromEntries(
    (await storedActors(world.ctx, 'listed')).map((actor) => [
      actor.values['name'],
      Object.fromEntries(fields.map((one) => [one.label.fr, one.show(one.read(actor), 'en')])),
    ]),
  );
}

async function confirmWith(
  lead: Visitor,
  page: SeenPage,
  answers: Record<string, string>,
): Promise<SeenPage> {
  const difference = page.root.querySelector('input[name=difference]')?.getAttribute('value') ?? '';
  const once =
    page.root.querySelector('form[action$="/application"] [name=once]')?.getAttribute('value') ?? '';
  return settled(lead, await lead.post(`${page.path}/application`, { difference, once, ...answers }));
}

onPeople(
  'an Airtable export goes in with three submissions, and nothing is lost or made public',
  async (world) => {
    const lead = await world.enter('mandate/territory-lead');
    for (const columns of [frenchAirtable, englishAirtable]) {
      const proposed = await sendOwnFile(lead, airtableExport(columns), `${columns[0]?.[0]}.csv`);
      const fields = fieldsOf(proposed);
      assert.deepEqual(
        columns.map(([heading], index) => [heading, fields[`c${index}`]]),
        columns.map(([heading, field]) => [heading, field]),
      );
      assert.deepEqual(
        questionsOf(proposed)
          .filter((name) => !name.startsWith('year-'))
          .map((name) => name.split('-')[0]),
        [...(columns === frenchAirtable ? ['amounts'] : []), 'kind', 'visibility'],
      );
      const preview = await checkColumns(lead, proposed);
      // The second list's names resemble the first's.
      const remarks = (await remarksOf(world, preview)).filter((code) => code !== 'MAY_BE_KNOWN');
      assert.deepEqual(remarks, [
        'CONTACT',
        ...(columns === frenchAirtable ? ['FIGURE_ADDED'] : []),
        'OWN_VALUE',
      ]);
      await confirmImport(lead, preview);
    }
    const table = await tableOf(world);
    assert.equal(Object.keys(table).length, 400);
    assert.partialDeepStrictEqual(table['Brémolys'], {
      Adhérent: 'Yes',
      Site: 'https://www.bremolys.example',
      Besoins: 'Recrutement, formation ; Locaux',
      'Montant (€)': '2500.5',
      'Avancement (%)': '2',
      Adresse: '3 rue des Essais',
    });
    await storedRow(world, 'register.actor_figure', { period: '2026', number: 3 });
    assert.partialDeepStrictEqual(table['Estialab'], { Badge: '0042', Date: '11 Jul 2024' });
    assert.partialDeepStrictEqual(table['Brémolys Labs'], {
      'Raised to date ($)': '37,500',
      Tags: 'B2C ; AI/ML ; Impact',
    });
    assert.ok((await actorFields(world.ctx)).every((one) => !one.own || !one.public));
    const contacts = await readContacts(world.ctx, 'all');
    assert.equal(contacts.length, 600);
    assert.deepEqual(
      contacts
        .filter(({ actorName }) => actorName === 'Orvalys Labs')
        .map(({ name, email }) => [name, email]),
      [
        ['Maëlys Orvanne', 'ceo@labs.orvalys.example'],
        ['Ilyes Cimécourt', 'cto@labs.orvalys.example'],
      ],
    );
    const again = await checkColumns(
      lead,
      await sendOwnFile(lead, airtableExport(frenchAirtable, 30), 'Adhérent.csv'),
    );
    assert.deepEqual(await remarksOf(world, again), []);
  },
);

onPeople(
  'an older file keeps what was typed since, and only an applied mapping is remembered',
  async (world) => {
    let lead = await world.enter('mandate/territory-lead');
    const file = (desk: string, site = 'orvalys.example') =>
      `Nom;Site;Bureau;Effectif 2025;E-mail;Téléphone\nOrvalys;${site};${desk};12;a@orvalys.example;01 99 00 00 01\nTalvenor;;${desk};;;`;
    const preview = async (text: string, name = 'liste.csv') =>
      checkColumns(lead, await sendOwnFile(lead, text, name));
    const wrong = await checkColumns(lead, await sendOwnFile(lead, file('B12')), { c2: 'summary_fr' });
    assert.equal(fieldsOf(await sendOwnFile(lead, file('B13')))['c2'], 'column:text:new');
    await lead.submit(await confirmImport(lead, wrong), importStepsWords.undo.fr);
    await confirmImport(lead, await preview(file('B12')));

    const [row]: GridRow[] = JSON.parse((await lead.get('/territoire/acteurs/lignes.json')).body).rows;
    const headcount = Object.keys(row?.cells ?? {}).find((key) => row?.cells[key] === '12') ?? '';
    await save(lead, [row, { col_1: 'C7', website: 'neuf.example', [headcount]: '15' }]);
    const [held] = await readContacts(world.ctx, 'all');
    await saveForm(lead, `/acteurs/orvalys/contacts/${held?.id}`, { phone: '01 99 00 00 02' });
    const state = async () => {
      const { Orvalys, Talvenor } = await tableOf(world);
      const [first]: GridRow[] = JSON.parse((await lead.get('/territoire/acteurs/lignes.json')).body).rows;
      const [contact] = await readContacts(world.ctx, 'all');
      return [
        Orvalys?.['Bureau'],
        Orvalys?.['Site'],
        first?.cells[headcount],
        contact?.phone,
        Talvenor?.['Bureau'],
      ];
    };
    world.at('2026-11-25T09:00:00Z');
    lead = await world.enter('mandate/territory-lead');
    const typed = ['C7', 'https://neuf.example', '15', '01 99 00 00 02'];
    await confirmWith(lead, await preview(file('A1', 'ancien.example'), 'liste (1).csv'), { same: '2' });
    assert.deepEqual(await state(), [...typed, 'A1']);
    await confirmWith(lead, await preview(file('A1', 'autre.example'), 'liste (2).csv'), {
      same: '2',
      replace: '2',
    });
    assert.deepEqual(await state(), ['A1', 'https://autre.example', '12', '01 99 00 00 01', 'A1']);

    const effective = async (): Promise<unknown> => (await state())[2];
    const [now]: GridRow[] = JSON.parse((await lead.get('/territoire/acteurs/lignes.json')).body).rows;
    const corrected = [{ id: now?.id, cells: [{ column: headcount, text: '99', seen: '12' }] }];
    await lead.post('/territoire/acteurs/cellules.json', { rows: JSON.stringify(corrected) });
    const repeated = await preview('Nom;Site;Effectif 2025\nOrvalys;autre.example;12', 'liste (2).csv');
    assert.deepEqual(await remarksOf(world, repeated), ['MATCHED', 'NOTHING_SHOWN', 'TYPED_KEPT']);
    await confirmWith(lead, repeated, { replace: '2' });
    assert.equal(await effective(), '12');

    const twice = await preview('Nom;Étage;Secteur\nTalvenor;B;Santé\nTalvenor;C;Santé');
    assert.equal((await remarksOf(world, twice)).includes('TYPED_KEPT'), false);
    await confirmImport(lead, twice);
    const added = await preview('Nom;Secteur\nTalvenor;Santé, Énergie');
    assert.match(added.text, /Santé.* \+ .*nergie/);
  },
);

onPeople('a file without a header is read, and what facts leave in doubt is asked', async (world) => {
  const lead = await world.enter('mandate/territory-lead');
  const bare =
    'Orvalys;orvalys.example;Sète\nTalvenor;talvenor.example;Sète\nTalvenor;talvenor-bio.example;Agde';
  await confirmImport(lead, await checkColumns(lead, await sendOwnFile(lead, bare), { c2: 'commune' }));
  assert.equal((await storedActors(world.ctx, 'listed')).length, 3);
  const twice = await checkColumns(lead, await sendOwnFile(lead, 'Nom;Création\nTalvenor;2012'));
  await confirmWith(lead, twice, { 'which-2': 'talvenor' });
  assert.equal((await storedRows(world, 'register.actor', { active_from: '2012' }))[0]?.['slug'], 'talvenor');

  const rounds = [
    'Nom de la startup;Site;Date;Montant;Où en est-on',
    'Ancien nom;www.orvalys.example;2023;2000000;Annoncée',
    'Orvalys;;2024;3000000;Annulée',
    'Talvenor;;2024;4000000;Réalisée',
  ];
  const asked = await sendFacts(lead, rounds.join('\n'));
  const answers = Object.fromEntries(
    questionsOf(asked).map((name) => [name, { v: 'done', c: 'talvenor' }[name[0] ?? ''] ?? 'round']),
  );
  assert.equal(Object.keys(answers).filter((name) => /^(?:v4|company)-/.test(name)).length, 2);
  await lead.submit(await checkColumns(lead, asked, answers), factImportWords.apply.fr);
  const undated = await sendFacts(lead, 'Entreprise;Effectif\nOrvalys;12');
  const [year = ''] = questionsOf(undated);
  await lead.submit(await checkColumns(lead, undated, { [year]: '2025' }), factImportWords.apply.fr);
  assert.match((await lead.get('/acteurs/orvalys/faits')).text, /2023.*2 (?:000 000 |M)€/);
  assert.equal((await storedRows(world, 'register.company_fact')).length, 3);
  assert.match((await lead.get('/acteurs/orvalys/faits')).text, /2025 12/);
});

onPeople(
  'a corrected address comes back only if its row is ticked, and on the same contact',
  async (world) => {
    const lead = await world.enter('mandate/territory-lead');
    const [wrong, right] = ['pat@orvalys.invalid', 'right@orvalys.invalid'];
    const preview = (year: number): Promise<SeenPage> =>
      judgeList(lead, `Nom;Site;Contact email;Effectif ${year}\nOrvalys;orvalys.example;${wrong};12`);
    const addresses = async (): Promise<unknown[]> =>
      (await storedRows(world, 'register.contact')).map((one) => one['email']);
    await confirmImport(lead, await preview(2023));
    const [contact] = await storedRows(world, 'register.contact');
    await saveForm(lead, `/acteurs/orvalys/contacts/${contact?.['id']}`, { email: right });
    const again = await preview(2024);
    assert.ok((await remarksOf(world, again)).includes('TYPED_KEPT'));
    await confirmImport(lead, again);
    assert.deepEqual(await addresses(), [right]);
    await confirmWith(lead, await preview(2025), { replace: '2' });
    assert.deepEqual(await addresses(), [wrong]);
  },
);

onPeople('a deleted contact comes back only if its row is ticked', async (world) => {
  const lead = await world.enter('mandate/territory-lead');
  const preview = (year: number): Promise<SeenPage> =>
    judgeList(
      lead,
      `Nom;Site;Contact email;Effectif ${year}\nOrvalys;orvalys.example;pat@orvalys.invalid;12`,
    );
  const count = async (): Promise<number> =>
    (await storedRows(world, 'register.contact')).filter((one) => !one['deleted_at']).length;
  await confirmImport(lead, await preview(2023));
  const [contact] = await storedRows(world, 'register.contact');
  await lead.send(
    (await lead.get(`/territoire/contacts/selection/suppression?ligne=${contact?.['id']}`)).form(
      contactWords.delete,
    ),
  );
  await confirmImport(lead, await preview(2024));
  assert.equal(await count(), 0);
  await confirmWith(lead, await preview(2025), { replace: '2' });
  assert.equal(await count(), 1);
});
