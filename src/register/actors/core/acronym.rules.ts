import { plainWords } from '#kit/base/text.ts';

/** The first of an organisation's other names that is written as an acronym, unless its name already has it. */
export function acronymOf(name: string, otherNames: readonly string[]): string | undefined {
  const acronym = otherNames.find((one) => /^\S{2,12}$/.test(one) && /\p{Lu}.*\p{Lu}/u.test(one));
  return acronym && !` ${plainWords(name)} `.includes(` ${plainWords(acronym)} `) ? acronym : undefined;
}

export function withAcronym(name: string, otherNames: readonly string[]): string {
  const acronym = acronymOf(name, otherNames);
  return acronym ? `${name} (${acronym})` : name;
}
