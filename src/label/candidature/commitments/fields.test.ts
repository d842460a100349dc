import assert from 'node:assert/strict';
import { test } from 'node:test';
import { answersOf, faultsOf } from '../../../../test/harness/read-fields.ts';
import { amendmentFields, commitmentFields } from './fields.component.ts';

const totem = { wording: 'Mettre à disposition un totem', owner: 'Collectivité 1', kind: 'in_kind' };
const commitment = (answers = {}) => answersOf(commitmentFields([]), { ...totem, ...answers });
const amendment = amendmentFields([]);

test('an empty amount and an empty date are unknown, never zero', async () => {
  assert.deepEqual(await commitment(), {
    wording: { fr: 'Mettre à disposition un totem', en: null },
    owner: 'Collectivité 1',
    kind: 'in_kind',
    amountCents: null,
    due: null,
    target: null,
  });
  assert.equal((await commitment({ amount: '0' })).amountCents, 0n);
});

test('a date is read from one field', async () => {
  assert.equal((await commitment({ due: '2027-06' })).due, '2027-06');
  assert.deepEqual(await faultsOf(commitmentFields([]), { ...totem, due: 'bientôt' }), {
    due: 'DUE_INVALID',
  });
});

test('every fault of a commitment at once', async () => {
  assert.deepEqual(await faultsOf(commitmentFields([]), { amount: 'x', due: '3' }), {
    wording: 'WORDING_REQUIRED',
    owner: 'OWNER_REQUIRED',
    kind: 'KIND_REQUIRED',
    amount: 'AMOUNT_INVALID',
    due: 'DUE_INVALID',
  });
  assert.deepEqual(await faultsOf(commitmentFields([]), { ...totem, kind: 'result', amount: '12' }), {
    amount: 'AMOUNT_NOT_FOR_KIND',
  });
  assert.deepEqual(await faultsOf(commitmentFields([]), { ...totem, kind: 'gift' }), {
    kind: 'KIND_REQUIRED',
  });
});

test('an amendment says one thing, dated', async () => {
  const late = { what: 'amount_set', words: 'Voté', amount: '120 000', at: '2027-03' };
  assert.deepEqual(await answersOf(amendment, late), {
    kind: 'amount_set',
    at: '2027-03',
    amountCents: 12_000_000n,
    due: null,
    words: { fr: 'Voté', en: null },
    sourceId: undefined,
    mark: undefined,
  });
  assert.equal((await answersOf(amendment, { what: 'note', words: 'Rien de neuf' })).at, null);
  const putOff = { what: 'due_changed', words: 'Travaux', due: '2028', at: '2027' };
  assert.equal((await answersOf(amendment, putOff)).due, '2028');
});

test('every fault of an amendment at once', async () => {
  const faults = (answers) => faultsOf(amendment, { words: 'x', at: '2027', ...answers });
  assert.deepEqual(await faultsOf(amendment, {}), { words: 'WORDS_REQUIRED', what: 'WHAT_REQUIRED' });
  assert.deepEqual(await faultsOf(amendment, { what: 'fulfilled' }), {
    words: 'WORDS_REQUIRED',
    at: 'AT_REQUIRED',
  });
  assert.deepEqual(await faults({ what: 'amount_set' }), { amount: 'AMOUNT_REQUIRED' });
  assert.deepEqual(await faults({ what: 'due_changed' }), { due: 'DUE_REQUIRED' });
  assert.deepEqual(await faults({ what: 'note', amount: '3' }), { what: 'AMOUNT_OR_OTHER' });
  assert.deepEqual(await faults({ what: 'fulfilled', due: '2028' }), { what: 'DUE_OR_OTHER' });
});

test('a target needs its indicator and its value, and two blanks remove it', async () => {
  const target_indicator = 'directory:territory_jobs';
  assert.partialDeepStrictEqual((await commitment({ target_indicator, target_value: '1 600' })).target, {
    indicator: target_indicator,
    value: 1600,
  });
  assert.equal((await commitment({ target_indicator: '', target_value: '' })).target, null);
  assert.deepEqual(await faultsOf(commitmentFields([]), { ...totem, target_indicator }), {
    target_value: 'REQUIRED',
  });
  assert.deepEqual(await faultsOf(commitmentFields([]), { ...totem, target_value: '3' }), {
    target_indicator: 'REQUIRED',
  });
});
