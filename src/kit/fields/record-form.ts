// A record's declared fields in a form.

import type { Lang } from '../base/i18n.ts';
import { typedAmount } from '../base/money.ts';
import { refuse } from '../base/result.ts';
import type { Choice } from '../forms/fields.tsx';
import type { FormValues } from '../forms/form-spec.ts';
import type { Question } from '../forms/questions.tsx';
import type { Form } from '../http/form.ts';
import { lengthMax } from './describe.ts';
import { faultOf } from './faults.ts';
import { type CellValue, type Field, isChoice } from './field.ts';
import { fieldQuestion, formName, formValue, readAnswer } from './form.ts';
import { FormField } from './form-field.ts';
import { type Changes, cellOf, type Fields, readChanges, type ValuesOf } from './record.ts';

/** Parts of a question that depend on the request. */
type Adjustments<F> = {
  readonly [Key in keyof F]?: Partial<Pick<Question, 'label' | 'hint' | 'data'>> & {
    readonly choices?: readonly Choice[];
  };
};

function shownValue(field: Field, value: CellValue, lang: Lang): string {
  const isAmount = field.type === 'amount' && typeof value === 'string';
  return isAmount ? typedAmount(BigInt(value), lang) : formValue(field, value, lang);
}

/**
 * Gives `Changes`, as a cell, an import and the API do: the action applies them to the record under its lock, and reports their faults.
 * The form's `saved` is the record itself.
 */
export function recordField<F extends Fields>(
  fields: F,
  adjust: Adjustments<F> = {},
): FormField<Changes<ValuesOf<F>>> {
  const asked = Object.values(fields).filter((field) => field.names?.form !== false);
  return new FormField<Changes<ValuesOf<F>>>({
    questions: (_, lang) =>
      asked.map((field) => ({
        ...fieldQuestion(field, lang),
        ...(!field.many && { lengthMax: lengthMax(field) }),
        ...adjust[field.key],
      })),
    read: (_, { form, lang }) => formChanges(fields, form, lang),
    texts: (_, record, lang): FormValues =>
      Object.fromEntries(
        asked.map((field) => [formName(field), shownValue(field, cellOf(field, record), lang)]),
      ),
    faultField: () => null,
    names: new Map(Object.values(fields).map((field) => [field.key, formName(field)])),
    isRecord: true,
  });
}

/** A field that was not sent is untouched, except for tick boxes, which send nothing when they are empty. */
export function formChanges<F extends Fields>(fields: F, form: Form, lang: Lang): Changes<ValuesOf<F>> {
  const unread: Record<string, string> = {};
  const changes = readChanges(fields, (field) => {
    const isBoxes = field.type === 'choices' || field.question?.kind === 'tick';
    if (field.names?.form === false || !(isBoxes || formName(field) in form.values)) return undefined;
    const read = readAnswer(field, form, lang);
    if (!read.ok) unread[field.key] = form.text(formName(field));
    return !read.ok && isChoice(field) ? refuse(faultOf('NOT_OFFERED')) : read;
  });
  return changes.faults.length > 0 ? { ...changes, unread } : changes;
}
