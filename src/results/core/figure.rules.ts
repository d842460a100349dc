// The one description of a figure, from which the pages, the PDF, the CSV, the JSON and the annual report are drawn.

import type { MeasureName } from '#funding/public.ts';
import type { Said } from '#kit/base/i18n.ts';
import type { Verdict } from '#register/public.ts';

export const amountKeys = ['committed', 'paid', 'recovered', 'net'] as const;
export type AmountKey = (typeof amountKeys)[number];

const changeKeys = ['jobsChange', 'jobsSame', 'jobsFounded', 'jobsListed', 'jobsClosed'] as const;
const moneyKeys = [
  ...amountKeys,
  'announced',
  'authorised',
  'privateMoney',
  'saleProceeds',
  'interestReceived',
  'writtenOff',
  'saleCost',
  'saleLoss',
  'raised',
  'listedRaised',
  'investment',
  'missionSpent',
  'missionInvestment',
  'planSpent',
  'planCosts',
  'planReceived',
  'planDue',
] as const;

export type FigureKey =
  | MeasureName
  | (typeof moneyKeys)[number]
  | (typeof changeKeys)[number]
  | `${'jobs' | 'companies'}${'Baseline' | 'Present' | 'Target' | 'Counted' | 'Declared' | 'Total'}`
  | 'jobsTotalChange'
  | `jobs${'First' | 'Last'}Declared`
  | 'labelled'
  | 'labelsGiven'
  | 'members'
  | 'listedCompanies'
  | 'listedJobs'
  | 'earlierJobs'
  | 'champions'
  | `commitments${'Kept' | 'Partly' | 'Missed'}`
  | `actions${'OnCourse' | 'Late' | 'Silent'}`
  | 'awards'
  | 'accelerators'
  | `mission${'Contacts' | 'Contracts' | 'Press' | 'Settlements'}`
  | 'missions';

export interface Figure {
  readonly key: FigureKey;
  /** Money is in cents. Null is not known. */
  readonly value: number | null;
  /** The records behind it: a path of this site, or another site's address. */
  readonly href: string | null;
  /** The true value may be higher, as when headcounts are brackets. */
  readonly isFloor?: boolean;
  readonly isFictitious?: boolean;
  /** How many companies, awards or commitments give it, and how many could. */
  readonly known?: number | null;
  readonly of?: number | null;
  /** Where they are not the page's day, and the key's usual source. */
  readonly date?: string | null;
  readonly source?: Said;
  /** Of the headcounts behind it: « 2027 », or « 2025 → 2027 » for a change. */
  readonly years?: string;
  /** For a baseline that is no longer the total first frozen. */
  readonly isRestated?: boolean;
  /** The part of it that spreadsheets declare. */
  readonly declared?: number | null;
  /** The part of it in territories whose label has ended, which the network leaves out. */
  readonly afterLabel?: number;
  /** For a national change that leaves out some of the territories that have jobs. */
  readonly territories?: { readonly measured: number; readonly of: number };
  /** For the proceeds of sales: what the shares had cost. */
  readonly cost?: number;
  /** For the labelled territories: how many have each kind of label. */
  readonly kinds?: readonly {
    readonly kind: string;
    readonly kindEn?: string | undefined;
    readonly count: number;
  }[];
  /** Pages and documents show a fuller figure in its place. */
  readonly isOnlyInFiles?: boolean;
  /** For a target. */
  readonly verdict?: Verdict;
  /** For a target whose date has not passed. */
  readonly hasTimeLeft?: boolean;
}

/** An axis of the programme, or one subject of a territory's page. Its first figure leads. */
export interface Card {
  readonly key: string;
  readonly name: Said;
  readonly aim: Said | null;
  readonly figures: readonly Figure[];
}

export function isMoney(key: FigureKey): boolean {
  return moneyKeys.some((one) => one === key);
}

export function isChange(key: FigureKey): boolean {
  return changeKeys.some((one) => one === key);
}

export function knownFigure(figures: readonly Figure[], key: FigureKey): Figure | undefined {
  return figures.find((one) => one.key === key && one.value !== null);
}

/** Pages and documents leave out what is unknown, repayments while there are none, and the net amount. Files keep them. */
export function shownFigures(figures: readonly Figure[]): Figure[] {
  return figures.filter(
    ({ key, value, isOnlyInFiles }) =>
      value !== null && !isOnlyInFiles && key !== 'net' && (key !== 'recovered' || value !== 0),
  );
}

/** The share of a card's announced amount, or of its budget, that was really paid. */
export function paidShare({ figures }: Card): { share: number; of: 'announced' | 'authorised' } | null {
  const real = figures.filter((one) => !one.isFictitious);
  const of = knownFigure(real, 'announced') ? 'announced' : 'authorised';
  const [whole, paid] = [knownFigure(real, of), knownFigure(real, 'paid')];
  return whole?.value && paid ? { share: (paid.value ?? 0) / whole.value, of } : null;
}

/** Money was announced, and nothing says how much of it was really paid. */
export function lacksSpending({ figures }: Card): boolean {
  const real = figures.filter((one) => !one.isFictitious);
  return knownFigure(real, 'announced') !== undefined && !knownFigure(real, 'paid');
}

/** Without `amounts`, no ledger is kept for them here: they are unknown. */
export function amountFigures(
  amounts: Readonly<Record<AmountKey, bigint | number>> | null,
  about: Omit<Figure, 'key' | 'value'>,
): Figure[] {
  return amountKeys.map((key) => ({ ...about, key, value: amounts && Number(amounts[key]) }));
}

export function fictitiousIf(isFictitious: boolean | undefined, figures: Figure[]): Figure[] {
  return isFictitious ? figures.map((one) => ({ ...one, isFictitious })) : figures;
}
