import assert from 'node:assert/strict';
import { test } from 'node:test';
import * as fc from 'fast-check';
import { addDays } from '#kit/dates/calendar.ts';
import type { CandidatureState, Step } from '../../model/candidature-states.rules.ts';
import { candidatureSteps, transition } from '../../model/candidature-steps.rules.ts';
import { type DatedStep, isMember, labelOn } from '../../model/label-on.rules.ts';
import { type GrantStep, grantsOf } from './grants.rules.ts';

const call = { validityYears: 1, confirmationYears: 3, validUntil: null };
const noTerm = { validityYears: null, confirmationYears: null, validUntil: null };
const past = (
  event: GrantStep['event'],
  knownDate: string | null,
  until: string | null = null,
): GrantStep => ({
  ...{ number: 1, at: null },
  ...{ event, knownDate, until },
});
const decided: GrantStep = { ...past('labelled', null), at: new Date('2026-11-23T09:00:00Z') };
const periods = (steps: GrantStep[], parameters: Parameters<typeof grantsOf>[1] = call): string[] =>
  grantsOf(steps, parameters).map((one) => `${one.phase} ${one.from} ${one.until} ${one.revoked}`);

test('a label known to the month runs from the day it is certain to the last day of its term', () => {
  assert.deepEqual(periods([past('labelled', '2015-06')]), ['labelled 2015-06-30 2016-06-30 false']);
});

test('a past label without a date or a term gives no period; a decision without a term does', () => {
  assert.deepEqual(periods([past('labelled', null)]), []);
  assert.deepEqual(periods([past('labelled', '2015')], noTerm), []);
  assert.deepEqual(periods([decided], noTerm), ['labelled 2026-11-23 null false']);
});

test('an expiry revokes only a period that would outlast it', () => {
  const steps = [past('confirmed', '2016-07-25'), past('put_back_in_play', '2019-07-01', '2019-12-31')];
  assert.deepEqual(periods([...steps, past('not_renewed', '2019-10-01')]), [
    'confirmed 2016-07-25 2019-07-25 false',
    'extended 2019-07-01 2019-12-31 true',
  ]);
  assert.deepEqual(periods([decided, past('not_renewed', '2027')], noTerm), [
    'labelled 2026-11-23 null true',
  ]);
});

test('after any steps, on any later day, the last credential is in force exactly when the list has the label', async () => {
  const days = fc.constantFrom(0, 1, 30, 181, 182, 365, 547, 1096, 8000);
  await fc.assert(
    fc.property(fc.array(fc.tuple(fc.nat(), days, days), { maxLength: 12 }), days, (turns, later) => {
      const steps: (GrantStep & DatedStep)[] = [{ ...decided, to: 'labelled_trial' }];
      let [day, state, before]: [string, CandidatureState, CandidatureState] = [
        '2026-11-23',
        'labelled_trial',
        'labelled_trial',
      ];
      for (const [pick, wait, term] of turns) {
        const possible: Step[] = candidatureSteps.filter(
          (one) => one.from.includes(state) && one.id !== 'T23b',
        );
        const row: Step | undefined = possible[pick % possible.length];
        if (!row) break;
        const taken: ReturnType<typeof transition> = transition(
          state,
          row.event,
          row.actors.at(-1) ?? 'state',
          before,
        );
        assert.ok(taken.ok);
        if (row.event === 'suspended') before = state;
        [day, state] = [addDays(day, wait), taken.value.to];
        const until = row.event === 'put_back_in_play' ? addDays(day, term) : null;
        steps.push({
          ...past(row.event, null, until),
          number: steps.length + 1,
          at: new Date(`${day}T09:00:00Z`),
          to: state,
        });
      }
      const today = addDays(day, later);
      const last = grantsOf(steps, call).findLast((one) => one.needsCredential);
      assert.equal(
        last?.revoked === false && today <= (last.until ?? today),
        isMember(labelOn(steps, today, call)),
      );
    }),
    { numRuns: 500 },
  );
});
