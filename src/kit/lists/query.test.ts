import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { Visit } from '../http/visit.ts';
import { chipText } from './chip-text.ts';
import { isOneOf } from './filters.ts';
import type { List } from './list.ts';
import { queryParameters, readQuery, storedParameters, storedText } from './query.ts';
import { matchingRows, orderedKeys, readFiltered, selectedRows, shownSections } from './rows.ts';
import { filterFaults } from './unapplied.ts';

interface Row {
  readonly name: string;
  readonly town: string | null;
  readonly tags: readonly string[];
  readonly mail: string | null;
  readonly staff: number | null;
  readonly dues: bigint | null;
  readonly day: string | null;
}

const blank = { town: null, tags: [], mail: null, staff: null, dues: null, day: null };
const rows: Row[] = [
  {
    name: 'A',
    town: 'lille',
    tags: ['ai', 'care'],
    mail: 'Zoé@a.example',
    staff: 0,
    dues: 1050n,
    day: '2025-03-01',
  },
  { ...blank, name: 'B', town: 'roubaix', tags: ['drugs'], staff: 12, day: '2026' },
  { ...blank, name: 'C', town: 'lille', tags: ['care', 'ai'], staff: 30, day: '2025-12' },
  { ...blank, name: 'D', town: 'sete', mail: 'd@d.example' },
  { ...blank, name: 'E' },
];
const choices = (...values: string[]) => values.map((value) => ({ value, label: value.toUpperCase() }));

const list: List<Row> = {
  path: '/list',
  title: 'List',
  fileName: 'list',
  count: String,
  rows,
  pageSize: 2,
  key: (row) => row.name,
  name: (row) => row.name,
  empty: { title: '', text: '' },
  columns: [
    { id: 'name', head: 'Nom', type: 'text', value: (row) => row.name },
    {
      id: 'town',
      head: 'Commune',
      type: 'choice',
      choices: choices('lille', 'roubaix', 'sete'),
      value: (row) => row.town,
    },
    {
      id: 'tags',
      head: 'Secteurs',
      type: 'choices',
      choices: [...choices('ai', 'care'), { value: 'drugs', label: 'DRUGS', parent: 'care' }],
      value: (row) => row.tags,
    },
    { id: 'mail', head: 'Courriel', type: 'text', value: (row) => row.mail },
    { id: 'staff', head: 'Effectif', type: 'number', value: (row) => row.staff },
    { id: 'dues', head: 'Cotisation', type: 'money', value: (row) => row.dues },
    { id: 'day', head: 'Date', type: 'date', value: (row) => row.day },
    { id: 'code', head: 'Code postal', type: 'number', value: () => 59_000 },
    { id: 'since', head: 'Depuis', type: 'number', value: () => 2019 },
  ],
};

const visitTo = (search: string): Visit =>
  ({ lang: 'fr', url: new URL(`http://localhost/list?${search}`) }) as Visit;
const queryOf = (search: string) => readQuery(list, new URLSearchParams(search));
const names = (some: readonly Row[]): string => some.map((row) => row.name).join('');
const pageOf = async (search: string) => (await shownSections(visitTo(search), list, queryOf(search)))[0];

test('each kind of condition keeps its rows, and reads the same from the address that it writes', async () => {
  const expected = {
    'town=lille': 'AC',
    'town=roubaix&town=lille': 'ABC',
    'town=nowhere&town=sete': 'D',
    'utm_source=x&fait=oui&town=&town-operateur=sauf&groupe=gone&tri=gone': 'ABCDE',
    'town-sauf=lille&town-sauf=sete': 'BE',
    'town-sauf=lille&town-vide=non': 'BD',
    'town=lille&town-vide=oui&town-operateur=sauf': 'BD',
    'town-vide=oui': 'E',
    'town=sete&town-vide=oui': 'DE',
    'tags=care': 'ABC',
    'tags=drugs': 'B',
    'tags-sauf=ai': 'BDE',
    'tags-vide=non': 'ABC',
    'mail-contient=ZOE': 'A',
    'mail-contient=@': 'AD',
    'mail-vide=oui': 'BCE',
    'staff-max=12': 'AB',
    'staff-vide=oui': 'DE',
    'staff-min=12&staff-max=12': 'B',
    'dues-min=10,50': 'A',
    'day-max=2025': 'AC',
    'town=lille&staff-min=1': 'C',
    'town=sete&staff-min=13&filtres=ou': 'CD',
    'town=sete&staff-min=13&filtres=ou&q=lille': 'C',
    'filtres=ou': 'ABCDE',
  };
  for (const [search, kept] of Object.entries(expected)) {
    assert.equal(names(await matchingRows(visitTo(search), list)), kept, search);
    const written = String(new URLSearchParams(queryParameters(queryOf(search))));
    assert.equal(names(await matchingRows(visitTo(written), list)), kept, written);
    for (const condition of queryOf(search).conditions)
      assert.notEqual(chipText(condition, 'fr'), '', search);
  }
});

test('a filter that cannot be applied gives no rows, stops a selection, and stays in the address', async () => {
  const reasons = {
    'town=nowhere': 'choice',
    'town-sauf=nowhere': 'choice',
    'town-sauf=lille&town-sauf=nowhere': 'choice',
    'town=lille&town=nowhere&town-operateur=sauf': 'choice',
    'town=nowhere&town-vide=oui': 'choice',
    'town=nowhere&staff-min=1&filtres=ou&groupe=town': 'choice',
    'gone-min=1': 'column',
    'gone-vide=oui': 'column',
    [String(storedParameters(list, 'gone=1&tri=name'))]: 'column',
    'staff-min=douze': 'number',
    'day-max=demain': 'date',
    'town-vide=peut-etre': 'value',
    'staff=12': 'operator',
    'staff-contient=1': 'operator',
    'staff-plus-de=12': 'operator',
    'town-min=1': 'operator',
    'town=lille&town-operateur=pas': 'operator',
  };
  for (const [search, reason] of Object.entries(reasons))
    for (const address of [search, String(new URLSearchParams(queryParameters(queryOf(search))))]) {
      const found = filterFaults(queryOf(address)).map((one) => one.reason);
      assert.deepEqual([found, (await pageOf(address))?.total], [[reason], 0], address);
      assert.deepEqual(await orderedKeys(list, queryOf(address), 'fr'), [], address);
      for (const selection of ['selection=tout', 'selection=page', 'ligne=A'])
        await assert.rejects(selectedRows(visitTo(`${address}&${selection}`), list), address);
    }
});

test('a stored query names the year of a column that moves on', () => {
  const dated = { ...list, datedIds: { staff: 'staff_2025' } };
  const stored = storedText(dated, readQuery(dated, new URLSearchParams('staff-min=1&tri=-staff')));
  assert.equal(stored, 'staff_2025-min=1&tri=-staff_2025');
  assert.deepEqual(readQuery(dated, storedParameters(dated, stored)), queryOf('staff-min=1&tri=-staff'));
});

test('a reader that applies some conditions gets those alone, and the list applies the others', async () => {
  const read = async (search: string) => {
    const asked: string[] = [];
    const { rows: page, total } = await readFiltered(
      queryOf(search),
      { offset: 1, limit: 1 },
      isOneOf,
      async (conditions, slice) => {
        asked.push(...conditions.map((one) => one.filter.id), slice ? 'page' : 'all');
        return { rows, total: rows.length };
      },
    );
    return [asked.join(), names(page), total];
  };
  assert.deepEqual(await read('town=lille'), ['town,page', 'ABCDE', 5]);
  assert.deepEqual(await read('town=lille&staff-min=1'), ['town,all', 'C', 2]);
  assert.deepEqual(await read('town=sete&staff-min=13&filtres=ou'), ['all', 'D', 2]);
});

test('groups count and add up every page, say what they cover, and leave out years and identifiers', async () => {
  const [lille] = (await pageOf('groupe=town'))?.grouped?.groups ?? [];
  assert.deepEqual(
    lille?.sums.map(({ column, known, text, coverage }) => [
      column,
      known,
      text.replace(/\s/g, ''),
      coverage !== null,
    ]),
    [
      ['staff', 2, '30', false],
      ['dues', 1, '10,50€', true],
    ],
  );
  const [unknown] = (await pageOf('groupe=town&page=3'))?.grouped?.groups ?? [];
  assert.deepEqual([unknown?.keys, unknown?.sums.map((one) => one.text)], [['E'], ['', '']]);
  const orders = {
    town: 'ACBDE',
    'town&tri=-town': 'DBACE',
    tags: 'ACBDE',
    day: 'ACBDE',
    'town&tri=-staff': 'CABDE',
  };
  for (const [by, order] of Object.entries(orders))
    assert.equal((await orderedKeys(list, queryOf(`groupe=${by}`), 'fr')).join(''), order, by);
  assert.equal((await pageOf('groupe=tags'))?.grouped?.groups[0]?.keys.length, 2);
});

test('a collapsed group takes one line, and stays in the count and in the whole selection', async () => {
  const search = 'groupe=town&replie=.lille';
  const page = await pageOf(search);
  assert.deepEqual([names(page?.rows ?? []), page?.total, page?.grouped?.lines], ['B', 5, 4]);
  const selected = async (more: string) => names(await selectedRows(visitTo(`${search}&${more}`), list));
  assert.equal(await selected('selection=lignes&selection=page&selection=tout'), 'ACBDE');
  assert.equal(await selected('selection=lignes&selection=page&ligne=E'), 'B');
  assert.equal(await selected('selection=lignes&ligne=E'), 'E');
});
