import { plainText } from '../core/plain-text.rules.ts';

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

/** Gives the organisations that a file's name may mean: by SIREN first, then by name. */
export function fileMatcher(actors: readonly NamedActor[]): (path: string) => NamedActor[] {
  const keyed = actors.map((actor) => ({ actor, names: [actor.name, ...actor.otherNames].map(keysOf) }));
  return (path) => {
    const stem = path.replace(/^.*\//s, '').replace(/\.[a-z]+$/i, '');
    const siren = /(?<!\d)\d{3}[ ._-]?\d{3}[ ._-]?\d{3}(?=\d{5}(?!\d)|(?!\d))/.exec(stem)?.[0] ?? '';
    const keys = keysOf(stem.replace(siren, ''));
    const byName = keys.map((key, rank) =>
      keyed
        .filter(({ names }) => key !== '' && names.some((one) => one[rank] === key))
        .map((one) => one.actor),
    );
    const bySiren = actors.filter((actor) => actor.siren === siren.replace(/\D/g, ''));
    return [bySiren, ...byName].find((some) => some.length > 0) ?? [];
  };
}
