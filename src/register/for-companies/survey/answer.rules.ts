import type { Lang } from '#kit/base/i18n.ts';
import { ok, type Result, refuse } from '#kit/base/result.ts';
import { type CellValue, sameValue } from '#kit/fields/field.ts';
import { formValue, readAnswer } from '#kit/fields/form.ts';
import type { FormRefusal } from '#kit/forms/faults.ts';
import { type FieldRefusal, FormReader } from '#kit/forms/form-reader.ts';
import type { Form } from '#kit/http/form.ts';
import { abroadKeys } from '#register/actors/core/country.rules.ts';
import type { Field } from '#register/actors/fields/field.rules.ts';
import { askedFields, cityText, cityValues } from '#register/actors/fields/town-question.rules.ts';
import { needKindOf } from '#register/actors/needs/cells.rules.ts';
import { addressFaults } from '#register/actors/updates/claims.rules.ts';
import type { Values } from './questions.rules.ts';

export type TypedFault = FormRefusal<FieldRefusal | 'ADDRESS_INVALID'>;

export interface Typed {
  readonly name: string;
  readonly email: string;
  readonly values: Values;
}

function shownText(field: Field, values: Values, lang: Lang): string {
  const text = formValue(field, values[field.key] ?? null, lang);
  return field.cityAbroad ? text || cityText(values, lang) : text;
}

export function formValues(fields: readonly Field[], values: Values, lang: Lang): Record<string, string> {
  return Object.fromEntries(askedFields(fields).map((one) => [one.key, shownText(one, values, lang)]));
}

/** Reads these fields. A text left as it was `shown` keeps its value. */
export function readValues(
  form: Form,
  fields: readonly Field[],
  shown: Values,
  lang: Lang,
): Result<Values, TypedFault> {
  const faults: TypedFault[] = [];
  const values: Record<string, CellValue> = {};
  for (const field of askedFields(fields)) {
    const before = shown[field.key] ?? null;
    const isUntouched = field.choices.length === 0 && form.text(field.key) === shownText(field, shown, lang);
    if (field.cityAbroad)
      for (const key of abroadKeys) values[key] = isUntouched ? (shown[key] ?? null) : null;
    const city = isUntouched ? null : cityValues(field, form.text(field.key));
    if (city) {
      Object.assign(values, city);
      continue;
    }
    const read = isUntouched ? ok(before) : readAnswer(field, form, lang);
    if (!read.ok)
      faults.push(
        ...read.refusals.map(({ code, message }) => ({ field: field.key, code, sentence: message[lang] })),
      );
    else if (field.required && read.value === null) faults.push({ field: field.key, code: 'REQUIRED' });
    else values[field.key] = read.value;
  }
  return faults.length === 0 ? ok(values) : refuse(...faults);
}

/** The same with who typed them, from `author` and `email`. `knownEmail` stands for a blank address. */
export function readTyped(
  form: Form,
  fields: readonly Field[],
  shown: Values,
  lang: Lang,
  knownEmail: string | null = null,
): Result<Typed, TypedFault> {
  const values = readValues(form, fields, shown, lang);
  const reader = new FormReader<'ADDRESS_INVALID'>(form);
  const name = reader.text('author');
  const email = knownEmail && !reader.has('email') ? knownEmail : reader.text('email').toLowerCase();
  if (addressFaults(email, null).length > 0) reader.object('email', 'ADDRESS_INVALID');
  const typed = reader.result({ name, email, values: values.ok ? values.value : {} });
  return values.ok ? typed : refuse(...values.refusals, ...(typed.ok ? [] : typed.refusals));
}

export type Sorted = Readonly<Record<'answers' | 'confidential', Values>>;

export function allValues({ answers, confidential }: Sorted): Values {
  return { ...answers, ...confidential };
}

/** Only the answers about needs. */
export function needsAmong({ answers, confidential }: Sorted): Sorted {
  const needsOf = (values: Values): Values =>
    Object.fromEntries(Object.entries(values).filter(([key]) => needKindOf(key) !== null));
  return { answers: needsOf(answers), confidential: needsOf(confidential) };
}

export function joinSorted(a: Sorted, b: Sorted): Sorted {
  return { answers: { ...a.answers, ...b.answers }, confidential: { ...a.confidential, ...b.confidential } };
}

/** The keys that have another value, or that only one of the two answers. */
export function changedKeys(before: Sorted, after: Sorted): string[] {
  const [was, is] = [allValues(before), allValues(after)];
  return Object.keys({ ...was, ...is }).filter(
    (key) => key in was !== key in is || !sameValue(was[key] ?? null, is[key] ?? null),
  );
}

interface Sorting {
  readonly profile: readonly Field[];
  /** What the public sees today. A blank that is marked confidential takes this value, so that accepting withdraws it. */
  readonly held: Values;
  /** The keys that the company marked confidential. */
  readonly marked: readonly string[];
  /** Confidential values saved earlier. The page does not show them, so a blank keeps them, and they stay confidential. */
  readonly kept: Values;
}

/** What is stored of the typed values: the profile's changes and the open answers, apart from the confidential ones. */
export function sortValues(values: Values, { profile, held, marked, kept }: Sorting): Sorted {
  const answers: Record<string, CellValue> = {};
  const confidential: Record<string, CellValue> = {};
  for (const [key, value] of Object.entries(values)) {
    if (profile.some((field) => field.key === key)) {
      if (!sameValue(value, held[key] ?? null)) answers[key] = value;
    } else if (value !== null) (marked.includes(key) ? confidential : answers)[key] = value;
    else if (kept[key]) confidential[key] = kept[key];
    else if (marked.includes(key) && held[key]) confidential[key] = held[key];
  }
  return { answers, confidential };
}
