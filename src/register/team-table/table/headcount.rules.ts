// A year's headcount as a cell: an exact number "12", a bracket "10-19", or the source's words, such as « plus de 250 ».

import type { Lang } from '#kit/base/i18n.ts';
import { ok, refuse } from '#kit/base/result.ts';
import { tidyValue } from '#kit/base/text.ts';
import type { CellValue } from '#kit/fields/field.ts';
import { tableField } from '#register/actors/fields/describe.rules.ts';
import type { Field, StoredActor } from '#register/actors/fields/field.rules.ts';
import { readBracket, withoutPeopleNoun } from '#register/actors/figures/data/bracket.rules.ts';

/** The same bracket has one value however it was written. Open ones, and other words, stay as they are. */
export function headcountValue(words: string): string {
  const bracket = /\d\D+\d/.test(words.replace(/(\d)[\s.,](?=\d{3}\b)/g, '$1')) && readBracket(words);
  return bracket ? `${bracket.low}-${bracket.high}` : tidyValue(words);
}

export function isExact(value: CellValue): boolean {
  return /^\d+$/.test(String(value));
}

/** With a word between the numbers, since a spreadsheet turns « 10-19 » into a date. */
export function bracketText(value: string, lang: Lang): string {
  return value.replace(/^(\d+)-(\d+)$/, lang === 'fr' ? '$1 à $2' : '$1 to $2');
}

/** By Sirene's code. `NN` is left out: it also stands for a size that is not known yet. */
export const sireneBrackets: Readonly<Record<string, string>> = {
  '00': '0',
  '01': '1-2',
  '02': '3-5',
  '03': '6-9',
  '11': '10-19',
  '12': '20-49',
  '21': '50-99',
  '22': '100-199',
  '31': '200-249',
  '32': '250-499',
  '41': '500-999',
  '42': '1000-1999',
  '51': '2000-4999',
  '52': '5000-9999',
  '53': '10000+',
};

/** Where an actor holds the bracket from Sirene that stands in for this column. */
export function sireneKey(key: string): string {
  return `${key}_sirene`;
}

/** What a headcount column shows when it has no exact number. */
export function inexactHeadcount(key: string, { values }: Pick<StoredActor, 'values'>): string | null {
  const value = values[key] ?? null;
  return isExact(value) ? null : ((value ?? values[sireneKey(key)])?.toString() ?? null);
}

export function headcountYear(key: string): number | null {
  return /^headcount_\d{4}$/.test(key) ? Number(key.slice(-4)) : null;
}

/** An export's headcount columns hold numbers only, since programs add them up. This one holds the brackets. */
export const bracketsField: Field = {
  ...tableField('headcount_brackets', { fr: 'Tranche d’effectif', en: 'Headcount bracket' }, 'text'),
  public: true,
  editable: false,
};

/** « 10-19 (2025) », for each of the table's years that has a bracket. */
export function bracketsOf(values: StoredActor['values'], years: readonly number[]): string | null {
  const latestFirst = years.toSorted((a, b) => b - a);
  const texts = latestFirst.flatMap((one) => {
    const key = `headcount_${one}`;
    const bracket = inexactHeadcount(key, { values });
    return bracket === null ? [] : `${bracket} (${values[key] ? one : 'Sirene'})`;
  });
  return texts.join(', ') || null;
}

const exactFault = {
  code: 'HEADCOUNT_INVALID',
  message: {
    fr: 'Saisissez un nombre entier de personnes, par exemple 12.',
    en: 'Enter a whole number of people, for example 12.',
  },
};

const headcountFault = {
  code: 'HEADCOUNT_INVALID',
  message: {
    fr: 'Saisissez un nombre entier de personnes ou une tranche, par exemple 12 ou 10-19.',
    en: 'Enter a whole number of people or a range, for example 12 or 10-19.',
  },
};

/** For a survey, which asks a company for its own number. */
export function exactHeadcountField(year: number): Field {
  const label = { fr: `Effectif ${year}`, en: `Headcount ${year}` };
  const field = { ...tableField(`headcount_${year}`, label, 'number'), public: true };
  return {
    ...field,
    parse: (text) => {
      if (readBracket(text)) return refuse(exactFault);
      // People are whole: « 1,200 » and « 1.200 » are twelve hundred.
      const read = field.parse(withoutPeopleNoun(text), { decimalMark: text.includes(',') ? '.' : ',' });
      return read.ok && /^\d{0,9}$/.test(String(read.value ?? '')) ? read : refuse(exactFault);
    },
  };
}

export function headcountField(year: number): Field {
  const exact = exactHeadcountField(year);
  return {
    ...exact,
    parse: (text) => {
      if (readBracket(text)) return ok(headcountValue(text));
      const read = exact.parse(text);
      return read.ok ? read : refuse(headcountFault);
    },
    show: (value, lang) =>
      value === null || isExact(value) ? exact.show(value, lang) : bracketText(String(value), lang),
    standIn: ({ values }, lang) => {
      const bracket = values[sireneKey(exact.key)];
      return bracket ? `${bracketText(String(bracket), lang)} (Sirene)` : '';
    },
  };
}
