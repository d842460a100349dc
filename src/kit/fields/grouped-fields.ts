// Fields made of other fields: groups, titled parts and repeated rows.
import type { Lang } from '../base/i18n.ts';
import { rowsMax } from '../forms/form-reader.ts';
import type { Question } from '../forms/questions.tsx';
import {
  type FieldParts,
  FormField,
  type Frame,
  faultFieldOf,
  invalid,
  type Label,
  labelIn,
  type Reading,
  textsOf,
  unlessInvalid,
} from './form-field.ts';

/** Any field, whatever its value. */
export interface SomeField {
  readonly parts: FieldParts<unknown>;
}

/** The fields that give these values, by key and in the order of the form. */
export type FormFields<Values> = {
  readonly [Key in keyof Values]: { readonly parts: FieldParts<Values[Key]> };
};

/** A field, or fields by key. */
export type FieldOrFields = SomeField | Readonly<Record<string, SomeField>>;

export type ValueOf<F> =
  F extends FormField<infer Value> ? Value : { readonly [Key in keyof F]: ValueOf<F[Key]> };

export function asField<F extends FieldOrFields>(fields: F): FormField<ValueOf<F>> {
  const field = fields instanceof FormField ? fields : group(fields as FormFields<Record<string, unknown>>);
  return field as FormField<ValueOf<F>>;
}

type Member = readonly [key: string, parts: FieldParts<unknown>];

/** Gives an object with a value for each key. The members keep their own posted names. */
function group<Values>(fields: FormFields<Values>): FormField<Values> {
  const members = Object.entries<SomeField>(fields).map(([key, { parts }]): Member => [key, parts]);
  const own = members.map(([key, parts]) => [key, faultFieldOf(parts, key) ?? key] as const);
  const ofRecords = members.flatMap(([, parts]) => (parts.isRecord ? [...(parts.names ?? [])] : []));
  return new FormField<Values>({
    questions: (_, lang) => framed(members, 0, lang),
    read: async (_, reading) => (await readMembers(members, reading)) as Values,
    texts: (_, values, lang) =>
      Object.assign(
        {},
        ...members.map(([key, parts]) => textsOf(parts, key, values[key as keyof Values], lang)),
      ),
    faultField: () => null,
    names: new Map([...ofRecords, ...own]),
  });
}

/** Reading a member that was refused throws `invalid`, which skips the rule that reads it. */
async function readMembers(members: readonly Member[], reading: Reading): Promise<object> {
  const values = {};
  for (const [key, parts] of members) {
    const read = await unlessInvalid(() => parts.read(key, reading));
    const property = read ? { value: read.value } : { get: throwInvalid };
    Object.defineProperty(values, key, { ...property, enumerable: true });
  }
  return values;
}

function throwInvalid(): never {
  throw invalid;
}

/** Neighbours that have the same frame at this depth are asked inside it. A frame without questions is left out. */
function framed(members: readonly Member[], depth: number, lang: Lang): Question[] {
  const runs: { frame: Frame | undefined; members: [Member, ...Member[]] }[] = [];
  for (const member of members) {
    const [frame, last] = [member[1].frames?.[depth], runs.at(-1)];
    if (last && last.frame === frame) last.members.push(member);
    else runs.push({ frame, members: [member] });
  }
  return runs.flatMap(({ frame, members: inside }) => {
    if (!frame) return inside.flatMap(([key, parts]) => parts.questions(key, lang));
    const questions = framed(inside, depth + 1, lang);
    return questions.length > 0 ? frame(`${inside[0][0]}-part`, questions, lang) : [];
  });
}

/** A field for each item, which needs its own posted name. Gives their values in the same order. */
function each<Item, Value>(
  items: readonly Item[],
  fieldOf: (item: Item, index: number) => FormField<Value>,
): FormField<readonly Value[]> {
  return group<Record<string, Value>>(Object.fromEntries(items.map(fieldOf).entries())).map<readonly Value[]>(
    (values) => Object.values(values),
    (values) => Object.fromEntries(values.entries()),
  );
}

/** The items whose box is ticked, where each box has its own posted name. */
function ticked<Item>(
  items: readonly Item[],
  boxOf: (item: Item) => FormField<boolean>,
): FormField<readonly Item[]> {
  return each(items, boxOf).map<readonly Item[]>(
    (ticks) => items.filter((_, index) => ticks[index]),
    (chosen) => items.map((item) => chosen.includes(item)),
  );
}

interface SectionOptions extends Pick<Question, 'folded' | 'when'> {
  readonly hint?: Label | undefined;
  /** A `group` is a small frame around a few questions. */
  readonly kind?: 'group';
}

/** The same fields under a title. Spread them among the others: the values stay flat. */
function section<F extends Readonly<Record<string, SomeField>>>(
  label: Label,
  fields: F,
  { hint, kind, ...options }: SectionOptions = {},
): F {
  const frame: Frame = (name, questions, lang) => ({
    ...options,
    kind: kind ?? 'section',
    name,
    label: labelIn(label, lang),
    hint: hint && labelIn(hint, lang),
    questions,
  });
  const inFrame = Object.entries(fields).map(([key, { parts }]) => [
    key,
    new FormField({ ...parts, frames: [frame, ...(parts.frames ?? [])] }),
  ]);
  return Object.fromEntries(inFrame);
}

interface RowsOptions {
  /** The text that unfolds one more row. */
  readonly more: Label;
  readonly hint?: Label | undefined;
  /** Twelve unless said. */
  readonly most?: number;
}

/** The rows in which something was typed, posted as `<name>-<rank>-<member>`: at least one, unless the field has `.or([])`. */
function rows<F extends FieldOrFields>(
  label: Label,
  row: F,
  { more, hint, most = rowsMax }: RowsOptions,
): FormField<readonly ValueOf<F>[]> {
  const { parts } = asField(row);
  return new FormField<readonly ValueOf<F>[]>({
    questions: (name, lang) => [
      {
        kind: 'rows',
        name,
        label: labelIn(label, lang),
        hint: hint && labelIn(hint, lang),
        more: labelIn(more, lang),
        most,
        questions: parts.questions(name, lang),
      },
    ],
    read: async (name, reading) => {
      const read = [];
      for (const rank of filledRanks(name, most, reading))
        read.push(await unlessInvalid(() => parts.read(name, inRow(reading, name, rank))));
      return read.map((one) => (one ? one.value : throwInvalid()));
    },
    texts: (name, values, lang) =>
      Object.fromEntries(
        values.flatMap((value, index) =>
          Object.entries(parts.texts(name, value, lang)).map(([key, text]) => [
            `${name}-${index + 1}-${key}`,
            text,
          ]),
        ),
      ),
    faultField: () => null,
  });
}

/** The first row when none is filled, so that its faults say what is missing. */
function filledRanks(name: string, most: number, { form }: Reading): number[] {
  const ranks = Object.keys(form.values)
    .filter((field) => field.startsWith(`${name}-`) && form.text(field) !== '')
    .map((field) => Number(/^([1-9]\d*)-/.exec(field.slice(name.length + 1))?.[1]))
    .filter((rank) => rank <= most);
  return ranks.length === 0 ? [1] : [...new Set(ranks)].sort((a, b) => a - b);
}

function inRow(reading: Reading, name: string, rank: number): Reading {
  const prefix = `${name}-${rank}-`;
  const { form } = reading;
  return {
    ...reading,
    rank,
    form: {
      text: (field) => form.text(prefix + field),
      all: (field) => form.all(prefix + field),
      isStored: (field) => form.isStored?.(prefix + field) ?? false,
      get values() {
        const own = Object.entries(form.values).filter(([field]) => field.startsWith(prefix));
        return Object.fromEntries(own.map(([field, text]) => [field.slice(prefix.length), text]));
      },
    },
    files: (field) => reading.files(prefix + field),
    fault: (field, code, particulars) => reading.fault(field && prefix + field, code, particulars),
  };
}

/** Inside `rows`, the row's rank in the form, for a rule that names one of its fields. It asks nothing. */
function rank(): FormField<number> {
  return new FormField({ questions: () => [], read: (_, reading) => reading.rank, texts: () => ({}) });
}

export const groupedFields = { group, each, ticked, section, rows, rank } as const;
