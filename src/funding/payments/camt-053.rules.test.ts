import assert from 'node:assert/strict';
import { test } from 'node:test';
import { camt053 } from '../../../test/harness/bank-statement.ts';
import { readCamt053 } from './camt-053.rules.ts';

const batch = [
  { cents: -1001n, endToEndId: 'a' },
  { cents: -2000n, endToEndId: 'B' },
];
const lines = [batch, { cents: 5n }, { cents: -7n, pending: true }];
const statement = { iban: 'FR7600000000000000000001067', day: '2026-11-23', opening: 100n, lines };
const file = camt053(statement);

async function read(text: string, encoding: BufferEncoding = 'utf8') {
  const done = await readCamt053(Buffer.from(text, encoding));
  return done.ok
    ? done.value.flatMap((one) => one.movements).map((one) => `${one.cents} ${one.endToEndId}`)
    : done.refusals.map((one) => one.code);
}

test('a statement gives its booked movements, batches split, however the bank writes it', async () => {
  for (const text of [
    file,
    camt053({ ...statement, version: '02' }),
    `\ufeff${file.replace('OPBD', 'PRCD').replace('20.00', '20').replace('10.01', '10.01000')}`,
    file.replace(/<(\/?)(?=\w)/g, '<$1c:').replace('xmlns', 'xmlns:c'),
  ])
    assert.deepEqual(await read(text), ['-1001 A', '-2000 B', '5 null']);
});

test('a batch whose details do not add up stays whole and names no order', async () => {
  assert.deepEqual(await read(file.replace('10.01', '10.02')), ['-3001 null', '5 null']);
});

test('what is not a sound statement in euros is refused with its reasons', async () => {
  const hostile = '<!DOCTYPE a [<!ENTITY x SYSTEM "file:///etc/passwd">]><a>&x;</a>';
  for (const [text, ...codes] of [
    [file.slice(0, 500), 'NOT_XML'],
    [hostile, 'HAS_DOCTYPE'],
    ['<a/>', 'NOT_CAMT'],
    [file.replace('camt.053', 'camt.052'), 'NOT_CAMT'],
    [file.replace('30.01', '30.02'), 'OUT_OF_BALANCE'],
    [file.replace('30.01', '-30.01'), 'UNREADABLE'],
    [file.replaceAll('<Dt>2026-11-23', '<Dt>2026-02-30'), 'UNREADABLE', 'UNREADABLE'],
    [file.replaceAll('EUR', 'USD').replace('30.01', '30.011'), 'AMOUNT_CURRENCY', 'UNREADABLE'],
  ] as const)
    assert.deepEqual(await read(text), codes);
  assert.deepEqual(await read(`\ufeff${hostile}`, 'utf16le'), ['HAS_DOCTYPE']);
});

test('two statements that are read at once keep their own movements', async () => {
  const many = (cents: bigint) => camt053({ ...statement, lines: Array(500).fill({ cents }) });
  assert.deepEqual(await Promise.all([read(many(1n)), read(many(2n))]), [
    Array(500).fill('1 null'),
    Array(500).fill('2 null'),
  ]);
});
