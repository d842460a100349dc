// Answers in the API.
import { z } from 'zod';
import { saidShape } from '../../api/shapes.ts';
import type { CellValue } from '../../fields/field.ts';
import { type Answers, budgetLines, cellAnswer, rowsAnswer } from '../answers.ts';
import { answerTypes, budgetSides, type QuestionItem, type Questionnaire } from '../definition.ts';
import { inBothLanguages } from '../summary.ts';
import { answeredItems, answerText, shownValue } from './shown.ts';

const cellShape = z.object({
  key: z.string().describe('The same in every version of the questionnaire'),
  label: saidShape,
  type: z.enum([...answerTypes, 'rows', 'budget']),
  value: z
    .union([z.string(), z.number(), z.boolean(), z.array(z.string())])
    .nullable()
    .describe(
      'An amount in cents, a day as YYYY-MM-DD, a choice by its key, the names of files. Null for a table',
    ),
  text: saidShape.describe('The answer as a page shows it'),
});

export const answersShape = z.array(
  cellShape.extend({
    rows: z.array(z.object({ key: z.string(), cells: z.array(cellShape) })).optional(),
    lines: z
      .array(z.object({ key: z.string(), side: z.enum(budgetSides), label: z.string(), cents: z.int() }))
      .optional(),
  }),
);

function apiCell(item: QuestionItem, value: CellValue): z.output<typeof cellShape> {
  const { key, label, type } = item;
  const typed = (): z.output<typeof cellShape>['value'] => {
    if (typeof value !== 'string') return value && [...value];
    if (type === 'boolean') return value === 'yes';
    return ['integer', 'number', 'amount'].includes(type) ? Number(value) : value;
  };
  return { key, label, type, value: typed(), text: inBothLanguages((lang) => shownValue(item, value, lang)) };
}

/** The answers that were given, in the questionnaire's order. `files` names the files of a file question. */
export function apiAnswers(
  questionnaire: Questionnaire,
  answers: Answers,
  files: (key: string) => readonly string[] = () => [],
): z.output<typeof answersShape> {
  return answeredItems(questionnaire, answers, (key) => files(key).length > 0).flatMap((item) => {
    const { key, label } = item;
    if (item.kind === 'question')
      return [apiCell(item, item.type === 'file' ? files(key) : cellAnswer(answers, key))];
    if (item.kind !== 'rows' && item.kind !== 'budget') return [];
    const text = inBothLanguages((lang) => answerText(item, answers, lang));
    const content =
      item.kind === 'budget'
        ? { lines: budgetLines(item, answers, 'fr').map((line) => ({ ...line, cents: Number(line.cents) })) }
        : {
            rows: rowsAnswer(answers, key).map((row) => ({
              key: row.key,
              cells: item.columns.map((column) => apiCell(column, row.cells[column.key] ?? null)),
            })),
          };
    return [{ key, label, type: item.kind, value: null, text, ...content }];
  });
}
