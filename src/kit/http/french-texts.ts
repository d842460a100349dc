import { withoutMarks } from '../base/text.ts';
// Marks the French texts on an English page with `lang="fr"` (WCAG 3.1.2), once for the whole page's markup.

/** Texts that have no English version, escaped as in markup, by their first word, longest first. */
export type FrenchTexts = ReadonlyMap<string, readonly string[]>;

interface Span {
  readonly start: number;
  readonly end: number;
}

/** An entity, so that its name is not taken for a word, or a word. */
const words = /&\w+;|[\p{L}\p{N}]+/gu;
const tagsAndText = /<(\/?)([\w-]+)((?:[^>"]|"[^"]*")*)>([^<]*)/g;
const notProse = new Set(['script', 'style', 'textarea', 'pre', 'code']);
const textOnly = new Set(['title', 'option']);
const voidElements = new Set(['img', 'input', 'br', 'hr', 'link', 'meta']);

function escaped(text: string): string {
  return text.replaceAll('&', '&amp;').replaceAll('<', '&lt;').replaceAll('"', '&quot;');
}

function hasLetter(markup: string): boolean {
  return /\p{L}/u.test(markup.replace(/&\w+;/g, ''));
}

function folded(markup: string): string {
  return withoutMarks(markup, 'NFKD')
    .replace(/&\w+;|[^\p{L}\p{N}]/gu, '')
    .toLowerCase();
}

/** Units that are spelled alike in both languages, and that English pages also write after a number. */
const alsoEnglish = new Set(
  'applications articles associations documents experts organisations participants points questions sites sources startups votes'.split(
    ' ',
  ),
);

/** Each line of a text is indexed apart, since pages draw it as a paragraph. */
export function indexFrenchTexts(texts: readonly string[]): FrenchTexts {
  const lines = texts.flatMap((text) => text.split('\n'));
  const trimmed = lines.map((line) => escaped(line.replace(/^[^\p{L}\p{N}]+/u, '').trim()));
  const sorted = [...new Set(trimmed)]
    .filter((line) => hasLetter(line) && !alsoEnglish.has(line))
    .sort((a, b) => b.length - a.length);
  return Map.groupBy(sorted, (line) => /^[\p{L}\p{N}]+/u.exec(line)?.[0] ?? '');
}

/** How much of `rest` is this text, whole or cut short with an ellipsis. */
function matchedLength(text: string, before: string, rest: string): number {
  if (!rest.startsWith(text)) {
    const cut = rest.indexOf('…');
    return cut > 0 && text.startsWith(rest.slice(0, cut).trimEnd()) ? cut : 0;
  }
  const after = rest.slice(text.length);
  // A single word among other words is part of an English sentence.
  const isAmongWords = !/\s/.test(text) && (/\p{L}\s*$/u.test(before) || /^\s*\p{L}/u.test(after));
  return isAmongWords || /^[\p{L}\p{N}]/u.test(after) ? 0 : text.length;
}

function frenchSpans(text: string, indexes: readonly FrenchTexts[], typed: string): Span[] {
  const spans: Span[] = [];
  for (const { 0: word, index: start } of text.matchAll(words)) {
    if (start < (spans.at(-1)?.end ?? 0)) continue;
    let length = 0;
    for (const index of indexes)
      for (const one of index.get(word) ?? [])
        length = Math.max(length, matchedLength(one, text.slice(0, start), text.slice(start)));
    if (length > 0 && !typed.includes(folded(text.slice(start, start + length))))
      spans.push({ start, end: start + length });
  }
  return spans;
}

function replaceSpans(text: string, spans: readonly Span[], change: (french: string) => string): string {
  const parts = spans.map(
    ({ start, end }, rank) => text.slice(spans[rank - 1]?.end ?? 0, start) + change(text.slice(start, end)),
  );
  return parts.join('') + text.slice(spans.at(-1)?.end ?? 0);
}

/**
 * An element whose text is all French gets the attribute; otherwise the French part gets an element. What already has a language is
 * left alone. So is what the reader put in the address (`query`): marking it would tell them that such a text is stored.
 */
export function markFrench(markup: string, indexes: readonly FrenchTexts[], query: string): string {
  const typed = folded(escaped(query));
  const skipped = { name: '', depth: 0 };
  let svgDepth = 0;
  return markup.replace(
    tagsAndText,
    (whole, slash: string, name: string, attributes: string, text: string, offset: number) => {
      const isVoid = attributes.endsWith('/') || voidElements.has(name);
      const step = slash ? -1 : Number(!isVoid);
      if (name === 'svg') svgDepth += step;
      if (skipped.depth > 0) skipped.depth += name === skipped.name ? step : 0;
      else if (step > 0 && (notProse.has(name) || (name !== 'html' && / lang="/.test(attributes))))
        Object.assign(skipped, { name, depth: 1 });
      const spans = skipped.depth > 0 ? [] : frenchSpans(text, indexes, typed);
      if (spans.length === 0) return whole;
      const isOnlyChild = step > 0 && markup.startsWith('</', offset + whole.length);
      const isTextOnly = step > 0 && textOnly.has(name);
      const english = isTextOnly ? text.slice(0, spans[0]?.start) : replaceSpans(text, spans, () => '');
      if (isOnlyChild && !hasLetter(english)) return `<${name}${attributes} lang="fr">${text}`;
      if (isTextOnly) return whole;
      // Not `span`, which style rules select.
      const span = svgDepth > 0 ? 'tspan' : 'bdi';
      const marked = replaceSpans(text, spans, (french) => `<${span} lang="fr">${french}</${span}>`);
      // The outer element keeps the text one item of a flex or grid container.
      return `<${slash}${name}${attributes}><${span}>${marked}</${span}>`;
    },
  );
}
