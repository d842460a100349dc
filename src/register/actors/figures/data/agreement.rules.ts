import { isDeclaration } from '../../core/actor.rules.ts';
import type { ActorFigure } from '../../model/figure.rules.ts';
import { type FigureContent, sameFigure } from '../../model/figure.rules.ts';
import { type Bracket, bracketIn } from './bracket.rules.ts';
import type { TotalledType } from './figures.rules.ts';

function rangeOf(content: FigureContent): Bracket | null {
  if (content.is !== 'number') return bracketIn(content);
  return { low: Number(content.number), high: Number(content.number) };
}

/** Two headcounts agree if one number fits both: 23 and « 11-50 », or « 10 à 19 » and « 11-50 ». Other figures must be equal. */
export function figuresAgree(a: FigureContent, b: FigureContent, type: TotalledType | null): boolean {
  if (sameFigure(a, b)) return true;
  if (type !== 'headcount') return false;
  const [first, second] = [rangeOf(a), rangeOf(b)];
  return first !== null && second !== null && first.low <= second.high && second.low <= first.high;
}

/** The organisation's own accepted figure corrects what was read until then. A source that is read later may still disagree. */
export function corrects(shown: ActorFigure, other: ActorFigure): boolean {
  return shown.source[isDeclaration] === true && other.readOn <= shown.readOn;
}

/** How many different values the figures give, the shown one coming first. */
export function countDifferent(
  figures: readonly { readonly content: FigureContent }[],
  type: TotalledType | null,
): number {
  const different: FigureContent[] = [];
  for (const { content } of figures)
    if (!different.some((one) => figuresAgree(one, content, type))) different.push(content);
  return different.length;
}
