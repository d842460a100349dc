import assert from 'node:assert/strict';
import { test } from 'node:test';
import { ballotLawOf, fillsPosts, type ItemKind, itemKinds, needsVote } from '../law/item-kind.rules.ts';
import { commonRules } from '../law/profiles.rules.ts';
import { electionRecord } from '../model/election.rules.ts';
import { isUncontested, nextRound, running } from '../model/nomination-round.rules.ts';
import type { ItemNow, VoteNow } from '../model/sitting.rules.ts';
import { nominationFaults } from '../sittings/checks.rules.ts';
import { isByCandidate } from '../sittings/item.rules.ts';
import { callableModes } from '../votes/callable-modes.rules.ts';

function item(kind: ItemKind, names: string, posts = 1, votes: readonly VoteNow[] = []): ItemNow {
  const candidacies = [...names].map((id, index) => ({
    id,
    name: id,
    state: 'standing',
    born: `197${9 - index}-01-01`,
  }));
  const nomination = { post: 'Délégué', posts, candidacies, secrecy: { outcome: 'set_aside' } };
  return {
    kind,
    state: 'under_discussion',
    nomination,
    votes,
    recusals: [],
    requests: [],
  } as unknown as ItemNow;
}

function round(number: number, outcome: string | null, votes: Record<string, number>): VoteNow {
  const counted = { blank: 2, null: 1, abstain: 1, notTakingPart: 3 };
  const cast = Object.values(votes).reduce((sum, one) => sum + one);
  return {
    number,
    mode: 'secret',
    state: outcome ? 'proclaimed' : 'annulled',
    proclamation: outcome && { outcome },
    count: { present: cast + 5, represented: 2, counted },
    candidates: Object.entries(votes).map(([id, count]) => ({ id, name: id, votes: count })),
  } as unknown as VoteNow;
}

test('rounds start again for each post, and blank and spoilt ballots are not votes cast', () => {
  const voted = item('election_bureau', 'abc', 3, [
    round(1, 'not_appointed', { a: 4, b: 4, c: 1 }),
    round(2, null, { a: 9 }),
    round(3, 'not_appointed', { a: 4, b: 4, c: 1 }),
    round(4, 'appointed', { a: 4, b: 4, c: 1 }),
    round(5, 'not_appointed', { a: 4, c: 4 }),
    round(6, 'appointed', { a: 2, c: 4 }),
  ]);
  const record = electionRecord(voted);
  assert.deepEqual(
    record?.rounds.map((one) => [
      one.postNumber,
      one.round,
      one.voters,
      one.cast,
      one.majority,
      one.elected?.id,
    ]),
    [
      [1, 1, 12, 9, 5, undefined],
      [1, 2, 12, 9, 5, undefined],
      [1, 3, 12, 9, 5, 'b'],
      [2, 1, 11, 8, 5, undefined],
      [2, 2, 9, 6, 4, 'c'],
    ],
  );
  for (const one of record?.rounds ?? [])
    assert.equal(one.entitled, one.notTakingPart + one.abstentions + one.voters);
  assert.deepEqual([record?.vacant, nextRound(voted), running(voted).map((one) => one.id)], [1, 1, ['a']]);
});

test('no election or appointment is voted by show of hands, and the executive never waives the secret ballot', () => {
  const hall = { seats: [], proxies: [], venue: 'hall', rules: commonRules } as const;
  for (const kind of itemKinds.filter(fillsPosts)) {
    const isExecutive = kind === 'election_president' || kind === 'election_bureau';
    const modes = Object.entries(callableModes(hall, item(kind, 'ab'))).filter(([, why]) => why.length === 0);
    assert.deepEqual(
      modes.map(([mode]) => mode),
      isExecutive ? ['secret'] : ['public', 'secret'],
      kind,
    );
    assert.equal(isUncontested(item(kind, 'a')), !isExecutive, kind);
    assert.equal(nominationFaults(hall, item(kind, 'a')).NOMINATION_NEEDS_TWO, !isExecutive, kind);
    assert.ok(nominationFaults(hall, { kind, nomination: null, votes: [] }).ELECTION_BY_CANDIDATE, kind);
  }
  assert.deepEqual(
    ['', 'ab', 'abc', 'abcd'].map((names) => isUncontested(item('election_delegates', names, 3))),
    [false, true, true, false],
  );
  assert.match(ballotLawOf('election_bureau', 'common')?.article ?? '', /L5211-10/);
  assert.match(ballotLawOf('election_bureau', 'commune')?.article ?? '', /L2122-7-2/);
  assert.deepEqual(
    itemKinds.filter((kind) => !needsVote(kind)),
    ['deliberation', 'nomination', 'information', 'other_business'],
  );
});

test('a stored election that was voted for or against keeps its result; one still to be voted takes candidates', () => {
  const read = (state: ItemNow['state'], ...votes: VoteNow['state'][]) =>
    isByCandidate(
      { kind: 'election_bureau', state },
      votes.map((one) => ({ state: one, candidates: [] }) as unknown as VoteNow),
    );
  assert.deepEqual(
    [
      read('voted', 'proclaimed'),
      read('voting', 'open'),
      read('under_discussion', 'annulled'),
      read('scheduled'),
    ],
    [false, false, true, true],
  );
});
