// A questionnaire among the fields of its owner's form.
import { FormField, refuseField } from '../fields/form-field.ts';
import type { IncomingFile } from '../files/incoming-file.ts';
import { type Answers, answerTexts, type Texts, textsOf } from './answers.ts';
import { isFile } from './definition.ts';
import { attachmentName } from './files.ts';
import { evaluateFilling, type Filling } from './filling.ts';
import { fillingQuestion } from './filling-view.tsx';

/** Asks the whole questionnaire, and gives its answers. `absent` holds the owner's own fields that a post may leave out. */
export function questionnaireField(filling: Filling, absent: Texts = {}): FormField<Answers> {
  return new FormField<Answers>({
    questions: () => [fillingQuestion(filling)],
    read: (_, reading) => {
      const { answers, faults } = evaluateFilling(filling, { ...absent, ...textsOf(reading.form) });
      for (const { field, code, sentence } of faults) reading.fault(field, code, { sentence });
      return answers;
    },
    texts: (_, answers, lang) => answerTexts(filling.questionnaire, answers, lang),
    faultField: () => null,
  });
}

/** The files that came with the whole form, by the key of their question. */
export type ChosenFiles = ReadonlyMap<string, readonly IncomingFile[]>;

/** Reads the files that were chosen at their questions without a script. `pressed` is the key of the question whose button sent them. */
export function chosenFilesField({ questionnaire }: Filling, pressed: string | null): FormField<ChosenFiles> {
  const keys = questionnaire.items.filter(isFile).map(({ key }) => key);
  return new FormField<ChosenFiles>({
    questions: () => [],
    read: (_, reading) => {
      // Any other button sends only the file's name.
      for (const name of keys.map(attachmentName))
        if (reading.form.text(name) !== '') reading.fault(name, 'FILE_NOT_ATTACHED');
      const chosen = keys
        .map((key) => [key, reading.files(attachmentName(key))] as const)
        .filter(([, files]) => files.length > 0);
      if (pressed !== null && chosen.length === 0)
        refuseField(reading, attachmentName(pressed), 'FILE_REQUIRED');
      return new Map(chosen);
    },
    texts: () => ({}),
  });
}
