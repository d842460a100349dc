// The fields of a form in which one chooses among codes, or among records.
import type { Lang } from '../base/i18n.ts';
import type { Choice } from '../forms/fields.tsx';
import type { Question } from '../forms/questions.tsx';
import { FormField, type Label, labelIn, refuseField } from './form-field.ts';
import { type Look, withLook } from './typed-fields.ts';

interface OneOptions extends Look {
  /** A list unless said. A `picker` is a list of many names, in which one can search. */
  readonly kind?: 'radio' | 'picker';
  /** The label of a list's blank option. False for none. */
  readonly prompt?: Label | false;
}

/** Offers only these codes, in this order. */
interface Among<Code> {
  readonly among?: readonly Code[];
}

/** An item's `value` must be the same in both languages. */
type Describe<Item> = (item: Item, lang: Lang) => Choice;

function byValue<Item>(items: readonly Item[], describe: Describe<Item>, lang: Lang): Map<string, Item> {
  return new Map(items.map((item) => [describe(item, lang).value, item]));
}

/** One of `items`, which the action gets whole. */
function one<Item>(
  label: Label,
  items: readonly Item[],
  describe: Describe<Item>,
  options: OneOptions = {},
): FormField<Item> {
  const { kind = 'choice', prompt } = options;
  return new FormField<Item>({
    questions: (name, lang) => {
      const choices = items.map((item) => describe(item, lang));
      const asked: Question = {
        kind,
        name,
        label: labelIn(label, lang),
        choices,
        prompt: prompt && labelIn(prompt, lang),
      };
      return withLook(asked, options, lang);
    },
    read: (name, reading) => {
      const value = reading.form.text(name);
      const chosen = byValue(items, describe, reading.lang).get(value);
      return chosen ?? refuseField(reading, name, value === '' ? 'REQUIRED' : 'NOT_OFFERED');
    },
    texts: (name, item, lang) => ({ [name]: describe(item, lang).value }),
  });
}

/** The ticked ones among `items`: at least one, unless the field has `.or([])`. */
function several<Item>(
  label: Label,
  items: readonly Item[],
  describe: Describe<Item>,
  look: Look = {},
): FormField<readonly Item[]> {
  return new FormField<readonly Item[]>({
    questions: (name, lang) => {
      const choices = items.map((item) => describe(item, lang));
      return withLook({ kind: 'ticks', name, label: labelIn(label, lang), choices }, look, lang);
    },
    read: (name, reading) => {
      const offered = byValue(items, describe, reading.lang);
      const values = [...new Set(reading.form.all(name))].filter((value) => value !== '');
      if (values.length === 0) refuseField(reading, name, 'REQUIRED');
      return values.map((value) => offered.get(value) ?? refuseField(reading, name, 'NOT_OFFERED'));
    },
    texts: (name, chosen, lang) => ({ [name]: chosen.map((item) => describe(item, lang).value) }),
  });
}

/** A stored code may no longer have a label. */
function describeCode<Code extends string>(names: Readonly<Record<Code, Label>>): Describe<Code> {
  return (value, lang) => ({ value, label: labelIn(names[value] ?? value, lang) });
}

/** One code, from the labels by code. */
function choice<Known extends string, const Code extends Known = Known>(
  label: Label,
  names: Readonly<Record<Known, Label>>,
  options: OneOptions & Among<Code> = {},
): FormField<Code> {
  const codes = options.among ?? (Object.keys(names) as Code[]);
  return one(label, codes, describeCode<Code>(names), options);
}

/** The ticked codes. */
function choices<Known extends string, const Code extends Known = Known>(
  label: Label,
  names: Readonly<Record<Known, Label>>,
  options: Look & Among<Code> = {},
): FormField<readonly Code[]> {
  const codes = options.among ?? (Object.keys(names) as Code[]);
  return several(label, codes, describeCode<Code>(names), options);
}

export const choiceFields = { choice, choices, one, several } as const;
