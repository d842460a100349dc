import assert from 'node:assert/strict';
import { test } from 'node:test';
import { z } from 'zod';
import { apiFields } from '../api/fields.ts';
import { languages } from '../base/i18n.ts';
import { asTexts } from '../forms/form-spec.ts';
import { formOf } from '../http/form.ts';
import { targetField } from '../imports/field-target.ts';
import { headingField } from '../imports/target.ts';
import { fieldColumns } from '../lists/field-column.ts';
import type { Notation } from './field.ts';
import { formContent } from './field-form.ts';
import { applyChanges, cellChanges, cellOf, declareFields, type ValuesOf } from './record.ts';
import { formChanges, recordField } from './record-form.ts';
import { columnsOf } from './sql.ts';

const label = { fr: 'Champ', en: 'Field' };
const choices = { red: { fr: 'Rouge, vif', en: 'Red' }, blue: { fr: 'Bleu', en: 'Blue' } };
const fields = declareFields({
  title: { type: 'text', label, required: true, max: 20, public: true },
  notes: { type: 'markdown', label, blank: '' },
  email: { type: 'email', label },
  phone: { type: 'phone', label },
  link: { type: 'link', label },
  seats: { type: 'integer', label, min: 1 },
  ratio: { type: 'number', label, max: 5000 },
  priceCents: {
    type: 'amount',
    label,
    names: { form: 'price', api: 'cents', column: 'price', heading: { fr: 'Prix', en: 'Price' } },
  },
  year: { type: 'year', label },
  founded: { type: 'date', label },
  dueOn: { type: 'day', label },
  hour: { type: 'hour', label },
  at: { type: 'instant', label },
  paid: { type: 'boolean', label, blank: false, choices: { yes: choices.red, no: choices.blue } },
  open: { type: 'boolean', label },
  colour: { type: 'choice', label, choices },
  colours: { type: 'choices', label, choices },
  siren: { type: 'siren', label },
  siret: { type: 'siret', label },
});

const full: ValuesOf<typeof fields> = {
  title: 'Forum',
  notes: '- a\n    - b  \nc',
  email: 'ana@exemple.invalid',
  phone: '+33 1 99 00 12 34',
  link: 'https://exemple.invalid/a?b',
  seats: 12_000,
  ratio: -1.234,
  priceCents: 120_000n,
  year: 2026,
  founded: '2019-03',
  dueOn: '2026-04-01',
  hour: '09:30',
  at: new Date('2026-04-03T16:30:00Z'),
  paid: true,
  open: false,
  colour: 'red',
  colours: ['red', 'blue'],
  siren: '356000000',
  siret: '35600000000048',
};
const sent = (values: Record<string, string>) => formOf(new URLSearchParams(values));
const codesOf = (faults: readonly { field: string | null; code: string }[]) =>
  faults.map(({ field, code }) => `${field} ${code}`);

test('every type comes back the same from its form, its shown text and the API', () => {
  const whole = { values: full, faults: [] };
  for (const lang of languages) {
    const form = new URLSearchParams(asTexts(formContent(recordField(fields), { saved: full }, lang).saved));
    form.set('colours', 'red');
    form.append('colours', 'blue');
    assert.deepEqual(formChanges(fields, formOf(form), lang), whole);
    const cells = Object.values(fields).map((one) => [one.key, one.show(cellOf(one, full), lang)]);
    assert.deepEqual(cellChanges(fields, Object.fromEntries(cells), lang), whole);
  }
  const api = apiFields(fields, 'team');
  const json = z.strictObject(api.record).parse(JSON.parse(JSON.stringify(api.valuesOf(full))));
  assert.deepEqual(api.changesOf(json), whole);
});

test('what is absent is untouched, what is blank is cleared, and an empty tick box is no', () => {
  const cleared = { ...full, notes: '', priceCents: null };
  const after = (changes: Parameters<typeof applyChanges<typeof fields>>[2]) =>
    applyChanges(fields, full, changes);
  const patch = apiFields(fields, 'team').changesOf({ notes: null, cents: null });
  for (const changes of [patch, cellChanges(fields, { notes: '', priceCents: 'N/A' }, 'fr')])
    assert.deepEqual(after(changes), { ok: true, value: cleared });
  assert.deepEqual(after(formChanges(fields, sent({ notes: '', price: ' ', title: 'N/A' }), 'fr')), {
    ok: true,
    value: { ...cleared, title: 'N/A', paid: false, colours: [] },
  });
});

test('a form may send back a stored text that it would refuse as new', () => {
  const stored = { ...full, title: 'x'.repeat(30), email: 'zoé@exemple.invalid' };
  const after = (typed: Record<string, string>) =>
    applyChanges(fields, stored, formChanges(fields, sent({ title: stored.title, ...typed }), 'fr'));
  assert.partialDeepStrictEqual(after({ email: stored.email }), {
    value: { title: stored.title, email: stored.email },
  });
  assert.partialDeepStrictEqual(after({ email: 'léa@exemple.invalid' }), { refusals: [{ field: 'email' }] });
});

test('every fault is named at once, one a field, with the rules across fields', () => {
  const typed = { email: 'ana', seats: '0', ratio: '5001', price: '1.234', dueOn: '03/04/2026', colour: 'x' };
  const changes = formChanges(fields, sent({ ...typed, siret: '356000000' }), 'en');
  const done = applyChanges(fields, null, changes, () => [
    { field: 'email', code: 'TAKEN' },
    { field: 'year', code: 'CLOSED' },
  ]);
  assert.deepEqual(codesOf(done.ok ? [] : done.refusals), [
    'email ADDRESS_INVALID',
    'seats COUNT_INVALID',
    'ratio TOO_LARGE',
    'priceCents AMOUNT_DECIMALS',
    'dueOn DAY_INVALID',
    'colour NOT_OFFERED',
    'siret SIRET_INVALID',
    'title REQUIRED',
    'year CLOSED',
  ]);
  assert.deepEqual(codesOf(cellChanges(fields, { title: 'a'.repeat(21), seats: '1,000' }, 'fr').faults), [
    'title TOO_LONG',
    'seats COUNT_INVALID',
  ]);
});

test('a file’s notation settles its numbers and dates', () => {
  const cells = { priceCents: '1,234', ratio: '1,234', dueOn: '03/04/2026', at: '03/04/2026 9h30' };
  const notation: Notation = { decimalMark: '.', dateOrder: 'month-first' };
  assert.deepEqual(cellChanges(fields, cells, notation).values, {
    priceCents: 123_400n,
    ratio: 1234,
    dueOn: '2026-03-04',
    at: new Date('2026-03-04T08:30:00Z'),
  });
  assert.equal(cellChanges(fields, cells, {}).faults.length, 4);
});

test('a field has its own name in each place, and a private one is left out for the public', () => {
  const columns = columnsOf(fields, full);
  assert.deepEqual([columns['price'], columns['due_on']], [120_000n, '2026-04-01']);
  const { priceCents, at } = fieldColumns(fields, 'fr');
  assert.deepEqual(
    [priceCents.type, priceCents.value(full), at.value(full)],
    ['money', 120_000n, '2026-04-03 18:30'],
  );
  const target = { name: 'test', label, fields: Object.values(fields).map(targetField) };
  assert.equal(headingField(target, priceCents.head), 'priceCents');
  assert.deepEqual(
    ['bleu', 'vert'].map((text) => targetField(fields.colour).vocabulary?.read?.(text)),
    ['blue', undefined],
  );
  const api = apiFields(fields, 'everybody');
  assert.deepEqual(z.object(api.record).parse(api.valuesOf(full)), { title: 'Forum' });
});
