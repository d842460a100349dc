import assert from 'node:assert/strict';
import { existsSync, readdirSync } from 'node:fs';
import { test } from 'node:test';
import { columnsOf, emptyColumns } from './new-columns.ts';
import { fixture, readSnapshot } from './snapshot.ts';

const releases = [
  // Only a migration writes in that table, from the survey answers of format 3.
  { previous: '27228120', latest: 'b8768ae6', filledByMigration: ['register.earlier_year_total'] },
  { previous: 'b8768ae6', latest: 'd53429cc', filledByMigration: [] },
  { previous: 'd53429cc', latest: '99730aa7', filledByMigration: [] },
  { previous: '99730aa7', latest: '7153cd828', filledByMigration: [] },
  { previous: '7153cd828', latest: 'dca61ab00', filledByMigration: [] },
  { previous: 'dca61ab00', latest: 'c2007be21', filledByMigration: [] },
  { previous: 'c2007be21', latest: '88e26ce64', filledByMigration: [] },
  // Only an upgrade writes that column, for what an earlier release had published by mistake.
  { previous: '88e26ce64', latest: 'b9f855037', filledByMigration: ['register.hidden_item.hidden_at'] },
];

for (const { previous, latest, filledByMigration } of releases)
  test(`the fixtures of ${latest} have data in each table and column that it added`, () => {
    const before = readSnapshot(fixture(`${previous}-example.json.br`)).tables;
    const known = new Set([...before.map(({ name }) => name), ...columnsOf(before)]);
    const tables = readdirSync(fixture(''))
      .filter((name) => name.startsWith(latest) && name.endsWith('.json.br'))
      .flatMap((name) => readSnapshot(fixture(name)).tables);
    const empty = [...Map.groupBy(tables, ({ name }) => name)].flatMap(([name, copies]) => {
      const table = { name, columns: copies[0]?.columns ?? [], rows: copies.flatMap(({ rows }) => rows) };
      if (known.has(name)) return emptyColumns([table]).filter((column) => !known.has(column));
      return table.rows.length === 0 ? [name] : [];
    });
    assert.deepEqual(empty, filledByMigration);
  });

test('each fixture has its test file', () => {
  const labels = readdirSync(fixture('')).flatMap(
    (name) => /^\w+-(own|example|people)/.exec(name)?.[0] ?? [],
  );
  assert.ok(labels.length > 0);
  assert.deepEqual(
    labels.filter((label) => !existsSync(new URL(`${label}.test.ts`, import.meta.url))),
    [],
  );
});
