// The form's question for each answer, cell and budget line.
import { inLang, type Lang } from '../base/i18n.ts';
import { fieldQuestion } from '../fields/form.ts';
import type { Question } from '../forms/questions.tsx';
import { addedLineKeys, answerName, rowKeys, type Texts } from './answers.ts';
import { lineRuleText } from './budget-rules.ts';
import {
  type BudgetItem,
  type BudgetSide,
  budgetSides,
  fieldOf,
  type Item,
  isText,
  type QuestionItem,
} from './definition.ts';
import { fillingWords } from './messages.ts';
import { boundsText } from './summary.ts';

/** With more choices, a list takes less room than radio buttons. */
const radiosMax = 6;

export function questionOf(item: QuestionItem, name: string, lang: Lang, isInRow = false): Question {
  const w = inLang(fillingWords, lang);
  const field = fieldOf(item);
  const hint = [
    item.hint?.[lang],
    item.type === 'amount' && w.inEuros,
    (isInRow || !isText(item.type)) && boundsText(item, lang),
  ];
  const question = {
    ...fieldQuestion(field, lang, hint.filter(Boolean).join(' ')),
    name,
    optional: !item.required,
    // A browser would cut a pasted text without a word.
    maxlength: undefined,
    ...(isText(item.type) && { limit: field.max }),
    ...(item.type === 'email' && { autocomplete: 'off' }),
    ...((item.type === 'siret' || item.type === 'phone') && { width: 'medium' }),
  } as Question;
  if (question.kind !== 'choice') return question;
  // A radio button cannot be cleared: an answer that may stay blank is chosen in a list.
  if (item.required && !isInRow && field.choices.length <= radiosMax) return { ...question, kind: 'radio' };
  return { ...question, kind: 'picker', prompt: item.required ? w.choose : w.noAnswer };
}

export interface LineQuestions {
  readonly key: string;
  /** For a line that was added. */
  readonly label: Question | null;
  readonly amount: Question;
}

export function lineQuestions(item: BudgetItem, side: BudgetSide, texts: Texts, lang: Lang): LineQuestions[] {
  const w = inLang(fillingWords, lang);
  const fixed = item[side].map(({ key, label }): LineQuestions => {
    const hint = lineRuleText(item, key, lang);
    const name = answerName(item.key, side, key);
    return { key, label: null, amount: { kind: 'amount', name, label: label[lang], ...(hint && { hint }) } };
  });
  const added = addedLineKeys(item, side, texts).map((key, rank): LineQuestions => {
    const [name, line] = [answerName(item.key, side, key), w.addedLine(side, fixed.length + rank + 1)];
    return {
      key,
      label: { kind: 'text', name: `${name}.label`, label: w.lineLabel(line) },
      amount: { kind: 'amount', name, label: w.lineAmount(line) },
    };
  });
  return [...fixed, ...added];
}

/** An item's fields, each under the name by which a fault calls it. A table is itself a field, for its own faults. */
export function namedFields(item: Item, texts: Texts, lang: Lang): Question[] {
  const [name, label] = [answerName(item.key), item.label[lang]];
  if (item.kind === 'question') return [questionOf(item, name, lang)];
  const within = (fields: readonly Question[]): Question[] => [
    { kind: 'text', name, label, optional: true },
    ...fields.map((one) => ({ ...one, label: `${label}, ${one.label}` })),
  ];
  if (item.kind === 'rows')
    return within(
      rowKeys(item, texts).flatMap((row, rank) =>
        item.columns.map((column) => ({
          ...questionOf(column, answerName(item.key, row, column.key), lang, true),
          label: `${fillingWords.row[lang](rank + 1)}, ${column.label[lang]}`,
        })),
      ),
    );
  if (item.kind !== 'budget') return [];
  const lines = budgetSides.flatMap((side) => lineQuestions(item, side, texts, lang));
  return within(lines.flatMap((one) => [...(one.label ? [one.label] : []), one.amount]));
}
