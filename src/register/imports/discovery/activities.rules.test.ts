import assert from 'node:assert/strict';
import { test } from 'node:test';
import { onlineResult } from '../../../../test/harness/online-register.ts';
import { activityName, codesIn, unansweredCodes, widerCodes } from './activities.rules.ts';
import { defaultCriteria } from './criteria.rules.ts';
import { isFarFewer } from './missing.rules.ts';
import { recordReaders } from './records.rules.ts';

test('criteria of NAF rév. 2 have their NAF 2025 codes, and only a wider code is a question', () => {
  const activities = ['62.01Z', '62.02A', '10.71C', '63.11Z', '63.12Z'];
  assert.equal(
    codesIn('NAF2025', { activities }).join(' '),
    '62.10Y 62.20G 10.71H 60.20H 60.39Y 63.10Y 63.91Y',
  );
  assert.deepEqual(widerCodes(activities), [
    { code: '10.71H', chosen: ['10.71C'], others: ['10.86Z'] },
    { code: '60.20H', chosen: ['63.11Z'], others: ['60.20A', '60.20B'] },
  ]);
  const answered = { activities, wider: { '60.20H': false } };
  assert.deepEqual(unansweredCodes(answered), ['10.71H']);
  assert.ok(!codesIn('NAF2025', answered).includes('60.20H'));
  assert.deepEqual(codesIn('NAFRev2', { activities: ['62.20H'] }), ['62.02B', '62.03Z']);
  assert.deepEqual(unansweredCodes(defaultCriteria), []);
  for (const code of codesIn('NAF2025', defaultCriteria)) assert.ok(activityName(code), code);
});

test('every code that an offered activity leads to has a name, and a wider code has its own', () => {
  for (const offered of defaultCriteria.activities)
    for (const { code, others } of widerCodes([offered])) {
      for (const one of [code, ...others]) assert.ok(activityName(one), one);
      for (const lang of ['fr', 'en'] as const)
        assert.notEqual(activityName(code)?.[lang], activityName(offered)?.[lang]);
    }
});

test('a company is judged on the codes that it has', () => {
  const isProposed = (activities: string[], main: string, second?: string): boolean => {
    const criteria = { ...defaultCriteria, activities, wider: { '60.20H': false } };
    const interest = {
      criteria,
      communes: new Set(['38185']),
      sirens: new Set<string>(),
      today: '2027-01-04',
    };
    const codes = { activite_principale: main, activite_principale_naf25: second };
    const record = onlineResult({ ...codes, tranche_effectif_salarie: '02' });
    return recordReaders.companies(record, interest)?.length === 1;
  };
  assert.ok(isProposed(['63.11Z'], '63.10Y'));
  assert.ok(!isProposed(['63.11Z'], '60.20H'));
  assert.ok(isProposed(['63.10Y'], '63.11Z', '63.10Y'));
  assert.ok(!isProposed(['63.10Y'], '63.11Z', '60.39Y'));
  assert.ok(!isProposed(['26.51B'], '26.51A', '26.51Y'));
  // The same digits are newspapers in one nomenclature and magazines in the other.
  assert.ok(!isProposed(['58.13Z'], '58.13Y'));
});

test('a few companies may leave between two runs, but not a quarter of them, nor all', () => {
  assert.deepEqual(
    [isFarFewer(57, 3), isFarFewer(45, 15), isFarFewer(2, 2), isFarFewer(0, 0)],
    [false, false, false, false],
  );
  assert.deepEqual([isFarFewer(44, 16), isFarFewer(0, 60), isFarFewer(0, 1)], [true, true, true]);
});
