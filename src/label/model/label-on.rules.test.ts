import assert from 'node:assert/strict';
import { test } from 'node:test';
import { type DatedStep, endedPeriod, labelOn } from './label-on.rules.ts';

const parameters = { validityYears: 1, confirmationYears: 3, validUntil: null };
function step(
  event: DatedStep['event'],
  to: DatedStep['to'],
  knownDate: string | null,
  until: string | null = null,
): DatedStep {
  return { event, to, at: null, knownDate, until };
}
const grenoble = [
  step('deposited', 'filed', '2014-06'),
  step('labelled', 'labelled_trial', '2014-11-12'),
  step('confirmed', 'confirmed', '2016', '2018'),
];
const onDays = [
  ['2014-05-31', 'without', null],
  ['2014-06-15', 'without', null],
  ['2014-11-11', 'without', null],
  ['2014-11-12', 'held', '2015-11-12'],
  ['2015-11-12', 'held', '2015-11-12'],
  ['2015-11-13', 'past_term', '2015-11-12'],
  ['2016-03-01', 'held', '2018'],
  ['2018-12-31', 'held', '2018'],
  ['2019-01-01', 'past_term', '2018'],
] as const;
for (const [day, kind, until] of onDays)
  test(`a label on ${day}: ${kind}`, () => {
    const standing = labelOn(grenoble, day, parameters);
    assert.equal(standing.kind, kind);
    assert.equal('until' in standing ? standing.until : null, until);
  });

test('an ended label keeps its dates: up to its term, or to its withdrawal', () => {
  const first = step('labelled', 'labelled_trial', '2014-11-12');
  const ended = (last: DatedStep, day: string) => endedPeriod([first, last], day, parameters);
  const withdrawn = step('revoked', 'not_confirmed', '2015-03-01');
  assert.equal(ended(withdrawn, '2015-02-28'), null);
  assert.deepEqual(ended(withdrawn, '2016-01-01'), { since: '2014-11-12', until: '2015-03-01' });
  assert.equal(ended(step('not_renewed', 'expired', '2016-01-01'), '2016-01-01')?.until, '2015-11-12');
  assert.equal(endedPeriod([step('deposited', 'filed', '2014-06')], '2016-01-01', parameters), null);
});

test('a first step known by its year alone: perhaps, within that year; sure after it', () => {
  const steps = [step('labelled', 'labelled_trial', '2015')];
  assert.equal(labelOn(steps, '2015-06-01', parameters).kind, 'perhaps');
  assert.equal(labelOn(steps, '2016-01-01', parameters).kind, 'held');
  assert.equal(labelOn(steps, '2014-12-31', parameters).kind, 'without');
});

test('suspended, lifted, withdrawn; a date that is not known is said; refused is without', () => {
  const steps = [
    step('labelled', 'labelled_trial', '2014-11-12'),
    step('suspended', 'suspended', '2015-02-01'),
    step('suspension_lifted', 'labelled_trial', '2015-03-01'),
    step('not_confirmed', 'not_confirmed', '2015-10-01'),
  ];
  const kinds = ['2015-01-31', '2015-02-01', '2015-03-01', '2015-10-01'].map(
    (day) => labelOn(steps, day, parameters).kind,
  );
  assert.deepEqual(kinds, ['held', 'suspended', 'held', 'without']);
  assert.equal(labelOn([step('labelled', 'labelled_trial', null)], '2015-01-01', parameters).kind, 'undated');
  assert.deepEqual(labelOn([step('refused', 'refused', '2014-11-12')], '2015-01-01', parameters), {
    kind: 'without',
    state: 'refused',
  });
});

test('an act made here has its civil day in Paris', () => {
  const made = { ...step('labelled', 'labelled_trial', null), at: new Date('2026-11-27T23:30:00Z') };
  assert.equal(labelOn([made], '2026-11-27', parameters).kind, 'without');
  assert.equal(labelOn([made], '2026-11-28', parameters).kind, 'held');
});

test('the whole life of a label, told of each of its days: held during its audit and while in play, expired at its last day', () => {
  const made = (
    event: DatedStep['event'],
    to: DatedStep['to'],
    day: string,
    until: string | null = null,
  ) => ({
    ...step(event, to, null, until),
    at: new Date(`${day}T10:00:00Z`),
  });
  const steps = [
    made('labelled', 'labelled_trial', '2026-11-23'),
    made('audit_opened', 'in_audit', '2027-11-24'),
    made('confirmed', 'confirmed', '2028-01-10'),
    made('put_back_in_play', 'back_in_play', '2031-01-11', '2031-07-11'),
    // The program was off for two months: the label ended on its day all the same.
    made('not_renewed', 'expired', '2031-09-20', '2031-07-11'),
  ];
  const on = (day: string) => {
    const standing = labelOn(steps, day, parameters);
    return [standing.kind, standing.state, 'until' in standing ? standing.until : null];
  };
  assert.deepEqual(on('2027-11-23'), ['held', 'labelled_trial', '2027-11-23']);
  assert.deepEqual(on('2028-01-09'), ['held', 'in_audit', '2028-05-23']);
  assert.deepEqual(on('2031-01-10'), ['held', 'confirmed', '2031-01-10']);
  assert.deepEqual(on('2031-07-11'), ['held', 'back_in_play', '2031-07-11']);
  assert.deepEqual(on('2031-07-12'), ['without', 'expired', null]);
});

test('neither an audit nor a suspension keeps a label without limit', () => {
  const after = (event: DatedStep['event'], to: DatedStep['to'], taken: string, day: string) =>
    labelOn([step('labelled', 'labelled_trial', '2026-11-23'), step(event, to, taken)], day, parameters);
  const ended = { kind: 'past_term', since: '2026-11-23' };
  assert.equal(after('audit_opened', 'in_audit', '2027-06-01', '2028-05-23').kind, 'held');
  assert.deepEqual(after('audit_opened', 'in_audit', '2027-06-01', '2028-05-24'), {
    ...ended,
    state: 'in_audit',
    until: '2028-05-23',
  });
  assert.deepEqual(after('audit_opened', 'in_audit', '2030-01-01', '2030-01-01'), {
    ...ended,
    state: 'in_audit',
    until: '2027-11-23',
  });
  assert.deepEqual(after('suspended', 'suspended', '2027-12-01', '2049-01-01'), {
    ...ended,
    state: 'suspended',
    until: '2027-11-23',
  });
});
