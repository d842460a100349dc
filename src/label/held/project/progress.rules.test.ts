import assert from 'node:assert/strict';
import { test } from 'node:test';
import { samplePlan } from '../../../../test/harness/sample-plan.ts';
import { noNews } from '../../model/progress.rules.ts';
import { arrearsOf, linePurpose, planProgress } from './progress.rules.ts';
import { progressSums, reviewedYear } from './sums.rules.ts';

function progressOn(day, filed, current, news = []) {
  return planProgress({
    day,
    since: '2027-01-01',
    filed: structuredClone(filed),
    current,
    removed: [],
    news,
    receipts: new Map(),
    broken: new Map(),
    counted: new Map(),
  });
}

function spentIn2028(start, cents) {
  const cost = { totalCents: 300, byYear: { 2028: 100, 2029: 200 } };
  const action = { ...samplePlan.actions[0], start, end: '2029', cost };
  const plan = { ...samplePlan, actions: [action] };
  const dropped = { ...noNews, kind: 'action', subjectId: action.id, state: 'dropped', day: '2028-06-01' };
  const { spent } = progressSums(
    progressOn('2029-02-01', plan, plan, [{ ...dropped, year: 2028, cents }]),
    2028,
  );
  return spent.precision === 'exact' ? spent.amount : null;
}

test('what a dropped action spent in its last year is unknown until it is said, unless it had not begun', () => {
  assert.equal(spentIn2028('2028-01', null), null);
  assert.equal(spentIn2028('2028-01', 40), 40);
  assert.equal(spentIn2028('2028-09', null), 0);
});

test('the filed funding stays when a line turns from cash to kind, or back', () => {
  const line = samplePlan.funding.find(({ kind }) => kind === 'cash');
  const planOf = (kind) => ({ ...samplePlan, funding: [{ ...line, kind }] });
  const sums = (filed, current) => {
    const { filedDue, due } = progressSums(progressOn('2028-02-01', planOf(filed), planOf(current)), null);
    return [filedDue.amount, due.amount];
  };
  assert.deepEqual(sums('cash', 'in_kind'), [line.amount.totalCents, 0]);
  assert.deepEqual(sums('in_kind', 'cash'), [0, line.amount.totalCents]);
});

test('a filed target is followed until the day that it is removed', () => {
  const target = samplePlan.targets.find(({ actionId }) => actionId === null);
  const removal = { ...noNews, kind: 'change', subjectId: target.id, state: 'dropped', day: '2029-09-01' };
  const countOn = (day) =>
    progressOn(day, { ...samplePlan, targets: [target] }, { ...samplePlan, targets: [] }, [removal]).targets
      .length;
  assert.deepEqual([countOn('2028-12-31'), countOn('2029-09-01')], [1, 0]);
});

test('a funder is late for the years that are over, until it makes up for them', () => {
  const owed = (day, ...paid) => {
    const years = [2027, 2028].map((year, rank) => ({
      year,
      plannedCents: 100,
      actualCents: paid[rank] ?? null,
    }));
    return arrearsOf({ line: samplePlan.funding[0], years, isWithdrawn: false }, day);
  };
  assert.equal(owed('2027-12-31', 40), null);
  assert.deepEqual(owed('2028-01-01', 40), { year: 2027, cents: 60 });
  assert.equal(owed('2028-06-01', 40, 60), null);
  assert.deepEqual(owed('2029-01-01', 40, 60), { year: 2028, cents: 100 });
  assert.equal(owed('2028-04-29'), null);
  assert.deepEqual(owed('2028-04-30'), { year: 2027, cents: null });
});

test('the year to take stock of is one of the plan’s', () => {
  assert.equal(reviewedYear({ day: '2027-01-10', years: [2025, 2027, 2028] }), 2025);
  assert.equal(reviewedYear({ day: '2027-01-10', years: [2027, 2028] }), 2027);
});

test('a funder’s several lines are told apart by their actions', () => {
  const [first, second] = samplePlan.actions;
  const line = samplePlan.funding[0];
  const purposes = (funding) => {
    const plan = { ...samplePlan, funding };
    return funding.map((one) => linePurpose(progressOn('2028-02-01', plan, plan), one));
  };
  const lines = [first, second].map(({ id }) => ({ ...line, id, actionId: id }));
  assert.deepEqual(purposes(lines), [first.title, second.title]);
  assert.deepEqual(purposes([line]), [null]);
});
