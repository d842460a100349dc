import assert from 'node:assert/strict';
import { test } from 'node:test';
import { type FinishedImport, isSuperseded } from './drafts.rules.ts';

const [before, begun, after] = [new Date(1000), new Date(2000), new Date(3000)];
const file = { fileName: 'Adhérents 2026.xlsx', fileSha256: 'a', holdsFacts: false, startedAt: begun };
const draft = { ...file, isPreviewed: true, rows: [['Nom'], ['Algolab'], ['Bioxa'], ['Corolle']] };
const other = { ...file, fileName: 'autre.csv', fileSha256: 'b', appliedAt: after, isUndone: false };

test('a draft is superseded by its own file, by another version of it, or by most of its rows', () => {
  const cases: [Partial<FinishedImport>, string[], boolean][] = [
    [{ fileSha256: 'a' }, [], true],
    [{ fileSha256: 'a', appliedAt: before }, [], true],
    [{ fileSha256: 'a', appliedAt: before, isUndone: true }, [], false],
    [{ fileSha256: 'a', holdsFacts: true }, [], false],
    [{ fileName: 'adherents 2026 (2).csv' }, [], true],
    [{ fileName: 'Adhérents 2026 corrigé v3.ods' }, [], true],
    [{ fileName: 'Adhérents 2025.xlsx' }, [], false],
    [{ fileName: file.fileName, appliedAt: before }, [], false],
    [{}, ['ALGOLAB', 'Bioxa'], true],
    [{}, ['Algolab', 'Zenvia'], false],
  ];
  for (const [finished, names, expected] of cases)
    assert.equal(
      isSuperseded(draft, [{ ...other, ...finished }], names),
      expected,
      JSON.stringify([finished, names]),
    );
});
