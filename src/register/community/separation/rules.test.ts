import assert from 'node:assert/strict';
import { test } from 'node:test';
import { mergedPeople, profileSides } from './rules.ts';

test('the people of a company that was merged later are asked about only if they came after that', () => {
  const undone = { absorbedId: 'a', survivorId: 'b', rank: 2 };
  const merges = [
    { absorbedId: 'z', survivorId: 'a', rank: 1 },
    undone,
    { absorbedId: 'b', survivorId: 'c', rank: 3 },
  ];
  const contacts = [
    ['z', 1],
    ['b', 2],
    ['b', 3],
    ['c', 3],
    ['c', null],
  ] as const;
  const rows = contacts.map(([actorId, firstMerge], rank) => ({
    id: String(rank),
    actorId,
    firstMerge,
    name: null,
    email: null,
    role: null,
  }));
  assert.deepEqual(
    mergedPeople(rows, profileSides(merges, undone)).map((one) => (one.isAsked ? 'asked' : one.before)),
    ['absorbed', 'survivor', 'asked', 'survivor', 'asked'],
  );
});
