// Which words of a text made it match.
import { memoize } from '#kit/base/memoize.ts';
import { plainText } from '#kit/base/text.ts';
import { stemOf } from './french-stem.rules.ts';
import { formsOf, isFalseFriend, isInGlossary, rootOfWording, type Wording } from './glossary.rules.ts';
import { isBuiltOn, isPartOf, type Query, readQuery, type TypedWord } from './query.rules.ts';
import { relatedStems } from './related-words.rules.ts';
import { isSameVerb, rootOf } from './word-forms.rules.ts';
import { isJoining, languageOfWord } from './words.rules.ts';

export interface TextPart {
  readonly text: string;
  readonly isMarked: boolean;
}

type WordTest = (word: string) => boolean;

function typedTest(typed: TypedWord): WordTest {
  const { text } = typed;
  if (typed.isWhole) return (word) => isBuiltOn(typed, word);
  if (text.length < 3) return (word) => word === text;
  const [stems, beginning] = [relatedStems(text), text.slice(0, 3)];
  const isKnown = isInGlossary(text);
  return (word) =>
    (isKnown ? isPartOf(text, word) : word.includes(text)) ||
    (word.startsWith(beginning) && stems.has(stemOf(word)));
}

function rootTest(wording: Wording): WordTest[] {
  const root = rootOfWording(wording);
  if (root === null || isFalseFriend(wording)) return [];
  const beginning = root.slice(0, -1);
  return [
    (word) =>
      word.startsWith(beginning) &&
      rootOf(word, wording.lang) === root &&
      isSameVerb(wording.words[0] ?? '', word) &&
      !isInGlossary(word),
  ];
}

const soughtBy = memoize(({ words, terms }: Query) => {
  const all = terms.flatMap((term) => [term, ...term.parts]);
  const wordings = all.flatMap((term) => [...term.same, ...term.related]);
  return {
    tests: [...words.map(typedTest), ...all.flatMap((term) => term.same).flatMap(rootTest)],
    byBeginning: Map.groupBy(wordings, (one) => one.words[0]?.slice(0, 3)),
  };
});

/** The whole text, in parts. */
export function markMatches(text: string, query: string): TextPart[] {
  if (query === '') return [{ text, isMarked: false }];
  const { tests, byBeginning } = soughtBy(readQuery(query));
  const all = Array.from(text.matchAll(/[\p{L}\p{N}\p{M}]+/gu), ({ 0: word, index }) => ({
    plain: plainText(word),
    from: index,
    until: index + word.length,
  }));
  const words = all.filter(({ plain }, at) => !isJoining(plain, all[at - 1]?.plain));
  const langs = new Set(all.flatMap(({ plain }) => languageOfWord(plain) ?? []));
  const isAt = (wording: Wording, at: number): boolean =>
    formsOf(wording).every((forms, place) => forms.includes(words[at + place]?.plain ?? '')) &&
    (!isFalseFriend(wording) || langs.size === 0 || langs.has(wording.lang));
  const parts: TextPart[] = [];
  let done = 0;
  for (const [at, { plain, from }] of words.entries()) {
    const wordings = byBeginning.get(plain.slice(0, 3))?.filter((one) => isAt(one, at)) ?? [];
    const length = Math.max(
      Number(tests.some((test) => test(plain))),
      ...wordings.map((one) => one.words.length),
    );
    if (length === 0 || from < done) continue;
    parts.push({ text: text.slice(done, from), isMarked: false });
    done = words[at + length - 1]?.until ?? from;
    parts.push({ text: text.slice(from, done), isMarked: true });
  }
  return [...parts, { text: text.slice(done), isMarked: false }];
}

export function hasMatch(text: string, query: string): boolean {
  return markMatches(text, query).some((part) => part.isMarked);
}

const excerptLength = 180;
const leadLength = 40;

/** A few lines of a text, from a little before the passage that has the most different marked words. */
export function markExcerpt(text: string, query: string): TextPart[] {
  const parts = markMatches(text, query);
  if (text.length <= excerptLength) return parts;
  let end = 0;
  const placed = parts.map((part) => {
    end += part.text.length;
    return { ...part, from: end - part.text.length, until: end };
  });
  const marks = placed.filter((part) => part.isMarked);
  const counts = marks.map(({ from }) => {
    const within = marks.filter((one) => one.from >= from && one.until <= from + excerptLength - leadLength);
    return new Set(within.flatMap((one) => one.text.toLowerCase().split(' ').map(stemOf))).size;
  });
  const best = marks[counts.indexOf(Math.max(...counts))]?.from ?? 0;
  const from =
    best <= 1.5 * leadLength ? 0 : best - text.slice(best - leadLength, best).replace(/^\S*\s*/, '').length;
  const isCut = from + excerptLength < text.length;
  const until = isCut
    ? from + text.slice(from, from + excerptLength).replace(/\s\S{0,30}$/, '').length
    : text.length;
  const kept = placed
    .filter((part) => part.until > from && part.from < until)
    .map((part) => ({
      text: text.slice(Math.max(from, part.from), Math.min(until, part.until)).toWellFormed(),
      isMarked: part.isMarked,
    }));
  return [
    { text: from > 0 ? '…\u00a0' : '', isMarked: false },
    ...kept,
    { text: isCut ? '…' : '', isMarked: false },
  ];
}
