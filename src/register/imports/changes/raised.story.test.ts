import assert from 'node:assert/strict';
import { conversionNote } from '#kit/imports/pacific-francs.ts';
import { totalWords } from '#kit/imports/preview-totals.tsx';
import { questionName } from '#kit/imports/questions.ts';
import { raisedFaults } from '#register/team-table/table/amounts/faults.rules.ts';
import { saveForm } from '../../../../test/harness/actor-steps.ts';
import { importFacts } from '../../../../test/harness/fact-steps.ts';
import { checkColumns, confirmImport, sendOwnFile } from '../../../../test/harness/import-steps.ts';
import { sqlOn } from '../../../../test/harness/other-file.ts';
import { storedRows } from '../../../../test/harness/stored.ts';
import { rowsOf, save } from '../../../../test/harness/table-steps.ts';
import type { SeenPage } from '../../../../test/harness/visitor.ts';
import { onPeople } from '../../../../test/harness/world.ts';
import { remarkWords } from '../rows.messages.ts';
import { importStepsWords } from '../steps.messages.ts';

async function totals(world) {
  const rows = await sqlOn(
    world,
    `select concat_ws(' ', a.slug, f.date, f.cents / 100) as total from register.standing_company_fact as f
      join register.actor as a on a.id = f.actor_id where f.kind = 'year_total' and not f.confidential order by 1`,
  );
  return rows.map((row) => row.total);
}

const ownNames = async (world) =>
  (await storedRows(world, 'register.own_column')).map((row) => row['name_fr']).sort();
const list = (heading, ...amounts) =>
  [
    `Société;Site;Effectif 2026;CA 2026;${heading}`,
    ...['Algolab', 'Bioxa', 'Cobalt', 'Dynamo']
      .slice(0, amounts.length)
      .map((name, at) => `${name};${name}.example;${at + 1};100 000 €;${amounts[at]}`),
  ].join('\n');
const preview = async (lead, text, fields = {}) =>
  checkColumns(lead, await sendOwnFile(lead, text, 'liste.csv'), fields);

onPeople('a list writes a year’s funds raised, keeps typed ones, and is undone', async (world) => {
  const lead = await world.enter('mandate/territory-lead');
  const first = await preview(lead, list('Fonds levés 2026', '1,2 M€', '500k', '0', 'beaucoup'));
  assert.ok(first.text.includes(remarkWords.RAISED_UNREAD.fr.slice(0, 30)));
  assert.ok(first.text.includes(remarkWords.RAISED_ZERO.fr.slice(0, 30)));
  assert.match(first.root.querySelector('#publication').text.split(';')[0], /Fonds levés 2026/);
  const applied = await confirmImport(lead, first);
  assert.deepEqual(await totals(world), ['algolab 2026 1200000', 'bioxa 2026 500000']);
  assert.deepEqual(await ownNames(world), []);
  const sources = await sqlOn(
    world,
    `select distinct f.source_id = i.source_id as "isFile" from register.company_fact as f, register.import as i
      where f.kind = 'year_total'`,
  );
  assert.deepEqual(sources, [{ isFile: true }]);
  const zero = await save(lead, [(await rowsOf(lead))[2], { raised_2026: '0' }]);
  assert.deepEqual(zero.rows[0].faults, { raised_2026: raisedFaults.ZERO.fr });
  assert.match((await world.visitor().get('/en/acteurs/algolab/chiffres')).text, /\b1\sjob\b/);
  assert.doesNotMatch((await world.visitor().get('/en/acteurs/algolab')).text, /\b1\sjobs/);
  await lead.submit(applied, importStepsWords.undo.fr);
  assert.deepEqual(await totals(world), []);

  await confirmImport(lead, await preview(lead, list('Fonds levés 2026', '1,2 M€', '500k', '')));
  await save(lead, [(await rowsOf(lead))[1], { raised_2026: '600 k€' }]);
  const later = await confirmImport(
    lead,
    await preview(lead, list('Fonds levés 2026', '2 M€', '500k', '3 000 000')),
  );
  assert.deepEqual(await totals(world), ['algolab 2026 2000000', 'bioxa 2026 600000', 'cobalt 2026 3000000']);
  await lead.submit(later, importStepsWords.undo.fr);
  assert.deepEqual(await totals(world), ['algolab 2026 1200000', 'bioxa 2026 600000']);
});

onPeople(
  'funds without a year are asked about, and no imported column takes a built-in name',
  async (world) => {
    const lead = await world.enter('mandate/territory-lead');
    const columns = await sendOwnFile(lead, list('Montant levé (k€)', '1200', '500'), 'liste.csv');
    const year = Object.keys(columns.form('Aperçu').fields).find((name) => name.startsWith('year-'));
    await confirmImport(lead, await checkColumns(lead, columns, { [year]: '2025' }));
    assert.deepEqual(await totals(world), ['algolab 2025 1200000', 'bioxa 2025 500000']);

    for (const amount of ['1 M€', '2 M€']) {
      const text = `Nom;Site;Fonds levés;Cotisation 2026\nAlgolab;algolab.example;${amount};oui`;
      const keptPrivate = { [questionName('year', 2, 'Fonds levés')]: 'none' };
      const page = await sendOwnFile(lead, text);
      // Once it was preferred to the membership, the private column is suggested.
      const dues = amount === '1 M€' ? { c3: 'column:boolean:new' } : {};
      await confirmImport(lead, await checkColumns(lead, page, { ...keptPrivate, ...dues }));
      assert.deepEqual(await ownNames(world), ['Cotisation 2026 (2)', 'Fonds levés (2)']);
    }
    // The released form took such a name, so a post still does.
    await saveForm(lead, '/territoire/colonnes/nouvelle', { nameFr: 'Effectif 2026', type: 'text' });
    assert.ok((await ownNames(world)).includes('Effectif 2026'));
  },
);

onPeople('Pacific francs are converted, and the preview gives what the totals gain', async (world) => {
  const lead = await world.enter('mandate/territory-lead');
  const gains = (page: SeenPage): string[] =>
    page.rows(totalWords.caption).map((row) => row.cell(totalWords.amount).content.replace(/\D/g, ''));
  const francs = await preview(lead, list('Fonds levés 2026 (F CFP)', '480000000', 'non disponible'));
  francs.shows(conversionNote);
  assert.deepEqual(gains(francs), ['200000', '4022400']);
  await confirmImport(lead, francs);
  assert.deepEqual(await totals(world), ['algolab 2026 4022400']);
  assert.deepEqual(gains(await preview(lead, list('Fonds levés 2026', '5 M€', '1 M€'))), ['1977600']);
});

onPeople(
  'a file of facts gives a year’s funds raised as its total, in the heading’s currency',
  async (world) => {
    const lead = await world.enter('mandate/territory-lead');
    await confirmImport(lead, await preview(lead, 'Nom;Site\nAlgolab;algolab.example'));
    await importFacts(
      lead,
      'Nom;Fonds levés 2025 ($);Fonds levés 2023 (M€);Fonds levés cumulés à fin 2024\nAlgolab;1000000;0,1;9000000',
    );
    assert.deepEqual(await totals(world), ['algolab 2023 100000', 'algolab 2025 1000000']);
    const facts = await storedRows(world, 'register.company_fact');
    assert.deepEqual(facts.map(({ date, currency }) => `${date} ${currency}`).sort(), [
      '2023 EUR',
      '2025 USD',
    ]);
  },
);
