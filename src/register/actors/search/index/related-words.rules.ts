// The other words that a typed word stands for, so that a search need not be in the language of the text.
import { stemOf } from './french-stem.rules.ts';

/** Endings that differ between a French word and the same word in English. */
const twinEndings: readonly (readonly [french: string, english: string])[] = [
  ['ite', 'ity'],
  ['teur', 'tor'],
];

const fieldEnding = /(?:iques?|ics?|ical)$/;
const fieldEndings = ['ique', 'ic', 'ical'];
const derivedEndings = ['', 'ise', 'isee', 'isation', 'ised', 'ized', 'ization'];

const twinRootMin = 3;
/** A shorter root is often another word: « clin », « plan ». */
const rootMin = 5;
/** « Organic » has nothing to do with an organisation. */
const misleadingRoots = new Set(['organ']);
/** Fields that are named after their subject. Most are not: « quantique » and « quant », « électronique » and « électron ». */
const subjects = new Set(['robot', 'cobot', 'genom', 'proteom', 'metabolom', 'microfluid', 'therap']);

/** The word itself, then forms that may not exist: "robotics" gives « robotique », "robot" and « robotisé ». All are plain. */
export function relatedWords(word: string): string[] {
  const singular = word.replace(/ies$/, 'y').replace(/s$/, '');
  const twins = twinEndings.flatMap(([french, english]) => {
    const [from, to] = singular.endsWith(french) ? [french, english] : [english, french];
    const root = singular.slice(0, -from.length);
    return singular.endsWith(from) && root.length >= twinRootMin ? root + to : [];
  });
  const isField = fieldEnding.test(word);
  const root = isField ? word.replace(fieldEnding, '') : singular;
  const isTelling = root.length >= rootMin && !misleadingRoots.has(root);
  const endings = [
    ...(isTelling || (isField && root.length >= twinRootMin) ? fieldEndings : []),
    ...(subjects.has(root) && isField ? derivedEndings : []),
  ];
  return [word, ...twins, ...endings.map((ending) => root + ending)];
}

export function relatedStems(word: string): Set<string> {
  return new Set(relatedWords(word).map(stemOf));
}
