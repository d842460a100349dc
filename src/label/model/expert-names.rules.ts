import { withoutMarks } from '#kit/base/text.ts';

const between = '[^\\p{L}\\p{N}]+';
const titles = 'm\\.|mme|monsieur|madame|mr|mrs|ms|dr|pr';

/** The ways to write a name: in full in either order, or the surname after a title or an initial. Accents are optional. */
function spellingsOf(name: string): string[] {
  const plain = withoutMarks(name);
  const words = plain.match(/[\p{L}\p{N}]+/gu) ?? [];
  const patterns = words.map((word) => [...word].map((letter) => `${letter}\\p{M}*`).join(''));
  const closing = plain.trim().endsWith(')') ? '\\)?' : '';
  const inFull = patterns.map((_, at) => [...patterns.slice(at), ...patterns.slice(0, at)].join(between));
  const before = `(?:(?:${titles})\\.?\\s+|${[...plain.trim()].find((one) => /\p{L}/u.test(one)) ?? 'm'}\\p{M}*\\.\\s*)`;
  const surnames = patterns.slice(1).map((_, at) => before + patterns.slice(at + 1).join(between));
  return [...inFull, ...surnames].map((one) => one + closing);
}

/** A text that an applicant reads, with « […] » in place of each of these experts' names. A name inside a longer word is left. */
export function withoutNames(text: string, names: readonly string[]): string {
  // The longest first, so that a name that begins another leaves no part of it.
  const spellings = names.flatMap(spellingsOf).sort((a, b) => b.length - a.length);
  if (spellings.length === 0) return text;
  const named = new RegExp(
    `(?<![\\p{L}\\p{N}\\p{M}])(?:${spellings.join('|')})(?![\\p{L}\\p{N}\\p{M}])`,
    'giu',
  );
  const decomposed = text.normalize('NFD');
  const masked = decomposed.replace(named, '[…]');
  return masked === decomposed ? text : masked.normalize('NFC');
}
