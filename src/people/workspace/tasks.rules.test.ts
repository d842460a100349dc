import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { MandateWorkspace } from '#kit/http/workspace.ts';
import { tasksByDueDate } from './tasks.rules.ts';

function workspace(dues: Record<string, string | null>): MandateWorkspace {
  return {
    mandate: { id: 'm', role: 'expert', organisationId: 'o', organisationSlug: 'o', organisationName: 'O' },
    tools: [],
    tasks: Object.entries(dues).map(([path, due]) => ({ path, due, label: { fr: path, en: path } })),
  };
}

test('tasks of all mandates come once each, the earliest first and undated ones last', () => {
  const tasks = tasksByDueDate([
    workspace({ '/a': null, '/b': '2027-01-05' }),
    workspace({ '/b': '2027-01-05', '/c': '2026-12-31' }),
  ]);
  assert.deepEqual(
    tasks.map((task) => task.path),
    ['/c', '/b', '/a'],
  );
});
