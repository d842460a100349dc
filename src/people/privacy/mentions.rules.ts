import { withoutAccents } from '#kit/base/accents.ts';

/** Case, composed accents, kinds of space and of apostrophe make no difference. */
export function folded(text: string): string {
  return text.normalize('NFKC').toLowerCase().replaceAll('’', "'").replace(/\s+/g, ' ').trim();
}

/** Nor do accents. */
function plainName(text: string): string {
  return withoutAccents(folded(text));
}

/** Whether a text holds one of these names or addresses whole: `ann@x.org` is not in `joann@x.org`. */
export function mentionFinder(terms: readonly string[]): (text: string) => boolean {
  const escaped = terms
    .map(plainName)
    .filter(Boolean)
    .map((term) => term.replace(/[\\^$.*+?()[\]{}|/]/g, '\\$&'));
  if (escaped.length === 0) return () => false;
  const word = '[\\p{L}\\p{N}]';
  const pattern = new RegExp(`(?<!${word}[.+_-]?)(?:${escaped.join('|')})(?![.-]?${word})`, 'u');
  return (text) => pattern.test(plainName(text));
}
