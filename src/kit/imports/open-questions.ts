// What keeps an import from going on, for a program that asks for JSON.
import type { Lang } from '../base/i18n.ts';
import { type ChoiceFault, columnName, valueField } from './answers.ts';
import type { ValueOption } from './questions.ts';
import type { Review } from './review.ts';
import { fieldOf } from './target.ts';
import { unitPowers } from './units.ts';

interface OpenQuestion {
  /** The form field that answers it. Null for a fault of the whole file. */
  readonly field: string | null;
  readonly message: string;
  /** Empty where the answer is a day, a currency or another column. */
  readonly options: readonly { readonly value: string; readonly label: string }[];
}

export function openQuestions(review: Review, faults: readonly ChoiceFault[], lang: Lang): OpenQuestion[] {
  const worded = (options: readonly ValueOption[] = []): OpenQuestion['options'] =>
    options.map(({ value, label }) => ({ value, label: label[lang] }));
  return faults.map(({ field, sentence }) => {
    const asked = review.questions.asked.find(({ name }) => name === field);
    if (asked) return { field, message: asked.label[lang], options: worded(asked.options) };
    const value = review.unknown.find((one) => valueField(one) === field);
    const column = value && review.choices.columns[value.column];
    if (value && column) {
      const options = worded(fieldOf(review.target, column)?.vocabulary?.options);
      return { field, message: `${columnName(column)}: ${value.text}`, options };
    }
    const powers = /^u\d+$/.test(field ?? '') ? unitPowers : [];
    const options = powers.map((power) => ({ value: String(power), label: `× ${10 ** power}` }));
    return { field, message: sentence[lang], options };
  });
}
