import assert from 'node:assert/strict';
import { test } from 'node:test';
import { type FundingDraft, newFundingLine } from './draft.rules.ts';
import { type Evidence, lineState, type Setback } from './state.rules.ts';

const terms = { kind: 'cash', cents: 100, funders: ['Banque Glycine'] };
const request: Evidence = { state: 'asked', day: '2027-01-04', terms };
const letter: Evidence = { state: 'promised', day: '2027-01-12', terms, consent: 'listed' };

function stateOf(changes: Partial<FundingDraft>, evidence: Evidence[], setback: Setback = null) {
  const line = { ...newFundingLine('a', 'Banque Glycine'), amount: { totalCents: 100, byYear: {} } };
  return lineState({ ...line, ...changes }, evidence, setback, []);
}

test('the most certain state wins, and says whose word it is', () => {
  assert.deepEqual(stateOf({ statedState: 'promised' }, [request, letter]), {
    state: 'promised',
    isStatedByTeam: false,
    stateDay: '2027-01-12',
    isNamedInPublic: true,
  });
  assert.partialDeepStrictEqual(stateOf({ statedState: 'voted', statedDay: '2027-02' }, [letter]), {
    state: 'voted',
    isStatedByTeam: true,
    stateDay: '2027-02',
  });
});

test('evidence of another amount, kind or funder counts for nothing', () => {
  const changes: Partial<FundingDraft>[] = [
    { amount: { totalCents: 101, byYear: {} } },
    { amount: { totalCents: null, byYear: {} } },
    { kind: 'in_kind' },
    { funder: 'Fonds Tramontane' },
  ];
  for (const change of changes) assert.equal(stateOf(change, [request, letter]).state, 'planned');
});

test('a letter without a figure promises a line without one, and not a line of zero', () => {
  const unpriced = { ...letter, terms: { ...terms, cents: null } };
  assert.equal(stateOf({ amount: { totalCents: null, byYear: {} } }, [unpriced]).state, 'promised');
  assert.equal(stateOf({ amount: { totalCents: 0, byYear: {} } }, [unpriced]).state, 'planned');
});

test('a rejection cancels a stated vote, and a broken promise cancels all', () => {
  assert.equal(stateOf({ statedState: 'voted' }, [], 'rejected').state, 'planned');
  assert.equal(stateOf({ statedState: 'promised' }, [], 'rejected').state, 'planned');
  assert.equal(stateOf({ statedState: 'paid' }, [letter], 'broken').state, 'planned');
});

test('a funder is named once it has promised, unless its signatory has not agreed', () => {
  const isNamed = (mayBeNamed: boolean, ...evidence: Evidence[]) =>
    stateOf({ mayBeNamed }, evidence).isNamedInPublic;
  assert.deepEqual([isNamed(false, request), isNamed(true, request)], [false, true]);
  const unanswered: Evidence = { ...letter, consent: 'unknown' };
  assert.deepEqual([isNamed(false, unanswered), isNamed(true, unanswered)], [false, true]);
  assert.equal(isNamed(true, { ...letter, consent: 'refused' }), false);
  assert.equal(isNamed(false, { ...letter, consent: 'refused' }, { state: 'voted', day: null }), true);
});
