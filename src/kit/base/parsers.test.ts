import assert from 'node:assert/strict';
import { test } from 'node:test';
import * as fc from 'fast-check';
import { dateOrderOf, parseDate } from '../dates/parse-date.ts';
import { isPartialDate } from '../dates/partial-date.ts';
import { parseBoolean } from './boolean.ts';
import { decimalMarkOf, parseDecimal, unitPower } from './decimal.ts';
import { parseIban } from './iban.ts';
import { formatAmount, readAmount } from './money.ts';
import { parseNumber } from './parse-number.ts';
import type { Result } from './result.ts';
import { isSiren, isSiret, parseSiren, parseSiret } from './siren.ts';

const answer = <T, R>(read: Result<T, R>) => (read.ok ? read.value : read.refusals[0]);

test('a SIREN or SIRET is read however it is grouped, labelled or pasted', () => {
  for (const typed of [
    '356 000 000 00048',
    '356.000.000.00048',
    '356000000-00048',
    '\u200b35600000000048',
    '\u202a356 000 000 00048\u202c',
    'SIRET : 356\u00a0000\u00a0000\u00a000048',
    'N° SIRET 35600000000048',
    '="35600000000048"',
    '35600000000048.0',
  ])
    assert.equal(parseSiret(typed), '35600000000048', typed);
  assert.equal(parseSiret('356 000 000 09075'), '35600000009075');
  for (const typed of [
    '356.000.000',
    '356,000,000',
    '3.56000000E+08',
    '356000000,00',
    'FR 39 356000000',
    'siren 356-000-000',
  ])
    assert.equal(parseSiren(typed), '356000000', typed);
  for (const typed of ['59900100', '356000001', '3,56E+08', '35600000000048', ''])
    assert.equal(parseSiren(typed), null, typed);
});

test('an IBAN is read with its label or an invisible mark, never with a wrong key', () => {
  const iban = 'FR76 0000 0000 0000 0000 0001 067';
  for (const typed of [
    iban.toLowerCase(),
    `IBAN ${iban}`,
    `Iban : ${iban}`,
    `\u200b${iban}`,
    `\u202a${iban}\u202c`,
  ])
    assert.equal(parseIban(typed), iban.replaceAll(' ', ''), typed);
  assert.equal(parseIban(iban.replace('76', '77')), null);
});

test('booleans in either language and any case', () => {
  for (const typed of ['true', 'True', 'VRAI', 'oui', 'O', 'Yes', '1'])
    assert.equal(parseBoolean(typed), true, typed);
  for (const typed of ['False', 'FAUX', 'non', 'N', '0']) assert.equal(parseBoolean(typed), false, typed);
  for (const typed of ['', '2', 'peut-être']) assert.equal(parseBoolean(typed), null, typed);
});

test('the unit of a heading, whatever its wording', () => {
  for (const [power, headings] of [
    [
      0,
      [
        'CA 2013',
        'CA 2013 (€)',
        'CA 2013 en euros',
        'Surface 2013 (m²)',
        'Contrats de plus de 10 k€',
        'Emplois pour 1 000 habitants',
      ],
    ],
    [
      3,
      [
        'CA 2013 [k€]',
        'CA (en milliers d’euros)',
        'CA 2013 KEUR',
        'ca_2013_keur',
        'CA en K euros',
        'CA (x1000 €)',
        "Turnover (€'000)",
        'Revenue, thousands',
        'CA (K)',
        'CA2013k€',
        'Turnover (€k)',
      ],
    ],
    [6, ['CA en M€', 'CA 2013 (millions d’euros)', 'CA MEUR', 'Revenue (€m)', 'CA (Mio EUR)', 'CA (M)']],
    [9, ['CA (Md €)', 'CA en Mds€', 'CA en milliards', 'Revenue (€bn)']],
    [null, ['CA en centaines de milliers d’euros', 'CA (centimes)']],
  ] as const)
    for (const heading of headings) assert.equal(unitPower(heading), power, heading);
});

test('1,275 is read only when its column tells the decimal mark', () => {
  assert.equal(answer(parseDecimal('1,275')), 'NUMBER_AMBIGUOUS');
  assert.equal(answer(parseNumber('1,275 M€', 'money', 'en')), 'NUMBER_AMBIGUOUS');
  assert.deepEqual(answer(parseDecimal('1,275', decimalMarkOf(['1,275', '2,5 M€']))), {
    digits: '1275',
    scale: 3,
  });
  assert.deepEqual(answer(parseDecimal('1,275', decimalMarkOf(['1,200,000']))), { digits: '1275', scale: 0 });
  assert.equal(decimalMarkOf(['2,5', '2.5']), null);
  assert.equal(decimalMarkOf(['1,275', '12']), null);
});

test('dates as people write them', () => {
  for (const typed of [
    '2012-03-04',
    '2012/03/04',
    '2012.3.4',
    '20120304',
    '04/03/2012',
    '4-3-2012 18:30',
    '4 mars 2012',
    '04-Mar-2012',
    'March 4, 2012',
    'dimanche 4 mars 2012 à 18h30',
    '2012-03-04T00:00:00+01:00',
    '\u200e04/03/2012',
  ])
    assert.equal(answer(parseDate(typed)), '2012-03-04', typed);
  for (const typed of ['04/03/12', '23-nov-09', 'nov-09'])
    assert.equal(answer(parseDate(typed)), 'DATE_SHORT_YEAR', typed);
  for (const typed of ['30/02/2012', '11/23/2009', '2013-14', 'hier'])
    assert.equal(answer(parseDate(typed)), 'DATE_UNREAD', typed);
});

test('the order of day and month is that of the whole column', () => {
  assert.equal(dateOrderOf(['3/4/2012', '11/23/2009']), 'month-first');
  assert.equal(dateOrderOf(['3/4/2012', '23/11/2009']), 'day-first');
  assert.equal(dateOrderOf(['3/4/2012', '2009-11-23']), null);
  const mixed = ['3/4/2012', '23/11/2009', '11/23/2009'];
  assert.deepEqual(
    mixed.map((text) => answer(parseDate(text, dateOrderOf(mixed) ?? 'day-first'))),
    ['DATE_AMBIGUOUS', '2009-11-23', '2009-11-23'],
  );
});

const runs = { seed: 20_261_225, numRuns: 1000 };

test('an amount reads back from how either language shows it', async () => {
  await fc.assert(
    fc.property(fc.bigInt(100_000_000n, 10n ** 14n), fc.constantFrom('fr', 'en'), (cents, lang) => {
      assert.equal(answer(readAmount(formatAmount(cents, lang))), cents);
    }),
    runs,
  );
});

test('a mutated value gives a valid result or a refusal', async () => {
  const samples = [
    '1 234,50 €',
    '4 mars 2012',
    '04/03/2012',
    '356 000 000 00048',
    '356000000',
    'FR76 0000 0000 0000 0000 0001 067',
    'oui',
  ];
  const added = fc.oneof(
    fc.string({ unit: 'binary', maxLength: 3 }),
    fc.constantFrom('0', '9', ',', '.', ' ', '-'),
  );
  const property = fc.property(
    fc.constantFrom(...samples),
    fc.nat(30),
    fc.nat(3),
    added,
    (sample, at, cut, piece) => {
      const text = sample.slice(0, at) + piece + sample.slice(at + cut);
      const [date, amount, siren, siret] = [
        parseDate(text),
        readAmount(text),
        parseSiren(text),
        parseSiret(text),
      ];
      assert.ok(date.ok ? isPartialDate(date.value) : date.refusals.length === 1);
      assert.ok(amount.ok ? (amount.value ?? 0n) >= 0n : amount.refusals.length === 1);
      assert.ok(siren === null || (isSiren(siren) && siren.length === 9));
      assert.ok(siret === null || (isSiret(siret) && siret.length === 14));
      assert.match(parseIban(text) ?? 'FR00', /^[A-Z]{2}\d{2}[\dA-Z]*$/);
      assert.ok([true, false, null].includes(parseBoolean(text)));
      assert.ok([0, 3, 6, 9, null].includes(unitPower(text)));
    },
  );
  await fc.assert(property, runs);
});
