import assert from 'node:assert/strict';
import { test } from 'node:test';
import { inThousands, sampleAction, samplePlan } from '../../../../test/harness/sample-plan.ts';
import { cellChanges, cellHash, withAmountCell } from './cells.rules.ts';
import { planRemarks } from './check.rules.ts';
import { newFundingLine, planFaults, withChanges } from './draft.rules.ts';

const draft = {
  head: { ambition: '', period: { first: 2027, last: 2029 }, priorities: [] },
  actions: [sampleAction('a', { start: '2027-06', end: '2028', cost: inThousands(100, 50) })],
  funding: [{ ...newFundingLine('f', 'La Région'), amount: inThousands(80), statedState: 'voted' }],
  targets: [],
};

function typed(name, text, shown = '') {
  return cellChanges(draft, [{ name, text, seen: cellHash(shown) }], { action: 'x', line: 'y' }, 'fr');
}

function faultOf(name, text, shown) {
  const read = typed(name, text, shown);
  return read.ok ? null : read.refusals.map((fault) => `${fault.name} ${fault.code}`).join();
}

test('an amount is read as people type it, in euros', () => {
  for (const text of ['1 200 000', '1200 k€', '1,2 M€', '1200k'])
    assert.deepEqual(typed('f.2028', text).value[0].line.amount, inThousands(80, 1200), text);
  for (const text of ['120 $', '120 kF', '-5', '120,000', 'à voir'])
    assert.equal(faultOf('f.2028', text), 'f.2028 AMOUNT_UNREAD', text);
});

test('what does not fit the rest of the row is asked about on the cell that was typed', () => {
  assert.equal(faultOf('a.end', '03/2027', '2028'), 'a.end END_BEFORE_START');
  assert.equal(faultOf('a.end', '2027', '2028'), 'a.end COST_OUTSIDE_DATES');
  assert.equal(faultOf('a.2029', '10'), 'a.2029 COST_OUTSIDE_DATES');
  assert.equal(faultOf('a.total', '140 000', '150 000'), 'a.total TOTAL_BELOW_YEARS');
  assert.equal(faultOf('a.end', '2040', '2028'), 'a.end TOO_MANY_YEARS');
  assert.equal(faultOf('action.2027', '10'), 'action.title TEXT_REQUIRED');
  assert.equal(faultOf('a.constructor', '10'), 'a.constructor CELL_UNKNOWN');
  assert.equal(faultOf('gone.title', 'Autre'), 'gone.title ROW_REMOVED');
});

test('a cell that somebody else changed is a fault, unless both typed the same amount', () => {
  assert.equal(faultOf('a.2027', '120 000', '90 000'), 'a.2027 CHANGED_MEANWHILE');
  assert.equal(faultOf('a.2027', '100 k€', '90 000'), null);
  assert.deepEqual(typed('a.2027', '90 000', '90 000').value, []);
});

test('a total without years stays while it is divided, and a cleared amount is unknown', () => {
  const whole = { totalCents: 900, byYear: {} };
  assert.deepEqual(withAmountCell(whole, '2027', 300), { totalCents: 900, byYear: { 2027: 300 } });
  assert.deepEqual(withAmountCell(whole, '2027', 950), { totalCents: 950, byYear: { 2027: 950 } });
  assert.deepEqual(withAmountCell(inThousands(5), '2027', null), { totalCents: null, byYear: {} });
});

test('a changed total loses the state that the team stated, and a renamed funder keeps it', () => {
  const stateAfter = (...cell) => withChanges(draft, typed(...cell).value).funding[0].statedState;
  assert.equal(stateAfter('f.2028', '1'), 'planned');
  assert.equal(stateAfter('f.funder', 'Région', 'La Région'), 'voted');
});

test('a plan holds 200 actions, and one that is over a limit can still be edited', () => {
  const many = (count) => ({
    ...draft,
    actions: Array.from({ length: count }, (_, at) => sampleAction(`${at}`)),
  });
  const add = (plan, title) => planFaults(plan, [{ kind: 'action', action: sampleAction(title) }]);
  assert.deepEqual(add(many(199), 'more'), []);
  assert.deepEqual(add(many(200), 'more'), [{ id: null, field: null, code: 'TOO_MANY_ACTIONS' }]);
  assert.deepEqual(add(many(201), '7'), []);
});

test('the check names the year that is short, the funders without a letter and the incomplete actions', () => {
  const said = (plan) =>
    planRemarks(plan).map(({ kind, year, amount, records = [] }) =>
      [kind, year, amount?.precision, amount?.amount, ...records.map(({ name }) => name)]
        .filter(Boolean)
        .join(' '),
    );
  assert.deepEqual(said(samplePlan), ['gap 2029 exact 12000000', 'noLetter L’État']);
  const asked = { ...samplePlan.funding[0], state: 'asked' };
  assert.ok(
    said({ ...samplePlan, funding: [asked, { ...asked, id: 'other' }] }).includes('noVote La Métropole'),
  );
  assert.deepEqual(said({ ...samplePlan, actions: [...samplePlan.actions, sampleAction('Salon')] }), [
    'gap 2029 atLeast 12000000',
    'noAmount Salon',
    'noLetter L’État',
    'noLead Salon',
    'noTarget Salon',
  ]);
});
