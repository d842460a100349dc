// Filed answers in words, for a page, a document, a letter or a comparison.

import { inLang, type Lang } from '../../base/i18n.ts';
import { formatAmount } from '../../base/money.ts';
import { formatSiret } from '../../base/siren.ts';
import type { CellValue } from '../../fields/field.ts';
import type { PdfBlock } from '../../pdf/pdf-document.ts';
import { type Answers, budgetLines, budgetTotal, cellAnswer, rowsAnswer } from '../answers.ts';
import { budgetSides, fieldOf, type Item, type QuestionItem, type Questionnaire } from '../definition.ts';
import { fillingWords } from '../messages.ts';
import { type Difference, inBothLanguages } from '../summary.ts';

export interface AnswerTable {
  readonly caption: string;
  readonly head: readonly string[];
  readonly rows: readonly (readonly string[])[];
  readonly total?: readonly string[];
  /** For each column, whether it holds numbers. */
  readonly numeric: readonly boolean[];
}

/** Exports, documents and the API write a `date` in digits in both languages. */
export type Medium = 'page' | 'file';

export function shownValue(
  item: QuestionItem,
  value: CellValue,
  lang: Lang,
  medium: Medium = 'file',
): string {
  if (item.type === 'siret' && typeof value === 'string') return formatSiret(value);
  return fieldOf(item).show(value, item.type === 'date' && medium === 'file' ? 'fr' : lang);
}

/** One table for repeated rows, one for each side of a budget; none without an answer. */
export function answerTables(item: Item, answers: Answers, lang: Lang, medium?: Medium): AnswerTable[] {
  const w = inLang(fillingWords, lang);
  const label = item.label[lang];
  if (item.kind === 'rows') {
    const rows = rowsAnswer(answers, item.key).map(({ cells }) =>
      item.columns.map((column) => shownValue(column, cells[column.key] ?? null, lang, medium)),
    );
    const numeric = item.columns.map(({ type }) => ['integer', 'number', 'amount'].includes(type));
    const head = distinct(item.columns.map((one) => one.label[lang]));
    return rows.length > 0 ? [{ caption: label, head, rows, numeric }] : [];
  }
  if (item.kind !== 'budget') return [];
  const lines = budgetLines(item, answers, lang);
  return budgetSides
    .map((side) => ({
      caption: `${label} – ${w[side]}`,
      head: [w.line, w.amount],
      rows: lines.filter((one) => one.side === side).map((one) => [one.label, formatAmount(one.cents, lang)]),
      total: [w.totalOf(side), formatAmount(budgetTotal(lines, side), lang)],
      numeric: [false, true],
    }))
    .filter((one) => one.rows.length > 0);
}

/** Numbers the second and later uses of a heading. */
export function distinct(headings: readonly string[]): string[] {
  const taken = new Set<string>();
  return headings.map((heading) => {
    let name = heading;
    for (let count = 2; taken.has(name); count += 1) name = `${heading} (${count})`;
    taken.add(name);
    return name;
  });
}

/** Any answer as a text, a table's rows on separate lines. Empty without an answer. */
export function answerText(item: Item, answers: Answers, lang: Lang, medium?: Medium): string {
  if (item.kind === 'question') return shownValue(item, cellAnswer(answers, item.key), lang, medium);
  return answerTables(item, answers, lang, medium)
    .flatMap(({ rows, total }) => [...rows, ...(total ? [total] : [])])
    .map((cells) => cells.filter((one) => one !== '').join(' – '))
    .join('\n');
}

/** The items that have an answer or a file, under the headings of their sections. */
export function answeredItems(
  { items }: Questionnaire,
  answers: Answers,
  hasFile: (key: string) => boolean = () => false,
): Item[] {
  const kept = items.filter(
    (one) => one.kind === 'section' || Object.hasOwn(answers, one.key) || hasFile(one.key),
  );
  return kept.filter((one, rank) => one.kind !== 'section' || (kept[rank + 1] ?? one).kind !== 'section');
}

/** For a PDF or a DOCX. Sections are headings of the second level; the owner lists the files. */
export function answerBlocks(questionnaire: Questionnaire, answers: Answers, lang: Lang): PdfBlock[] {
  return answeredItems(questionnaire, answers).flatMap((item): PdfBlock[] => {
    const label = item.label[lang];
    if (item.kind === 'section') return [{ kind: 'heading', level: 2, text: label }];
    if (item.kind !== 'question')
      return answerTables(item, answers, lang).map(({ caption, head, rows, total }) => ({
        kind: 'table',
        caption,
        head,
        rows: total ? [...rows, total] : rows,
      }));
    const text = answerText(item, answers, lang);
    return [
      { kind: 'paragraph', text: label, muted: true, keepWithNext: true },
      item.type === 'markdown' ? { kind: 'markdown', text, under: 2 } : { kind: 'paragraph', text },
    ];
  });
}

/** What a correction changed. */
export function answerDifferences({ items }: Questionnaire, was: Answers, now: Answers): Difference[] {
  return items.flatMap((item) => {
    const [before, after] = [was, now].map((answers) => {
      const text = inBothLanguages((lang) => answerText(item, answers, lang, 'page'));
      return text.fr === '' ? null : text;
    });
    return before?.fr === after?.fr ? [] : [{ where: item.label, was: before ?? null, now: after ?? null }];
  });
}
