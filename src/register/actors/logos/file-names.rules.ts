import { memoize } from '#kit/base/memoize.ts';
import { plainText } from '#kit/base/text.ts';

export interface NamedActor {
  readonly id: string;
  readonly slug: string;
  readonly name: string;
  readonly otherNames: readonly string[];
  readonly siren: string | null;
}

const decoration =
  /^(logos?|logotype|final|hd|rvb|rgb|web|couleur|colou?r|copie|copy|v\d+|\d+x\d*|sas?|sasu|sarl)$/;

/** The whole name, then the name without brackets and words such as "logo". */
function keysOf(name: string): string[] {
  const words = (text: string): string[] => plainText(text).match(/[\p{L}\p{N}]+/gu) ?? [];
  const bare = words(name.replace(/\(.*?\)/g, ' ')).filter((word) => !decoration.test(word));
  return [words(name).join(''), bare.join(''), bare.join('').replace(/^logo|logo$/g, '')];
}

/** Folders, and what an operating system adds to an archive. */
export function isIgnored(path: string): boolean {
  return /\/$|(^|\/)(__MACOSX\/|\.[^/]*$|thumbs\.db$|desktop\.ini$)/i.test(path);
}

/** Each key begins with its rank: the SIREN first, then those of `keysOf`. */
function rankedKeys(siren: string, name: string): string[] {
  return [siren, ...keysOf(name)].flatMap((key, rank) => (key === '' ? [] : `${rank}${key}`));
}

function keysOfFile(path: string): string[] {
  const stem = path.replace(/^.*\//s, '').replace(/\.[a-z]+$/i, '');
  const siren = /(?<!\d)\d{3}[ ._-]?\d{3}[ ._-]?\d{3}(?=\d{5}(?!\d)|(?!\d))/.exec(stem)?.[0] ?? '';
  return rankedKeys(siren.replace(/\D/g, ''), stem.replace(siren, ''));
}

const keysOfActor = memoize(({ siren, name, otherNames }: NamedActor): string[] => [
  ...new Set([name, ...otherNames].flatMap((one) => rankedKeys(siren ?? '', one))),
]);

/** For each file of `paths`, a JSON array, the organisations that its name may mean: by SIREN first, then by name. */
export const matchFiles = memoize((actors: readonly NamedActor[], paths: string): NamedActor[][] => {
  const files = (JSON.parse(paths) as string[]).map(keysOfFile);
  const byKey = new Map<string, NamedActor[]>(files.flat().map((key) => [key, []]));
  for (const actor of actors) for (const key of keysOfActor(actor)) byKey.get(key)?.push(actor);
  return files.map((keys) => keys.map((key) => byKey.get(key) ?? []).find((some) => some.length > 0) ?? []);
});
