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

/** Each next story is the one with the most signs that no earlier one has. Those that have none are left out. */
export function* mostVariedFirst(stories: readonly FiledStory[]): Generator<FiledStory> {
  const waiting = stories.map((story) => ({ story, signs: signsOf(story) }));
  const score = (one: (typeof waiting)[number]): number =>
    one.signs.size / (farFromDirectory.test(one.story.file) ? 3 : 1);
  while (waiting.length > 0) {
    const best = waiting.reduce((a, b) => (score(b) > score(a) ? b : a));
    if (best.signs.size === 0) return;
    yield best.story;
    for (const sign of [...best.signs]) for (const one of waiting) one.signs.delete(sign);
  }
}

function signsOf({ file, work }: FiledStory): Set<string> {
  const found = work.toString().match(signs) ?? [];
  // Many features have an address that ends alike.
  return new Set(found.map((sign) => (sign.startsWith('/') ? dirname(file) + sign : sign)));
}
