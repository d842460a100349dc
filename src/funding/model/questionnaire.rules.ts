// A call's own questions and documents.
import type { Said } from '#kit/base/i18n.ts';
import { memoize } from '#kit/base/memoize.ts';
import { rowsMax } from '#kit/forms/form-reader.ts';
import { isFile, type QuestionItem, type Questionnaire } from '#kit/questionnaire/definition.ts';
import type { Call, CallRow, CallRules } from './call.rules.ts';

export const rowKinds = ['question', 'document'] as const;

/** A row of the call's form, as a question. Its key is its row number, after a `d` for a document. */
export function rowItem(kind: (typeof rowKinds)[number], { key, text, optional }: CallRow): QuestionItem {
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

export function withQuestionnaire(rules: CallRules, questionnaire: Questionnaire): CallRules {
  const { questions: _, documents: __, ...others } = rules;
  return { ...others, questionnaire };
}

export interface DocumentSlot {
  readonly slot: string;
  readonly text: Said;
  /** Of its question; null for any other document. */
  readonly key: string | null;
}

/** Ends the slot of a file that was attached with a correction, and that the receipt therefore leaves out. */
export const afterFiling = '-later';

export function slotOf(key: string): string {
  return /^d\d+$/.test(key) ? `document-${key.slice(1)}` : `document-q${key}`;
}

type Attached = { readonly slot: string };

export function filesIn<File extends Attached>(files: readonly File[], slot: string): File[] {
  return files.filter((one) => one.slot === slot || one.slot === slot + afterFiling);
}

/** The call's documents, then a slot for any other. Files attached for a document that a later version dropped keep theirs. */
export function documentSlots({ rules }: Call, files: readonly Attached[] = []): DocumentSlot[] {
  const asked = questionnaireOf(rules)
    .items.filter(isFile)
    .map(({ key, label }) => ({ key, slot: slotOf(key), text: label }));
  const others = new Set(['document-other', ...files.map((one) => one.slot.replace(afterFiling, ''))]);
  return [
    ...asked,
    ...[...others]
      .filter((slot) => slot.startsWith('document-') && !asked.some((one) => one.slot === slot))
      .map((slot) => ({ key: null, slot, text: { fr: 'Autre document', en: 'Other document' } })),
  ];
}
