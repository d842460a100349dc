import assert from 'node:assert/strict';
import { test } from 'node:test';
import { formulaVersion } from '../metrics/catalogue.rules.ts';
import type { Run } from '../selection/run.rules.ts';
import { parseSnapshot, snapshotText } from './snapshot.rules.ts';

test('a snapshot of any length is the JSON of its companies, and reads back the same', () => {
  for (const length of [0, 1, 1000, 2001]) {
    const companies = Array.from({ length }, (_, at) => ({
      id: String(at),
      region: null,
      measures: { raised: at % 3 ? { value: null } : { value: String(at), sources: ['L’Écho 🚀'] } },
    }));
    const text = snapshotText({ measured: new Map(companies.map((one) => [one.id, one])) } as Run);
    assert.equal(text, JSON.stringify({ formulaVersion, companies }));
    assert.deepEqual(parseSnapshot(text), { formulaVersion, companies });
  }
});
