// The table's columns: an actor's fields, and its main figures.

import type { Lang, Said } from '#kit/base/i18n.ts';
import { formatAmount } from '#kit/base/money.ts';
import { refuse } from '#kit/base/result.ts';
import { valueList } from '#kit/fields/field.ts';
import type { DataColumn } from '#kit/lists/list.ts';
import { ownField } from '../fields/describe.rules.ts';
import type { Field, StoredActor } from '../fields/field.rules.ts';

const headcountFault = {
  code: 'HEADCOUNT_INVALID',
  message: {
    fr: 'Saisissez un nombre entier de personnes, par exemple 12.',
    en: 'Enter a whole number of people, for example 12.',
  },
};

const bracketFault = {
  code: 'HEADCOUNT_BRACKET',
  message: {
    fr: 'Une tranche n’est pas un effectif. Saisissez le nombre exact de personnes, ou gardez la tranche dans une colonne à vous.',
    en: 'A range is not a headcount. Enter the exact number of people, or keep the range in a column of your own.',
  },
};

function isBracket(text: string): boolean {
  return /\d ?(?:[-–—]|à|a|to|et|and|ou|or) ?\d|\d ?(?:\+|(?:et|ou|or|and) (?:plus|more|over))|^(?:[<>≤≥+]|(?:plus|moins) de|over|under|(?:more|less|fewer) than) ?\d/i.test(
    text.trim(),
  );
}

function numberField(key: string, label: Said): Field {
  return { ...ownField({ key, label, type: 'number', choices: [], public: true }), own: false };
}

export function headcountYear(key: string): number | null {
  return /^headcount_\d{4}$/.test(key) ? Number(key.slice(-4)) : null;
}

export function headcountField(year: number): Field {
  const field = numberField(`headcount_${year}`, { fr: `Effectif ${year}`, en: `Headcount ${year}` });
  return {
    ...field,
    parse: (text) => {
      if (isBracket(text.slice(0, 100))) return refuse(bracketFault);
      // People are whole: « 1,200 » and « 1.200 » are twelve hundred.
      const read = field.parse(text, { decimalMark: text.includes(',') ? '.' : ',' });
      return read.ok && /^\d{0,9}$/.test(String(read.value ?? '')) ? read : refuse(headcountFault);
    },
  };
}

/** Its value is in cents. */
function amountField(key: string, label: Said): Field {
  return {
    ...numberField(key, label),
    editable: false,
    show: (value, lang) => (value === null ? '' : formatAmount(BigInt(String(value)), lang)),
  };
}

const amountKeys = ['turnover', 'funds_raised'];

export function isFigure(key: string): boolean {
  return amountKeys.includes(key) || headcountYear(key) !== null;
}

function usualKeys(year: number): string[] {
  return ['name', 'kind', 'domains', 'commune', `headcount_${year - 1}`];
}

/** The usual columns, the territory's own, the others, then those that cannot be edited, so that they split no pasted block. */
export function tableFields(fields: readonly Field[], year: number): Field[] {
  const all = [...fields, ...[year - 1, year, year - 2].map(headcountField)];
  const usual = usualKeys(year).flatMap((key) => all.filter((one) => one.key === key));
  return [
    ...new Set([
      ...usual,
      ...all.filter((one) => one.own),
      ...all.filter((one) => one.key === 'website'),
      ...all,
    ]),
    amountField('turnover', { fr: `Chiffre d’affaires ${year - 1}`, en: `Turnover ${year - 1}` }),
    amountField('funds_raised', { fr: 'Fonds levés', en: 'Funds raised' }),
    {
      ...ownField({
        key: 'contact',
        label: { fr: 'Contact principal', en: 'Main contact' },
        type: 'text',
        choices: [],
        public: false,
      }),
      own: false,
      editable: false,
    },
  ];
}

export function cellText(field: Field, actor: StoredActor, lang: Lang): string {
  return field.show(field.read(actor), lang);
}

export function listColumn(field: Field, lang: Lang, year: number): DataColumn<StoredActor> {
  const { key, type } = field;
  const base = {
    id: key,
    head: field.label[lang],
    ...(key === 'kind' && lang === 'fr' && { exportHead: 'Type d’acteur' }),
    exportOnly:
      !field.own &&
      ![...usualKeys(year), 'website'].includes(key) &&
      ![...amountKeys, 'contact'].includes(key),
    cell: (actor: StoredActor): string => cellText(field, actor, lang),
  };
  const as =
    <Value>(convert: (text: string) => Value) =>
    (actor: StoredActor): Value | null => {
      const [text] = valueList(field.read(actor));
      return text === undefined ? null : convert(text);
    };
  if (amountKeys.includes(key)) return { ...base, type: 'money', filter: true, value: as(BigInt) };
  if (type === 'number') return { ...base, type, filter: true, value: as(Number) };
  if (type === 'date') return { ...base, type, filter: true, value: as(String) };
  if (key !== 'commune') return { ...base, type: 'text', value: (actor) => base.cell(actor) || null };
  // Showing a town looks for its namesakes, and many actors share one.
  const towns = new Map<string, string>();
  const showTown = (town: string): string => {
    const text = towns.get(town) ?? field.show(town, lang);
    towns.set(town, text);
    return text;
  };
  return { ...base, type: 'text', value: as(showTown) };
}
