import type { Choices } from '#kit/imports/target.ts';
import type { MappedColumn } from '#register/actors/model/import-fields.rules.ts';

/** The question: the id of the import that a file replaces, a `correctionOf` an import, or `none`. */
export const replacesField = 'replaces';
export const noList = 'none';
/** Stored beside the answer: that import, then the versions before it. */
export const versionsField = 'earlierVersions';
/** Also stored beside it: the imports of which the file replaces only figures. */
export const correctedField = 'correctedImports';

const correctionPrefix = 'figures:';

/** The answer for a file that corrects some figures of a list, and leaves the rest of it alone. */
export function correctionOf(importId: string): string {
  return `${correctionPrefix}${importId}`;
}

/** The id of the list, if the answer is a `correctionOf` it. */
export function correctedList(answers: Choices['answers']): string | undefined {
  const answer = answers[replacesField];
  return answer?.startsWith(correctionPrefix) ? answer.slice(correctionPrefix.length) : undefined;
}

/** Undefined for an import of an earlier release. */
export function earlierVersions(answers: Choices['answers']): string[] | undefined {
  return answers[versionsField]?.split(' ').filter(Boolean);
}

export function replacedImports(columns: readonly MappedColumn[]): readonly string[] {
  return columns.find(({ replaces }) => replaces)?.replaces ?? [];
}

export function importsWithReplacedFigures(columns: readonly MappedColumn[]): string[] {
  return [...replacedImports(columns), ...columns.flatMap(({ corrects }) => corrects ?? [])];
}

/** A blank cell withdraws a figure in a list's next version, but not in a correction. */
export function clearsBlanks(columns: readonly MappedColumn[]): boolean {
  return replacedImports(columns).length > 0;
}
