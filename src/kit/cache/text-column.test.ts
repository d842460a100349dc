import assert from 'node:assert/strict';
import { test } from 'node:test';
import * as fc from 'fast-check';
import { PackedTexts, TextColumn } from './text-column.ts';

const text = fc.string({ unit: fc.constantFrom('a', 'b', 'é', '€', '😀', '\n'), maxLength: 6 });

test('a column gives back the last text of each row, and positions keep their texts', async () => {
  const cells = fc.array(fc.tuple(fc.nat(300), text), { size: 'medium' });
  await fc.assert(
    fc.property(cells, cells, (filled, edited) => {
      const column = new TextColumn();
      for (const [row, one] of filled) column.set(row, one);
      column.finish();
      assert.equal(column.texts.count, new Set(['', ...filled.map(([, one]) => one)]).size);
      const before = filled.map(([row]) => [column.positionAt(row), column.at(row)] as const);
      for (const [row, one] of edited) column.set(row, one);
      const expected = new Map([...filled, ...edited]);
      for (let row = 0; row <= 320; row += 1) assert.equal(column.at(row), expected.get(row) ?? '');
      for (const [position, one] of before) assert.equal(column.texts.at(position), one);
    }),
  );
});

test('only edits that change a text count towards making a column again', () => {
  const column = new TextColumn();
  column.finish();
  for (let edit = 0; edit < 3000; edit += 1) column.set(1, 'same');
  assert.equal(column.hasManyEdits, false);
  for (let edit = 0; edit < 3000; edit += 1) column.set(1, String(edit));
  assert.equal(column.hasManyEdits, true);
});

test('a search finds the texts that contain a word, and no word across two texts', async () => {
  const word = text.filter((one) => one !== '').map((one) => [...one].slice(0, 2).join(''));
  await fc.assert(
    fc.property(fc.array(text), word, (all, sought) => {
      const texts = new PackedTexts();
      for (const one of all) texts.add(one);
      assert.deepEqual(
        [...texts.containing(sought)],
        all.map((one) => Number(one.includes(sought))),
      );
    }),
  );
});
