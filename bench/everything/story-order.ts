// Which routes a story reaches is known only once it is played, so its text decides its turn.
import { dirname } from 'node:path';
import type { Story } from '../../test/harness/world.ts';

export interface FiledStory extends Story {
  readonly file: string;
}

/** The button of a form, a step of the harness, or the end of an address. */
const signs = /\.(?:form|submit)\([^()]+\)|await \w+\(|\/[a-z][a-z.-]+(?=[`"?])/g;

/** These modules read the directory least, so a sign of theirs counts for less. */
const farFromDirectory = /^src\/(cli|council|events|funding|intake|journal|jury|kit|people|proof)\//;

/**
 * Each next story is the one with the most signs that no earlier one has. The end of an address counts only while an untimed route
 * has it, and then for more. Stories without a sign are left out.
 */
export function* mostVariedFirst(
  stories: readonly FiledStory[],
  wasPlayed: (story: FiledStory) => boolean,
  untimedPaths: () => readonly string[],
): Generator<FiledStory> {
  const waiting = stories.map((story) => ({ story, signs: signsOf(story), score: 0 }));
  const seen = new Set(stories.filter(wasPlayed).flatMap((story) => [...signsOf(story).keys()]));
  while (waiting.length > 0) {
    const ends = new Set(
      untimedPaths().flatMap((path) => path.match(/\/[a-z][^/]*(?=(\/:[^/]+)*$)/)?.[0] ?? []),
    );
    for (const one of waiting) {
      const weights = [...one.signs].map(([key, sign]) => (seen.has(key) ? 0 : weightOf(sign, ends)));
      one.score = weights.reduce((a, b) => a + b, 0) / (farFromDirectory.test(one.story.file) ? 3 : 1);
    }
    const best = waiting.reduce((a, b) => (b.score > a.score ? b : a));
    if (best.score === 0) return;
    yield best.story;
    for (const key of best.signs.keys()) seen.add(key);
  }
}

function weightOf(sign: string, untimedEnds: ReadonlySet<string>): number {
  if (!sign.startsWith('/')) return 1;
  return untimedEnds.has(sign) ? 3 : 0;
}

/** By a key, which for the end of an address has the folder: many features have an address that ends alike. */
function signsOf({ file, work }: FiledStory): Map<string, string> {
  const found = work.toString().match(signs) ?? [];
  return new Map(found.map((sign) => [sign.startsWith('/') ? dirname(file) + sign : sign, sign]));
}
