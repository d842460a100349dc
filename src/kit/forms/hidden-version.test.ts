import assert from 'node:assert/strict';
import { test } from 'node:test';
import { isConflictCode } from './hidden-version.ts';

test('a code that says nothing changed is not a conflict', () => {
  const conflicts = ['CHANGED', 'CHANGED_SINCE', 'ROWS_CHANGED', 'PLAN_STALE', 'DECIDED_MEANWHILE'];
  assert.deepEqual(
    [...conflicts, 'CALCULATION_UNCHANGED', 'NOTHING_CHANGED'].filter(isConflictCode),
    conflicts,
  );
});
