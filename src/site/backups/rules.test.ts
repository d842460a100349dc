import assert from 'node:assert/strict';
import { test } from 'node:test';
import { backupName, backupsAmong, matchesTarget, namesToKeep } from './rules.ts';

const series = '0123abcd';
const dayMs = 86_400_000;

test('over a year, the last seven nights and one a week are kept, and none for 35 days', () => {
  let names: string[] = [];
  for (let day = 0; day < 370; day += 1) {
    const now = new Date(Date.parse('2026-11-25T02:00:00Z') + day * dayMs);
    names = [...namesToKeep(backupsAmong([...names, backupName(series, now, day % 2 === 0)], series), now)];
    const ages = backupsAmong(names, series).map(({ at }) => (now.getTime() - at.getTime()) / dayMs);
    assert.ok(Math.max(...ages) < 35 && ages.length <= 12, `${ages}`);
    if (day < 42) continue;
    assert.deepEqual(ages.slice(-7), [6, 5, 4, 3, 2, 1, 0]);
    assert.ok(ages.length === 11 && Math.max(...ages) >= 28, `${ages}`);
  }
});

test('a backup made before a move or before encryption does not match the new settings', () => {
  const target = { place: 'bucket', publicKey: 'age1' };
  const matches = (place: string, isEncrypted: boolean): boolean =>
    matchesTarget({ place, name: backupName(series, new Date(0), isEncrypted) }, target);
  assert.deepEqual(
    [matches('bucket', true), matches('folder', true), matches('bucket', false)],
    [true, false, false],
  );
});

test('backups asked for during a day leave the night’s, and other files are not counted', () => {
  const at = (hour: number): Date => new Date(Date.UTC(2027, 0, 5, hour));
  const own = [2, 9, 10, 11, 12].map((hour) => backupName(series, at(hour), false));
  const found = backupsAmong(
    [...own, backupName('ffffffff', at(1), false), 'totem.tar.gz', `${own[0]}.part`],
    series,
  );
  assert.equal(found.length, own.length);
  assert.deepEqual([...namesToKeep(found, at(12))].sort(), own.toSpliced(1, 1));
});

test('a clock that jumps either way deletes two backups at most', () => {
  const night = (day: number): Date => new Date(Date.parse('2026-11-25T02:00:00Z') + day * dayMs);
  const after = (names: readonly string[], day: number): string[] => [
    ...namesToKeep(backupsAmong([...names, backupName(series, night(day), false)], series), night(day)),
  ];
  const before = [...Array(50).keys()].reduce<string[]>(after, []);
  for (const jump of [8, 36, 4000, -36, -4000]) {
    const left = after(before, 49 + jump);
    assert.ok(before.filter((name) => !left.includes(name)).length <= 2, `${jump}`);
  }
});
