import type { ActorFigure } from '../../model/figure.rules.ts';
import { corrects, figuresAgree } from './agreement.rules.ts';
import type { TotalledType } from './figures.rules.ts';
import { marksByStrength } from './shown.rules.ts';

export type FigureBecause =
  | 'only'
  | 'agreed'
  | 'declared'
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
export function whyShown(
  shown: Compared,
  competing: readonly Compared[],
  type: TotalledType | null,
): FigureBecause {
  if (competing.length === 0) return 'only';
  const different = competing.filter((one) => !figuresAgree(one.content, shown.content, type));
  const rival = different.find((one) => !corrects(shown, one));
  if (rival === undefined) return different.length > 0 ? 'declared' : 'agreed';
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
