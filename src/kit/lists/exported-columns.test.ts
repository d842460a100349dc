import assert from 'node:assert/strict';
import { test } from 'node:test';
import { declareFields } from '../fields/record.ts';
import { targetField } from '../imports/field-target.ts';
import { exportedColumns } from './exported-columns.ts';
import { fieldColumns } from './field-column.ts';
import type { DataColumn } from './list.ts';
import { writtenValue } from './values.ts';

const said = (fr: string) => ({ fr, en: `${fr} (en)` });

function fileOf<Row>(columns: readonly DataColumn<Row>[], row: Row) {
  return columns.map((one) => [one.head, writtenValue(one, 'fr')(row)]);
}

test('a file has the list’s export names, and what users named as they named it', () => {
  const choices = ['open', 'own'].map((value) => ({ value, label: `page ${value}` }));
  const columns: DataColumn<string>[] = [
    { type: 'choice', id: 'state', head: 'page', choices, value: (row) => row },
    { type: 'text', id: 'staff_2025', head: 'page', value: () => 'page', exported: () => 'file' },
    { type: 'text', id: 'sales', head: 'page 2024', value: () => null },
    { type: 'text', id: 'constructor', head: 'A question', value: () => 'An answer' },
  ];
  const names = {
    state: { ...said('State'), values: { open: said('Open') } },
    'staff_{year}': said('Staff {year}'),
    sales: said('Sales {year}'),
  };
  const exported = exportedColumns(columns, names, 'fr');
  assert.deepEqual(fileOf(exported, 'open'), [
    ['State', 'Open'],
    ['Staff 2025', 'file'],
    ['Sales 2024', null],
    ['A question', 'An answer'],
  ]);
  assert.deepEqual(fileOf(exported, 'own')[0], ['State', 'page own']);
});

test('a reworded field is exported under its export names, and imported from them', () => {
  const fields = declareFields(
    {
      colour: { type: 'choice', label: said('Shade'), choices: { blue: said('Azure') } },
      paid: { type: 'boolean', label: said('Settled?'), choices: { yes: said('Done'), no: said('To do') } },
    },
    {
      colour: { ...said('Colour'), values: { blue: said('Navy') } },
      paid: { ...said('Payment'), values: { yes: said('Received'), no: said('Awaited') } },
    },
  );
  const columns = exportedColumns(Object.values(fieldColumns(fields, 'fr')), undefined, 'fr');
  assert.deepEqual(fileOf(columns, { colour: 'blue', paid: false }), [
    ['Colour', 'Navy'],
    ['Payment', 'Awaited'],
  ]);
  assert.ok(targetField(fields.colour).headings?.includes('Colour'));
  assert.deepEqual(
    [fields.colour.parse('Navy'), fields.paid.parse('Awaited (en)')].map((one) => one.ok && one.value),
    ['blue', 'no'],
  );
});
