// The facts that a rule set may name. All describe a company; none describes a person.
import type { Said } from '#kit/base/i18n.ts';

/** Raise it when a formula changes: a cohort's snapshot records the version that computed its facts. */
export const formulaVersion = 5;

export type Unit = 'EUR' | 'USD' | 'percent' | 'count' | 'year' | 'yes_no';

interface Metric {
  readonly name: Said;
  readonly unit: Unit;
  /** `accounts`: a number of financial years. `window`: a number of years or a starting year, which `optional` may omit. */
  readonly period?: 'accounts' | 'window' | 'optional';
  readonly definition?: Said;
  /** Answered by the owner of the rule set, since the register does not measure it. */
  readonly assessed?: true;
}

const assessed = (fr: string, en: string): Metric => ({ name: { fr, en }, unit: 'yes_no', assessed: true });

const meanOfRates: Said = {
  fr: 'Moyenne des taux de croissance annuels sur les derniers exercices clos. Par exemple, sur trois exercices, c’est la moyenne de deux taux.',
  en: 'Average of the yearly growth rates over the last financial years. For example, over three years it is the average of two rates.',
};
const latest: Said = {
  fr: 'Dernière valeur connue à la date de référence, sauf si elle est trop ancienne.',
  en: 'Latest value at the reference date, unless it is too old.',
};

const table = {
  counts_here: {
    name: { fr: 'Compte dans le territoire', en: 'Counts in the territory' },
    unit: 'yes_no',
    definition: {
      fr: 'Entreprise comptée dans les chiffres du territoire, d’après sa commune ou le choix de l’équipe. Les écoles, les laboratoires et les sites locaux d’entreprises extérieures sont exclus.',
      en: 'A company that is counted in the territory’s figures, by its town or by the team’s choice. Schools, laboratories and local sites of companies based elsewhere are excluded.',
    },
  },
  turnover: { name: { fr: 'Chiffre d’affaires', en: 'Turnover' }, unit: 'EUR' },
  previous_turnover: {
    name: { fr: 'Chiffre d’affaires de l’exercice précédent', en: 'Previous year’s turnover' },
    unit: 'EUR',
  },
  net_turnover: {
    name: { fr: 'Chiffre d’affaires hors volume d’affaires', en: 'Turnover excluding gross volume' },
    unit: 'EUR',
  },
  total_turnover: {
    name: { fr: 'Chiffre d’affaires cumulé', en: 'Total turnover' },
    unit: 'EUR',
    period: 'window',
  },
  growth: {
    name: { fr: 'Croissance moyenne du chiffre d’affaires', en: 'Average turnover growth' },
    unit: 'percent',
    period: 'accounts',
    definition: meanOfRates,
  },
  net_growth: {
    name: { fr: 'Croissance moyenne hors volume d’affaires', en: 'Average growth excluding gross volume' },
    unit: 'percent',
    period: 'accounts',
    definition: meanOfRates,
  },
  lowest_growth: {
    name: { fr: 'Plus faible croissance annuelle', en: 'Lowest yearly growth' },
    unit: 'percent',
    period: 'accounts',
  },
  headcount: { name: { fr: 'Effectif', en: 'Headcount' }, unit: 'count' },
  raised: {
    name: { fr: 'Fonds levés', en: 'Funds raised' },
    unit: 'EUR',
    period: 'optional',
    definition: {
      fr: 'Somme des levées de fonds enregistrées jusqu’à la date de référence, hors subventions. Non connue si aucune levée n’est enregistrée sur la période. Si un montant manque, les autres donnent un minimum. Sans période, un total déclaré compte s’il est plus élevé.',
      en: 'Total of the funding rounds recorded up to the reference date, excluding grants. Not known if no round is recorded in the period. If an amount is missing, the others give a minimum. Without a period, a stated total counts if it is higher.',
    },
  },
  resources: {
    name: {
      fr: 'Levées, dette privée et chiffre d’affaires cumulés',
      en: 'Funding rounds, private debt and turnover combined',
    },
    unit: 'EUR',
    period: 'window',
    definition: {
      fr: 'Le total n’est exact que si le chiffre d’affaires de chaque exercice est connu. Seules les levées et les dettes enregistrées sont ajoutées à ce chiffre d’affaires.',
      en: 'The total is exact only if the turnover is known for every financial year. Only recorded funding rounds and debts are added to it.',
    },
  },
  valuation: {
    name: { fr: 'Valorisation en euros', en: 'Valuation in euros' },
    unit: 'EUR',
    definition: latest,
  },
  valuation_usd: {
    name: { fr: 'Valorisation en dollars', en: 'Valuation in dollars' },
    unit: 'USD',
    definition: latest,
  },
  offices_abroad: { name: { fr: 'Bureaux à l’étranger', en: 'Offices abroad' }, unit: 'count' },
  company_age: {
    name: { fr: 'Ancienneté en années révolues', en: 'Full years since founding' },
    unit: 'count',
  },
  founded: { name: { fr: 'Année de création', en: 'Year founded' }, unit: 'year' },
  held_share: {
    name: { fr: 'Part détenue par une autre entreprise', en: 'Share held by another company' },
    unit: 'percent',
    definition: latest,
  },
  head_office_in_france: {
    name: { fr: 'Siège en France', en: 'Head office in France' },
    unit: 'yes_no',
    definition: latest,
  },
  listed: { name: { fr: 'Cotée en bourse', en: 'Publicly listed' }, unit: 'yes_no', definition: latest },
  acquired: { name: { fr: 'Rachat enregistré', en: 'Acquisition on record' }, unit: 'yes_no' },
  ipo_amount: {
    name: { fr: 'Montant enregistré des introductions en bourse', en: 'IPO proceeds on record' },
    unit: 'EUR',
  },
  innovative: assessed('Entreprise innovante', 'Innovative company'),
  independent: assessed('Entreprise indépendante', 'Independent company'),
  carbon_report: assessed('Bilan carbone de moins de trois ans', 'Carbon report under three years old'),
  priority_sector: assessed('Secteur ou objectif prioritaire', 'Priority sector or objective'),
  validated_technology: assessed('Technologie validée', 'Validated technology'),
  committee: assessed('Avis favorable du comité', 'Approved by the committee'),
  // `field:<number>`: whether a field of the actor passes a test. This name is shown when the field is private or removed.
  field: {
    name: { fr: 'Critère interne au territoire', en: 'The territory’s internal criterion' },
    unit: 'yes_no',
  },
} as const satisfies Record<string, Metric>;

export type MetricKey = keyof typeof table;
export const metrics: Readonly<Record<MetricKey, Metric>> = table;
export const metricKeys = Object.keys(table).filter((key) => key !== 'field') as MetricKey[];

/** A metric with its period, if it has one: `turnover`, `growth:3`, `raised:2023`. */
export type FactName = MetricKey | `${MetricKey}:${number}`;

export function splitFact(fact: FactName): { readonly key: MetricKey; readonly period: number | null } {
  const [key, period] = fact.split(':');
  return { key: key as MetricKey, period: period === undefined ? null : Number(period) };
}

export function metricOf(fact: FactName): Metric {
  return metrics[splitFact(fact).key];
}

/** Whether a period is a starting year rather than a number of years. */
export function isYear(period: number): boolean {
  return period >= 1990;
}
