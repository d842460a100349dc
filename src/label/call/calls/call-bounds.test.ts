import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { test } from 'node:test';
import { readCallFile } from './call-file.rules.ts';

const file = JSON.parse(readFileSync(new URL('../../../../example/call-2019.json', import.meta.url), 'utf8'));
const faults = (changes: object) => {
  const read = readCallFile({ ...file, ...changes });
  return read.ok ? [] : read.refusals.map(({ code, at }) => `${code} ${at}`);
};

test('rules that contradict each other are named in a call without any variant too', () => {
  const [model] = file.rules;
  const rule = (key: string, needs: string, value: number) => ({
    ...{ ...model, key, needs, variants: [], measure: 'boardMembers' },
    values: [{ ...model.values[0], value, active: true }],
  });
  const rules = [rule('many', 'at_least', 12), rule('few', 'at_most', 8)];
  assert.deepEqual(faults({ variants: [], cases: [], rules }), ['CONTRADICTION many × few']);
});

test('a duration that no calendar holds is not published', () => {
  const parameters = { ...file.parameters, completenessMonths: 31122027 };
  assert.deepEqual(faults({ parameters }), ['SHAPE parameters.completenessMonths']);
});
