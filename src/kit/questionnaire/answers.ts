// Answers as they are stored, and as the texts of a form.
import type { Lang } from '../base/i18n.ts';
import { memoize } from '../base/memoize.ts';
import { type Cents, hundredthsText, sumCents } from '../base/money.ts';
import type { CellValue } from '../fields/field.ts';
import { formValue } from '../fields/form.ts';
import type { Form } from '../http/form.ts';
import {
  type BudgetItem,
  type BudgetSide,
  budgetSides,
  fieldOf,
  type Item,
  limits,
  type Questionnaire,
  type RowsItem,
} from './definition.ts';

export interface AnswerRow {
  readonly key: string;
  readonly cells: Readonly<Record<string, NonNullable<CellValue>>>;
}

/** `label` is null for a line that the questionnaire fixes. */
export interface StoredLine {
  readonly key: string;
  readonly label: string | null;
  readonly cents: string;
}

export type BudgetAnswer = Readonly<Record<BudgetSide, readonly StoredLine[]>>;
export type Answer = NonNullable<CellValue> | { readonly rows: readonly AnswerRow[] } | BudgetAnswer;

/** By key, and safe as JSON. A blank or hidden question has no entry; files are kept by the owner. */
export type Answers = Readonly<Record<string, Answer>>;

/** A form as it was typed, by field name. Several choices are on separate lines. */
export type Texts = Readonly<Record<string, string>>;

function answerTo(answers: Answers, key: string): Answer | undefined {
  return Object.hasOwn(answers, key) ? answers[key] : undefined;
}

export function cellAnswer(answers: Answers, key: string): CellValue {
  const answer = answerTo(answers, key);
  return typeof answer === 'string' || Array.isArray(answer) ? answer : null;
}

export function rowsAnswer(answers: Answers, key: string): readonly AnswerRow[] {
  const answer = answerTo(answers, key);
  return typeof answer === 'object' && 'rows' in answer ? answer.rows : [];
}

export interface BudgetLine {
  readonly side: BudgetSide;
  /** Unique in its budget. */
  readonly key: string;
  readonly label: string;
  readonly cents: Cents;
}

/** The lines that have an amount: the costs, then the resources. */
export function budgetLines(item: BudgetItem, answers: Answers, lang: Lang): BudgetLine[] {
  const answer = answerTo(answers, item.key);
  if (typeof answer !== 'object' || !('costs' in answer)) return [];
  return budgetSides.flatMap((side) => {
    const fixed = new Map(item[side].map((one) => [one.key, one.label[lang]]));
    return answer[side].map(({ key, label, cents }) => ({
      side,
      key,
      label: label ?? fixed.get(key) ?? key,
      cents: BigInt(cents),
    }));
  });
}

/** Null when that side has no amount. */
export function budgetTotal(lines: readonly BudgetLine[], side: BudgetSide): Cents | null {
  const amounts = lines.filter((one) => one.side === side).map((one) => one.cents);
  return amounts.length > 0 ? sumCents(amounts) : null;
}

/** `reply14` for a question, `reply14.2.15` for a cell, `reply20.costs.21` for a budget's line. */
export function answerName(...keys: readonly string[]): string {
  return `reply${keys.join('.')}`;
}

export function textsOf(form: Form): Texts {
  return Object.fromEntries(
    Object.keys(form.values).map((name) => [
      name,
      name.startsWith('reply') ? form.all(name).join('\n').trim() : form.text(name),
    ]),
  );
}

/** By item key: the rest of the names that start with it, split at the dots. */
const namesByKey = memoize((texts: Texts) => {
  const paths = Object.keys(texts)
    .filter((name) => name.startsWith('reply'))
    .map((name) => name.slice('reply'.length).split('.', 4));
  return Map.groupBy(paths, ([key]) => key);
});

/** One more than the limit at most, which is enough to refuse the form. */
function numbered(found: readonly (string | undefined)[], prefix: string): string[] {
  const pattern = new RegExp(`^${prefix}[1-9]\\d{0,5}$`);
  const keys = [...new Set(found)].filter((one): one is string => pattern.test(one ?? ''));
  return keys.sort((a, b) => a.length - b.length || (a < b ? -1 : 1)).slice(0, limits.rows + 1);
}

/** The rows of a form: those that it sent, or a first one. */
export function rowKeys({ key }: RowsItem, texts: Texts): string[] {
  const keys = numbered(
    namesByKey(texts)
      .get(key)
      ?.map((path) => path[1]) ?? [],
    '',
  );
  return keys.length > 0 ? keys : ['1'];
}

/** Starts the key of a line that was added to a budget. */
export const addedLinePrefix = { costs: 'cost', resources: 'resource' } as const;

/** The lines added to one side of a budget. A side without any line gets a first one. */
export function addedLineKeys(item: BudgetItem, side: BudgetSide, texts: Texts): string[] {
  if (!item.open) return [];
  const paths = namesByKey(texts).get(item.key) ?? [];
  const sent = paths.filter((path) => path[1] === side).map((path) => path[2]);
  const keys = numbered(sent, addedLinePrefix[side]);
  return keys.length > 0 || item[side].length > 0 ? keys : [`${addedLinePrefix[side]}1`];
}

/** The names of an item's fields in this form. */
export function namesOf(item: Item, texts: Texts): string[] {
  if (item.kind === 'question') return [answerName(item.key)];
  if (item.kind === 'rows')
    return rowKeys(item, texts).flatMap((row) =>
      item.columns.map(({ key }) => answerName(item.key, row, key)),
    );
  if (item.kind !== 'budget') return [];
  return budgetSides.flatMap((side) => [
    ...item[side].map(({ key }) => answerName(item.key, side, key)),
    ...addedLineKeys(item, side, texts).flatMap((key) => [
      answerName(item.key, side, key, 'label'),
      answerName(item.key, side, key),
    ]),
  ]);
}

/** The form that `evaluate` reads as these answers. */
export function answerTexts({ items }: Questionnaire, answers: Answers, lang: Lang): Texts {
  const pairs = items.flatMap((item): (readonly [string, string])[] => {
    if (item.kind === 'question')
      return [[answerName(item.key), formValue(fieldOf(item), cellAnswer(answers, item.key), lang)]];
    if (item.kind === 'rows')
      return rowsAnswer(answers, item.key).flatMap(({ key, cells }) =>
        item.columns.map(
          (column) =>
            [
              answerName(item.key, key, column.key),
              formValue(fieldOf(column), cells[column.key] ?? null, lang),
            ] as const,
        ),
      );
    if (item.kind !== 'budget') return [];
    return budgetLines(item, answers, lang).flatMap(({ side, key, label, cents }) => [
      [answerName(item.key, side, key), hundredthsText(cents)] as const,
      ...(key.startsWith(addedLinePrefix[side])
        ? [[answerName(item.key, side, key, 'label'), label] as const]
        : []),
    ]);
  });
  return Object.fromEntries(pairs.filter(([, text]) => text !== ''));
}
