// A year's turnover or funds raised as a cell. Its value is in cents.

import type { Said } from '#kit/base/i18n.ts';
import { formatAmount } from '#kit/base/money.ts';
import { ok, refuse } from '#kit/base/result.ts';
import { cleanCell } from '#kit/fields/cells.ts';
import { readMoney } from '#register/actors/company-facts/read-fact.rules.ts';
import { tableField } from '#register/actors/fields/describe.rules.ts';
import type { Field } from '#register/actors/fields/field.rules.ts';
import { amountFaults } from './faults.rules.ts';

export interface YearlyAmount {
  readonly type: 'turnover' | 'raised';
  readonly year: number;
}

/** What `turnover_2025` or `raised_2025` holds. Null for any other key. */
export function yearlyAmountOf(key: string): YearlyAmount | null {
  const [, type, year] = /^(turnover|raised)_(\d{4})$/.exec(key) ?? [];
  return type === 'turnover' || type === 'raised' ? { type, year: Number(year) } : null;
}

function amountField(key: string, label: Said): Field {
  return {
    ...tableField(key, label, 'number'),
    public: true,
    show: (value, lang) => (value === null ? '' : formatAmount(BigInt(String(value)), lang)),
  };
}

/** The sum of all years. */
export const fundsRaisedField: Field = {
  ...amountField('funds_raised', { fr: 'Fonds levés', en: 'Funds raised' }),
  editable: false,
};

/** A larger amount would lose digits in an export. */
const centsMax = 10n ** 15n;

const parseAmount: Field['parse'] = (cell, given = {}) => {
  const { text } = cleanCell(cell);
  if (text === '') return ok(null);
  const { lang, decimalMark } = typeof given === 'string' ? { lang: given, decimalMark: null } : given;
  const read = readMoney(text.slice(0, 200), { power: 0, mark: decimalMark ?? lang });
  const fault = (code: keyof typeof amountFaults) => refuse({ code, message: amountFaults[code] });
  if (!read.ok) {
    const [code = 'NUMBER_UNREAD'] = read.refusals;
    return fault(code in amountFaults ? (code as keyof typeof amountFaults) : 'NUMBER_UNREAD');
  }
  const { cents, currency } = read.value;
  if ((currency ?? 'EUR') !== 'EUR') return fault('CURRENCY_UNKNOWN');
  return cents < centsMax ? ok(String(cents)) : fault('NUMBER_TOO_LARGE');
};

export function yearlyAmountField({ type, year }: YearlyAmount): Field {
  const label =
    type === 'turnover'
      ? { fr: `Chiffre d’affaires ${year}`, en: `Turnover ${year}` }
      : { fr: `Fonds levés ${year}`, en: `Funds raised ${year}` };
  return { ...amountField(`${type}_${year}`, label), parse: parseAmount };
}
