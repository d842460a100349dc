// Merges two people's edits of one text, line by line. The browser uses this file too.
import { diff3Merge } from 'node-diff3';

/** Comparing takes a time that grows with the square of the lines. */
const linesMax = 3000;

function linesOf(text: string): string[] {
  return text.trimEnd().split(/\r\n?|\n/);
}

/** Null when both changed the same lines, or neighbouring ones: the writer must then be asked. */
export function mergeTexts(base: string, mine: string, theirs: string): string | null {
  const [old, own, other] = [linesOf(base), linesOf(mine), linesOf(theirs)];
  const isSame = (a: string[], b: string[]): boolean => a.join('\n') === b.join('\n');
  if (isSame(old, own)) return theirs;
  if (isSame(old, other) || isSame(own, other)) return mine;
  if (Math.max(old.length, own.length, other.length) > linesMax) return null;
  const regions = diff3Merge(own, old, other, { excludeFalseConflicts: true });
  if (regions.some((region) => region.conflict)) return null;
  return regions.flatMap((region) => region.ok ?? []).join('\n');
}

/** For the writer to sort out: what merges comes once, and each disputed passage twice, mine first. */
export function withBothEdits(base: string, mine: string, theirs: string): string {
  const both = (...passages: string[][]): string =>
    passages
      .map((lines) => lines.join('\n'))
      .filter(Boolean)
      .join('\n\n');
  const [old, own, other] = [linesOf(base), linesOf(mine), linesOf(theirs)];
  if (base === '' || Math.max(old.length, own.length, other.length) > linesMax) return both(own, other);
  return diff3Merge(own, old, other, { excludeFalseConflicts: true })
    .flatMap(({ ok = [], conflict }) => (conflict ? both(conflict.a, conflict.b) : ok))
    .join('\n');
}
