// How a run's text shows: whether it is seen at all, and with which of the marks that Totem keeps.
import type { Look } from '../editor/html-text.ts';
import { fillOf } from './markup.ts';
import type { WordNotice } from './messages.ts';
import type { Reading } from './reading.ts';
import { isOn, type RunProperties } from './styles.ts';
import { fontOf } from './symbols.ts';
import { integer, valueAt } from './xml.ts';

export interface RunLook {
  readonly isHidden: boolean;
  /** Its letters have the colour of what is behind them, or are too small to be read. */
  readonly isInvisible: boolean;
  readonly isStruck: boolean;
  readonly isUnderlined: boolean;
  readonly marks: Pick<Look, 'isBold' | 'isItalic'>;
  readonly font: string;
  /** In half points, like `raisedBy`. */
  readonly size: number;
  readonly raisedBy: number;
  readonly alignment: string | undefined;
  /** Given only if the run has text. */
  readonly notices: readonly WordNotice[];
}

const highlights: Readonly<Record<string, string>> = { black: '000000', white: 'FFFFFF' };

/** In half points. */
const unreadableSize = 4;

/** Whether the eye takes these two `RRGGBB` for one colour. */
function isAlike(one: string, other: string): boolean {
  const channel = (colour: string, at: number): number => Number.parseInt(colour.slice(at, at + 2), 16);
  const isColour = /^[0-9A-F]{12}$/.test(one + other);
  return isColour && [0, 2, 4].every((at) => Math.abs(channel(one, at) - channel(other, at)) <= 8);
}

export function runLook(run: RunProperties, outerFill: string | undefined, reading: Reading): RunLook {
  const value = (name: string): string | undefined => valueAt(run.get(name));
  const highlight = isOn(run.get('w:highlight'))
    ? (highlights[value('w:highlight') ?? ''] ?? 'any')
    : undefined;
  const fill = highlight ?? fillOf(run.get('w:shd')) ?? outerFill;
  const colour = value('w:color')?.toUpperCase() ?? 'AUTO';
  // The automatic colour turns white on a dark shading, but not under a highlight.
  const isSameColour = isAlike(colour, fill ?? 'FFFFFF') || (colour === 'AUTO' && highlight === '000000');
  const mayBeSeen = fill === undefined && reading.hasBackdrop;
  const isStruck = run.isToggled('w:strike') || isOn(run.get('w:dstrike'));
  const size = integer(value('w:sz')) ?? 20;
  const notices: WordNotice[] = [];
  // The colour of a text box or of a table's style is not read, and may be white too.
  if ((isSameColour && mayBeSeen) || (fill === 'any' && isAlike(colour, 'FFFFFF'))) notices.push('whiteText');
  if (isStruck) notices.push('struck');
  if (highlight && highlight !== 'FFFFFF') notices.push('decoration');
  return {
    isHidden: run.isToggled('w:vanish'),
    isInvisible: (isSameColour && !mayBeSeen) || (size > 0 && size <= unreadableSize),
    isStruck,
    isUnderlined: isOn(run.get('w:u')),
    marks: { isBold: run.isToggled('w:b'), isItalic: run.isToggled('w:i') },
    font: fontOf(run.get('w:rFonts')),
    size,
    raisedBy: integer(value('w:position')) ?? 0,
    alignment: value('w:vertAlign'),
    notices,
  };
}

/**
 * LibreOffice may write an exponent or an index as raised or lowered text. A slight shift at the same size is only
 * an adjustment. `before` is the run whose last letter it touches.
 */
export function scriptOf(run: RunLook, before: RunLook | undefined): Look['script'] {
  if (run.alignment === 'superscript') return 'super';
  if (run.alignment === 'subscript') return 'sub';
  if (!before || run.raisedBy === 0 || run.raisedBy === before.raisedBy) return undefined;
  if (Math.abs(run.raisedBy) < 6 && run.size > 0.8 * before.size) return undefined;
  return run.raisedBy > 0 ? 'super' : 'sub';
}
