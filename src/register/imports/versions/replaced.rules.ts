import type { Choices } from '#kit/imports/target.ts';
import type { MappedColumn } from '../../model/import-fields.rules.ts';

/** The question: the id of the import that a file replaces, or `none`. */
export const replacesField = 'replaces';
export const noList = 'none';
/** Stored beside the answer: that import, then the versions before it. */
export const versionsField = 'earlierVersions';

/** Undefined if the question was not asked. */
export function earlierVersions(answers: Choices['answers']): string[] | undefined {
  return answers[versionsField]?.split(' ').filter(Boolean);
}

export function replacedImports(columns: readonly MappedColumn[]): readonly string[] {
  return columns.find(({ replaces }) => replaces)?.replaces ?? [];
}
