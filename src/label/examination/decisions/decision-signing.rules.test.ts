import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { Mandate, Role } from '#kit/context/viewer.ts';
import { chainFaults, defaultChain } from '../../model/approval-chain.rules.ts';
import { type DecisionText, outcomesFrom, wayAfter } from './decision.rules.ts';
import { type DraftStanding, type SignFault, signFaults } from './decision-signing.rules.ts';

const mandate = (role: Role, organisationSlug = 'ministry'): Mandate => ({
  ...{ id: 'm', role, organisationId: 'o', organisationSlug, organisationName: 'O' },
});
const authority = mandate('deciding_authority');
const against = { criterion: 'C1', weighs: 'against', text: 'Peu d’entreprises.' } as const;
const refusal: DecisionText = {
  ...{ outcome: 'refused', considerations: '', reasons: [against], recommendations: [], until: null },
};
const draftText: DecisionText = { ...refusal, outcome: 'labelled' };
const draft: DraftStanding = {
  ...{
    steps: defaultChain,
    state: 'in_approval',
    signed: 1,
    callEnd: null,
    possible: outcomesFrom('advised'),
  },
  ...{ text: draftText, told: [], notice: null, reports: [] },
};
const now = new Date('2026-12-17T09:00:00Z');
const notice = { lastDay: '2026-12-16', repliedAt: null };
const running = { lastDay: '2026-12-17', repliedAt: null };
const approve = { answer: 'approved', comment: '' } as const;
const modify = { answer: 'requires_modification', comment: '' } as const;

const answered = { replyBy: '2026-12-17', reply: 'Merci.' };
const atAudit = (outcome: 'confirmed' | 'not_confirmed'): Partial<DraftStanding> => ({
  ...{ possible: outcomesFrom('in_audit'), text: { ...refusal, outcome } },
});

const cases: readonly [
  string,
  Partial<DraftStanding>,
  readonly SignFault[],
  Mandate?,
  (typeof approve | typeof modify)?,
][] = [
  ['the authority labels without waiting', {}, []],
  ['the office does not sign for it', {}, ['NOT_YOUR_STEP'], mandate('programme_office')],
  [
    'nor does another organisation, where the chain names one',
    {
      steps: defaultChain.map((one) => ({ ...one, organisation: { slug: 'cabinet', name: 'Cabinet' } })),
    },
    ['NOT_YOUR_STEP'],
  ],
  ['what was sent back waits for another text', { state: 'writing' }, ['NOT_OPEN']],
  ['what is taken is taken', { state: 'taken' }, ['NOT_OPEN']],
  ['a modification is said in words', {}, ['COMMENT_REQUIRED'], authority, modify],
  ['a label is not given until today', { text: { ...draftText, until: '2026-12-17' } }, ['UNTIL_PAST']],
  ['nor is it refused a longer day', { text: { ...draftText, until: '2026-12-18' } }, []],
  ['a refusal is told first', { text: refusal }, ['NOT_TOLD']],
  ['it waits for the last day', { text: refusal, told: [refusal], notice: running }, ['REPLY_RUNNING']],
  ['the day after, it may be signed', { text: refusal, told: [refusal], notice }, []],
  ['an answer ends the wait', { text: refusal, told: [refusal], notice: { ...running, repliedAt: now } }, []],
  [
    'a ground that was never told is none',
    {
      ...{ told: [refusal], notice },
      text: { ...refusal, reasons: [against, { ...against, criterion: 'C2' }] },
    },
    ['GROUND_NOT_TOLD'],
  ],
  ['the end of an audit waits for its report', atAudit('confirmed'), ['REPORT_NOT_GIVEN']],
  [
    'and for the last day to answer it',
    { ...atAudit('confirmed'), reports: [{ replyBy: '2026-12-17', reply: null }] },
    ['REPORT_REPLY_RUNNING'],
  ],
  ['an answer ends that wait too', { ...atAudit('confirmed'), reports: [answered] }, []],
  [
    'a withdrawal waits for the report and for the intention',
    atAudit('not_confirmed'),
    ['REPORT_NOT_GIVEN', 'NOT_TOLD'],
  ],
  [
    'the report does not tell the intention',
    { ...atAudit('not_confirmed'), reports: [answered] },
    ['NOT_TOLD'],
  ],
  [
    'sending back takes a recommendation',
    { text: { ...refusal, outcome: 'sent_back' } },
    ['RECOMMENDATION_REQUIRED'],
  ],
  [
    'everything that lacks is said at once',
    { text: { ...refusal, outcome: 'confirmed', reasons: [] } },
    ['NOT_YOUR_STEP', 'OUTCOME_NOT_POSSIBLE', 'REASONS_REQUIRED', 'REPORT_NOT_GIVEN'],
    mandate('programme_office'),
  ],
  [
    'a refusal says what weighs against',
    { text: { ...refusal, reasons: [{ ...against, weighs: 'for' }] }, told: [refusal], notice },
    ['GROUND_REQUIRED'],
  ],
];

for (const [name, standing, faults, by = authority, given = approve] of cases) {
  test(name, () => {
    assert.deepEqual(signFaults({ ...draft, ...standing }, by, given, now), faults);
  });
}

test('before the last step a refusal goes on: only the decision waits for the candidate', () => {
  const office = mandate('programme_office');
  assert.deepEqual(
    signFaults({ ...draft, text: refusal, signed: 0, state: 'writing' }, office, approve, now),
    [],
  );
});

test('a chain has a step, and ends with the authority', () => {
  assert.deepEqual(chainFaults([]), ['CHAIN_EMPTY']);
  assert.deepEqual(chainFaults(defaultChain.slice(0, 1)), ['AUTHORITY_LAST']);
  assert.deepEqual(chainFaults(defaultChain), []);
});

test('the table of steps says what may be decided from where', () => {
  assert.deepEqual(outcomesFrom('advised'), ['labelled', 'sent_back', 'refused']);
  assert.deepEqual(outcomesFrom('in_audit'), ['confirmed', 'not_confirmed']);
  assert.deepEqual(outcomesFrom('refused'), []);
  assert.deepEqual((['advised', 'co_construction', 'refused'] as const).map(wayAfter), [
    'decideAnew',
    'goesOn',
    'noWay',
  ]);
});
