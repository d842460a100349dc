import assert from 'node:assert/strict';
import { totalWords } from '#kit/imports/preview-totals.tsx';
import { smeOrUnknownLabel, unknownSizeKind } from '#register/actors/core/unknown-size.rules.ts';
import { actorFields, storedActors } from '#register/actors/fields/queries.ts';
import { measureTerritory } from '#register/actors/figures/measure.queries.ts';
import { caseBytes } from '../../../../test/harness/cases.ts';
import {
  checkColumns,
  confirmImport,
  sendOwnFile,
  someSource,
} from '../../../../test/harness/import-steps.ts';
import { storedRows } from '../../../../test/harness/stored.ts';
import type { SeenPage, Visitor } from '../../../../test/harness/visitor.ts';
import { onPeople, type World } from '../../../../test/harness/world.ts';
import { factImportWords } from '../facts.messages.ts';
import { remarkWords } from '../rows.messages.ts';
import { importStepsWords } from '../steps.messages.ts';
import { importPerimeterWords } from './messages.ts';

const company = unknownSizeKind.code;

async function inGrenoble(world: World): Promise<Visitor> {
  const lead = await world.enter('mandate/territory-lead');
  await lead.post('/territoire/perimetre/modifier', { perimeter: 'Grenoble-Alpes-Métropole' });
  return lead;
}

function send(lead: Visitor, file: string): Promise<SeenPage> {
  return file.endsWith('.csv')
    ? sendOwnFile(lead, caseBytes(`territory-lists/${file}`), file)
    : sendOwnFile(lead, file, `${file.length}.csv`);
}

/** As proposed, but for `answers`. */
async function imported(
  lead: Visitor,
  file: string,
  answers: Record<string, string> = {},
): Promise<{ preview: SeenPage; done: SeenPage }> {
  const preview = await checkColumns(lead, await send(lead, file), answers);
  const done = preview.has('button', factImportWords.apply)
    ? await lead.send(preview.form(factImportWords.apply), {})
    : await confirmImport(lead, preview);
  assert.equal(done.status, 200);
  return { preview, done };
}

/** A field's values, in the order of the names. */
async function column(world: World, name: string): Promise<unknown[]> {
  const field = (await actorFields(world.ctx)).find(({ key, label }) => key === name || label.fr === name);
  assert.ok(field, name);
  return (await storedActors(world.ctx, 'listed')).map((actor) => field.read(actor));
}

async function figures(world: World): Promise<[companies: number, jobs: number | null, euros: number]> {
  const { companies, jobs, funds } = await measureTerritory(world.ctx, '2026-11-23');
  return [companies.length, jobs.minimum, Number(funds.get(2026)?.cents ?? 0) / 100];
}

onPeople('members elsewhere stay listed, and a national list brings only local rounds', async (world) => {
  const lead = await inGrenoble(world);
  (await imported(lead, 'members-elsewhere.csv')).preview.shows(importPerimeterWords.OUTSIDE_KEPT);
  const { preview } = await imported(lead, 'national-rounds.csv');
  preview.shows(importPerimeterWords.OUTSIDE_PERIMETER).row(importPerimeterWords.leftOut, 'Fastorine');
  assert.deepEqual(await figures(world), [3, 40, 2_000_000]);
  await imported(lead, 'rounds-same-day.csv');
  assert.deepEqual(await figures(world), [3, 40, 29_100_000]);
  assert.equal((await storedRows(world, 'register.company_fact_party')).length, 3);
  const links = [
    'Arvelune (https://www.notion.so/Arvelune-1a2b?pvs=21)',
    'Dorsavel (https://wiki.example/d)',
  ];
  const rounds = `company;amount;round;date;city\n${links.map((name) => `${name};1 M€;Series A;2026-10-20;`).join('\n')}`;
  assert.equal((await send(lead, rounds)).form('Aperçu').fields['newCompanies'], undefined);
  const last = await imported(
    lead,
    `${rounds}\nHurlevane;lots;Seed;2026;Lille\nIvrane;1 M€;Spinout;2026;Lille`,
  );
  assert.equal(
    last.preview.rows(totalWords.caption)[0]?.cell(totalWords.local).content.replace(/\D/g, ''),
    '1000000',
  );
  assert.equal(last.preview.lacks(factImportWords.faultsNote).rows(importPerimeterWords.leftOut).length, 2);
  assert.deepEqual([(await column(world, 'name')).length, await figures(world)], [5, [3, 40, 30_100_000]]);
});

onPeople('a row without a recognised town counts only if it is blank and said to be local', async (world) => {
  const lead = await inGrenoble(world);
  const file = 'Nom;Ville\nAlvor;Grenoble\nBrenix;\nCorvane;Xyzzyville\nDulmen;Berlin\nEstril;Lyon';
  const cases: readonly (readonly [Record<string, string>, listed: number, counted: number])[] = [
    [{}, 1, 1],
    [{ outside: 'keep', noTown: 'unknown' }, 5, 1],
    [{ outside: 'leave', noTown: 'local' }, 3, 2],
    [{ outside: '', noTown: '' }, 1, 1],
  ];
  for (const [answers, ...expected] of cases) {
    const { done } = await imported(lead, file, answers);
    assert.deepEqual(
      [(await column(world, 'name')).length, (await figures(world))[0]],
      expected,
      JSON.stringify(answers),
    );
    await lead.send(done.form(importStepsWords.undo), {});
  }
});

onPeople('a territory without a perimeter sets one and comes back to its file', async (world) => {
  const lead = await world.enter('mandate/territory-lead');
  await lead.post('/territoire/perimetre/modifier', { perimeter: '' });
  (await lead.get('/acteurs/imports/nouveau')).shows(importPerimeterWords.offer);
  const form = await lead.follow(
    await send(lead, 'members-elsewhere.csv'),
    importPerimeterWords.setPerimeter,
  );
  const back = await lead.send(form.form('Enregistrer'), { perimeter: 'Grenoble-Alpes-Métropole' });
  assert.equal(back.lacks(importPerimeterWords.offer).form('Aperçu').fields['outside'], 'keep');
});

onPeople('a size stays unknown until a file gives it, and is not lost afterwards', async (world) => {
  const lead = await inGrenoble(world);
  await imported(lead, 'kind-company.csv');
  const first = ['academic', company, company, company, company];
  assert.deepEqual(await column(world, 'kind'), first);
  await imported(lead, 'Nom;Type;Ville\nIsolvane;Entreprise;Grenoble');
  for (const path of ['/acteurs/isolvane', '/acteurs/isolvane/valeurs'])
    assert.doesNotMatch((await world.visitor().get(path)).text, /PME/);
  (await world.visitor().get('/acteurs')).shows(smeOrUnknownLabel);
  assert.doesNotMatch((await lead.get('/acteurs/tableau')).text, /PME(?! ou)/);
  const exported = await (await lead.raw('/acteurs.csv')).text();
  assert.doesNotMatch(exported, /PME/);
  const again = await checkColumns(lead, await send(lead, exported), {});
  again.lacks(remarkWords.CELL_UNREAD);
  assert.doesNotMatch(again.text, /PME/);
  const sizes = 'Nom;Qui;Ville\nIsolvane;PME;Grenoble\nJaspirel;Start-up;Meylan';
  await lead.send((await imported(lead, sizes)).done.form(importStepsWords.undo), {});
  assert.deepEqual(await column(world, 'kind'), first);
  await imported(lead, sizes);
  await imported(
    lead,
    'Nom;Type;Ville\nIsolvane;Entreprise;Grenoble\nJaspirel;Société;Meylan\nZelmor;Zorglub;Vif',
  );
  assert.deepEqual(await column(world, 'kind'), ['academic', 'sme', 'startup', company, company, company]);
});

onPeople('kinds are found by their values, and a day of joining is kept', async (world) => {
  await imported(await inGrenoble(world), 'kind-heading.csv');
  assert.deepEqual(await column(world, 'kind'), [
    'investor',
    'public_body',
    'academic',
    'sme',
    'sme',
    'large_company',
  ]);
  assert.equal((await column(world, "Date d'adhésion"))[0], '2015-06-25');
});

onPeople(
  'a private column takes the next file’s only if the team chose it, or if no field reads it',
  async (world) => {
    const lead = await inGrenoble(world);
    await imported(
      lead,
      'Nom;Type;market;Description;Lot;Rang\nAlvor;Or;B2B;Des capteurs pour les vignes;A;1',
      { c3: 'column:text:new' },
    );
    const next = await send(
      lead,
      'Nom;Type;market;Description;Lot;Rang\nBrenix;PME;Santé;Un logiciel pour les cliniques;B;premier',
    );
    const { fields } = next.form('Aperçu');
    assert.deepEqual(
      [1, 2, 3, 4, 5].map((at) => fields[`c${at}`]),
      ['kind', 'domains', 'column:text:col_3', 'column:text:col_4', 'column:text:new'],
    );
  },
);

onPeople('lists, records and placeholder dates are read as exports write them', async (world) => {
  const lead = await inGrenoble(world);
  await imported(lead, 'list-in-a-cell.csv');
  assert.deepEqual(await column(world, 'active_from'), ['2016-04-01', null, null, '2019']);
  await imported(lead, 'record-in-a-cell.csv');
  assert.deepEqual((await column(world, 'domains')).map(Boolean), [
    true,
    true,
    true,
    false,
    true,
    true,
    true,
  ]);
  for (const sector of await storedRows(world, 'register.subdomain'))
    assert.doesNotMatch(String(sector['name_fr']), /[[\]']/);
  assert.deepEqual((await column(world, 'kind')).slice(4), ['sme', 'large_company', 'sme']);
  assert.ok((await column(world, 'commune')).every(Boolean));
  assert.deepEqual((await storedRows(world, 'register.contact')).map((row) => row['name']).sort(), [
    'MOLLARD Yann',
    'RAVIER Inès',
    'VERDAN Lise',
  ]);
});

onPeople(
  'a total to date filters, enters no year, and is hidden with a confidential round',
  async (world) => {
    const lead = await inGrenoble(world);
    await imported(lead, 'hashtags-and-total.csv');
    const found = async (): Promise<string[]> =>
      [
        ...new Set(
          (await world.visitor().get('/acteurs?raisedMin=1000000')).text.match(/Talvoria|Ubrelane|Vercolis/g),
        ),
      ].sort();
    assert.ok((await column(world, 'domains')).every(Boolean));
    assert.deepEqual(
      [await found(), await figures(world)],
      [
        ['Talvoria', 'Vercolis'],
        [3, null, 0],
      ],
    );
    await imported(lead, 'Entreprise;Date;Montant;Tour;Confidentiel\nVercolis;2025;6 M€;Série A;oui');
    assert.deepEqual(await found(), ['Talvoria']);
  },
);

onPeople('a national list moves nobody out, and a region is enough to leave a row out', async (world) => {
  const lead = await inGrenoble(world);
  await imported(lead, 'Nom;Ville;Site\nAlvor;Grenoble;alvor.example');
  const file =
    'Nom;Ville;Site;Région\nAlvor;Orléans;alvor.example;Centre-Val de Loire\nBrenix;;;Bretagne\nCorvane;Vif;;';
  (await imported(lead, file, { noTown: 'local' })).preview.shows(remarkWords.LOCAL_TOWN_KEPT);
  assert.deepEqual([await column(world, 'name'), (await figures(world))[0]], [['Alvor', 'Corvane'], 2]);
  (await imported(lead, file, { outside: 'keep' })).preview.shows(remarkWords.MOVES_OUTSIDE);
});

onPeople(
  'figures take their row’s year, or one year for the file: the last one in January',
  async (world) => {
    world.at('2027-01-05T09:00:00Z');
    const lead = await inGrenoble(world);
    const periods = async (): Promise<string[]> =>
      (await storedRows(world, 'register.actor_figure'))
        .map((row) => String(row['period']).slice(0, 4))
        .sort();
    const { preview } = await imported(
      lead,
      'Nom;Ville;Effectif;Année effectif\nAlvor;Vif;12;2024\nBrenix;Vif;20-49;2025\nCorvane;Vif;7;',
    );
    preview.shows(remarkWords.FIGURE_YEAR_UNKNOWN);
    await imported(lead, 'name;city;employees;total raised\nDulmen;Vif;11-50 employees;2 M€');
    assert.deepEqual(
      [await periods(), await figures(world)],
      [
        ['2024', '2025', '2026', '2026'],
        [4, 43, 0],
      ],
    );
  },
);

onPeople('archiving a company whose figure was typed lets its import be undone', async (world) => {
  const lead = await inGrenoble(world);
  const { done } = await imported(lead, 'members-elsewhere.csv');
  await lead.post('/acteurs/arvelune/chiffres/nouveau', {
    ...someSource,
    indicator: 'effectif',
    period: '2025',
    value: '12',
  });
  (await lead.get(done.path)).shows(importStepsWords.archiveFirst);
  await lead.post('/acteurs/arvelune/archiver', { reason: 'Erreur' });
  await lead.send((await lead.get(done.path)).form(importStepsWords.undo), {});
  assert.deepEqual(await column(world, 'name'), []);
});

onPeople('a round that is imported again with a corrected amount counts once', async (world) => {
  const lead = await world.enter('mandate/territory-lead');
  await imported(lead, 'members-elsewhere.csv');
  for (const amount of ['60 M€', '6 M€'])
    await imported(lead, `company;amount;round;date\nArvelune;${amount};Series A;2026-10-20`);
  assert.equal((await figures(world))[2], 6_000_000);
});
