import { type FactType, isAccounts, measures } from '../figure-data/fact.rules.ts';
import type { Measure } from '../model/indicator.rules.ts';

/** What the team makes confidential or public together. */
export const figureGroups = ['accounts', 'headcount', 'funding', 'others'] as const;
export type FigureGroup = (typeof figureGroups)[number];

/** A company fact or the figure of an indicator. */
export interface StoredFigure {
  readonly id: string;
  readonly actorId: string;
  /** Null for an indicator that is neither the headcount nor the turnover. */
  readonly type: FactType | null;
  /** Null for a company fact. */
  readonly measure: Measure | null;
  readonly year: string;
  readonly confidential: boolean;
  /** Neither withdrawn nor replaced. */
  readonly stands: boolean;
  /** The company itself asked to keep it confidential. */
  readonly declared: boolean;
  readonly enteredAt: Date;
}

export type YearVisibility = Pick<StoredFigure, 'type' | 'year' | 'confidential'>;

export interface VisibilityChoice {
  readonly confidential: boolean;
  readonly groups: readonly FigureGroup[];
  /** Null for every year. */
  readonly year: string | null;
}

export function groupOf({ type, measure }: Pick<StoredFigure, 'type' | 'measure'>): FigureGroup {
  if (type === null) return measure === 'money' ? 'accounts' : 'others';
  if (type === 'headcount') return 'headcount';
  if (isAccounts(type)) return 'accounts';
  return measures[type] === 'deal' ? 'funding' : 'others';
}

/** The team cannot publish what a company declared confidential. */
export function figuresToChange(
  stored: readonly StoredFigure[],
  { confidential, groups, year }: VisibilityChoice,
): StoredFigure[] {
  return stored.filter(
    (one) =>
      one.confidential !== confidential &&
      groups.includes(groupOf(one)) &&
      (year === null || one.year === year) &&
      (confidential || !one.declared),
  );
}
