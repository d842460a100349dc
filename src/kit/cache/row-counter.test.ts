import assert from 'node:assert/strict';
import { test } from 'node:test';
import * as fc from 'fast-check';
import { rowCounter } from './row-counter.ts';
import { replaceRows, rowFilter } from './sorted-rows.ts';

type Row = { id: number; place: number; keys: string[] };
const compare = (a: Row, b: Row) => a.place - b.place || a.id - b.id;

test('counts follow edits, moves and removals, and only the rows that differ are read', async () => {
  const keys = fc.subarray(['a', 'b', 'c']);
  const edit = fc.record({ id: fc.nat(45), place: fc.nat(9), keys, isRemoved: fc.boolean() });
  await fc.assert(
    fc.property(fc.array(edit, { maxLength: 12 }), (edits) => {
      let read = 0;
      const count = rowCounter<Row>(compare, (row) => {
        read += 1;
        return row.keys;
      });
      let rows: readonly Row[] = Array.from({ length: 40 }, (_, id) => ({ id, place: id >> 2, keys: ['b'] }));
      count(rows);
      for (const one of edits) {
        count(rows.slice(0, 5));
        rows = replaceRows(rows, ({ id }) => id === one.id, one.isRemoved ? [] : [one], compare);
        const groups = Map.groupBy(rows.flatMap((row) => row.keys).sort(), (key) => key);
        read = 0;
        assert.deepEqual(
          [...count(rows)],
          [...groups].map(([key, all]) => [key, all.length]),
        );
        assert.ok(read <= 2);
      }
    }),
  );
});

test('a filter follows edits, tests only the changed rows, and keeps its array when they do not pass', () => {
  const edit = fc.record({ id: fc.nat(45), place: fc.nat(9), keys: fc.subarray(['a']) });
  fc.assert(
    fc.property(fc.array(edit, { maxLength: 12 }), (edits) => {
      const passes = (row: Row): boolean => row.keys.length > 0;
      let tested = 0;
      const filter = rowFilter<Row>(compare, (row) => {
        tested += 1;
        return passes(row);
      });
      let rows: readonly Row[] = Array.from({ length: 40 }, (_, id) => ({ id, place: id >> 2, keys: [] }));
      for (const one of edits) {
        const before = filter(rows);
        rows = replaceRows(rows, ({ id }) => id === one.id, [one], compare);
        tested = 0;
        assert.deepEqual(filter(rows), rows.filter(passes));
        assert.ok(tested <= 2);
        if (!passes(one) && !before.some(({ id }) => id === one.id)) assert.equal(filter(rows), before);
      }
    }),
  );
});
