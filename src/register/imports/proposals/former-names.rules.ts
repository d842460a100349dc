// Finds the columns that give each organisation's former or other names.
import { mostly } from '#kit/imports/column-values.ts';
import type { Changes, Sample } from './samples.rules.ts';

/** These need no noun. */
const formerly = /^(?:anciennement|precedemment|auparavant|formerly|previously|ex|fka|aka|dba|aliases)$/;
const former =
  /^(?:anc|ancien(?:ne)?s?|precedente?s?|anterieure?s?|initiale?|origine|historique|avant|autres?|aussi|former|previous|prev|prior|old|past|original|before|other|alternative|also)$/;
const name = /^(?:noms?|names?|denominations?|raisons?|appellations?|connue?|known|appelee?|called|named)$/;
const filler =
  /^(?:d|des?|l[ae]?|of|the|as|sous|s|\d|sociales?|commercial|legal|societe|entreprise|startup|structure|company|business|organi[sz]ation|si|if|any|cas|echeant|changement|rebranding)$/;

/** Any other word may make them somebody else's names, as in « Nom de l’ancien dirigeant ». */
function namesFormerNames(heading: string): boolean {
  const words = heading
    .replace('start up', 'startup')
    .replace(/\b([fa]) k a\b/, '$1ka')
    .split(' ');
  const has = (pattern: RegExp): boolean => words.some((word) => pattern.test(word));
  const isKnown = (word: string): boolean => [formerly, former, name, filler].some((one) => one.test(word));
  return words.every(isKnown) && (has(formerly) || (has(former) && has(name)));
}

export function formerNameColumns(samples: readonly Sample[]): Changes {
  return (
    samples
      .filter(({ field, words }) => field === null && namesFormerNames(words))
      // Few companies change their name, so the first rows may have none.
      .filter(({ cells }) => cells.length === 0 || mostly('name', cells))
      .map(({ index }) => [index, 'other_names'])
  );
}
