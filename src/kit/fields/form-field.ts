// One part of a form: what it asks, how it reads the answer, and how it shows a stored value. `ask` makes them.
import type { Lang, Said } from '../base/i18n.ts';
import type { Result } from '../base/result.ts';
import type { IncomingFile } from '../files/incoming-file.ts';
import type { FormValues } from '../forms/form-spec.ts';
import { fieldsOf, type Question } from '../forms/questions.tsx';
import type { Form } from '../http/form.ts';
import type { Particulars } from '../http/objection.ts';

/** A message, or a text that is already in the reader's language. */
export type Label = Said | string;

export function labelIn(label: Label, lang: Lang): string {
  return typeof label === 'string' ? label : label[lang];
}

/** A posted form while it is read. In a row, names are given without the row's prefix. */
export interface Reading {
  readonly form: Form;
  readonly lang: Lang;
  readonly today: string;
  /** Of the row that is read, from 1; 0 outside rows. */
  readonly rank: number;
  files(name: string): readonly IncomingFile[];
  /** A field keeps its first fault, and those that have their own sentence. Null is the whole form. */
  fault(name: string | null, code: string, particulars?: FaultDetails): void;
}

/** With `sentence`, the fault is shown in these words and not in those of its code. */
type FaultDetails = Particulars & { readonly sentence?: string };

/** Thrown in place of a value that was refused, so that no rule and no action works on it. */
export const invalid: Error = new Error('A refused answer was read.');

/** Reports the fault, and stops whatever needs this field's value. */
export function refuseField(
  reading: Reading,
  name: string | null,
  code: string,
  particulars?: Particulars,
): never {
  reading.fault(name, code, particulars);
  throw invalid;
}

/** Null if `work` needed a refused answer. */
export async function unlessInvalid<T>(work: () => T | Promise<T>): Promise<{ value: T } | null> {
  try {
    return { value: await work() };
  } catch (error) {
    if (error === invalid) return null;
    throw error;
  }
}

/** A code of the form's `refusals`. Without `field`, it is about the field that has the rule, or about the whole form for a group. */
export type RuleFault = string | ({ readonly code: string; readonly field?: string | null } & FaultDetails);

type Verdict = RuleFault | readonly RuleFault[] | false | 0 | null | undefined;

type RuleContext = Pick<Reading, 'today' | 'lang'>;

export type Rule<Value> = (value: Value, context: RuleContext) => Verdict | Promise<Verdict>;

/** The text posted under a name; `''` when there is none. */
export type Answers = (name: string) => string;

/** `name` is the field's key in its group, unless `named` gave another. */
export interface FieldParts<Value> {
  questions(name: string, lang: Lang): readonly Question[];
  /** Calls `refuseField` for an answer that it cannot read. */
  read(name: string, reading: Reading): Value | Promise<Value>;
  /** What the questions hold for this value. */
  texts(name: string, value: Value, lang: Lang): FormValues;
  /** The posted field beside which its faults are shown, if that is not `name`. Null for the whole form. */
  faultField?(name: string): string | null;
  /** The posted names of the fields inside it, by key. */
  readonly names?: ReadonlyMap<string, string | null>;
  /** A group around it also knows these names. */
  readonly isRecord?: boolean;
  /** The titled parts of the form that it is in, outermost first. */
  readonly frames?: readonly Frame[];
}

/** Wraps the questions of neighbouring fields. */
export type Frame = (name: string, questions: readonly Question[], lang: Lang) => Question;

/** Each method gives a new field. */
export class FormField<Value> {
  readonly parts: FieldParts<Value>;

  constructor(parts: FieldParts<Value>) {
    this.parts = parts;
  }

  /** Its posted name, where that is not its key. */
  named(name: string): FormField<Value> {
    const { parts } = this;
    return new FormField({
      ...parts,
      questions: (_, lang) => parts.questions(name, lang),
      read: (_, reading) => parts.read(name, reading),
      texts: (_, value, lang) => parts.texts(name, value, lang),
      faultField: () => faultFieldOf(parts, name),
    });
  }

  /** It may be left blank, which gives null. */
  optional(): FormField<Value | null> {
    return this.or(null);
  }

  /** It may be left blank, which gives `fallback`. */
  or<const Blank>(fallback: Blank): FormField<Value | Blank> {
    const { parts } = this.ifBlank(fallback);
    return new FormField<Value | Blank>({
      ...parts,
      questions: (name, lang) => parts.questions(name, lang).map((one) => ({ ...one, optional: true })),
    });
  }

  /** As `or`, without being marked optional: for a field that a rule of its group usually requires. */
  ifBlank<const Blank>(fallback: Blank): FormField<Value | Blank> {
    const { parts } = this;
    return new FormField<Value | Blank>({
      ...parts,
      read: (name, reading) => (isBlank(parts, name, reading) ? fallback : parts.read(name, reading)),
      texts: (name, value, lang) => textsOf(parts, name, value, lang),
    });
  }

  /** Left blank, it takes the text of the field posted as `other`, if that has one. */
  ifBlankRead(other: string): FormField<Value> {
    const { parts } = this;
    const read = (name: string, reading: Reading): Value | Promise<Value> =>
      parts.read(isBlank(parts, name, reading) && !isBlank(parts, other, reading) ? other : name, reading);
    return new FormField({ ...parts, read });
  }

  /** Undefined if the post lacks it, where a blank would erase something: for a row that may be newer than the page, or a part of a long form. */
  ifSent(): FormField<Value | undefined> {
    const { parts } = this;
    return new FormField<Value | undefined>({
      ...parts,
      read: (name, reading) => (isSent(parts, name, reading) ? parts.read(name, reading) : undefined),
      texts: (name, value, lang) => textsOf(parts, name, value, lang),
    });
  }

  /** A post that lacks it is refused, even if it may be blank: for a field whose blank erases something. */
  mustBeSent(): FormField<Value> {
    const { parts } = this;
    const read = (name: string, reading: Reading): Value | Promise<Value> =>
      isSent(parts, name, reading)
        ? parts.read(name, reading)
        : refuseField(reading, faultFieldOf(parts, name), 'REQUIRED');
    return new FormField({ ...parts, read });
  }

  /** Shown and read only while the choice or tick box posted as `other` has one of these values. Otherwise null. */
  when(other: string, values: readonly string[]): FormField<Value | null> {
    return this.onlyWith(other, values).shownWhen(other, values);
  }

  /** Shown only while `other` has one of these values, and always read. */
  shownWhen(other: string | readonly string[], values: readonly string[]): FormField<Value> {
    const { parts } = this;
    const when = { name: other, is: values };
    return new FormField({
      ...parts,
      questions: (name, lang) => parts.questions(name, lang).map((one) => ({ ...one, when })),
    });
  }

  /** Always shown, and read only if the button or hidden field `other` has one of these values (`''` when absent). Otherwise null. */
  onlyWith(other: string, values: readonly string[]): FormField<Value | null> {
    const { parts } = this;
    const isMet = ({ form }: Reading): boolean =>
      values.includes(form.text(other)) || form.all(other).some((one) => values.includes(one));
    return new FormField<Value | null>({
      ...parts,
      read: (name, reading) => (isMet(reading) ? parts.read(name, reading) : null),
      texts: (name, value, lang) => textsOf(parts, name, value, lang),
    });
  }

  /** Always shown, and read only if the other answers pass `test`. Otherwise null. */
  onlyIf(test: (answers: Answers) => boolean): FormField<Value | null> {
    const { parts } = this;
    return new FormField<Value | null>({
      ...parts,
      read: (name, reading) => (test(reading.form.text) ? parts.read(name, reading) : null),
      texts: (name, value, lang) => textsOf(parts, name, value, lang),
    });
  }

  /** Adds a rule. On a group, a rule is skipped as soon as it reads an answer that was refused, so all faults are shown at once. */
  check(rule: Rule<Value>): FormField<Value> {
    const { parts } = this;
    const read = async (name: string, reading: Reading): Promise<Value> => {
      const value = await parts.read(name, reading);
      const verdict = (await unlessInvalid(() => rule(value, reading)))?.value || [];
      const hasOwnFault = reportFaults(parts, name, reading, [verdict].flat());
      if (hasOwnFault) throw invalid;
      return value;
    };
    return new FormField({ ...parts, read });
  }

  /** Gives the action another value. `back` is needed to show a stored one. */
  map<Other>(
    to: (value: Value) => Other | Promise<Other>,
    back: (value: Other, lang: Lang) => Value = cannotShow,
  ): FormField<Other> {
    const { parts } = this;
    return new FormField<Other>({
      ...parts,
      read: async (name, reading) => to(await parts.read(name, reading)),
      texts: (name, value, lang) => parts.texts(name, back(value, lang), lang),
    });
  }

  /** As `map`, where null or undefined means that the answer is refused with `code`. */
  parse<Other>(
    to: (value: Value) => Other | null | undefined | Promise<Other | null | undefined>,
    code: string,
    back: (value: Other, lang: Lang) => Value = cannotShow,
  ): FormField<Other> {
    const { parts } = this;
    return new FormField<Other>({
      ...parts,
      read: async (name, reading) =>
        (await to(await parts.read(name, reading))) ?? refuseField(reading, faultFieldOf(parts, name), code),
      texts: (name, value, lang) => parts.texts(name, back(value, lang), lang),
    });
  }

  /** As `map`, where `to` gives the value or the faults of a rule: for a name that is looked up, or a value read from several answers. */
  resolve<Other>(
    to: (value: Value, context: RuleContext) => Result<Other, RuleFault> | Promise<Result<Other, RuleFault>>,
    back: (value: NoInfer<Other>, lang: Lang) => Value = cannotShow,
  ): FormField<Other> {
    const { parts } = this;
    return new FormField<Other>({
      ...parts,
      read: async (name, reading) => {
        const resolved = await to(await parts.read(name, reading), reading);
        if (resolved.ok) return resolved.value;
        reportFaults(parts, name, reading, resolved.refusals);
        throw invalid;
      },
      texts: (name, value, lang) => parts.texts(name, back(value, lang), lang),
    });
  }

  /** Shows the questions of `other`, and still reads its own answers. */
  askedAs(other: { readonly parts: Pick<FieldParts<never>, 'questions'> }): FormField<Value> {
    return new FormField({ ...this.parts, questions: other.parts.questions });
  }

  /** Moves the questions with these posted names to a last, folded group, which a fault opens. */
  folding(label: Label, names: readonly string[]): FormField<Value> {
    const questions = (name: string, lang: Lang): Question[] => {
      const all = this.parts.questions(name, lang);
      const rare = all.filter((one) => names.includes(one.name));
      if (rare.length === 0) return [...all];
      return [
        ...all.filter((one) => !rare.includes(one)),
        {
          kind: 'group',
          name: `${name}-more`,
          label: labelIn(label, lang),
          folded: 'always',
          questions: rare,
        },
      ];
    };
    return this.askedAs({ parts: { questions } });
  }

  /** The page has its questions only if `isAsked`. A post is read either way, so it comes after `optional`, `or` or `ifBlank`. */
  askedIf(isAsked: boolean): FormField<Value> {
    return isAsked ? this : this.askedAs({ parts: { questions: () => [] } });
  }

  /** Keeps its question, and gives the answer unchecked: `''` when absent, a line for each ticked box. A rule or the action checks it. */
  asText({ isUntrimmed = false } = {}): FormField<string> {
    const { questions } = this.parts;
    return new FormField<string>({
      questions,
      read: (name, { form, lang }) =>
        questions(name, lang).some(({ kind }) => kind === 'ticks')
          ? form.all(name).join('\n').trim()
          : isUntrimmed
            ? (form.values[name] ?? '')
            : form.text(name),
      texts: (name, text) => ({ [name]: text }),
    });
  }

  /** Replaces the usual codes of its faults, to choose a better message: `{ REQUIRED: 'REASON_REQUIRED' }`. `default` replaces the rest. */
  codes(codes: Readonly<Record<string, string>>): FormField<Value> {
    const { parts } = this;
    const read = (name: string, reading: Reading): Value | Promise<Value> =>
      parts.read(name, {
        ...reading,
        fault: (field, code, particulars) =>
          reading.fault(field, codes[code] ?? codes['default'] ?? code, particulars),
      });
    return new FormField({ ...parts, read });
  }
}

/** Answers whether one of them is about this field itself. */
function reportFaults<Value>(
  parts: FieldParts<Value>,
  name: string,
  reading: Reading,
  given: readonly RuleFault[],
): boolean {
  const faults = given.map((one) => (typeof one === 'string' ? { code: one } : one));
  const own = faultFieldOf(parts, name);
  for (const { code, field, ...particulars } of faults)
    reading.fault(field === undefined ? own : postedName(parts, field), code, particulars);
  return own !== null && faults.some((one) => one.field === undefined);
}

/** Shows these questions or notes, and reads nothing. */
export function showing(...questions: readonly Question[]): FormField<null> {
  return new FormField({ questions: () => questions, read: () => null, texts: () => ({}) });
}

function cannotShow(): never {
  throw new Error('To show a stored value, `map`, `parse` and `resolve` need their argument `back`.');
}

export function faultFieldOf(parts: Pick<FieldParts<never>, 'faultField'>, name: string): string | null {
  return parts.faultField ? parts.faultField(name) : name;
}

/** The posted name of one of the keys inside a field. Any other name is kept. */
export function postedName({ names }: Pick<FieldParts<never>, 'names'>, key: string | null): string | null {
  return key !== null && names?.has(key) ? (names.get(key) ?? null) : key;
}

/** Nothing for a value that is null or was not given. */
export function textsOf<Value>(
  parts: FieldParts<Value>,
  name: string,
  value: unknown,
  lang: Lang,
): FormValues {
  return value === null || value === undefined ? {} : parts.texts(name, value as Value, lang);
}

function postedNames<Value>(parts: FieldParts<Value>, name: string, lang: Lang): string[] {
  const names = fieldsOf(parts.questions(name, lang), lang).map((one) => one.name);
  return names.length > 0 ? names : [name];
}

function isSent<Value>(parts: FieldParts<Value>, name: string, { form, lang }: Reading): boolean {
  return postedNames(parts, name, lang).some((one) => one in form.values);
}

function isBlank<Value>(parts: FieldParts<Value>, name: string, { form, files, lang }: Reading): boolean {
  return postedNames(parts, name, lang).every(
    (one) => form.all(one).every((text) => text.trim() === '') && files(one).length === 0,
  );
}
