import assert from 'node:assert/strict';
import { test } from 'node:test';
import { storeSheets } from '../tables/read-sheets.ts';
import { unpackSheets } from './packed-columns.ts';

/** The rows of a file with this second column, without the first. */
async function unpacked(...column: readonly string[]): Promise<string[][]> {
  const text = column.map((cell, at) => `row ${at};"${cell.replaceAll('"', '""')}"`).join('\n');
  const { rows } = await unpackSheets(await storeSheets(Buffer.from(text)), () => false);
  return [...(rows.get('') ?? [])].map(({ cells }) => cells.slice(1));
}

test('lists are read however a program writes them', async () => {
  for (const cell of [
    `['a b', 'c']`,
    '["a b","c"]',
    '[{"id": 1, "name": "a b"}, {"name": "c"}]',
    '{"a b",c}',
    '[a b, c]',
    `('a b', 'c')`,
    '#a b, #c',
    '#a_b #c',
    `['a\\x20b', None, 'c\\u0000']`,
  ])
    assert.deepEqual(await unpacked('x', cell), [['x'], ['a b | c']], cell);
  assert.deepEqual(await unpacked('x', `["l'eau", 'None']`, '[]'), [['x'], ["l'eau | None"], ['']]);
});

test('text that only resembles a list stays as it is', async () => {
  for (const cell of [
    '[removed]',
    '#N/A',
    '#ff8800',
    '#1',
    `['a', 'b`,
    `${'['.repeat(9000)}${']'.repeat(9000)}`,
  ])
    assert.deepEqual(await unpacked('x', cell), [['x'], [cell]]);
});

test('each key of a record gets a column after those of the file', async () => {
  const rows = await unpacked(
    'hq',
    `{'name': 'A', 'geo': {'city': 'Vif'}}`,
    `{"tags": ["b", "c"], "open": true}`,
    'text',
  );
  assert.deepEqual(
    rows.map((cells) => cells.slice(1)),
    [
      ['hq name', 'geo city', 'tags', 'open'],
      ['A', 'Vif', '', ''],
      ['', '', 'b | c', 'true'],
      ['', '', '', ''],
    ],
  );
});
