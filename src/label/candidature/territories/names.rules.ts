import { memoize } from '#kit/base/memoize.ts';
import { plainWords } from '#kit/base/text.ts';
import { isSlip } from '#sirene/public.ts';

export interface ProposedTerritory {
  /** Null for one to create. */
  readonly id: string | null;
  readonly name: string;
  /** Another name, which the office confirms for it. */
  readonly alias?: string;
}

/** A label's title without its years. */
export function territoryName(title: string): string {
  const name = title
    .replace(/[\s,(–-]*\b(?:19|20)\d\d\b\)?/g, '')
    .replace(/^[\s,:–-]+/, '')
    .trim();
  return name || title;
}

export function territoryKey(title: string): string {
  return plainWords(territoryName(title)) || title;
}

const commonWords = new Set(
  'la le les l de du des d en et french tech label capitale communaute metropole territoire'.split(' '),
);

function ownWords(key: string): string[] {
  return key.split(' ').filter((word) => !commonWords.has(word));
}

function isWithin(some: readonly string[], all: readonly string[]): boolean {
  return some.length > 0 && some.every((word) => all.includes(word));
}

/** False for a title such as « Capitale French Tech ». */
export function namesAPlace(title: string): boolean {
  return ownWords(territoryKey(title)).length > 0;
}

export interface NamedTerritory extends ProposedTerritory {
  readonly names: readonly string[];
}

const keysOf = memoize(({ names }: NamedTerritory) =>
  names.map(territoryKey).map((key) => ({ key, words: ownWords(key) })),
);

export interface NameMatches<One> {
  readonly same: readonly One[];
  readonly alike: readonly One[];
  /** Those that differ only by words such as « French Tech ». */
  readonly likely: readonly One[];
}

/** The territories that have this name, and those with one that resembles it. */
export function matchesOf<One extends NamedTerritory>(all: readonly One[], name: string): NameMatches<One> {
  const key = territoryKey(name);
  const words = ownWords(key);
  const having = (among: readonly One[], test: (one: { key: string; words: string[] }) => boolean): One[] =>
    among.filter((territory) => keysOf(territory).some(test));
  const alike = having(
    all,
    (one) => one.key === key || isWithin(words, one.words) || isWithin(one.words, words),
  );
  return {
    same: having(alike, (one) => one.key === key),
    alike,
    likely: having(alike, (one) => isWithin(words, one.words) && isWithin(one.words, words)),
  };
}

/** The only territory whose name is this one but for a doubled letter, or two swapped ones. */
export function misspeltTerritory<One extends NamedTerritory>(
  all: readonly One[],
  name: string,
): One | undefined {
  const key = territoryKey(name);
  if (/\d/.test(key)) return undefined;
  const [first, rival] = all.filter((territory) => keysOf(territory).some((one) => isSlip(one.key, key)));
  return rival ? undefined : first;
}

/** Of two territories that had a name, the one that still goes by it. */
export function namesake<One extends NamedTerritory>(
  name: string,
  { same }: NameMatches<One>,
): One | undefined {
  const [first, twin] =
    same.length > 1 ? same.filter((one) => territoryKey(one.name) === territoryKey(name)) : same;
  return twin ? undefined : first;
}

type Choose = (
  name: string,
  matches: NameMatches<NamedTerritory>,
  all: readonly NamedTerritory[],
) => NamedTerritory | undefined;

/** Gives each title the territory that `choose` answers for its name, or a new one. */
export function territoryMatcher(
  known: readonly NamedTerritory[],
  choose: Choose = namesake,
): (title: string) => ProposedTerritory {
  const all = [...known];
  const settled = new Map<string, ProposedTerritory>();
  const match = (name: string): ProposedTerritory => {
    const matches = matchesOf(all, name);
    const chosen = choose(name, matches, all);
    if (chosen)
      return { id: chosen.id, name: chosen.name, ...(matches.same.length === 0 && { alias: name }) };
    all.push({ id: null, name, names: [name] });
    return { id: null, name };
  };
  return (title) => {
    const key = territoryKey(title);
    const territory = settled.get(key) ?? match(territoryName(title));
    settled.set(key, territory);
    return territory;
  };
}
