import assert from 'node:assert/strict';
import { test } from 'node:test';
import { answeredChoices, reviewChoices } from '#kit/imports/review.ts';
import { readRows } from '#kit/imports/rows.ts';
import { storeSheets } from '#kit/tables/read-sheets.ts';
import { recentSheets, uploadedSheets } from '#kit/tables/recent-files.ts';
import { storeSheetRows } from '#kit/tables/stored-rows.ts';
import { importFieldNames } from '#register/actors/actors/fields.messages.ts';
import { actorsTarget } from '../actors-target.rules.ts';
import { proposeChoices } from '../choices.rules.ts';
import { finalColumns, withPrivateColumns } from '../new-columns.rules.ts';
import { askVisibility } from '../visibility/questions.rules.ts';

const sectors = { options: [], separators: /\|/, weakSeparators: /,/, knows: (text) => text === 'Santé' };
const actors = actorsTarget({ names: importFieldNames, indicators: [], fields: [], thisYear: 2026 });
const target = {
  ...actors,
  fields: actors.fields.map((one) => (one.name === 'domains' ? { ...one, vocabulary: sectors } : one)),
};

async function reviewed(file) {
  const { sheet, choices: proposed } = proposeChoices(target, file.seen.sheets);
  const rows = await readRows(file, target, sheet, proposed.headerLine);
  const choices = await withPrivateColumns(proposed, rows, { target, isListed: () => false });
  const review = await reviewChoices({ target, sheet, choices }, async () => rows, { made: choices });
  await askVisibility(review, false);
  const { columns, answers } = await finalColumns(answeredChoices(review), review.rows);
  return { columns, answers, unknown: review.unknown, asked: review.questions.asked, rows: [...review.rows] };
}

test('a table on disk gets the review that it gets in one block, and its last rows count', async () => {
  const lines = [
    'Nom;Date de création;Secteur;Stand;Rang;Priorité;Statut',
    ...Array.from({ length: 6_000 }, (_, rank) =>
      [`Société ${rank}`, '03/04/2020', `Santé, rare ${rank}`, rank, rank, 'Haute', 'Membre'].join(';'),
    ),
    'Avant-dernière;04/25/2020;Quantique;B12;1;Basse;Prospect',
    'Dernière;;Santé, quantique;1;1;Basse;Membre',
    'Décalée;;;;;;;trop',
  ];
  const file = await storeSheets(Buffer.from(lines.join('\n')));
  const inOneBlock = await storeSheetRows(file.rows.get(''), undefined, Number.POSITIVE_INFINITY);
  const found = await reviewed(file);
  assert.deepEqual(found, await reviewed({ ...file, rows: new Map([['', inOneBlock]]) }));
  assert.deepEqual(
    found.rows.map((row) => row.cells.join(';')),
    lines.slice(1),
  );
  assert.deepEqual(
    found.rows.filter((row) => row.ragged).map((row) => row.line),
    [6_004],
  );
  assert.deepEqual(found.columns[1].notation, { order: 'month-first' });
  assert.deepEqual(
    found.columns.slice(3, 6).map((one) => one.field),
    ['column:text:new', 'column:number:new', 'column:choice:new'],
  );
  assert.deepEqual(
    found.unknown.slice(0, 2).map(({ text, count }) => [text, count]),
    [
      ['Quantique', 2],
      ['rare 0', 1],
    ],
  );
  assert.equal(found.unknown.filter((one) => one.column === 2).length, 150);
  assert.equal(found.answers.visibility, 'column-6');
});

test('a file is read at its upload, and not again for the next steps', async () => {
  let readings = 0;
  async function* open() {
    readings += 1;
    yield Buffer.from('Nom\nÉlan');
  }
  await uploadedSheets('first', open);
  assert.equal((await recentSheets('first', open, undefined, '')).rows.get('').length, 2);
  assert.equal(readings, 1);
  await uploadedSheets('first', open);
  assert.equal((await recentSheets('after a restart', open, undefined, '')).rows.get('').length, 2);
  assert.equal(readings, 3);
});
