import { nameWidth } from '#kit/blocks/name-width.ts';

export interface PlacedLabel {
  readonly key: string;
  readonly text: string;
  readonly x: number;
  readonly y: number;
  readonly anchor: 'start' | 'middle' | 'end';
}

export interface Box {
  readonly left: number;
  readonly top: number;
  readonly right: number;
  readonly bottom: number;
}

/** How wide a letter is, as a part of its size: nobody measures fonts on a server, so a little wide. */
const letterWidth = 0.56;

export function overlap(a: Box, b: Box): boolean {
  return a.left < b.right && b.left < a.right && a.top < b.bottom && b.top < a.bottom;
}

export function textWidth(text: string, size: number): number {
  return text.length * size * letterWidth;
}

/** The text, or its beginning when it is wider than that. */
export function fittedName(text: string, size: number, width: number): string {
  if (nameWidth(text, size) <= width) return text;
  const signs = [...text].slice(0, width / (0.3 * size));
  while (signs.length > 1 && nameWidth(signs.join(''), size) > width - 0.8 * size) signs.pop();
  return `${signs.join('').trimEnd()}…`;
}

export function tenth(value: number): number {
  return Math.round(value * 10) / 10;
}
