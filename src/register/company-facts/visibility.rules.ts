import {
  canBeHidden,
  canBePublished,
  type FigureGroup,
  groupOf,
  type StoredFigure,
} from '../publishing/rules.ts';

export type YearVisibility = Pick<StoredFigure, 'type' | 'year'> & { readonly confidential: boolean };

/** What the team asks for a selection. */
export interface VisibilityChoice {
  readonly confidential: boolean;
  readonly groups: readonly FigureGroup[];
  /** Null for every year. */
  readonly year: string | null;
}

export function figuresToChange(
  stored: readonly StoredFigure[],
  { confidential, groups, year }: VisibilityChoice,
): StoredFigure[] {
  return stored
    .filter((one) => groups.includes(groupOf(one)) && (year === null || one.year === year))
    .filter((one) => (confidential ? canBeHidden(one) : canBePublished(one, 'team')));
}

/** The ids of the figures that the team may publish, and of the confidential ones that it may not. */
export function teamLists(stored: readonly StoredFigure[]): Record<'publishable' | 'kept', string[]> {
  const hidden = stored.filter((one) => one.stands && one.hiddenBy !== null);
  return {
    publishable: hidden.filter((one) => canBePublished(one, 'team')).map((one) => one.id),
    kept: hidden.filter((one) => !canBePublished(one, 'team')).map((one) => one.id),
  };
}
