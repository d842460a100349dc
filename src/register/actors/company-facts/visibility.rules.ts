import { canBeHidden, canBePublished, type FigureGroup, type StoredFigure } from '../publishing/rules.ts';

export type YearVisibility = Pick<StoredFigure, 'type' | 'year'> & { readonly confidential: boolean };

/** What the team asks for a selection. */
export interface VisibilityChoice {
  readonly confidential: boolean;
  readonly groups: readonly FigureGroup[];
  /** Null for every year. */
  readonly year: string | null;
}

function figuresChosen(stored: readonly StoredFigure[], { groups, year }: VisibilityChoice): StoredFigure[] {
  return stored.filter((one) => groups.includes(one.group) && (year === null || one.year === year));
}

/** Those that the team asks to publish, and may not. */
export function figuresLeftHidden(stored: readonly StoredFigure[], choice: VisibilityChoice): StoredFigure[] {
  if (choice.confidential) return [];
  return figuresChosen(stored, choice).filter(
    (one) => one.stands && one.hiddenBy !== null && !canBePublished(one, 'team'),
  );
}

export function figuresToChange(stored: readonly StoredFigure[], choice: VisibilityChoice): StoredFigure[] {
  return figuresChosen(stored, choice).filter((one) =>
    choice.confidential ? canBeHidden(one) : canBePublished(one, 'team'),
  );
}

/** The ids of the confidential figures that the team may publish, that the company may, and that need both. */
export function teamLists(
  stored: readonly StoredFigure[],
): Record<'publishable' | 'kept' | 'shared', string[]> {
  const hidden = stored.filter((one) => one.stands && one.hiddenBy !== null);
  return {
    publishable: hidden.filter((one) => canBePublished(one, 'team')).map((one) => one.id),
    kept: hidden.filter((one) => canBePublished(one, 'company')).map((one) => one.id),
    shared: hidden.filter((one) => one.hiddenBy === 'team' && one.declared).map((one) => one.id),
  };
}
