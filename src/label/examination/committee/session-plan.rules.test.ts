import assert from 'node:assert/strict';
import { test } from 'node:test';
import { planObjections, planSession } from './session-order.rules.ts';

const members = ['e1', 'e2', 'e3', 'e4', 'e5'];
const half = (count: number) => Math.floor(count / 2) + 1;
const dossiers = [
  { slug: 'angers', conflicts: ['e1', 'somebody-who-does-not-sit'] },
  { slug: 'brest', conflicts: [] },
  { slug: 'caen', conflicts: ['e1', 'e2', 'e3'] },
];
const none = new Map<string, number>();

test('each dossier says who leaves, who comes back, and whether the quorum can be reached (JRY-19)', () => {
  const plan = planSession(dossiers, members, none, half);
  assert.deepEqual(
    plan.items.map(({ slug, leaving, returning, mayTakePart, required }) => [
      slug,
      leaving,
      returning,
      `${mayTakePart} for ${required}`,
    ]),
    [
      ['brest', [], [], '5 for 3'],
      ['angers', ['e1'], [], '4 for 3'],
      ['caen', ['e2', 'e3'], [], '2 for 3'],
    ],
  );
  assert.deepEqual(planObjections(plan, { members: 5, pinned: none, president: 'e1' }), [
    { code: 'CHAIR_KEPT_OUT', slug: 'angers' },
    { code: 'QUORUM_OUT_OF_REACH', slug: 'caen' },
    { code: 'CHAIR_KEPT_OUT', slug: 'caen' },
  ]);
});

test('a position that cannot be is said, and does not break the order shown', () => {
  const pinned = new Map([
    ['caen', 1],
    ['brest', 7],
  ]);
  const plan = planSession(dossiers, members, pinned, half);
  assert.equal(plan.items[0]?.slug, 'caen');
  const told = planObjections(plan, { members: 5, pinned, president: null });
  assert.deepEqual(told, [
    { code: 'PIN_INVALID', slug: 'brest' },
    { code: 'QUORUM_OUT_OF_REACH', slug: 'caen' },
  ]);
});

test('without a committee, or without a dossier, that alone is said', () => {
  const empty = planSession([], members, none, half);
  const one = [{ code: 'NOTHING_TO_PLACE', slug: null }];
  assert.deepEqual(planObjections(empty, { members: 5, pinned: none, president: null }), one);
  const nobody = planSession(dossiers, [], none, half);
  const two = [{ code: 'NO_COMMITTEE', slug: null }];
  assert.deepEqual(planObjections(nobody, { members: 0, pinned: none, president: null }), two);
});
