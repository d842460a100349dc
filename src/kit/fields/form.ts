// One field in a form: its question, the value that it shows and the answer that it reads.
import type { Lang } from '../base/i18n.ts';
import { decimalEuros } from '../base/money.ts';
import { ok, type Result, refuse } from '../base/result.ts';
import type { Question } from '../forms/questions.tsx';
import type { Form } from '../http/form.ts';
import { unknownChoices } from './faults.ts';
import {
  type CellValue,
  type Field,
  type FieldFault,
  type FieldType,
  isChoice,
  isNumeric,
  valueList,
} from './field.ts';

// A link is asked as a text, since browsers refuse « www.exemple.fr »; so is a number, for its minus sign.
const questionKinds: Readonly<Partial<Record<FieldType, Question['kind']>>> = {
  long: 'long',
  markdown: 'long',
  email: 'email',
  integer: 'number',
  year: 'number',
  amount: 'amount',
  date: 'date',
  day: 'day',
  hour: 'hour',
  boolean: 'choice',
  choice: 'choice',
  choices: 'ticks',
};

export function formName({ key, names }: Field): string {
  return names?.form || key;
}

/** The question that asks for a field. A choice follows the one that it belongs to. */
export function fieldQuestion(field: Field, lang: Lang, hint = field.hint?.[lang] ?? ''): Question {
  const codes = new Set(field.choices.map(({ code }) => code));
  const choices = field.choices
    .filter(({ parent }) => parent === null || !codes.has(parent))
    .flatMap(({ code, label }) => [
      { value: code, label: label[lang] },
      ...field.choices
        .filter((own) => own.parent === code)
        .map((own) => ({ value: own.code, label: `${label[lang]} – ${own.label[lang]}` })),
    ]);
  const isLimitedText = field.max !== undefined && !isNumeric(field) && !field.many;
  return {
    kind: questionKinds[field.type] ?? (field.many ? 'long' : 'text'),
    name: formName(field),
    label: field.label[lang],
    hint,
    optional: !field.required,
    ...((isChoice(field) || field.type === 'boolean') && { choices }),
    ...(isLimitedText && { maxlength: field.max }),
    ...(field.type === 'markdown' && { markdown: true }),
    ...(field.type === 'number' && { hasDecimals: true }),
    ...field.question,
  } as Question;
}

/** What a field's question holds for a value: the codes of choices, otherwise a text that it reads back. */
export function formValue(field: Field, value: CellValue, lang: Lang): string {
  if (field.question?.kind === 'tick') return value === 'yes' ? value : '';
  if (field.type === 'amount' && typeof value === 'string') return decimalEuros(BigInt(value));
  const isStandard = field.choices.length > 0 || field.type === 'day' || field.type === 'integer';
  return isStandard ? valueList(value).join('\n') : field.show(value, lang);
}

/** Reads the answer to a field's question. */
export function readAnswer(field: Field, form: Form, lang: Lang): Result<CellValue, FieldFault> {
  const name = formName(field);
  if (field.question?.kind === 'tick') return ok(form.text(name) === '' ? 'no' : 'yes');
  return isChoice(field) ? readCodes(field, form.all(name)) : field.parseAnswer(form.text(name), lang);
}

/** Reads choices that are given by their codes. Whether one is required is the caller's to check. */
export function readCodes(field: Field, given: readonly string[]): Result<CellValue, FieldFault> {
  const codes = [...new Set(given)].filter((code) => code !== '');
  const offered = new Set(field.choices.map((choice) => choice.code));
  const unknown = codes.filter((code) => !offered.has(code));
  if (unknown.length > 0) return refuse(unknownChoices(unknown));
  return ok(field.many && codes.length > 0 ? codes : (codes[0] ?? null));
}
