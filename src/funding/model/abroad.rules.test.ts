import assert from 'node:assert/strict';
import { test } from 'node:test';
import { addWorkingDays } from '#kit/dates/working-days.ts';
import { FormReader } from '#kit/forms/form-reader.ts';
import { formOf } from '#kit/http/form.ts';
import { type ReceiptRefusal, readForeignReceipts } from './receipt.rules.ts';
import { sepaName } from './sepa-text.rules.ts';

test('a name is transliterated for SEPA, and is empty when no letter is left', () => {
  const names = ['Ørsted Łódź A/S', 'Straße & Æble', 'Αθήνα', 'Москва', '🚀 ***'];
  assert.deepEqual(names.map(sepaName), ['Orsted Lodz A/S', 'Strasse + Aeble', 'Athina', 'Moskva', '']);
});

function receipt(currency: string, amount: string, rate: string, euros = '') {
  const fields = Object.entries({ label: 'Stand', day: '2026-11-02', currency, amount, rate, euros });
  const read = new FormReader<ReceiptRefusal>(
    formOf(new URLSearchParams(fields.map(([name, text]) => [`receipt-1-${name}`, text]))),
  );
  const typed = read.result(readForeignReceipts(read, '2026-11-23'));
  return typed.ok
    ? typed.value.map((one) => `${one.amount} ${one.rate} ${one.cents}`).join()
    : typed.refusals.map((one) => one.code).join();
}

test('a receipt in a currency of 0, 2 or 3 decimals gets its value in euros', () => {
  assert.equal(receipt('usd', '1 085,00', '1,0850'), '1085.00 1.0850 100000');
  assert.equal(receipt('JPY', '150,000', '162.5'), '150000 162.5 92308');
  assert.equal(receipt('KWD', '12,345', '0,335', '37'), '12.345 0.335 3700');
  assert.equal(receipt('USD', '1085', '1,085'), 'NUMBER_UNCLEAR');
  assert.equal(receipt('JPY', '10,5', '162'), 'CURRENCY_DECIMALS');
  assert.equal(receipt('USD', '1085', '0,92', '1000'), 'RATE_MISMATCH');
  assert.equal(receipt('EUR', '10', '0'), 'CURRENCY_INVALID,NUMBER_INVALID');
});

test('twenty working days skip weekends and public holidays', () => {
  assert.equal(addWorkingDays('2026-12-18', 20), '2027-01-19');
});
