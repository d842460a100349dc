import assert from 'node:assert/strict';
import { test } from 'node:test';
import { fieldArticles, minutesFaults, minutesFields, textGaps } from './checks.rules.ts';
import type { Count, Minutes, MinutesItem, MinutesVote } from './minutes.rules.ts';

const at = new Date('2026-11-23T18:00:00Z');
const member = { seat: 1, name: null };
const left = [{ seat: 2, name: null }];
const count: Count = {
  mode: 'public',
  figures: {
    inOffice: 3,
    quorum: 2,
    present: 2,
    represented: 0,
    voters: 2,
    cast: 1,
    for: 1,
    against: 0,
    abstain: 1,
    blank: 0,
    null: 0,
    notTakingPart: 0,
  },
  present: [member, ...left],
  represented: [],
  excused: [],
  absent: [],
  withdrawn: [],
  voidProxies: [],
  against: [],
  abstaining: [],
  left,
  notVoting: [],
  voices: [{ member, choice: 'for', candidate: null, by: null }],
};
const vote: MinutesVote = {
  mode: 'public',
  state: 'proclaimed',
  at,
  result: { outcome: 'adopted', wording: { fr: 'adopté', en: 'adopted' } },
  count,
  round: null,
};
const quorum = {
  at,
  inOffice: 3,
  notCounted: 0,
  present: 2,
  required: 2,
  reached: 'reached',
  exempt: null,
} as const;
const item: MinutesItem = {
  category: 'deliberation',
  decision: { outcome: 'adopted', wording: { fr: 'adopté', en: 'adopted' } },
  rank: 4,
  title: { fr: 'Point', en: 'Item' },
  object: 'Objet',
  state: 'voted',
  chair: null,
  rapporteur: null,
  number: null,
  report: 'Rapport',
  openedAt: at,
  endedAt: at,
  quorum: [{ ...quorum, on: 'item' }],
  text: null,
  note: null,
  amendments: [],
  count,
  speeches: [{ at, speaker: 'Orateur', group: null, kind: 'group' }],
  closedSession: false,
  summary: 'Ce qui a été dit',
  recusals: [],
  requests: [],
  votes: [vote],
};
const whole: Minutes = {
  standing: 'real',
  assembly: 'Conseil',
  title: { fr: 'Séance', en: 'Sitting' },
  venue: 'hall',
  place: null,
  convenedAt: null,
  plannedAt: null,
  openedAt: at,
  lackOfQuorumAt: null,
  suspensions: [],
  closedAt: at,
  president: member,
  opening: count,
  movements: [],
  represented: [],
  secretaries: [member],
  quorum: [{ ...quorum, on: 'opening' }],
  items: [item],
};
const withItem = (change: Partial<MinutesItem>): Minutes => ({ ...whole, items: [{ ...item, ...change }] });
const withVote = (change: Partial<Count>) =>
  withItem({ votes: [{ ...vote, mode: change.mode ?? vote.mode, count: { ...count, ...change } }] });

test('minutes with the twelve fields lack nothing', () => {
  assert.deepEqual(minutesFaults(whole), []);
  assert.equal(minutesFields.length, 12);
});

const broken: Readonly<Record<(typeof minutesFields)[number], readonly Minutes[]>> = {
  TIME: [
    { ...whole, openedAt: null },
    { ...whole, closedAt: null },
  ],
  PRESIDENT: [{ ...whole, president: null }],
  PRESENT: [
    { ...whole, opening: null },
    { ...whole, opening: { ...count, present: [] } },
  ],
  REPRESENTED: [
    { ...whole, represented: null },
    {
      ...whole,
      represented: [
        { grantor: member, holder: member, writtenOn: '', givenAt: at, state: 'in_force', endedAt: null },
      ],
    },
  ],
  SECRETARIES: [
    { ...whole, secretaries: null },
    { ...whole, secretaries: [] },
  ],
  QUORUM: [
    { ...whole, quorum: null },
    { ...whole, quorum: whole.quorum?.slice(1) ?? [] },
    withItem({ quorum: [] }),
  ],
  AGENDA: [{ ...whole, items: [] }],
  DELIBERATIONS: [
    withItem({ state: 'under_discussion', votes: [] }),
    withItem({ state: 'voting', votes: [] }),
  ],
  REPORTS: [withItem({ report: null })],
  REQUESTS: [withItem({ requests: null })],
  BALLOTS: [
    withVote({ voices: null }),
    withVote({ voices: [] }),
    withVote({ left: [] }),
    withVote({ voices: [{ member, choice: 'against', candidate: null, by: null }] }),
  ],
  DISCUSSIONS: [withItem({ summary: null })],
};

for (const field of minutesFields)
  test(`${field}: missing alone, it is the only fault, with its number and its article`, () => {
    for (const minutes of broken[field]) {
      const faults = minutesFaults(minutes);
      assert.deepEqual(
        faults.map((one) => [one.field, one.number]),
        [[field, minutesFields.indexOf(field) + 1]],
      );
      assert.match(fieldArticles[field], /L2121-15/);
    }
  });

test('all that is missing is said at once, with the items at fault', () => {
  const faults = minutesFaults({
    ...whole,
    president: null,
    secretaries: null,
    items: [
      item,
      { ...item, rank: 5, quorum: [], summary: null },
      { ...item, rank: 6, quorum: [], summary: null, report: null },
    ],
  });
  assert.deepEqual(
    faults.map((one) => [one.field, one.ranks]),
    [
      ['PRESIDENT', []],
      ['SECRETARIES', []],
      ['QUORUM', [5, 6]],
      ['REPORTS', [6]],
      ['DISCUSSIONS', [5, 6]],
    ],
  );
});

test('what the law does not ask is not asked: a report for what was rejected, a summary for what was not opened', () => {
  const rejected = vote.result && { ...vote.result, outcome: 'rejected' as const };
  assert.deepEqual(
    minutesFaults(withItem({ report: null, decision: rejected, votes: [{ ...vote, result: rejected }] })),
    [],
  );
  const left = { decision: null, openedAt: null, summary: null, report: null, requests: null, votes: [] };
  for (const state of ['withdrawn', 'postponed', 'scheduled'] as const)
    assert.deepEqual(minutesFaults(withItem({ ...left, state })), []);
  const noQuorum = { ...whole, openedAt: null, lackOfQuorumAt: at, secretaries: null };
  assert.deepEqual(minutesFaults(noQuorum), [], 'a sitting without quorum named nobody');
});

test('a secret or ordinary ballot wants numbers, no name', () => {
  for (const mode of ['secret', 'ordinary'] as const)
    assert.deepEqual(minutesFaults(withVote({ mode, voices: null })), []);
});

test('an item without a debate needs no summary, and an adopted item without its text is reported', () => {
  const presented = [{ at, speaker: 'Rapporteur', group: null, kind: 'presentation' } as const];
  for (const speeches of [[], presented])
    assert.deepEqual(minutesFaults(withItem({ speeches, summary: null })), []);
  assert.deepEqual(textGaps(whole), { unwritten: [4], outdated: [] });
  const text = { version: 1, at: new Date(0), report: '', visas: '', recitals: '', articles: 'Attribue.' };
  assert.deepEqual(textGaps(withItem({ text })), { unwritten: [], outdated: [] });
  const amendments = [{ number: 1, author: member, text: 'Lire…', state: 'voted', votes: [vote] } as const];
  assert.deepEqual(textGaps(withItem({ text, amendments })), { unwritten: [], outdated: [4] });
});
