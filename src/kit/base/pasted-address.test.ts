import assert from 'node:assert/strict';
import { test } from 'node:test';
import { describeField } from '../fields/describe.ts';
import { valueRefusals } from '../forms/messages.ts';
import { addressWords, bareAddress } from './pasted-address.ts';

const sara = 'sara@helvane.example';
const field = describeField({ key: 'email', type: 'email', label: { fr: 'Adresse', en: 'Address' } });

test('a form, a cell and a list read an address as mail programs write it', () => {
  for (const text of [
    `Sara Lenoir <${sara}>`,
    `"Lenoir, Sara" <${sara}>,`,
    `LENOIR, Sara (Helvane) < ${sara.toUpperCase()} >; `,
    `'${sara}' <${sara}>`,
    `Sara Lenoir (${sara})`,
    `${sara} (Sara Lenoir)`,
    `Sara Lenoir [mailto:${sara}]`,
    `Sara <${sara}<mailto:${sara}>>`,
    `mailto:${sara}`,
    'MAILTO:sara%40helvane.example?subject=Bonjour%20Sara&cc=paul@helvane.example',
    `\u202a${sara}\u200b\u202c\u00a0`,
    `« ${sara} »`,
    `'${sara}';`,
    `${sara}.`,
  ]) {
    assert.deepEqual(field.parseAnswer(text), { ok: true, value: sara }, text);
    assert.deepEqual(field.parse(text), { ok: true, value: sara }, text);
    assert.deepEqual(addressWords(text), [sara], text);
  }
});

test('an address that stands alone is unchanged', () => {
  for (const text of [
    "o'neil+a@helvane.example",
    "'t.hart@helvane.example",
    'Zoé@été.example',
    'a%41@b.example',
  ])
    assert.equal(bareAddress(text), text);
});

test('none is picked among several addresses, and none is guessed', () => {
  for (const [text, key] of [
    [`${sara};paul@helvane.example`, 'SEVERAL_ADDRESSES'],
    [`Sara <${sara}>, Paul <paul@helvane.example>`, 'SEVERAL_ADDRESSES'],
    [`mailto:${sara}%2Cpaul@helvane.example`, 'SEVERAL_ADDRESSES'],
    [`${sara}\npaul@helvane.example`, 'SEVERAL_ADDRESSES'],
    ['sara lenoir@helvane.example', 'ADDRESS_INVALID'],
    ['sara,lenoir@helvane.example', 'ADDRESS_INVALID'],
    ['Sara <sara lenoir@helvane.example>', 'ADDRESS_INVALID'],
    ['Sara <sara@helvane.exam', 'ADDRESS_INVALID'],
    ['mailto:%', 'ADDRESS_INVALID'],
  ] as const) {
    const refusals = [{ code: 'ADDRESS_INVALID', message: valueRefusals[key] }];
    assert.deepEqual(field.parse(text), { ok: false, refusals }, text);
  }
});
