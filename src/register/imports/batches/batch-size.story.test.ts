// A list of organisations gives the same plan and the same register, however its rows are cut into batches.
import assert from 'node:assert/strict';
import { parse } from 'csv-parse/sync';
import { verifyAll } from '#journal/public.ts';
import { toCsv } from '#kit/formats/csv.ts';
import { readChanges } from '#register/team-table/table/changes.queries.ts';
import { caseBytes } from '../../../../test/harness/cases.ts';
import {
  checkColumns,
  confirmImport,
  judgeList,
  sendOwnFile,
} from '../../../../test/harness/import-steps.ts';
import { sqlOn } from '../../../../test/harness/other-file.ts';
import { storedRows } from '../../../../test/harness/stored.ts';
import { rowsOf, save } from '../../../../test/harness/table-steps.ts';
import { onPeople, worldOn } from '../../../../test/harness/world.ts';
import { importStepsWords } from '../steps.messages.ts';
import { batchLimits } from './limits.rules.ts';

const columns = {
  Nom: 'name',
  SIREN: 'siren',
  Adresse: 'address',
  Site: 'website',
  'Membre de': 'link_member_of',
  Référence: 'column:text:new',
  'Effectif 2025': 'figure:effectif',
  'Fonds levés 2025': 'figure:funds_raised',
  Contact: 'contact_name',
  'E-mail du contact': 'contact_email',
  Source: 'source_url',
  Fiabilité: 'source_mark',
};
const street = '31 rue Gustave Eiffel';
const header = Object.keys(columns).join(';');

/** Rows about one organisation are far apart, and links go to later rows. */
const firstList = [
  header,
  `Algolab;;${street};algolab.example;Zephyria;A1;10;1 M€;Inès Tarvel;ines@algolab.example;https://presse.example/a;P`,
  `Bioxa;200040715;${street};;Algolab | Inconnue;B1;5;;Paul Quinsol;;;`,
  'Cobaltis;200018166;;cobaltis.example;;C1;;500 k€;;;;',
  ';;;;;sans nom;;;;;;',
  `Dynamix;;${street};dynamix.example;;D1;env. 40;;;;;`,
  'Institut du Fer;200040715;;;;;;;;;;',
  header,
  'exemple.fr;;;;;;;;;;;',
  'Algo Lab;;;algolab.example;Zephyria | Bioxa;A2;12;2 M€;Inès Tarvel;tarvel@algolab.example;;',
  'Bioxa;200040715;;bioxa.example;;B1;5;;Paul Quinsol;paul@bioxa.example;;',
  'Zephyria;;;;;Z1;3;;;;https://presse.example/z;',
  'Algolab;;;;;A3;10;1 M€;Inès Tarvel;;https://presse.example/a;P',
].join('\n');

const secondList = [
  header,
  'Algolab;;;algolab.example/fr;Zephyria;A4;14;3 M€;Léa Morvaz;lea@algolab.example;;',
  'Dynavolt;;;dynamix.example;;D2;41;;;;;',
  'Cobaltis;200018166;;cobaltis2.example;;C2;7;600 k€;;;;',
  'Zephyrria;;;;;;;;;;;',
  'Bioxa;200040715;;;;B2;6;;Paul Quinsol;quinsol@bioxa.example;;',
  'Algolab;;;;;A5;14;;Léa Morvaz;lea@algolab.example;;',
  'Cobaltis;200018166;;;;C3;;;;;;',
].join('\n');

const slug = (column) => `(select slug from register.actor where id = ${column})`;
const title = '(select title from register.source where id = source_id)';
const readings = [
  `select slug, name, other_names, state, visibility, siren, website, mark, ${title} from register.actor order by rank`,
  `select ${slug('actor_id')}, field, content, mark, line, ${title} from register.standing_value order by rank`,
  `select ${slug('from_id')} || ' ' || ${slug('to_id')}, type, line from register.standing_relation order by 1`,
  `select ${slug('actor_id')}, period, number, words, mark, line, ${title} from register.standing_figure order by rank`,
  `select ${slug('actor_id')}, type, cents::text, number, mark, ${title} from register.standing_company_fact order by 1, 2, 3`,
  `select ${slug('actor_id')}, value from register.own_value order by 1, 2`,
  `select ${slug('actor_id')}, name, email, main from register.contact order by 1, 2, 3`,
  `select line, cells, outcome, remarks, changes, links, ${slug('actor_id')} from register.import_row
    order by (select number from register.import where id = import_id), line`,
  'select code, count, first_line from register.import_count order by 1, 2, 3',
];

async function registerOf(world) {
  const tables = [];
  for (const text of readings) tables.push(await sqlOn(world, text));
  return tables;
}

async function preview(lead, text, reference) {
  const fields = Object.values({ ...columns, ...(reference && { Référence: reference }) });
  const chosen = Object.fromEntries(fields.map((field, index) => [`c${index}`, field]));
  return checkColumns(lead, await sendOwnFile(lead, text), { ...chosen, kind: 'sme', visibility: 'public' });
}

/** The team's export with a new summary on every row, and its second row twice. */
async function editedExport(lead) {
  const [head, ...rows] = parse((await lead.get('/acteurs.csv')).body, { bom: true });
  // An edit of the last one, which the second list adds, would keep that list from being undone.
  const edited = rows
    .slice(0, -1)
    .map((cells, rank) => cells.with(head.indexOf('summary_fr'), `Résumé ${rank}`));
  return toCsv(head, [...edited, edited[1]]);
}

async function importAndUndo(world) {
  const lead = await world.enter('mandate/territory-lead');
  const steps = [];
  const note = async () => {
    const tables = await registerOf(world);
    // The ids of corrected values and of contacts differ from one run to the next.
    for (const { superseded, contact } of tables.flat().flatMap((row) => row.remarks ?? [])) {
      superseded?.ids.fill('');
      if (contact?.succeeds) contact.succeeds = 'id';
    }
    steps.push(tables);
  };
  const first = await preview(lead, firstList);
  const difference = first.root.querySelector('[name=difference]').getAttribute('value');
  const refused = (await lead.get(`${first.path}/refus.csv`)).body;
  await confirmImport(lead, first, [9]);
  await note();
  const [{ key }] = await storedRows(world, 'register.own_column');
  const cobaltis = (await rowsOf(lead)).find((row) => JSON.stringify(row).includes('Cobaltis'));
  world.at('2026-11-23T09:01:00Z');
  await save(lead, [cobaltis, { [key]: 'saisie' }]);
  world.at('2026-11-23T09:02:00Z');
  const second = await confirmImport(lead, await preview(lead, secondList, `column:text:${key}`));
  await note();
  world.at('2026-11-23T09:03:00Z');
  const third = await confirmImport(
    lead,
    await checkColumns(lead, await sendOwnFile(lead, await editedExport(lead))),
  );
  await note();
  const [{ id: territory }] = await sqlOn(world, 'select territory_id as id from register.change limit 1');
  const history = async () =>
    (await readChanges({ db: world.ctx.db, territory: { id: territory } })).map((one) => [
      one.counts,
      one.cellCount,
      one.undoneAt !== null,
      one.skipped.map((cell) => cell.key),
      one.skippedCount,
    ]);
  world.at('2026-11-23T09:04:00Z');
  await save(lead, [(await rowsOf(lead)).at(-2), { summary_fr: 'Saisi depuis' }]);
  for (const [rank, page] of [third, second].entries()) {
    world.at(`2026-11-23T09:0${5 + rank}:00Z`);
    await lead.send(page.form(importStepsWords.undo), {});
    await note();
  }
  assert.equal((await storedRows(world, 'register.import', { state: 'undone' })).length, 2);
  const [{ parts }] = await sqlOn(world, 'select count(part_of)::int as parts from register.change');
  return { parts, result: { difference, refused, steps, history: await history() } };
}

/** What `work` answers with batches of this size. The database is then as it was before. */
async function withBatchesOf(rows, { source }, work) {
  const usual = batchLimits.rows;
  const world = worldOn(source, { example: false });
  await sqlOn(world, 'savepoint batches');
  batchLimits.rows = rows ?? usual;
  try {
    return await work(world);
  } finally {
    batchLimits.rows = usual;
    await sqlOn(world, 'rollback to savepoint batches');
  }
}

onPeople('batches of 1, 2 or 7 rows import and undo what one batch does', async (world) => {
  const whole = await withBatchesOf(null, world, importAndUndo);
  // Drafts hold this value: it may change only when the list's result does, and they are then previewed again.
  assert.equal(whole.result.difference, 'c8a1e1259c5ba98b4778ad4d3ac80adf4ef76d682839f10fefe5a47523c8bc51');
  const codes = whole.result.steps[2].at(-1).map((row) => row.code);
  const expected =
    'SAME_AS_LINE SIREN_SHARED ADDRESS_SHARED LINK_UNKNOWN RAISED_REPEATED TYPED_KEPT FOUND_AGAIN MAY_BE_KNOWN SLUG_REPEATED';
  assert.deepEqual(
    expected.split(' ').filter((code) => !codes.includes(code)),
    [],
  );
  assert.equal(whole.result.steps[0][0][0].slug, 'algo-lab', 'a later row’s better name gives the address');
  assert.equal(whole.parts, 0);
  for (const rows of [1, 2, 7]) {
    const cut = await withBatchesOf(rows, world, async (own) => {
      const done = await importAndUndo(own);
      if (rows === 1) assert.equal((await verifyAll(own.ctx)).records.intact, true);
      return done;
    });
    assert.deepEqual(cut.result, whole.result, `batches of ${rows}`);
    assert.equal(cut.parts > 0, rows < 7, 'a long change is stored in parts');
  }
});

onPeople('the untidy sample files have the same fingerprint row by row', async (world) => {
  const fingerprints = async (own) => {
    const lead = await own.enter('mandate/territory-lead');
    for (const name of ['total-row.csv', 'siret-forms.csv', 'short-dates.csv'])
      await judgeList(lead, caseBytes(`actors/${name}`), { name, source: { title: name } });
    return sqlOn(own, 'select difference from register.import where difference is not null order by number');
  };
  const whole = await withBatchesOf(null, world, fingerprints);
  assert.equal(whole.length, 3);
  assert.deepEqual(await withBatchesOf(1, world, fingerprints), whole);
});
