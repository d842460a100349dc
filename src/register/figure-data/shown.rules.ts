import type { Mark } from '../core/actor.rules.ts';
import { type ActorFigure, sameFigure } from '../model/figure.rules.ts';

const marksByStrength: readonly Mark[] = ['S', 'P', 'I', '?'];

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

export type FigureBecause =
  | 'only'
  | 'agreed'
  | 'known'
  | 'date'
  | 'mark'
  | 'public'
  | 'latest'
  | 'fact'
  | 'last'
  | 'first';

/** `code` is null for a company fact. */
type Compared = ActorFigure & { readonly code?: string | null; readonly confidential?: boolean };

/** Why this figure is shown rather than the first competing one that differs. */
export function whyShown(shown: Compared, competing: readonly Compared[]): FigureBecause {
  if (competing.length === 0) return 'only';
  const rival = competing.find((one) => !sameFigure(one.content, shown.content));
  if (rival === undefined) return 'agreed';
  const isFact = shown.code === null;
  if (rival.content.is === 'unknown' && shown.content.is !== 'unknown') return 'known';
  if (!isFact && rival.code !== null && shown.period > rival.period) return 'date';
  if (marksByStrength.indexOf(shown.mark) < marksByStrength.indexOf(rival.mark)) return 'mark';
  if (rival.content.is === 'words' && shown.content.is !== 'words') return 'known';
  if (rival.confidential && !shown.confidential) return 'public';
  if (shown.readOn !== rival.readOn) return 'latest';
  if (!isFact) return 'first';
  return rival.code === null ? 'last' : 'fact';
}
