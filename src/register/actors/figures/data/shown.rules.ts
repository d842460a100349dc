import type { Mark } from '../../core/actor.rules.ts';
import type { ActorFigure } from '../../model/figure.rules.ts';

export const marksByStrength: readonly Mark[] = ['S', 'P', 'I', '?'];

/**
 * Orders the competing figures of an indicator, the one shown first: a value before a reason for not knowing, then the latest date in
 * the year, the best mark, the latest reading and the first entered.
 */
export function byShownRule(a: ActorFigure, b: ActorFigure): number {
  return (
    Number(a.content.is === 'unknown') - Number(b.content.is === 'unknown') ||
    b.period.localeCompare(a.period) ||
    marksByStrength.indexOf(a.mark) - marksByStrength.indexOf(b.mark) ||
    b.readOn.localeCompare(a.readOn) ||
    a.rank - b.rank
  );
}
