// What a survey asks, as fields: the profile, the year's figures and the team's own questions.

import type { Lang, Said } from '#kit/base/i18n.ts';
import { formatAmount, hundredthsText, readAmount } from '#kit/base/money.ts';
import { ok, refuse } from '#kit/base/result.ts';
import type { CellValue } from '#kit/fields/field.ts';
import { fieldRefusals } from '#kit/forms/messages.ts';
import type { Questionnaire } from '#kit/questionnaire/definition.ts';
import { abroadKeys } from '#register/actors/core/country.rules.ts';
import { ownField } from '#register/actors/fields/describe.rules.ts';
import type { Field } from '#register/actors/fields/field.rules.ts';
import { abroadFields } from '#register/actors/fields/town-question.rules.ts';
import type { FigureChoices } from '#register/actors/figures/data/choices.rules.ts';
import { exactHeadcountField } from '#register/team-table/table/headcount.rules.ts';
import { answerable, itemField, valueKey } from './own-questions.rules.ts';

export type Values = Readonly<Record<string, CellValue>>;

/** The own column that an accepted answer to a question fills. */
export interface ColumnLink {
  readonly key: string;
  readonly column: string | null;
}

export interface Campaign {
  readonly id: string;
  readonly year: number;
  readonly title: string;
  readonly message: string;
  readonly titleEn?: string | null;
  readonly messageEn?: string | null;
  /** The last day on which its links open. */
  readonly closesOn: string;
  readonly questions: readonly ColumnLink[];
  readonly questionnaire: Questionnaire;
}

export function isAmount(key: string): boolean {
  return key === 'turnover' || key === 'raised';
}

/** Its value is in cents. It also reads « 1,2 M€ » and « 300 k€ ». */
function amountField(key: string, label: Said): Field {
  return {
    ...ownField({ key, label, type: 'number', choices: [], public: true }),
    parse: (text, notation) => {
      const read = readAmount(text, typeof notation === 'string' ? notation : notation?.lang);
      if (read.ok) return ok(read.value?.toString() ?? null);
      return refuse(...read.refusals.map((code) => ({ code, message: fieldRefusals[code] })));
    },
    show: (value) => (value === null ? '' : hundredthsText(BigInt(String(value)))),
  };
}

export function figureFields({ year }: Campaign): Field[] {
  return [
    { ...exactHeadcountField(year), key: 'headcount' },
    amountField('turnover', { fr: `Chiffre d’affaires ${year} (€)`, en: `Turnover ${year} (€)` }),
    amountField('raised', { fr: `Fonds levés en ${year} (€)`, en: `Funds raised in ${year} (€)` }),
  ];
}

/** The keys of the figures that the company keeps confidential on its page, whatever an answer says. */
export function hiddenFigureKeys({ headcount, accounts, funding }: FigureChoices): string[] {
  return Object.entries({ headcount, turnover: accounts, raised: funding }).flatMap(([key, state]) =>
    state === 'confidential' ? key : [],
  );
}

export function questionFields({ questionnaire }: Campaign): Field[] {
  return answerable(questionnaire).map(itemField);
}

/** The keys of its tables and budgets. */
export function tableKeys({ questionnaire }: Campaign): string[] {
  return answerable(questionnaire)
    .filter((one) => one.kind !== 'question')
    .map(valueKey);
}

/** Those that a company may mark confidential, and that the results hold. */
export function surveyFields(campaign: Campaign): Field[] {
  return [...figureFields(campaign), ...questionFields(campaign)];
}

export function valueText(field: Field, value: CellValue, lang: Lang): string {
  return value !== null && isAmount(field.key)
    ? formatAmount(BigInt(String(value)), lang)
    : field.show(value, lang);
}

/** A figure that at least doubled or halved, by 10 people or 100,000 € or more: it may be a typing error. */
export function isLargeJump(key: string, before: CellValue, after: CellValue): boolean {
  if (before === null || after === null) return false;
  const [low, high] = [Math.min(Number(before), Number(after)), Math.max(Number(before), Number(after))];
  return high >= 2 * low && high - low >= (isAmount(key) ? 10_000_000 : 10);
}

export const profileKeys: readonly string[] = [
  'name',
  'siren',
  'commune',
  'website',
  'active_from',
  'summary_fr',
  'summary_en',
  'domains',
  'layer',
  ...abroadKeys,
];

/** Those of `profileKeys`, in the order given. Only a territory abroad has the city and the country, which come last. */
export function profileFields(all: readonly Field[]): Field[] {
  const usual = all.filter(({ key }) => profileKeys.includes(key) && !abroadKeys.includes(key));
  return [...usual, ...abroadFields(all)];
}

/** A value of one field as a value of another, whose type or choices may differ. Null when it does not fit. */
export function convert(value: CellValue, from: Field, to: Field): CellValue {
  const read = to.parse(from.show(value, 'fr'), 'fr');
  return read.ok ? read.value : null;
}
