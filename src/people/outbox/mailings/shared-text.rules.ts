// A mailing's text is stored once. Each message holds what is its own, and the numbers of the passages that it shares.

/** Stands for each field's value in the outline of a mailing's text. */
export const anyValue = 'zqanyvaluezq';

/** Surrounds a passage's number. The SQL function `people.whole_text` reads it. */
const separator = '\u001e';

/** Sharing less would save nothing. */
const outlineMin = 300;
const passageMin = 40;

export interface SharedTexts {
  /** Those that `shorten` has used so far. The first has number 1. */
  readonly passages: readonly string[];
  shorten(text: string): string;
}

/**
 * `outlines` are the texts with `anyValue` for each value. What stands next to a value may change with it, so a passage that a
 * message lacks is tried again by paragraph.
 */
export function sharedTexts(outlines: readonly string[]): SharedTexts {
  const between = outlines.filter((one) => one.length >= outlineMin).flatMap((one) => one.split(anyValue));
  const candidates = [...between, ...between.flatMap((one) => one.split('\n\n'))]
    .map((one) => one.replace(/^[\s,]+/, '').trimEnd())
    .filter((one) => one.length >= passageMin && !one.includes(separator));
  const longestFirst = [...new Set(candidates)].sort((a, b) => b.length - a.length);
  const passages: string[] = [];
  const share = (text: string, passage: string): string => {
    if (!text.includes(passage)) return text;
    const number = passages.indexOf(passage) + 1 || passages.push(passage);
    return text.replaceAll(passage, separator + number + separator);
  };
  return { passages, shorten: (text) => longestFirst.reduce(share, withoutSeparators(text)) };
}

export function withoutSeparators(text: string): string {
  return text.replaceAll(separator, '');
}

/** What a stored text holds in place of the passage at this index. */
export function passageMark(index: number): string {
  return separator + (index + 1) + separator;
}
