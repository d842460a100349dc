import assert from 'node:assert/strict';
import { test } from 'node:test';
import { type ClaimedValue, foundedClaim, latestYearClaim, leaderClaim } from './claims.rules.ts';

function line(label: string, value: number | null, isPartial = false): ClaimedValue {
  return { label, text: String(value), value, isPartial };
}

test('a title names the largest known group, and none in a tie', () => {
  const groups = [line('Meylan', 3), line('Gières', 5), line('Others', 9, true)];
  assert.equal(leaderClaim(groups, 'companies', 'en'), 'Gières leads, with 5\u00a0companies');
  assert.equal(leaderClaim([...groups, line('Claix', 5)], 'companies', 'en'), undefined);
});

test('a title quotes no unknown or incomplete year', () => {
  const years = [line('Before 2023', null), line('2023', 4), line('2024', 6), line('2025', null)];
  assert.equal(latestYearClaim('Jobs', [...years, line('2026', 1, true)], 'en'), 'Jobs: 6 in 2024');
  assert.equal(foundedClaim(years, 'en'), '10\u00a0organisations founded since 2023');
});
