import assert from 'node:assert/strict';
import { test } from 'node:test';
import * as fc from 'fast-check';
import { parseThreshold } from '#champions/rule-sets/threshold.rules.ts';
import { parseFigureValue } from '#evidence/core/forms.rules.ts';
import type { Lang } from '#kit/base/i18n.ts';
import { formatAmount, formatShortAmount, typedAmount } from '#kit/base/money.ts';
import { formatNumber, formatShare, typedNumber } from '#kit/base/numbers.ts';
import { ok } from '#kit/base/result.ts';
import { formatPartialDate } from '#kit/dates/partial-date.ts';
import { ask } from '#kit/fields/ask.ts';
import { describeField } from '#kit/fields/describe.ts';
import { exportedText } from '#kit/fields/export-names.ts';
import { readValues } from '#kit/fields/submitted.ts';
import { FormReader } from '#kit/forms/form-reader.ts';
import { formOf } from '#kit/http/form.ts';
import { readCondition } from '#kit/lists/filters.ts';
import { shownValue } from '#kit/questionnaire/reading/shown.ts';
import { ambiguityIn } from '#kit/tables/ambiguity.ts';
import {
  exportedFigure,
  figureText,
  type SaidFigure,
} from '#label/candidature/dossier/figures/figure.component.tsx';
import { measureIn } from '#label/model/call-content.rules.ts';
import { readMoney, typedIn } from '#register/actors/company-facts/read-fact.rules.ts';
import { readNumber } from '#register/actors/figures/read-number.rules.ts';

const langs = fc.constantFrom<Lang>('fr', 'en');
const wholes = fc.integer({ min: 1, max: 9 }).chain((size) => fc.integer({ min: 1, max: 10 ** size - 1 }));
const filterTypes = {
  amount: 'money',
  integer: 'number',
  number: 'number',
  day: 'date',
  share: null,
} as const;

/** In both kinds of form, in a list's filter, and in that filter's link, which has no language. */
async function readsBack(
  kind: keyof typeof filterTypes,
  text: string,
  lang: Lang,
  value: unknown,
): Promise<void> {
  const form = formOf(new URLSearchParams({ value: text }), lang);
  assert.deepEqual(await readValues({ value: ask[kind]('') }, { form, lang, today: '' }), ok({ value }));
  const read = new FormReader(form);
  if (kind !== 'number')
    assert.deepEqual(read.result(read[kind === 'integer' ? 'count' : kind]('value')), ok(value));
  const type = filterTypes[kind];
  if (type === null) return;
  const bound = (typed = '', page?: Lang) =>
    readCondition(
      { id: 'a', label: '', type, value: () => null },
      new URLSearchParams({ 'a-min': typed }),
      page,
    )?.min;
  if (ambiguityIn(type, text, lang)) assert.ok(bound(text, lang)?.ambiguity);
  else assert.equal(bound(bound(text, lang)?.typed)?.value, value);
}

test('a printed amount reads back', async () =>
  await fc.assert(
    fc.property(langs, wholes, fc.constantFrom(1n, 100n, 10_000n), async (lang, whole, unit) => {
      for (const print of [formatAmount, typedAmount, formatShortAmount]) {
        const cents = BigInt(print === formatShortAmount ? Number(whole.toPrecision(3)) : whole) * unit;
        const text = print(cents, lang);
        await readsBack('amount', text, lang, cents);
        const fact = readMoney(text, typedIn(lang));
        assert.equal(fact.ok && fact.value.cents, cents);
        assert.deepEqual(parseThreshold('', text, 'EUR', lang), ok(String(Number(cents) / 100)));
      }
    }),
  ));

test('a printed number, count or share reads back', async () =>
  await fc.assert(
    fc.property(langs, wholes, fc.constantFrom(1, -1, 10, 1000, -1000), async (lang, whole, divisor) => {
      const value = whole / divisor;
      for (const text of [formatNumber(value, lang), typedNumber(value, lang)]) {
        await readsBack('number', text, lang, value);
        assert.deepEqual(parseFigureValue(text, { lang }), ok(value));
        assert.deepEqual(readNumber(text, 'number', 0, lang), ok({ is: 'number', number: String(value) }));
      }
      await readsBack('integer', formatNumber(whole, lang), lang, whole);
      await readsBack('amount', formatNumber(whole, lang), lang, BigInt(whole) * 100n);
      await readsBack('share', formatShare((whole % 10_000) + 1, lang), lang, (whole % 10_000) + 1);
      assert.equal(measureIn(formatNumber(whole, lang), 'startups', lang), whole);
    }),
  ));

test('a printed day reads back', async () =>
  await fc.assert(
    fc.property(langs, fc.nat(40_000), async (lang, days) => {
      const day = new Date(Date.UTC(1990, 0, 1 + days)).toISOString().slice(0, 10);
      const cell = describeField({ key: 'a', type: 'date', label: { fr: '', en: '' } });
      for (const text of [formatPartialDate(day, lang), cell.show(day, lang)]) {
        await readsBack('day', text, lang, day);
        assert.deepEqual(cell.parse(text, lang), ok(day));
      }
      const digits = day.split('-').reverse().join('/');
      assert.equal(exportedText(cell, day, lang), digits);
      const item = { kind: 'question', key: 'a', type: 'date', label: cell.label, required: false } as const;
      assert.equal(shownValue(item, day, lang), digits);
      await readsBack('day', shownValue(item, day, lang, 'page'), lang, day);
    }),
  ));

test('an English page puts the euro sign before a figure, and an export after it', () => {
  const unit = { fr: 'M€', en: 'M€' };
  const figure = { value: 200, precision: 'exact', unit } as SaidFigure;
  assert.deepEqual([figureText(figure, 'en'), exportedFigure(figure, 'en')], ['€200M', '200 M€']);
  assert.equal(figureText({ ...figure, value: 1, unit: { fr: 'fonds', en: 'funds' } }, 'en'), '1 fund');
});
