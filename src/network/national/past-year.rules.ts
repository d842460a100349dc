// The network shows a past year's jobs and companies as the programme's results count them.

import type { NetworkRow } from '#label/public.ts';
import type { ResultSubject } from '../members/label-on-day.rules.ts';
import type { Total } from '../model/summary.rules.ts';
import type { Figures } from '../model/totals.rules.ts';
import type { CountedProgress } from '../progress/national.rules.ts';
import type { TerritoryProgress } from '../progress/progress.rules.ts';

export interface PastYear {
  readonly year: number;
  readonly subjects: readonly ResultSubject[];
  /** As they stood on its last day. */
  readonly labels: readonly NetworkRow[];
  readonly progress: CountedProgress;
  /** The ids of the members whose area those results already cover. */
  readonly leftOut: ReadonlySet<string>;
}

export function withResult(figures: Figures, result: TerritoryProgress | undefined): Figures {
  if (!result) return figures;
  const totalOf = (measure: 'jobs' | 'companies'): Total | null => {
    const [level, recounted] = [result[measure].present, figures[measure]];
    if (!level) return null;
    if (level.value === recounted?.value) return recounted;
    const year = level.year ?? result.year;
    return {
      measure,
      definition: result.source === 'spreadsheet' ? 'declared' : `territory_${measure}`,
      year,
      value: level.value,
      known: measure === 'jobs' ? level.known : null,
      of: measure === 'jobs' ? level.of : null,
      figureYears: { first: year, last: year },
      date: null,
      path: null,
      ...(level.inBrackets > 0 && { inBrackets: level.inBrackets }),
    };
  };
  return { ...figures, jobs: totalOf('jobs'), companies: totalOf('companies') };
}
