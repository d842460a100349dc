// Finds the names that differ only by initials: « CHU de Sète » and « Centre hospitalier universitaire de Sète ».
import { plainWords } from '#kit/base/text.ts';

/** Two names may be one if a `short` key of one is a `long` key of the other. */
export interface InitialsKeys {
  readonly short: readonly string[];
  readonly long: readonly string[];
}

const noInitials: InitialsKeys = { short: [], long: [] };

/** Only such names are shortened, or any three words would meet some company's name. */
const institution =
  /(?:^|\s)(?:centre|center|institut|laborato|commissariat|universit|[ée]cole|agence|chambre|conservatoire|soci[ée]t[ée]|office|conseil)/i;
const joiningWord = /^(?:de?|du|des|l[ae]?|les|a|aux?|et|en|pour|sur|of|the|for|and)$/;
const acronym = /(?<![\p{L}\d])[A-Z]{3,5}(?![\p{L}\d])/gu;
const lengths = [3, 4, 5];
const wordsMax = 12;

function mainWords(name: string): string[] {
  // The CEA kept its initials when its name grew.
  return plainWords(name)
    .replace(' et aux energies alternatives', '')
    .split(' ')
    .filter((word) => !joiningWord.test(word));
}

/** The other words may come in any order: « Sète INP » and « INP de Sète ». */
function keyOf(initials: string, others: readonly string[]): string {
  return [initials, ...others.toSorted()].join(' ');
}

export function initialsKeys(name: string): InitialsKeys {
  const acronyms = name.match(acronym) ?? [];
  const words = acronyms.length > 0 || institution.test(name) ? mainWords(name) : [];
  if (words.length === 0 || words.length > wordsMax) return noInitials;
  const short = acronyms
    .map((one) => one.toLowerCase())
    .map((one) =>
      keyOf(
        one,
        words.filter((word) => word !== one),
      ),
    );
  const start = words.findIndex((word) => institution.test(word));
  const long = lengths
    .filter((length) => start >= 0 && start + length <= words.length)
    .map((length) =>
      keyOf(
        words
          .slice(start, start + length)
          .map((word) => word[0])
          .join(''),
        words.toSpliced(start, length),
      ),
    );
  return { short, long };
}
