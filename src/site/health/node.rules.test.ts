import assert from 'node:assert/strict';
import { test } from 'node:test';
import { isNodeListOld, nodeAdvisoriesUpTo, nodeFault } from './node.rules.ts';

test('an ended or unpatched Node is told from a supported one', () => {
  for (const [version, day, kind, wanted] of [
    ['20.20.2', '2026-12-01', 'nodeEnded', '22.23.5'],
    ['22.9.0', '2026-12-01', 'nodeUnpatched', '22.23.5'],
    ['22.23.4', '2026-12-01', 'nodeUnpatched', '22.23.5'],
    ['22.23.10', '2027-04-30'],
    ['22.23.10', '2027-05-01', 'nodeEnded', '24.22.3'],
    ['23.11.0', '2026-12-01', 'nodeEnded', '24.22.3'],
    ['24.22.3', '2026-12-01'],
    ['26.13.1', '2030-01-01', 'nodeEnded', '27'],
    ['28.0.0', '2030-01-01'],
  ] as const)
    assert.deepEqual(nodeFault(version, day), kind ? { kind, wanted } : null, version);
});

test('the list is old after 30 days', () => {
  const after = (days: number): string =>
    new Date(Date.parse(nodeAdvisoriesUpTo) + days * 86_400_000).toISOString();
  assert.deepEqual([isNodeListOld(after(30)), isNodeListOld(after(31))], [false, true]);
});
