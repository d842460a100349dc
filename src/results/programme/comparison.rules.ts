// What the territories are compared on, beside the map.

import { type Figure, type FigureKey, knownFigure } from '../core/figure.rules.ts';
import type { TerritoryRow } from './territories.rules.ts';

const jobKeys: readonly FigureKey[] = ['jobsPresent', 'jobsDeclared', 'jobsCounted'];

export interface ComparedFigure {
  readonly figure: Figure;
  /** Of the largest among the territories. */
  readonly share: number;
}

export interface ComparedTerritory {
  readonly row: TerritoryRow;
  readonly jobs: ComparedFigure | null;
  readonly paid: ComparedFigure | null;
}

/** The jobs of companies. Those of all organisations are another measure, and stay in the table. */
function jobsOf({ figures }: TerritoryRow): Figure | undefined {
  return jobKeys.map((key) => knownFigure(figures, key)).find(Boolean);
}

function paidOf({ figures }: TerritoryRow): Figure | undefined {
  return knownFigure(figures, 'paid');
}

/** The scale is that of all the territories, so that a bar keeps its length from one page to the next. */
export function compareTerritories(
  shown: readonly TerritoryRow[],
  all: readonly TerritoryRow[],
): ComparedTerritory[] {
  const scaled = (read: typeof jobsOf): ((row: TerritoryRow) => ComparedFigure | null) => {
    const largest = Math.max(1, ...all.map((row) => read(row)?.value ?? 0));
    return (row) => {
      const figure = read(row);
      return figure ? { figure, share: (figure.value ?? 0) / largest } : null;
    };
  };
  const [jobs, paid] = [scaled(jobsOf), scaled(paidOf)];
  return shown.map((row) => ({ row, jobs: jobs(row), paid: paid(row) }));
}
