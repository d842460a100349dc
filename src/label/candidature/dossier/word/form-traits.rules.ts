// How each line of a blank form is set and worded.
import type { FormLine } from './form-lines.rules.ts';
import { hasBoxes, leadingNumber, lengthLimit, lookOf, withoutPlaceholders } from './form-text.rules.ts';

export interface Traits extends FormLine {
  readonly text: string;
  /** A title has a lower rank than what comes under it. */
  readonly rank: number;
  readonly level: number | null;
  readonly isNumbered: boolean;
  /** It is a heading, or is bold or numbered. */
  readonly standsOut: boolean;
  readonly isItalic: boolean;
  readonly isBullet: boolean;
  /** It ends with a colon, dots or boxes. */
  readonly isField: boolean;
  /** It is worded as a question or an order. */
  readonly asks: boolean;
  /** The first half of a label that is cut in two. */
  readonly before?: string;
}

export const textLengthMax = 700;
const plainRank = 60;
const order =
  /^(?:(?!chez|assez)\p{L}{3,}ez\b|(?:décrire|indiquer|préciser|présenter|expliquer|lister|détailler|fournir|merci d|please|describe|explain|list|provide|give|state|tell|outline|summari[sz]e|specify|indicate|briefly)\b)/iu;

export function withTraits(lines: readonly FormLine[]): Traits[] {
  return joinedLines(lines.map(traitsOf));
}

function traitsOf(line: FormLine): Traits {
  const { block, role } = line;
  const whole = block.text.slice(0, textLengthMax + 300);
  const text = withoutPlaceholders(hasBoxes(whole) ? whole.replace(/[☐☒☑□].*/s, '') : whole);
  const typed = leadingNumber(text);
  const words = text.slice(typed.length);
  const number = block.number || (/[\p{L}\p{N}]/u.test(typed) ? typed : '');
  const { isBold, isItalic } = lookOf(block);
  const listDepth = Math.max(
    number.match(/[\p{L}\p{N}]+/gu)?.length ?? 0,
    block.listed ? block.listed.depth + Number(block.listed.marker === undefined) : 0,
  );
  // Some forms give their instructions an outline level, which the page does not show.
  const isSentence = words.startsWith('(') || (number === '' && (isItalic || words.endsWith('.')));
  const level = isSentence ? null : block.level;
  const isCapitals = words === words.toUpperCase() && words.length > 5;
  const lettering = /^[A-Z]+\W*$/.test(number) ? -0.5 : Number(/^\(?[a-z]\W*$/.test(number)) / 2;
  const styled = (isBold ? 20 : 40) - (isBold && isCapitals && number === '' ? 10 : 0);
  const look = level ?? (isBold || number ? styled : plainRank);
  return {
    ...line,
    text,
    rank:
      role === 'label' || role === 'group'
        ? plainRank - Number(role === 'group')
        : look + (listDepth + lettering) / 20,
    level,
    isNumbered: number !== '',
    standsOut: level !== null || (!isItalic && (isBold || number !== '')),
    isItalic,
    isBullet: number === '' && (block.listed !== undefined || typed !== ''),
    isField: text !== whole.trim() || /[:：][\s-]*(?:[[(][^[(]*[\])])?$/.test(text),
    asks: words.includes('?') || order.test(words) || lengthLimit.test(words),
  };
}

/** A label that a paragraph's end cuts in two is found by its second half. */
function joinedLines(lines: readonly Traits[]): Traits[] {
  const goesOn = (line: Traits | undefined, next: Traits | undefined): boolean =>
    Boolean(line?.standsOut && next?.isField && !line.block.hasRoomAfter && !line.isField && !line.asks) &&
    line?.rank === next?.rank &&
    /^[\p{Ll}(]/u.test(next?.text ?? '');
  return lines.flatMap((line, at) => {
    if (goesOn(line, lines[at + 1])) return [];
    return goesOn(lines[at - 1], line) ? { ...line, role: 'label', before: `${lines[at - 1]?.text} ` } : line;
  });
}

/** Without its number, its limit of length and its colon. */
export function nameOf({ text, block, before = '' }: Traits): string {
  const bold = /^[^*]{0,8}\*\*([^*]{3,}?(?::\s?\*\*|\*\*\s?:))/.exec(block.source)?.[1];
  const lead = bold && text.includes(':') ? text.slice(0, text.indexOf(':')) : text;
  const whole = (before + lead).replace(lengthLimit, '').replace(/ ?\(note [^)]{1,5}\)|\[[^[\]]*\]$/g, '');
  return whole
    .slice(leadingNumber(whole).length)
    .replace(/\s{2,}|\n/g, ' ')
    .replace(/[\s:：*,–-]{1,9}$/, '')
    .trim();
}
