import assert from 'node:assert/strict';
import { test } from 'node:test';
import { isNodeListOld, nodeAdvisoriesUpTo, nodeFault } from './node.rules.ts';

test('an ended or unpatched Node is told from a supported one', () => {
  for (const [version, day, kind, wanted] of [
    ['26.9.0', '2026-12-01', 'nodeUnpatched', '26.13.1'],
    ['26.13.10', '2029-04-30'],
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
