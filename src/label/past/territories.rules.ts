import { plainWords } from '#kit/base/text.ts';

export interface ProposedTerritory {
  /** Null for one to create. */
  readonly id: string | null;
  readonly name: string;
}

/** A label's title without its years. */
function territoryName(title: string): string {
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

type Choose = (
  name: string,
  alike: readonly ProposedTerritory[],
  likely: ProposedTerritory | undefined,
) => ProposedTerritory | undefined;

/** Gives each title the territory of that name, or a new one. `choose` settles a name that only resembles others. */
export function territoryMatcher(
  known: readonly ProposedTerritory[],
  choose: Choose,
): (title: string) => ProposedTerritory {
  const all = known.map(({ id, name }) => ({
    territory: { id, name },
    key: territoryKey(name),
    words: ownWords(territoryKey(name)),
  }));
  const settled = new Map<string, ProposedTerritory>();
  const match = (name: string, key: string): ProposedTerritory => {
    const [same, twin] = all.filter((one) => one.key === key);
    if (same && !twin) return same.territory;
    const words = ownWords(key);
    const alike = all.filter((one) => isWithin(words, one.words) || isWithin(one.words, words));
    const [likely, rival] = alike.filter((one) => one.words.length === words.length);
    const chosen =
      alike.length > 0 &&
      choose(
        name,
        alike.map((one) => one.territory),
        rival ? undefined : likely?.territory,
      );
    if (chosen) return chosen;
    const territory = { id: null, name };
    all.push({ territory, key, words });
    return territory;
  };
  return (title) => {
    const key = territoryKey(title);
    const territory = settled.get(key) ?? match(territoryName(title), key);
    settled.set(key, territory);
    return territory;
  };
}
