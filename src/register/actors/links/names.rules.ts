// Finds the organisation that a link names, by its name or its acronym.
import { plainWords } from '#kit/base/text.ts';
import { isSameOrganisation } from '../actors/identity.rules.ts';
import type { KnownActor } from '../actors/known-actor.rules.ts';
import type { ActorIndex } from '../actors/name-index.rules.ts';

export interface TargetName {
  readonly name: string;
  readonly acronym?: string | undefined;
}

/** Its letters come in that order in the name, from the first. « CNRS » in « Institut Néel (CNRS) » is no acronym. */
export function abbreviates(acronym: string, name: string): boolean {
  const letters = plainWords(acronym).replace(/[^a-z]/g, '');
  const words = plainWords(name);
  if (letters.length < 2 || letters[0] !== words[0] || !words.includes(' ')) return false;
  let found = 0;
  for (const letter of words) if (letter === letters[found]) found += 1;
  return found === letters.length;
}

/** Reads « LIG - Laboratoire d’informatique de Grenoble » and « Laboratoire Jean Kuntzmann (LJK) », in either order. */
export function readTargetName(text: string): TargetName {
  const [, first = '', second = ''] =
    /^(.+?) \(([^()]+)\)$/.exec(text) ?? /^(.+?) [-–—:] (.+)$/.exec(text) ?? [];
  for (const [acronym, name] of [
    [first, second],
    [second, first],
  ] as const)
    if (/^\S{2,12}$/.test(acronym) && abbreviates(acronym, name)) return { name, acronym };
  return { name: text };
}

function mainWords(name: string): string[] {
  return plainWords(name)
    .split(' ')
    .filter((word) => word.length > 3 && !/^(?:labo|institut|centre|ecole|universit)/.test(word));
}

/** Two laboratories may share an acronym. They are one unless their full names have little in common. */
function mayShareAcronym(name: string, acronym: string, other: KnownActor): boolean {
  const own = mainWords(name);
  const spelledOut = other.names.filter(
    (one) => !isSameOrganisation(one, acronym) && plainWords(one).split(' ').length > 2,
  );
  return (
    spelledOut.length === 0 ||
    spelledOut
      .map(mainWords)
      .some(
        (words) => 2 * words.filter((word) => own.includes(word)).length > Math.min(own.length, words.length),
      )
  );
}

/** Lists differ in the small words of a long name: « Laboratoire (de) Génie des Procédés Papetiers ». */
export function withoutJoiningWords(name: string): string {
  return name.split(' ').length > 3 ? name.replace(/(?<= )(?:de la |des? |du |d['’])/gi, '') : name;
}

/** « Université de Grenoble Alpes » is also written without its « de ». */
function spellingsOf(name: string): string[] {
  return [
    ...new Set([
      name,
      name.replace(/^(universit[ée]) (?:de |d['’])/i, '$1 '),
      name.replace(/^universit[ée] /i, '$&de '),
    ]),
  ];
}

/** A laboratory's acronym is written with or without its institution: « CEA-Leti », « LAAS-CNRS ». */
function institutionSpellings(name: string): string[] {
  const bare = name.replace(/^(?:cea|cnrs)[- ]+|[- ]+(?:cea|cnrs)$/i, '');
  if (!/^[\p{L}\d]{3,7}$/u.test(bare) || /^(?:cea|cnrs|inria|inserm|inrae?|ird)$/i.test(bare)) return [];
  return bare === name ? ['CEA', 'CNRS'].flatMap((one) => [`${one}-${bare}`, `${bare}-${one}`]) : [bare];
}

/** Listed organisations come before the others. An acronym alone finds no company, since it may be any startup's name. */
export function findTarget(
  index: ActorIndex,
  { name, acronym }: TargetName,
  isCompany: (id: string) => boolean,
): readonly KnownActor[] {
  const byName = spellingsOf(name).map((one) => index.named(one));
  const byAcronym = acronym
    ? index.named(acronym).filter((one) => !isCompany(one.id) && mayShareAcronym(name, acronym, one))
    : [];
  const all = [...byName, byAcronym];
  if (all.flat().every(({ state }) => state === 'withdrawn')) {
    const isLaboratory = (one: KnownActor): boolean =>
      !isCompany(one.id) &&
      !/^(?:universit|ecole)/.test(plainWords(one.name)) &&
      (!acronym || mayShareAcronym(name, acronym, one));
    all.push(...institutionSpellings(acronym ?? name).map((one) => index.named(one).filter(isLaboratory)));
  }
  return all.find((some) => some.some(({ state }) => state === 'listed')) ?? all.flat();
}

const noName =
  /^(?:aucune?|sans(?: .*)?|pas .*|non(?: .*)?|no|oui|yes|autres?|others?|en cours|a (?:definir|preciser|venir)|divers|plusieurs|independante?)$/;
const nameLengthMax = 200;

export function saysNone(text: string): boolean {
  return noName.test(plainWords(text));
}

/** Whether an organisation may be created under this name: not an address, a question or a damaged text. */
export function isTargetName(name: string): boolean {
  const isOther = /[@?\ufffd]|:\/\/|^www\.|^\/|Ã[\u0080-¿]/.test(name);
  return name.length <= nameLengthMax && /\p{L}.*\p{L}/u.test(name) && !isOther && !saysNone(name);
}
