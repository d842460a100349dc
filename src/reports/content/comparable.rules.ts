// Whether last year's value is worth printing beside this year's.
import { isDeepStrictEqual } from 'node:util';
import type { Measure } from '../core/rules.ts';

/** Neither covers more than twice as many organisations as the other; three times for rounds, whose number varies by itself. */
function haveLikeCoverage(measure: Measure, previous: Measure): boolean {
  const counts = [measure.covered ?? 0, previous.covered ?? 0];
  return Math.min(...counts) * (measure.section === 'funding' ? 3 : 2) >= Math.max(...counts);
}

export function isComparable(
  measure: Measure,
  previous: Measure & { readonly isComputed: boolean },
): boolean {
  if (measure.isIncomparable) return false;
  if (measure.covered !== undefined) return haveLikeCoverage(measure, previous);
  if (!previous.isComputed || measure.section !== 'companies') return true;
  // The directory keeps no history of kinds and sectors: last year's, read today, are this year's again.
  if (measure.display.kind === 'chart') return false;
  return measure.key !== 'companies' || !isDeepStrictEqual(measure.display, previous.display);
}
