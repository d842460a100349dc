// The team's own questions: a shared questionnaire, whose answers are stored beside the figures as `question_<key>`.
import type { Lang } from '#kit/base/i18n.ts';
import type { CellValue } from '#kit/fields/field.ts';
import { rowsMax } from '#kit/forms/form-reader.ts';
import { type Answer, type Answers, answerTexts, type Texts } from '#kit/questionnaire/answers.ts';
import {
  allItems,
  fieldOf,
  type Item,
  type QuestionItem,
  type Questionnaire,
} from '#kit/questionnaire/definition.ts';
import { answerText } from '#kit/questionnaire/reading/shown.ts';
import { ownField } from '#register/actors/fields/describe.rules.ts';
import type { Field, OwnChoice } from '#register/actors/fields/field.rules.ts';
import type { FieldType } from '#register/actors/model/shipped-fields.rules.ts';

/** A question as earlier versions stored it. */
export interface QuestionRow {
  /** `question_3` for the third row. */
  readonly key: string;
  readonly label: string;
  readonly type: FieldType;
  readonly choices: readonly OwnChoice[];
}

export function valueKey({ key }: Pick<Item, 'key'>): string {
  return `question_${key}`;
}

export function rowItem({ key, label, type, choices }: QuestionRow): QuestionItem {
  const entries = choices
    .filter((one) => !one.removed)
    .map(({ code, name }) => ({ key: code, label: { fr: name, en: name } }));
  return {
    kind: 'question',
    key: key.replace('question_', ''),
    label: { fr: label, en: label },
    type,
    required: false,
    ...((type === 'choice' || type === 'choices') && { choices: entries }),
  };
}

/** The editor's keys start above the row numbers. */
export function questionnaireOfRows(rows: readonly QuestionRow[]): Questionnaire {
  const items = rows.map(rowItem);
  return { items, rules: [], lastKey: Math.max(rowsMax, ...items.map((one) => Number(one.key))) };
}

export function answerable({ items }: Questionnaire): Item[] {
  return items.filter((one) => 'required' in one);
}

/** A table or a budget is one value, in JSON, so that it is kept, compared and made confidential like any other. */
export function itemField(item: Item): Field {
  const key = valueKey(item);
  const text = ownField({ key, label: item.label, type: 'text', choices: [], public: false });
  // It keeps the question's type, which an organisation's own columns may not have.
  if (item.kind === 'question') return { ...text, ...fieldOf(item), key, public: false } as Field;
  return { ...text, show: (value, lang) => answerText(item, answersOf([item], { [key]: value }), lang) };
}

export function answersOf(items: readonly Item[], values: Readonly<Record<string, CellValue>>): Answers {
  return Object.fromEntries(
    items.flatMap((item) => {
      const value = values[valueKey(item)] ?? null;
      if (value === null) return [];
      return [[item.key, item.kind === 'question' ? value : (JSON.parse(String(value)) as Answer)]];
    }),
  );
}

export function valuesOf(questionnaire: Questionnaire, answers: Answers): Record<string, CellValue> {
  return Object.fromEntries(
    answerable(questionnaire).map((item) => {
      const answer = answers[item.key] ?? null;
      return [
        valueKey(item),
        item.kind === 'question' || answer === null ? (answer as CellValue) : JSON.stringify(answer),
      ];
    }),
  );
}

export function ownTexts(
  questionnaire: Questionnaire,
  values: Readonly<Record<string, CellValue>>,
  lang: Lang,
): Texts {
  return answerTexts(questionnaire, answersOf(questionnaire.items, values), lang);
}

/** Whether answers given under `was` read the same under `now`: no question, choice or line is gone, and no type changed. */
export function keepsAnswers(was: Questionnaire, now: Questionnaire): boolean {
  const parts = (one: Questionnaire): string[] =>
    allItems(one).flatMap((item) => {
      if (item.kind === 'budget')
        return [item.key, ...[...item.costs, ...item.resources].map(({ key }) => `${item.key} ${key}`)];
      if (item.kind === 'rows') return [item.key];
      if (item.kind !== 'question') return [];
      return [
        `${item.key} ${item.type}`,
        ...(item.choices ?? []).map(({ key }) => `${item.key} choice ${key}`),
      ];
    });
  const kept = new Set(parts(now));
  return parts(was).every((one) => kept.has(one));
}
