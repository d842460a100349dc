import type { Said } from '#kit/base/i18n.ts';
import type { Cents } from '#kit/base/money.ts';
import type { PartialDate } from '#kit/dates/partial-date.ts';
import type { FactSource, Mark } from '../../core/actor.rules.ts';
import type { Domain, Kind } from '../../core/vocabulary.rules.ts';

export const factTypes = {
  round: { fr: 'Levée de fonds', en: 'Funding round' },
  grant: { fr: 'Subvention', en: 'Grant' },
  debt: { fr: 'Dette privée', en: 'Private debt' },
  exit: { fr: 'Sortie', en: 'Exit' },
  turnover: { fr: 'Chiffre d’affaires', en: 'Turnover' },
  net_turnover: { fr: 'Chiffre d’affaires hors volume d’affaires', en: 'Turnover excluding gross volume' },
  headcount: { fr: 'Effectif', en: 'Headcount' },
  valuation: { fr: 'Valorisation', en: 'Valuation' },
  held_share: { fr: 'Part détenue par une autre entreprise', en: 'Share held by another company' },
  listed: { fr: 'Cotée en bourse', en: 'Listed' },
  head_office_in_france: { fr: 'Siège en France', en: 'Head office in France' },
  office: { fr: 'Bureau à l’étranger', en: 'Office abroad' },
} as const satisfies Record<string, Said>;
export type FactType = keyof typeof factTypes;

export const roundKinds = {
  seed: { fr: 'Amorçage', en: 'Seed' },
  series_a: { fr: 'Série A', en: 'Series A' },
  series_b: { fr: 'Série B', en: 'Series B' },
  series_c: { fr: 'Série C', en: 'Series C' },
  late_stage: { fr: 'Série D ou suivante', en: 'Series D or later' },
  convertible: { fr: 'Obligations convertibles', en: 'Convertible notes' },
  crowdfunding: { fr: 'Financement participatif', en: 'Equity crowdfunding' },
  year_total: { fr: 'Total de l’année', en: 'Total for the year' },
} as const satisfies Record<string, Said>;

export const exitKinds = {
  acquisition: { fr: 'Rachat', en: 'Acquisition' },
  ipo: { fr: 'Introduction en bourse', en: 'IPO' },
  buyout: { fr: 'Reprise par un fonds', en: 'Buyout' },
  secondary: { fr: 'Cession de titres', en: 'Secondary sale' },
} as const satisfies Record<string, Said>;

export type FactKind = keyof typeof roundKinds | keyof typeof exitKinds;
export const factKinds: Readonly<Record<FactKind, Said>> = { ...roundKinds, ...exitKinds };

const { year_total: _yearTotal, ...singleRoundKinds } = roundKinds;

/** The kinds in the API and in files. Their released list has no year's total, which a flag marks instead. */
export const dealKinds = { ...singleRoundKinds, ...exitKinds } as const;

/** `deal`: an amount that may be undisclosed. `amount`: one that must be given. */
export type FactMeasure = 'deal' | 'amount' | 'people' | 'share' | 'yes_no' | 'place';

export const measures: Readonly<Record<FactType, FactMeasure>> = {
  round: 'deal',
  grant: 'deal',
  debt: 'deal',
  exit: 'deal',
  turnover: 'amount',
  net_turnover: 'amount',
  headcount: 'people',
  valuation: 'amount',
  held_share: 'share',
  listed: 'yes_no',
  head_office_in_france: 'yes_no',
  office: 'place',
};

export function isYearly(type: FactType): boolean {
  return type === 'turnover' || type === 'net_turnover' || type === 'headcount';
}

/** Turnover and the other amounts of a company's accounts. Pages propose to keep them confidential. */
export function isAccounts(type: FactType): boolean {
  return measures[type] === 'amount';
}

export function kindsOf(type: FactType): Readonly<Partial<Record<FactKind, Said>>> {
  if (type === 'round') return roundKinds;
  return type === 'exit' ? exitKinds : {};
}

export function hasParties(type: FactType): boolean {
  return measures[type] === 'deal' || type === 'held_share';
}

export function isAmount(type: FactType): boolean {
  return measures[type] === 'deal' || measures[type] === 'amount';
}

/** An investor, lender, buyer or shareholder. `slug` is null for one that the register does not list. */
export interface Party {
  readonly name: string;
  readonly slug: string | null;
}

/** What a fact says. The fields that its type does not use are null. */
export interface FactContent {
  readonly type: FactType;
  /** A year for turnover and headcount; the opening of an office. */
  readonly date: PartialDate;
  /** When an office closed. */
  readonly until: PartialDate | null;
  readonly kind: FactKind | null;
  /** In `currency`; null when undisclosed. */
  readonly cents: Cents | null;
  /** ISO 4217. */
  readonly currency: string | null;
  /** Null when undisclosed, or in another currency with no equivalent from the source. */
  readonly euroCents: Cents | null;
  /** People; a share in hundredths of a per cent; 1 for yes and 0 for no. */
  readonly number: number | null;
  /** ISO 3166-1 alpha-2. */
  readonly country: string | null;
  readonly city: string | null;
  readonly parties: readonly Party[];
  /** Not another report of a deal of the same date, whatever it looks like. */
  readonly separate: boolean;
  /** Of a round in the year of a stated total to date: that total if the team said that it leaves the round out, 0 if it includes it. */
  readonly beyondTotal?: Cents | null | undefined;
  readonly confidential: boolean;
  readonly note: string | null;
}

/** All that a company says it raised in a year. It includes that year's rounds. */
export function isYearTotal({ kind }: Pick<FactContent, 'kind'>): boolean {
  return kind === 'year_total';
}

export function dealKindOf({ kind }: Pick<FactContent, 'kind'>): keyof typeof dealKinds | null {
  return kind === 'year_total' ? null : kind;
}

/** What one source says. */
export interface FactReport extends FactContent {
  readonly id: string;
  readonly source: FactSource;
  readonly mark: Mark;
  readonly readOn: string;
  /** Grows with each fact entered. */
  readonly rank: number;
  /** The company contests it, and the team has not answered yet. */
  readonly disputed: boolean;
  /** Read from the actor's figures, where it is also corrected. */
  readonly fromFigures: boolean;
  readonly importId?: string | null | undefined;
}

/** The report that counts. */
export interface CompanyFact extends FactReport {
  /** The other reports of the same thing, which count in no total. */
  readonly repeats: readonly FactReport[];
  /** On a year's total, the report as its source gave it. The fact's own amount is what the year's rounds leave of it. */
  readonly stated?: FactReport;
  /** On a round: its year's total counts, so the year's sum is exact even if this round's amount is not known. */
  readonly inYearTotal?: true;
  /** Only from `latestHeadcount`: the source gave this bracket, and `number` is its lower end. */
  readonly bracket?: { readonly low: number; readonly high: number };
}

/** Each thing once, oldest first. An empty list means unknown, not none. */
export type FactsByType = Readonly<Record<FactType, readonly CompanyFact[]>>;

export interface Company {
  readonly id: string;
  readonly slug: string;
  readonly name: string;
  readonly kind: Kind;
  readonly siren: string | null;
  readonly communeCode: string | null;
  readonly domains: readonly Domain[];
  readonly activeFrom: PartialDate | null;
  readonly activeUntil: PartialDate | null;
  readonly facts: FactsByType;
}

export const companyKinds: readonly Kind[] = ['startup', 'sme', 'large_company'];

export function isCompanyKind(kind: string): boolean {
  return (companyKinds as readonly string[]).includes(kind);
}

export interface ListedReport {
  readonly report: FactReport;
  /** Those that count add up to the totals. Where a year's total counts, the rounds that it includes do not. */
  readonly counted: boolean;
}

/** The reports behind a fact, each with the amount that its source gave. */
export function reportsOf(fact: CompanyFact): ListedReport[] {
  return [
    { report: fact.stated ?? fact, counted: !fact.inYearTotal },
    ...fact.repeats.map((report) => ({ report, counted: false })),
  ];
}

/** Every report, whether it counts or not. */
export function allReports(facts: FactsByType | undefined): FactReport[] {
  return Object.values(facts ?? {}).flatMap((ofType) => ofType.flatMap(reportsOf).map((one) => one.report));
}

/** Whether a sum that includes this fact lacks its amount, and is therefore a minimum. */
export function lacksAmount(fact: CompanyFact): boolean {
  return fact.number === null && fact.euroCents === null && !fact.inYearTotal;
}
