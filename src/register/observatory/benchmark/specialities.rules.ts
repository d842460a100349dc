// The trades that a territory has more of than chance would give it.
import type { Tally } from './counts.rules.ts';
import { type Tag, taggedMin } from './tags.rules.ts';

export interface TagShare {
  readonly tag: Tag;
  /** Its position in the list's tags. */
  readonly at: number;
  readonly count: number;
  readonly total: number;
  /** The territory's share of the tag, divided by the whole list's. */
  readonly ratio: number;
}

const ratioMin = 1.5;

/** Every tag is tried, so each is held to its part of one chance in a hundred (Bonferroni), and at least to one in a thousand. */
function chanceMax(tags: readonly Tag[]): number {
  return Math.min(0.001, 0.01 / tags.length);
}

function logChoose(all: number, some: number): number {
  let sum = 0;
  for (let at = 1; at <= Math.min(some, all - some); at += 1) sum += Math.log((all - at + 1) / at);
  return sum;
}

/** The hypergeometric probability that `drawn` companies, taken at random among `all`, have `count` or more of the `tagged` ones. */
function chanceOfAtLeast(count: number, drawn: number, tagged: number, all: number): number {
  let term = Math.exp(
    logChoose(tagged, count) + logChoose(all - tagged, drawn - count) - logChoose(all, drawn),
  );
  let chance = 0;
  for (let at = count; at <= Math.min(drawn, tagged); at += 1) {
    chance += term;
    term *= ((tagged - at) * (drawn - at)) / ((at + 1) * (all - tagged - drawn + at + 1));
  }
  return chance;
}

/** The territory's most frequent first. */
export function tagShares(tags: readonly Tag[], own: Tally, country: Tally): TagShare[] {
  return tags
    .map((tag, at) => {
      const [count, total] = [own.tags[at] ?? 0, country.tags[at] ?? 0];
      return { tag, at, count, total, ratio: (count * country.companies) / (total * own.companies) };
    })
    .filter(({ ratio }) => Number.isFinite(ratio))
    .sort((a, b) => b.count - a.count || a.at - b.at);
}

function isFirstOfFamily(one: TagShare, at: number, all: readonly TagShare[]): boolean {
  return all.findIndex(({ tag }) => tag.family === one.tag.family) === at;
}

/** The tags that are much more frequent here, whether or not chance explains it. The least likely first. */
export function frequentTags(
  tags: readonly Tag[],
  own: Tally,
  country: Tally,
): (TagShare & { chance: number })[] {
  return tagShares(tags, own, country)
    .filter(({ count, ratio }) => count >= taggedMin && ratio >= ratioMin)
    .map((one) => ({
      ...one,
      chance: chanceOfAtLeast(one.count, own.companies, one.total, country.companies),
    }))
    .sort((a, b) => a.chance - b.chance);
}

/** One for each family of tags. */
export function specialitiesOf(tags: readonly Tag[], own: Tally, country: Tally): TagShare[] {
  return frequentTags(tags, own, country)
    .filter(({ chance }) => chance < chanceMax(tags))
    .filter(isFirstOfFamily);
}

const rareMax = 3;

/** The tags of which the territory has at most half its share, where that share would be five companies and chance does not explain the gap. The largest gaps first. */
export function rareTags(tags: readonly Tag[], own: Tally, country: Tally): TagShare[] {
  const expected = ({ total }: TagShare): number => (total * own.companies) / country.companies;
  const chance = ({ count, total }: TagShare): number =>
    chanceOfAtLeast(own.companies - count, own.companies, country.companies - total, country.companies);
  return tagShares(tags, own, country)
    .filter((one) => one.ratio <= 0.5 && expected(one) >= taggedMin && chance(one) < chanceMax(tags))
    .sort((a, b) => expected(b) - b.count - (expected(a) - a.count))
    .filter(isFirstOfFamily)
    .slice(0, rareMax);
}
