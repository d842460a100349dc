import assert from 'node:assert/strict';
import { test } from 'node:test';
import { ask } from '#kit/fields/ask.ts';
import { formContent } from '#kit/fields/field-form.ts';
import { asTexts } from '#kit/forms/form-spec.ts';
import { answersOf, faultsOf } from '../../../../test/harness/read-fields.ts';
import { invitationFields, letterFields } from './fields.component.ts';
import { letterBodyMax } from './letter-form.rules.ts';

const letter = ask.group(letterFields(false));
const invitation = invitationFields({ slugOf: async (typed) => typed });
const typed = {
  structure: 'Structure 1',
  capacity: 'Directrice',
  name: 'Signataire 1',
  body: 'Nous soutenons.',
};
const promised = {
  promise: 'cash',
  promise_wording: 'Cotisation',
  promise_amount: '1 200,50 €',
  due: '2027-06',
};

test('a letter without a promise is published only when asked', async () => {
  for (const answers of [{}, { promise: 'none', publish: 'no' }])
    assert.partialDeepStrictEqual(await answersOf(letter, { ...typed, ...answers }), {
      promise: null,
      publication: 'withheld',
    });
});

test('a promise may have an unknown amount and an unknown date', async () => {
  const read = await answersOf(letter, {
    ...typed,
    promise: 'in_kind',
    promise_wording: 'Un bureau',
    publish: 'yes',
  });
  assert.deepEqual(read.promise, { kind: 'in_kind', wording: 'Un bureau', amountCents: null, due: null });
  assert.equal(read.publication, 'published');
});

test('a promise with everything', async () => {
  assert.deepEqual((await answersOf(letter, { ...typed, ...promised })).promise, {
    kind: 'cash',
    wording: 'Cotisation',
    amountCents: 120_050n,
    due: '2027-06',
  });
});

test('every fault at once, each at its field', async () => {
  const faults = (answers) => faultsOf(letter, { ...typed, ...answers });
  assert.deepEqual(await faultsOf(letter, { promise_amount: 'x' }), {
    structure: 'STRUCTURE_REQUIRED',
    capacity: 'CAPACITY_REQUIRED',
    name: 'NAME_REQUIRED',
    body: 'BODY_REQUIRED',
    promise: 'PROMISE_KIND_REQUIRED',
    promise_amount: 'AMOUNT_INVALID',
  });
  assert.deepEqual(await faults({ promise: 'cash', promise_amount: 'beaucoup', due: '6' }), {
    promise_wording: 'PROMISE_WORDING_REQUIRED',
    promise_amount: 'AMOUNT_INVALID',
    due: 'DUE_INVALID',
  });
  assert.deepEqual(await faults({ promise_wording: 'Un bureau' }), { promise: 'PROMISE_KIND_REQUIRED' });
  assert.deepEqual(await faults({ promise: 'gold' }), { promise: 'NOT_OFFERED' });
  assert.deepEqual(await faults({ body: 'x'.repeat(letterBodyMax + 1) }), { body: 'TOO_LONG' });
  assert.deepEqual(await faults({ structure: '…!' }), { structure: 'STRUCTURE_REQUIRED' });
  assert.deepEqual(await faults({ name: 'a\nb' }), { name: 'ONE_LINE' });
});

test('an invitation', async () => {
  const answers = { structure: 'Minalogic', email: ' Quelqu.Un@Exemple.invalid ', lang: 'fr', actor: '' };
  assert.deepEqual(await answersOf(invitation, answers), {
    structure: 'Minalogic',
    email: 'quelqu.un@exemple.invalid',
    lang: 'fr',
    actor: null,
  });
  assert.deepEqual(
    await faultsOf(invitation, { structure: '', email: 'pas une adresse', lang: 'de', actor: 'a b' }),
    {
      structure: 'STRUCTURE_REQUIRED',
      actor: 'ACTOR_INVALID',
      email: 'EMAIL_INVALID',
      lang: 'LANG_REQUIRED',
    },
  );
  assert.deepEqual(await faultsOf(invitation, { ...answers, email: 'a@b.fr\nbcc: c@d.fr' }), {
    email: 'EMAIL_INVALID',
  });
});

test('a correction starts from what was signed, and reads back the same', async () => {
  for (const answers of [typed, { ...typed, ...promised, publish: 'yes' }]) {
    const draft = await answersOf(letter, answers);
    assert.deepEqual(
      await answersOf(letter, asTexts(formContent(letter, { values: draft }, 'fr').values)),
      draft,
    );
  }
});
