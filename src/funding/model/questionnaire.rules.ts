// A call's own questions and documents.
import { memoize } from '#kit/base/memoize.ts';
import { rowsMax } from '#kit/forms/form-reader.ts';
import type { QuestionItem, Questionnaire } from '#kit/questionnaire/definition.ts';
import type { Call, CallRow, CallRules } from './call.rules.ts';

const rowKinds = ['question', 'document'] as const;

/** A row of a call that was stored without a questionnaire, as a question. Its key is its row number, after a `d` for a document. */
function rowItem(kind: (typeof rowKinds)[number], { key, text, optional }: CallRow): QuestionItem {
  const item = { kind: 'question', label: text, required: !optional } as const;
  return kind === 'question' ? { ...item, key, type: 'long' } : { ...item, key: `d${key}`, type: 'file' };
}

/** The editor's keys start above the row numbers. */
export const questionnaireOf: (rules: CallRules) => Questionnaire = memoize(
  (rules: CallRules): Questionnaire =>
    rules.questionnaire ?? {
      items: rowKinds.flatMap((kind) => (rules[`${kind}s`] ?? []).map((row) => rowItem(kind, row))),
      rules: [],
      lastKey: rowsMax,
    },
);

/** Oldest first. */
export function questionnaireVersions({ versions }: Call): Questionnaire[] {
  return versions.map((one) => questionnaireOf(one.rules));
}

export function withQuestionnaire(rules: CallRules, questionnaire: Questionnaire): CallRules {
  const { questions: _, documents: __, ...others } = rules;
  return { ...others, questionnaire };
}

/** Of the files that answer one question of a report. Its receipts are under its id alone. */
export function reportSlot(reportId: string, key: string): string {
  return `${reportId}-q${key}`;
}
