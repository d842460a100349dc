// A query for a search that the database runs.
import { stemOf } from './french-stem.rules.ts';
import { formsOf } from './glossary.rules.ts';
import { readQuery, type TypedWord } from './query.rules.ts';
import { inflections } from './word-forms.rules.ts';

/** A text holds the word if it has one of its whole `forms`, or a word that contains `part`. */
export interface SoughtWord {
  readonly forms: readonly string[];
  readonly part?: string | undefined;
}

export interface SoughtTerm {
  /** As typed, then its synonyms and translations. A text must hold every word of one. */
  readonly wordings: readonly (readonly SoughtWord[])[];
  readonly isGeneric: boolean;
}

function asTyped({ text, isWhole }: TypedWord): SoughtWord {
  const stem = stemOf(text);
  const singulars = [text, stem, `${stem}e`, `${stem}r`, `${stem}x`, stem.replace(/i$/, 'y')];
  const forms = singulars.flatMap((one) => inflections(one, 'fr')).filter((one) => stemOf(one) === stem);
  return { forms: [...new Set([text, ...forms])], part: isWhole || text.length < 3 ? undefined : text };
}

export function soughtTerms(typed: string): SoughtTerm[] {
  return readQuery(typed).terms.map(({ words, same, isGeneric }) => ({
    wordings: [words.map(asTyped), ...same.map((one) => formsOf(one).map((forms) => ({ forms })))],
    isGeneric,
  }));
}
