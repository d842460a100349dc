import { visibleLength } from '../formats/rich-text.ts';

/** No field takes more characters, unless it declares a higher limit. `pasted` is such a limit, for a whole table or file. */
export const textCeilings = { line: 5000, long: 100_000, pasted: 1_000_000 } as const;

/** The database takes no longer explanatory note. */
const sourceMax = 50_000;

/**
 * The length to report if a text is over its limit, otherwise null. Markdown is counted as a reader sees it, unless its marks and
 * addresses are out of all proportion to the limit.
 */
export function excessLength(text: string, limit: number, isMarkdown = false): number | null {
  if (text.length <= limit) return null;
  const isMeasured = isMarkdown && text.length <= Math.min(sourceMax, 10 * limit + 2000);
  const length = isMeasured ? visibleLength(text) : text.length;
  return length > limit ? length : null;
}
