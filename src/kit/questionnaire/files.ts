// Where the files of a questionnaire's file questions are kept: one slot of the owner's record for each question.
import type { Lang, Said } from '../base/i18n.ts';
import type { Field } from '../fields/field.ts';
import { type Answers, answerName, answerTexts, type Texts } from './answers.ts';
import { isFile, type Questionnaire } from './definition.ts';
import { type AnswerFault, evaluate } from './evaluate.ts';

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

/** The field, beside a file question, in which a file is chosen. */
export function attachmentName(key: string): string {
  return `attachment.${key}`;
}

type Attached = { readonly slot: string };

export function filesIn<File extends Attached>(files: readonly File[], slot: string): File[] {
  return files.filter((one) => one.slot === slot || one.slot === slot + afterFiling);
}

/** The file questions, then a slot for any other. Files attached for a document that a later version dropped keep theirs. */
export function documentSlots({ items }: Questionnaire, files: readonly Attached[] = []): DocumentSlot[] {
  const asked = items.filter(isFile).map(({ key, label }) => ({ key, slot: slotOf(key), text: label }));
  const others = new Set(['document-other', ...files.map((one) => one.slot.replace(afterFiling, ''))]);
  return [
    ...asked,
    ...[...others]
      .filter((slot) => slot.startsWith('document-') && !asked.some((one) => one.slot === slot))
      .map((slot) => ({ key: null, slot, text: { fr: 'Autre document', en: 'Other document' } })),
  ];
}

/** What was filed, with the owner's own fields as its form would send them in French. */
export interface Filed {
  readonly questionnaire: Questionnaire;
  readonly answers: Answers;
  readonly ownTexts: Texts;
}

/** Leaves out the files of the questions that the filed answers hide. */
export function filedFiles<File extends Attached>(
  filed: Filed,
  ownFields: readonly Field[],
  files: readonly File[],
): File[] {
  const { questionnaire, answers, ownTexts } = filed;
  const attached = questionnaire.items
    .filter(isFile)
    .filter(({ key }) => filesIn(files, slotOf(key)).length > 0);
  if (attached.length === 0 || !questionnaire.items.some((item) => item.when)) return [...files];
  const texts = { ...ownTexts, ...answerTexts(questionnaire, answers, 'fr') };
  const { shown } = evaluate(questionnaire, texts, { lang: 'fr', ownFields });
  const hidden = attached.flatMap(({ key }) => (shown.has(key) ? [] : filesIn(files, slotOf(key))));
  return files.filter((file) => !hidden.includes(file));
}

/** The required file questions in view that have no file. For an action, which reads the files again under its lock. */
export function missingFiles(
  { questionnaire, answers, ownTexts }: Filed,
  ownFields: readonly Field[],
  files: readonly Attached[],
  lang: Lang,
): AnswerFault[] {
  const texts = { ...ownTexts, ...answerTexts(questionnaire, answers, lang) };
  const hasFile = (key: string): boolean => filesIn(files, slotOf(key)).length > 0;
  const { faults } = evaluate(questionnaire, texts, { lang, ownFields, hasFile });
  return faults.filter((one) => one.code === 'DOCUMENT_MISSING');
}

/** For a form whose file questions are its own fields: their names, for its `otherFileFields`. */
export function fileFields({ items }: Questionnaire): string[] {
  return items.filter(isFile).map(({ key }) => answerName(key));
}
