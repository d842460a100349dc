// The fields of a form in which one types, ticks or attaches something.
import type { ComponentChildren } from 'preact';
import type { Lang, WrittenText } from '../base/i18n.ts';
import { type Cents, typedAmount } from '../base/money.ts';
import { typedNumber } from '../base/numbers.ts';
import { parseShare } from '../base/parse-number.ts';
import { earliestDay, type PartialDate } from '../dates/partial-date.ts';
import type { IncomingFile } from '../files/incoming-file.ts';
import type { Question } from '../forms/questions.tsx';
import { excessLength } from '../forms/text-length.ts';
import { describeField, lengthMax } from './describe.ts';
import type { Field, FieldType } from './field.ts';
import { fieldQuestion, formValue } from './form.ts';
import { FormField, type Label, labelIn, type Rule, refuseField } from './form-field.ts';

/** How a question looks. */
export interface Look extends Pick<Question, 'width' | 'autocomplete' | 'lines' | 'data' | 'hasDecimals'> {
  readonly hint?: Label | undefined;
  /** A paragraph above the question. */
  readonly note?: Label | undefined;
}

interface Bounds {
  readonly min?: number;
  /** For a text, its length. */
  readonly max?: number;
}

interface TextOptions extends Look, Pick<Bounds, 'max'> {
  /** The browser lets the text run over `max`, and does not cut what is pasted. A draft keeps it; any other form refuses it. */
  readonly mayOverrun?: boolean;
  /** The action gets the spaces and blank lines around the text too. */
  readonly isUntrimmed?: boolean;
}

/** With `past`, a date after today is refused. */
type DateOptions = Look & { readonly past?: boolean };

/** The question with its look, after its note if it has one. */
export function withLook(question: Question, { hint, note, ...look }: Look, lang: Lang): Question[] {
  const given = Object.entries(look).filter(([key]) =>
    ['width', 'autocomplete', 'lines', 'data', 'hasDecimals'].includes(key),
  );
  const asked = { ...question, ...Object.fromEntries(given), hint: hint && labelIn(hint, lang) };
  return note
    ? [{ kind: 'note', name: `${question.name}-note`, label: labelIn(note, lang) }, asked]
    : [asked];
}

/** Read by the parser that cells, imports and the API use for this type. Its value is the standard text. */
function typed(type: FieldType, label: Label, options: TextOptions & Bounds = {}): FormField<string> {
  const { min, max } = options;
  const said = typeof label === 'string' ? { fr: label, en: label } : label;
  const field = describeField({ key: '', type, label: said, min, max, required: true });
  const asked = options.mayOverrun ? { ...field, max: undefined } : field;
  const limit = type === 'markdown' ? lengthMax(field) : undefined;
  return new FormField({
    questions: (name, lang) =>
      withLook(
        { ...fieldQuestion(asked, lang), name, lengthMax: lengthMax(field), ...(limit && { limit }) },
        options,
        lang,
      ),
    read: (name, reading) => {
      const { form, lang } = reading;
      // On an English page, 03/04/2026 may mean either day.
      const read = field.parseAnswer(form.text(name), {
        lang,
        dateOrder: lang === 'fr' ? 'day-first' : 'mixed',
      });
      if (read.ok) return options.isUntrimmed ? (reading.form.values[name] ?? '') : String(read.value);
      const code = read.refusals[0]?.code ?? 'REQUIRED';
      const isText = field.long || type === 'text';
      if (code === 'TOO_LONG' && isText && form.isStored?.(name)) return form.text(name);
      const characters = field.long && excessLength(form.text(name), lengthMax(field), type === 'markdown');
      return refuseField(reading, name, code, {
        text: limitOf(field, code, lang),
        ...(characters && { characters }),
      });
    },
    // A posted date is compared with the shown one in its standard form, which also reads the same in both languages.
    texts: (name, value, lang) => ({
      [name]: value === '' || type === 'date' ? value : formValue(field, value, lang),
    }),
  });
}

/** The limit that this fault's sentence names. */
function limitOf(field: Field, code: string, lang: Lang): string {
  const [min, max] = field.type === 'year' ? [1900, 2199] : [0, 999_999_999];
  if (code === 'COUNT_INVALID') return `${field.min ?? min}–${field.max ?? max}`;
  if (code === 'TOO_SMALL') return field.show(String(field.min), lang);
  return code === 'TOO_LARGE' ? field.show(String(field.max), lang) : String(lengthMax(field));
}

function textOf(type: FieldType): (label: Label, options?: TextOptions) => FormField<string> {
  return (label, options) => typed(type, label, options);
}

function numberOf(type: FieldType): (label: Label, options?: Look & Bounds) => FormField<number> {
  return (label, options) => typed(type, label, options).map(Number, String);
}

function dateOf(type: FieldType): (label: Label, options?: DateOptions) => FormField<PartialDate> {
  return (label, options = {}) =>
    typed(type, label, options).check(
      (date, { today }) => options.past && earliestDay(date) > today && 'DAY_TO_COME',
    );
}

/** In cents. Zero is refused, unless `min` is 0. */
function amount(label: Label, options: Look & Bounds = {}): FormField<Cents> {
  const { parts } = typed('amount', label, options).map((cents) => BigInt(cents));
  return new FormField<Cents>({
    ...parts,
    texts: (name, cents, lang) => ({ [name]: typedAmount(cents, lang) }),
  }).check((cents) => cents === 0n && options.min !== 0 && 'AMOUNT_ZERO');
}

/** A percentage above 0 and up to 100, in hundredths of a per cent. */
function share(label: Label, look: Look = {}): FormField<number> {
  return typed('text', label, { width: 'short', ...look }).parse(parseShare, 'SHARE_INVALID', (value, lang) =>
    typedNumber(value / 100, lang),
  );
}

export interface SaidOptions extends TextOptions {
  readonly markdown?: boolean;
  /** English alone is enough too. It then stands for the French, and the value has `lang: 'en'`. */
  readonly isEither?: boolean;
  /** Checked on the text of each language. */
  readonly rule?: Rule<string>;
}

/** A text in both languages, posted as `<name>Fr` and `<name>En`. English left blank falls back to French. */
function said(label: Label, options: SaidOptions = {}): FormField<WrittenText> {
  const { markdown, max: maxlength, rule = () => null } = options;
  const type = markdown ? 'markdown' : 'text';
  const { parts } = typed(type, label, options).check(rule);
  const limits = { maxlength, lengthMax: lengthMax({ type, max: maxlength, long: Boolean(markdown) }) };
  return new FormField<WrittenText>({
    questions: (name, lang) =>
      withLook({ kind: 'said', name, label: labelIn(label, lang), markdown, ...limits }, options, lang),
    read: async (name, reading) => {
      if (options.isEither && !reading.form.text(`${name}Fr`) && reading.form.text(`${name}En`)) {
        const en = await parts.read(`${name}En`, reading);
        return { fr: en, en, lang: 'en' };
      }
      const fr = await parts.read(`${name}Fr`, reading);
      return { fr, en: reading.form.text(`${name}En`) ? await parts.read(`${name}En`, reading) : fr };
    },
    texts: (name, { fr, en, lang }) => ({
      [`${name}Fr`]: lang ? '' : fr,
      [`${name}En`]: en === fr && !lang ? '' : en,
    }),
    faultField: (name) => `${name}Fr`,
  });
}

/** True when ticked. It sends `value`, or `yes`. */
function tick(label: Label, options: Look & { readonly value?: string } = {}): FormField<boolean> {
  const { value = 'yes' } = options;
  return new FormField<boolean>({
    questions: (name, lang) =>
      withLook({ kind: 'tick', name, label: labelIn(label, lang), value }, options, lang),
    read: (name, { form }) => form.text(name) !== '',
    texts: (name, isTicked) => ({ [name]: isTicked ? value : '' }),
  });
}

type FileOptions = Look & Pick<Question, 'accept'>;

/** One or more files. The form's `files` says which types and sizes it takes. */
function files(
  label: Label,
  options: FileOptions & { readonly multiple?: boolean } = {},
): FormField<readonly IncomingFile[]> {
  const { accept, multiple = true } = options;
  return new FormField({
    questions: (name, lang) =>
      withLook({ kind: 'files', name, label: labelIn(label, lang), accept, multiple }, options, lang),
    read: (name, reading) =>
      reading.files(name).length > 0 ? reading.files(name) : refuseField(reading, name, 'REQUIRED'),
    texts: () => ({}),
  });
}

function file(label: Label, options: FileOptions = {}): FormField<IncomingFile> {
  return files(label, { ...options, multiple: false }).parse(([first]) => first, 'REQUIRED');
}

/** A hidden field, or the button that was pressed. It asks nothing, and is `''` when absent. */
function hidden(): FormField<string> {
  return new FormField({ questions: () => [], read: (name, { form }) => form.text(name), texts: () => ({}) });
}

/** The number of the version that the page showed, sent in a hidden field. A blank is 0. */
function version(): FormField<number> {
  return hidden()
    .mustBeSent()
    .parse((text) => (/^\d{0,9}$/.test(text) ? Number(text) : null), 'REQUIRED', String);
}

/** Asks nothing: a paragraph among the questions, or `content` in its place. */
function note(label: Label, content?: ComponentChildren): FormField<null> {
  return new FormField({
    questions: (name, lang) => [{ kind: 'note', name, label: labelIn(label, lang), content }],
    read: () => null,
    texts: () => ({}),
  });
}

/** Asks nothing, and always gives this value: for a form that settles what another asks. */
function fixed<const Value>(value: Value): FormField<Value> {
  return new FormField<Value>({ questions: () => [], read: () => value, texts: () => ({}) });
}

export const typedFields = {
  text: textOf('text'),
  long: textOf('long'),
  markdown: textOf('markdown'),
  email: textOf('email'),
  phone: textOf('phone'),
  link: textOf('link'),
  siren: textOf('siren'),
  siret: textOf('siret'),
  hour: textOf('hour'),
  integer: numberOf('integer'),
  number: numberOf('number'),
  year: numberOf('year'),
  day: dateOf('day'),
  date: dateOf('date'),
  amount,
  share,
  said,
  tick,
  file,
  files,
  hidden,
  version,
  note,
  fixed,
} as const;
