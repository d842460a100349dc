// Answers as the columns of a list, as sheets of their own and as the merge fields of a letter.
import { inLang, type Lang } from '../../base/i18n.ts';
import type { CellValue } from '../../fields/field.ts';
import { fieldColumn } from '../../lists/field-column.ts';
import type { DataColumn } from '../../lists/list.ts';
import {
  type AnswerRow,
  type Answers,
  type BudgetLine,
  budgetLines,
  budgetTotal,
  cellAnswer,
  rowsAnswer,
} from '../answers.ts';
import {
  allItems,
  type BudgetItem,
  budgetSides,
  fieldOf,
  type Item,
  isFile,
  type QuestionItem,
  type Questionnaire,
} from '../definition.ts';
import { answerExportWords } from './export-names.ts';
import { answerText, distinct, type Medium, shownValue } from './shown.ts';

/** Where a list finds its answers. */
export interface AnswerSource<Row> {
  /** Oldest first. */
  readonly versions: readonly Questionnaire[];
  /** Null for a row that answered another questionnaire. `questionnaire` is one of `versions`. */
  readonly of: (row: Row) => { readonly questionnaire: Questionnaire; readonly answers: Answers } | null;
  /** Starts each id; `reponse` unless said. */
  readonly idPrefix?: string;
}

/** Each key's item in every version that has it, the latest first. Keys are in the latest order, then those that were removed. */
function byKey(
  versions: readonly Questionnaire[],
  itemsOf: (one: Questionnaire) => Item[],
): Map<Questionnaire, Item>[] {
  const found = versions
    .toReversed()
    .flatMap((version) => itemsOf(version).map((item) => [version, item] as const));
  return [...Map.groupBy(found, ([, item]) => item.key).values()].map((pairs) => new Map(pairs));
}

/** Typed if every version gives the question the same type. Otherwise a text, as each row's version shows it. */
function questionColumn<Row>(
  history: ReadonlyMap<Questionnaire, Item>,
  lang: Lang,
  read: (
    row: Row,
    key: string,
  ) => { readonly questionnaire: Questionnaire; readonly value: CellValue } | null,
): DataColumn<Row>[] {
  const all = [...history.values()].filter(
    (one): one is QuestionItem => one.kind === 'question' && !isFile(one),
  );
  const [latest] = all;
  if (!latest) return [];
  if (all.every((one) => one.type === latest.type)) {
    const choices = [
      ...Map.groupBy(
        all.flatMap((one) => one.choices ?? []),
        (one) => one.key,
      ).values(),
    ];
    const field = fieldOf({ ...latest, choices: choices.flatMap((same) => same.slice(0, 1)) });
    return [fieldColumn(field, lang, (row) => read(row, latest.key)?.value ?? null)];
  }
  const value = (row: Row): string | null => {
    const found = read(row, latest.key);
    const item = found && history.get(found.questionnaire);
    return (found && item?.kind === 'question' && shownValue(item, found.value, lang)) || null;
  };
  return [{ type: 'text', id: latest.key, head: latest.label[lang], value }];
}

function named<Row>(columns: readonly DataColumn<Row>[], prefix = 'reponse'): DataColumn<Row>[] {
  const heads = distinct(columns.map((one) => one.head));
  return columns.map((one, rank) => ({ ...one, id: `${prefix}-${one.id}`, head: heads[rank] ?? one.head }));
}

/** A column for each question of any version, the totals of each budget, and each table as a text. No two share an id or a heading. */
export function answerColumns<Row>(
  { versions, of, idPrefix }: AnswerSource<Row>,
  lang: Lang,
): DataColumn<Row>[] {
  const columns = byKey(versions, (one) => one.items).flatMap((history): DataColumn<Row>[] => {
    const [latest] = history.values();
    const own = <Value>(row: Row, read: (item: Item, answers: Answers) => Value): Value | null => {
      const filed = of(row);
      const item = filed && history.get(filed.questionnaire);
      return filed && item ? read(item, filed.answers) : null;
    };
    if (latest?.kind === 'rows') {
      const text =
        (medium: Medium) =>
        (row: Row): string | null =>
          own(row, (item, answers) => answerText(item, answers, lang, medium)) || null;
      const [value, exported] = [text('page'), text('file')];
      return [{ type: 'text', id: latest.key, head: latest.label[lang], value, exported, searchable: false }];
    }
    if (latest?.kind === 'budget')
      return budgetSides.map((side) => ({
        type: 'money',
        id: `${latest.key}-${side === 'costs' ? 'depenses' : 'ressources'}`,
        head: `${latest.label[lang]} – ${answerExportWords.totalOf[lang][side]}`,
        value: (row) =>
          own(row, (item, answers) => budgetTotal(budgetLines(item as BudgetItem, answers, lang), side)),
      }));
    return questionColumn(history, lang, (row: Row, key) => {
      const filed = of(row);
      return filed && { questionnaire: filed.questionnaire, value: cellAnswer(filed.answers, key) };
    });
  });
  return named(columns, idPrefix);
}

/** A row of a repeated block, or a line of a budget, with the list's row that it belongs to. */
export interface SheetRow<Row> {
  readonly owner: Row;
  readonly questionnaire: Questionnaire;
  /** From 1. */
  readonly rank: number;
  readonly cells?: AnswerRow['cells'];
  readonly line?: BudgetLine;
}

export interface AnswerSheet<Row> {
  readonly key: string;
  readonly title: string;
  /** The caller puts the columns that name `owner` before them. */
  readonly columns: readonly DataColumn<SheetRow<Row>>[];
  readonly rowsOf: (owner: Row) => SheetRow<Row>[];
}

/** One sheet for each repeated block and each budget of any version. */
export function answerSheets<Row>({ versions, of }: AnswerSource<Row>, lang: Lang): AnswerSheet<Row>[] {
  const w = inLang(answerExportWords, lang);
  const rank: DataColumn<SheetRow<Row>> = {
    type: 'number',
    id: 'ligne',
    head: w.rowNumber,
    value: (one) => one.rank,
  };
  const lineColumns: DataColumn<SheetRow<Row>>[] = [
    { type: 'text', id: 'nature', head: w.side, value: ({ line }) => (line ? w[line.side] : null) },
    { type: 'text', id: 'poste', head: w.line, value: ({ line }) => line?.label ?? null },
    { type: 'money', id: 'montant', head: w.amount, value: ({ line }) => line?.cents ?? null },
  ];
  const sheets = byKey(versions, (one) => one.items).flatMap((history): AnswerSheet<Row>[] => {
    const [latest] = history.values();
    if (latest?.kind !== 'rows' && latest?.kind !== 'budget') return [];
    const cellColumns = byKey(versions, (one) =>
      allItems({ items: [history.get(one) ?? []].flat() }).slice(1),
    ).flatMap((column) =>
      questionColumn(column, lang, ({ questionnaire, cells }: SheetRow<Row>, key) => ({
        questionnaire,
        value: cells?.[key] ?? null,
      })),
    );
    const rowsOf = (owner: Row): SheetRow<Row>[] => {
      const filed = of(owner);
      const item = filed && history.get(filed.questionnaire);
      if (!filed || !item) return [];
      const parts =
        item.kind === 'budget'
          ? budgetLines(item, filed.answers, lang).map((line) => ({ line }))
          : rowsAnswer(filed.answers, item.key).map(({ cells }) => ({ cells }));
      return parts.map((part, at) => ({ ...part, owner, questionnaire: filed.questionnaire, rank: at + 1 }));
    };
    const columns = named([rank, ...(latest.kind === 'budget' ? lineColumns : cellColumns)]);
    return [{ key: latest.key, title: latest.label[lang], columns, rowsOf }];
  });
  const titles = distinct(sheets.map((one) => one.title));
  return sheets.map((one, at) => ({ ...one, title: titles[at] ?? one.title }));
}

export interface AnswerMergeField<Row> {
  /** That of its list column; a budget is quoted whole, under `<prefix>-<key>`. */
  readonly id: string;
  readonly head: string;
  /** Null without an answer. */
  readonly value: (row: Row, lang: Lang) => string | null;
}

/** What a letter can quote: each answer as its own version shows it. */
export function answerMergeFields<Row>(source: AnswerSource<Row>, lang: Lang): AnswerMergeField<Row>[] {
  const { versions, of, idPrefix = 'reponse' } = source;
  const histories = byKey(versions, ({ items }) => items.filter((one) => 'required' in one && !isFile(one)));
  const latest = histories.flatMap((history) => [...history.values()].slice(0, 1));
  const heads = distinct(latest.map((one) => one.label[lang]));
  return latest.map(({ key }, rank) => ({
    id: `${idPrefix}-${key}`,
    head: heads[rank] ?? key,
    value: (row, reader) => {
      const filed = of(row);
      const item = filed && histories[rank]?.get(filed.questionnaire);
      return (filed && item && answerText(item, filed.answers, reader)) || null;
    },
  }));
}
