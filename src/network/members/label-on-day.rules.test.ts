import assert from 'node:assert/strict';
import { test } from 'node:test';
import { withLabelsOfDay } from './label-on-day.rules.ts';

const starts = [
  { slug: 'first', territoryId: 'nantes', since: '2031' },
  { slug: 'second', territoryId: 'nantes', since: '2037' },
  { slug: 'other', territoryId: 'brest', since: '2038' },
];

function labelsOf(linked: (string | null)[], kinds: Record<string, 'held' | 'past_term'>): (string | null)[] {
  const given = Object.entries(kinds).map(([slug, kind]) => ({
    slug,
    standing: { kind, state: 'labelled' as const, since: '2031', until: null },
  }));
  const members = linked.map((labelSlug) => ({ labelSlug }));
  return withLabelsOfDay(members, starts, given).map((one) => one.labelSlug);
}

test('a territory that was labelled twice has the label of the day, whichever it is linked to', () => {
  for (const linked of ['first', 'second']) {
    assert.deepEqual(labelsOf([linked], { first: 'held' }), ['first']);
    assert.deepEqual(labelsOf([linked], { first: 'past_term', other: 'held' }), ['first']);
    assert.deepEqual(labelsOf([linked], { first: 'past_term', second: 'held' }), ['second']);
    assert.deepEqual(labelsOf([linked], { first: 'past_term', second: 'past_term' }), ['second']);
    assert.deepEqual(labelsOf([linked], { first: 'held', second: 'held' }), [linked]);
  }
});

test('a member takes no other member’s label, and one without a label gets none', () => {
  const linked = ['first', 'second', null];
  assert.deepEqual(labelsOf(linked, { first: 'past_term', second: 'held', other: 'held' }), linked);
});
