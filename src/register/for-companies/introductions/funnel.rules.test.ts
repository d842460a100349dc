import assert from 'node:assert/strict';
import { test } from 'node:test';
import { funnelOf, publicCounts } from './funnel.rules.ts';

const accepted = (acceptedBy, outcomes = {}, count = 1) => ({
  year: 2026,
  isConfirmed: true,
  acceptedBy,
  visitorOutcome: null,
  companyOutcome: null,
  teamOutcome: null,
  count,
  ...outcomes,
});

test('the furthest answer counts, the team’s record prevails, and no answer is unknown', () => {
  const funnel = funnelOf([
    accepted('a', { visitorOutcome: 'nothing', companyOutcome: 'meeting' }),
    accepted('b', { visitorOutcome: 'investment', companyOutcome: 'contract' }),
    accepted('c', { visitorOutcome: 'investment', teamOutcome: 'nothing' }),
    accepted('d', {}, 2),
    accepted(null, { visitorOutcome: 'contract' }),
    accepted(null, { isConfirmed: false }),
  ]);
  assert.deepEqual(funnel, {
    ...{ requested: 7, confirmed: 6, accepted: 5, answered: 3 },
    ...{ meeting: 1, contract: 0, investment: 1, nothing: 1, unknown: 2 },
  });
});

test('an outcome is published only if three companies have it', () => {
  const meetings = ['a', 'b', 'c'].map((id) => accepted(id, { teamOutcome: 'meeting' }));
  const contracts = ['a', 'b'].map((id) => accepted(id, { teamOutcome: 'contract' }, 4));
  assert.deepEqual(publicCounts([...meetings, ...contracts]), {
    accepted: 11,
    answered: 11,
    meeting: 3,
    contract: null,
    investment: null,
  });
});
