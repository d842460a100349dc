import type { Lang } from '#kit/base/i18n.ts';
import type { Question } from '#kit/forms/questions.tsx';
import type { Field } from './field.rules.ts';

/** The question that asks for a field, named by its key. The territory's own choices follow the one that they belong to. */
export function fieldQuestion(field: Field, lang: Lang, hint = ''): Question {
  const common = { name: field.key, label: field.label[lang], hint, optional: !field.required };
  const choices = field.choices
    .filter((choice) => choice.parent === null)
    .flatMap(({ code, label }) => [
      { value: code, label: label[lang] },
      ...field.choices
        .filter((own) => own.parent === code)
        .map((own) => ({ value: own.code, label: `${label[lang]} – ${own.label[lang]}` })),
    ]);
  if (field.type === 'choices') return { ...common, kind: 'ticks', choices };
  if (field.type === 'choice' || field.type === 'boolean') return { ...common, kind: 'choice', choices };
  // An own column's date is read by its descriptor, as in the table.
  if (field.type === 'date' && !field.own) return { ...common, kind: 'date' };
  return { ...common, kind: field.long || field.many ? 'long' : 'text' };
}
