import type { Said } from '#kit/base/i18n.ts';
import type { Indicator } from '../model/indicator.rules.ts';
import type { TotalledType, YearFigures } from './data/figures.rules.ts';
import { raisedToDateCode } from './data/figures.rules.ts';

/** An indicator, with the type of company fact that it also counts. */
export interface TypedIndicator extends Indicator {
  readonly type: TotalledType | null;
}

type BuiltIn = Omit<TypedIndicator, 'id' | 'beside' | 'source'>;

const euros = { fr: 'euros', en: 'euros' };

const builtIn: readonly BuiltIn[] = [
  {
    type: 'headcount',
    topic: 'headcount',
    code: 'effectif',
    name: { fr: 'Effectif', en: 'Headcount' },
    definition: { fr: 'Salariés à la fin de l’exercice.', en: 'Employees at the end of the financial year.' },
    counted: {
      fr: 'Toute l’entreprise, tous pays confondus. Les données confidentielles ne sont pas comptées.',
      en: 'The whole company, in all countries. Confidential data is not counted.',
    },
    unit: { fr: 'emplois', en: 'jobs' },
    measure: 'number',
    kind: 'on_date',
  },
  {
    type: 'turnover',
    topic: 'turnover',
    code: 'chiffre-d-affaires',
    name: { fr: 'Chiffre d’affaires', en: 'Turnover' },
    definition: {
      fr: 'Chiffre d’affaires hors taxes de l’exercice clos dans l’année.',
      en: 'Turnover excluding VAT for the financial year ending in that calendar year.',
    },
    counted: {
      fr: 'Toute l’entreprise. Les données confidentielles ne sont pas comptées.',
      en: 'The whole company. Confidential data is not counted.',
    },
    unit: euros,
    measure: 'money',
    kind: 'over_year',
  },
  {
    type: 'round',
    topic: 'funding',
    code: 'fonds-leves',
    name: { fr: 'Fonds levés', en: 'Funds raised' },
    definition: {
      fr: 'Fonds apportés dans l’année en capital ou en titres convertibles, sans les subventions ni les prêts.',
      en: 'Money raised during the year as equity or convertible securities, without grants or loans.',
    },
    counted: {
      fr: 'Chaque levée compte une fois. Les données confidentielles ne sont pas comptées.',
      en: 'Each round counts once. Confidential data is not counted.',
    },
    unit: euros,
    measure: 'money',
    kind: 'over_year',
  },
];

/** Headcount, turnover and funds raised (the territory's own where it defined them), then its other indicators. */
export function withBuiltIn(own: readonly TypedIndicator[]): TypedIndicator[] {
  const first = builtIn.map((one): TypedIndicator => {
    let { code } = one;
    while (own.some((other) => other.code === code)) code += '-2';
    return (
      own.find(({ type }) => type === one.type) ?? { ...one, id: code, code, beside: null, source: null }
    );
  });
  return [...first, ...own.filter((one) => !first.includes(one))];
}

const raisedToDate: TypedIndicator = {
  id: raisedToDateCode,
  code: raisedToDateCode,
  type: null,
  topic: 'funding',
  name: { fr: 'Fonds levés depuis la création', en: 'Total raised to date' },
  definition: {
    fr: 'Tout ce que l’entreprise a levé depuis sa création.',
    en: 'All that the company has raised since it was founded.',
  },
  counted: {
    fr: 'Sert à filtrer et à classer. N’entre dans le total d’aucune année.',
    en: 'Used to filter and rank. It is part of no year’s total.',
  },
  unit: euros,
  measure: 'money',
  kind: 'on_date',
  beside: null,
  source: null,
};

/** The same with the total raised to date, which a territory has only once a list has given one. */
export function importedIndicators(own: readonly TypedIndicator[]): TypedIndicator[] {
  return withBuiltIn(own.some(({ code }) => code === raisedToDateCode) ? own : [...own, raisedToDate]);
}

const alsoFacts: Said = {
  fr: 'Comprend aussi les données publiques de « Levées de fonds et chiffres », qui portent sur toute l’entreprise.',
  en: 'Also includes public data from “Funding and figures”, which covers the whole company.',
};

/** The indicator as its totals describe it: the territory's own definition does not mention the facts that they include. */
export function asTotalled(indicator: TypedIndicator): TypedIndicator {
  const { type, source, counted } = indicator;
  if (type === null || source === null) return indicator;
  return {
    ...indicator,
    counted: { fr: `${counted.fr} ${alsoFacts.fr}`, en: `${counted.en} ${alsoFacts.en}` },
  };
}

/** The indicator under which a year's figures are shown and added up. */
export function indicatorOfYear(
  { type, shown }: YearFigures,
  indicators: readonly TypedIndicator[],
): TypedIndicator | undefined {
  return indicators.find((one) => (type === null ? one.code === shown[0]?.code : one.type === type));
}
