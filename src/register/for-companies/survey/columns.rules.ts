// A question that fills one of the directory's own columns must be answerable with that column's values.

import { plainText } from '#kit/base/text.ts';
import type { Entry, Item, QuestionItem, Questionnaire } from '#kit/questionnaire/definition.ts';
import type { Field } from '#register/actors/fields/field.rules.ts';
import { fieldTypes } from '#register/actors/model/shipped-fields.rules.ts';
import { valueKey } from './own-questions.rules.ts';
import type { ColumnLink } from './questions.rules.ts';

type Column = Pick<Field, 'key' | 'type' | 'choices'>;

function columnOf(item: Item, links: readonly ColumnLink[], columns: readonly Column[]): Column | undefined {
  const link = links.find(({ key }) => key === valueKey(item));
  return columns.find(({ key }) => key === link?.column);
}

function hasChoices({ type }: Pick<Column | QuestionItem, 'type'>): boolean {
  return type === 'choice' || type === 'choices';
}

function namesake(entries: readonly Entry[], name: string): Entry | undefined {
  return entries.find(({ label }) => plainText(label.fr) === plainText(name));
}

/**
 * Gives each linked question its column's choices, and a short text its column's type. A choice with the same name keeps its key,
 * which conditions use. Once there are answers, a question keeps its type and its choices, and only gains those that it lacks.
 */
export function withColumnChoices(
  questionnaire: Questionnaire,
  links: readonly ColumnLink[],
  columns: readonly Column[],
  isAnswered: boolean,
): Questionnaire {
  let { lastKey } = questionnaire;
  const items = questionnaire.items.map((item): Item => {
    const column = columnOf(item, links, columns);
    const type = fieldTypes.find((one) => one === column?.type);
    if (item.kind !== 'question' || !column || !type) return item;
    const { kind, key, label, hint, when, required } = item;
    const retyped = { kind, key, label, hint, when, required, type };
    if (!hasChoices(column)) return item.type === 'text' && type !== 'text' && !isAnswered ? retyped : item;
    if (isAnswered && !hasChoices(item)) return item;
    const held = item.choices ?? [];
    const choices = column.choices.map(
      (one) => namesake(held, one.label.fr) ?? { key: `c${++lastKey}`, label: one.label },
    );
    return isAnswered ? { ...item, choices: [...new Set([...held, ...choices])] } : { ...retyped, choices };
  });
  return { ...questionnaire, items, lastKey };
}

/** The linked questions that lack one of their column's choices, or offer one that the column would not take. */
export function questionsUnlikeColumns(
  { items }: Questionnaire,
  links: readonly ColumnLink[],
  columns: readonly Column[],
): Item[] {
  return items.filter((item) => {
    const column = columnOf(item, links, columns);
    if (item.kind !== 'question' || !column || !hasChoices(column)) return false;
    const held = item.choices ?? [];
    return (
      held.length !== column.choices.length || column.choices.some((one) => !namesake(held, one.label.fr))
    );
  });
}
