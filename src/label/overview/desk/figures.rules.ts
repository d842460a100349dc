// The few figures that tell a dossier's size, each beside the same figure in the call's other dossiers.
import type { Said } from '#kit/base/i18n.ts';
import { type CallIndicator, type Declared, measures } from '../../model/call-content.rules.ts';
import type { DepositContent, DepositFigure } from '../../model/deposit-content.rules.ts';

export interface FiledFigures {
  readonly figures: DepositContent['figures'];
  /** What the team declared beside its steering body. */
  readonly means: Declared | null;
}

type Value = Pick<DepositFigure, 'value' | 'precision' | 'isMinimum' | 'text' | 'unit' | 'asOf'>;

export interface ComparedFigure {
  readonly name: Said;
  /** The key of its criterion; null for a figure of the steering body's form. */
  readonly criterion: string | null;
  /** Null if it was left blank or waived. */
  readonly own: Value | null;
  /** Null if no other dossier gives it in the same unit. */
  readonly others: { readonly median: number; readonly count: number } | null;
}

const sizeMeasures = ['startups', 'champions', 'fullTimeStaff'] as const;
const declared = { precision: 'exact', text: null, unit: { fr: '', en: '' }, asOf: null } as const;

/** The call's indicators that are given, then the declared sizes, then the indicators left blank. */
export function comparedFigures(
  indicators: readonly CallIndicator[],
  dossier: FiledFigures,
  others: readonly FiledFigures[],
): ComparedFigure[] {
  const asked = indicators.map(({ key, name, criterion }): ComparedFigure => {
    const own = givenFigure(dossier, key);
    const same = others.map((one) => givenFigure(one, key)).filter((one) => one?.unit.fr === own?.unit.fr);
    return { name, criterion, own, others: own && medianOf(same.flatMap((one) => one?.value ?? [])) };
  });
  const sizes = sizeMeasures.flatMap((key): ComparedFigure[] => {
    const value = dossier.means?.[key];
    if (value === undefined) return [];
    const median = medianOf(others.flatMap((one) => one.means?.[key] ?? []));
    return [{ name: measures[key].name, criterion: null, own: { ...declared, value }, others: median }];
  });
  return [...asked.filter((one) => one.own), ...sizes, ...asked.filter((one) => !one.own)];
}

/** Null for a lower bound that is not above it, since the true value may be on either side. */
export function sideOfMedian(
  { value, precision }: Value,
  median: number,
): 'above' | 'below' | 'level' | null {
  if (value !== null && value > median) return 'above';
  if (value === null || precision === 'more_than') return null;
  return value < median ? 'below' : 'level';
}

function givenFigure({ figures }: FiledFigures, key: string): DepositFigure | null {
  const figure = figures.find((one) => one.indicator === key)?.figure;
  return figure && 'given' in figure ? figure.given : null;
}

function medianOf(values: readonly number[]): ComparedFigure['others'] {
  const sorted = values.toSorted((a, b) => a - b);
  const [low, high] = [sorted[Math.ceil(sorted.length / 2) - 1], sorted[Math.floor(sorted.length / 2)]];
  return low === undefined || high === undefined ? null : { median: (low + high) / 2, count: sorted.length };
}
