import { decimalEuros } from '#kit/base/money.ts';
import type { Result } from '#kit/base/result.ts';
import { cleanCell } from '#kit/fields/cells.ts';
import { yearsOfHeading } from '#kit/imports/periods.ts';
import { notCalculated } from '#kit/tables/sheet.ts';
import { indicatorOfYear, type TypedIndicator } from '#register/actors/figures/built-in.rules.ts';
import { readBracket } from '#register/actors/figures/data/bracket.rules.ts';
import type { ActorFigures, Figure } from '#register/actors/figures/data/figures.rules.ts';
import { byShownRule } from '#register/actors/figures/data/shown.rules.ts';
import { readHeadcount } from '#register/actors/figures/read-headcount.rules.ts';
import { type NumberFault, type ReadNumber, readNumber } from '#register/actors/figures/read-number.rules.ts';
import { sourceKey as keyOfSource } from '#register/actors/model/actor-fields.rules.ts';
import {
  type FigureColumn,
  type FigureContent,
  type PlannedFigure,
  sameFigure,
  yearKey,
} from '#register/actors/model/figure.rules.ts';
import type { MappedColumn } from '#register/actors/model/import-fields.rules.ts';
import type { ImportSource } from '#register/actors/model/import-plan.rules.ts';
import type { RowRemark } from '#register/actors/model/import-row.rules.ts';
import { aboutFigure, type Choices, hiderOf } from '#register/actors/publishing/rules.ts';
import { headcountField } from '#register/team-table/table/headcount.rules.ts';
import type { GivenTo, StandingFigure } from './batches/given.rules.ts';
import { editRemark } from './changes/export-cells.rules.ts';
import type { RemovedFigure } from './changes/removed.rules.ts';
import { keptRemark } from './changes/typed.rules.ts';
import { plainYear } from './column-values.rules.ts';
import type { PlannedRow } from './plan-import.rules.ts';

/** What tells a figure that was typed or accepted since the last import. */
export interface FigureHistory {
  /** What applied imports gave, oldest first, even if it was corrected since. */
  readonly imported: readonly StandingFigure[];
  /** The ids of the figures that the list's earlier versions gave, which it withdraws if it differs. */
  readonly earlier?: ReadonlySet<string>;
  readonly isOwnFile: boolean;
  /** The lines that replace such a figure even so. */
  readonly replaced?: ReadonlySet<number> | undefined;
  readonly removed?: readonly RemovedFigure[];
  /** The `yearKey` of the figures that companies answered in confidence. */
  readonly confidential?: ReadonlySet<string>;
  /** What the team and each company keep confidential. */
  readonly choices?: ReadonlyMap<string, Choices>;
  readonly givenTo: GivenTo;
}

/**
 * Adds to each row of a plan the figures of its columns: said in its remarks, beside what stands; a row that changes nothing else
 * is updated by them. A cell that is no number is left out and said; « env. 40 » is kept in the source's words. What this very
 * source said already adds nothing.
 */
export function withFigures(
  planned: readonly PlannedRow[],
  columns: readonly MappedColumn[],
  indicators: readonly TypedIndicator[],
  standing: readonly StandingFigure[],
  list: ImportSource,
  current: ReadonlyMap<string, ActorFigures>,
  history: FigureHistory,
): PlannedRow[] {
  const held = columns.flatMap(({ figure, index, heading }) => {
    const indicator = indicators.find((one) => one.code === figure?.code);
    return figure && indicator ? [{ figure, index, heading, indicator }] : [];
  });
  if (held.length === 0) return [...planned];
  const stored = Map.groupBy(standing, (one) => keyOf(one.actor, one));
  const removed = Map.groupBy(history.removed ?? [], (one) => yearKey(one.actor, one.subject, one.year));
  const isTyped = typedTest(history);
  return planned.map((row) => {
    const { actor } = row;
    if (actor === null || row.outcome === 'refused' || row.outcome === 'alert') return row;
    const source = row.source ?? list;
    const sourceKey = keyOfSource(source);
    const figures: PlannedFigure[] = [];
    const remarks: RowRemark[] = [];
    for (const { figure, index, heading, indicator } of datedByRow(held, row.cells, list.readOn, remarks)) {
      if (row.cells[index] === notCalculated) continue;
      const { text } = cleanCell(row.cells[index] ?? '');
      const read = readCell(text, indicator, figure.power);
      const said = `${heading} : ${text}`.slice(0, 120);
      if (!read.ok) remarks.push({ code: remarkOf(read.refusals), text: said });
      if (!read.ok || read.value.is === 'blank') continue;
      const key = keyOf(actor, figure);
      const { figures: above, stated } = history.givenTo(actor);
      const before = [...(stored.get(key) ?? []), ...above.filter((one) => keyOf(actor, one) === key)];
      const content = read.value;
      if (history.earlier?.size) stated.figures.push({ ...figure, content });
      if (before.some((one) => one.sourceKey === sourceKey && sameFigure(one.content, content))) continue;
      const rival = before.some((one) => !sameFigure(one.content, content));
      const [shown, ...competing] = figuresOfYear(current.get(actor), figure.year, indicator, indicators);
      const isHidden = hiderOf(aboutFigure(indicator, figure.year), history.choices?.get(actor)) !== null;
      const isStillPublic = [shown, ...competing].some(
        (one) => one && !one.confidential && sameFigure(one.content, content),
      );
      if (isHidden && isStillPublic && !figure.confidential) continue;
      const confidential = figure.confidential === true || isHidden;
      const added = { content, period: figure.year, confidential };
      const isEarlier = ({ id }: Figure): boolean =>
        figure.yearAt === undefined && history.earlier?.has(id) === true;
      const follows = shown !== undefined && isEarlier(shown);
      if (follows && !rival && (!confidential || shown.confidential) && shown.mark === source.mark) continue;
      const unshown = rival ? 'FIGURE_BESIDE' : 'FIGURE_ADDED';
      const code = shown ? effectOn(shown, added, source, indicator) : unshown;
      const subject = yearKey(actor, indicator.type ?? indicator.code, figure.year);
      const wasRemoved =
        code !== 'FIGURE_CONFIRMS' &&
        !before.some((one) => sameFigure(one.content, content)) &&
        removed.get(subject)?.some((one) => sameFigure(one.content, content));
      if (history.confidential?.has(subject) || (wasRemoved && shown?.confidential)) {
        remarks.push({ code: 'CONFIDENTIAL_KEPT', text: heading });
        continue;
      }
      const isTicked = history.replaced?.has(row.line) ?? false;
      if (wasRemoved && code === 'FIGURE_BESIDE') {
        remarks.push(removedRemark({ figure, heading, indicator }, shown, content, isTicked));
        continue;
      }
      if (code === 'FIGURE_ADDED' && !isTicked && (wasRemoved || isTyped(actor, key, content, shown))) {
        remarks.push(keptRemark(heading, plainFigure(shown?.content), plainFigure(content)));
        continue;
      }
      const effects = competing.map((one) => !isEarlier(one) && effectOn(one, added, source, indicator));
      const effect = code === 'FIGURE_BESIDE' && follows && !effects.includes(code) ? 'FIGURE_ADDED' : code;
      const isWithheld = isHidden && !figure.confidential && effect !== 'FIGURE_CONFIRMS';
      const remark = { text: said, column: index, stored: storedOf(content) };
      const replaced = shown && replacedOf(shown.content);
      remarks.push({ code: isWithheld ? 'FIGURE_CONFIDENTIAL' : effect, ...remark, replaced });
      if (content.is === 'words') remarks.push(wordsRemark(indicator, text));
      figures.push(plannedFigure(indicator, figure, content, figure.confidential === true));
      above.push({ actor, code: figure.code, year: figure.year, content, sourceKey });
    }
    const outcome = row.outcome === 'unchanged' && figures.length > 0 ? 'updated' : row.outcome;
    return { ...row, outcome, remarks: [...row.remarks, ...remarks], figures };
  });
}

/** Tells the figures that were typed or accepted since the last import. */
function typedTest(
  history: FigureHistory,
): (actor: string, key: string, content: FigureContent, shown?: Figure) => boolean {
  const imported = new Map(history.imported.map((one) => [keyOf(one.actor, one), one.content]));
  const named = new Set(history.imported.map((one) => one.actor));
  return (actor, key, content, shown) => {
    const last = imported.get(key);
    if (last === undefined) return history.isOwnFile && named.has(actor) && shown !== undefined;
    return (history.isOwnFile || sameFigure(last, content)) && !(shown && sameFigure(shown.content, last));
  };
}

/** Gives the row's own year to the columns that take it from another. A figure without one is left out, with a remark. */
function datedByRow<Column extends FigureCell & { readonly index: number }>(
  columns: readonly Column[],
  cells: readonly string[],
  readOn: string,
  remarks: RowRemark[],
): Column[] {
  return columns.flatMap((column) => {
    const { figure, heading, index } = column;
    if (figure.yearAt === undefined) return [column];
    const [year, other] = yearsOfHeading(plainYear(cells[figure.yearAt] ?? ''));
    if (year && !other && year <= readOn) return [{ ...column, figure: { ...figure, year } }];
    const { text } = cleanCell(cells[index] ?? '');
    if (text !== '')
      remarks.push({ code: 'FIGURE_YEAR_UNKNOWN', text: `${heading} : ${text}`.slice(0, 120) });
    return [];
  });
}

function readCell(text: string, indicator: TypedIndicator, power: number): Result<ReadNumber, NumberFault> {
  if (indicator.type === 'headcount') return readHeadcount(text, power);
  return readNumber(
    indicator.unit.fr.includes('%') ? text.replace(/ ?%$/, '') : text,
    indicator.measure,
    power,
  );
}

function plannedFigure(
  { id, measure, kind }: TypedIndicator,
  { year: period, note }: FigureColumn,
  content: FigureContent,
  confidential: boolean,
): PlannedFigure {
  return {
    indicator: { id, measure, kind },
    period,
    content,
    ...(note && { note }),
    ...(confidential && { confidential }),
  };
}

/** The one that is shown comes first. */
function figuresOfYear(
  held: ActorFigures | undefined,
  year: string,
  indicator: TypedIndicator,
  indicators: readonly TypedIndicator[],
): Figure[] {
  const own = held?.years.find(
    (one) => String(one.year) === year && indicatorOfYear(one, indicators) === indicator,
  );
  return own ? [...own.shown, ...own.competing] : [];
}

function wordsRemark({ type }: TypedIndicator, text: string): RowRemark {
  return { code: type === 'headcount' && readBracket(text) ? 'HEADCOUNT_BRACKET' : 'FIGURE_IN_WORDS', text };
}

interface FigureCell {
  readonly figure: FigureColumn;
  readonly heading: string;
  readonly indicator: TypedIndicator;
}

/** For a removed figure that would not be shown if it were stored again. A tick can only restore a headcount, as an edit of the table. */
function removedRemark(
  { figure, heading, indicator }: FigureCell,
  shown: Figure | undefined,
  content: FigureContent,
  isTicked: boolean,
): RowRemark {
  const [before, after] = [plainFigure(shown?.content), plainFigure(content)];
  const kept = keptRemark(heading, before, after);
  if (indicator.type !== 'headcount' || !/^\d+ \d+$/.test(`${before} ${after}`))
    return { ...kept, code: 'FIGURE_REMOVED' };
  return isTicked ? editRemark(headcountField(Number(figure.year)), before, after) : kept;
}

/** Whether a new figure will be shown instead of the current one. */
function effectOn(
  shown: Figure,
  { content, period, confidential }: Pick<Figure, 'content' | 'period' | 'confidential'>,
  { mark, readOn }: ImportSource,
  { type }: TypedIndicator,
): RowRemark['code'] {
  if (sameFigure(shown.content, content)) return 'FIGURE_CONFIRMS';
  if (content.is === 'words' && storedOf(shown.content)) return 'FIGURE_BESIDE';
  // An exact headcount or turnover comes before words, whatever their sources.
  if (type !== null && storedOf(content) && !storedOf(shown.content)) return 'FIGURE_ADDED';
  // Between two headcounts or turnovers that are as reliable, the public one is shown.
  if (type !== null && mark === shown.mark && confidential !== shown.confidential && storedOf(shown.content))
    return confidential ? 'FIGURE_BESIDE' : 'FIGURE_ADDED';
  const added = { ...shown, content, period, mark, readOn, rank: Number.MAX_SAFE_INTEGER };
  return byShownRule(added, shown) < 0 ? 'FIGURE_ADDED' : 'FIGURE_BESIDE';
}

function remarkOf([fault]: readonly NumberFault[]): RowRemark['code'] {
  if (fault === 'NUMBER_AMBIGUOUS') return 'FIGURE_AMBIGUOUS';
  return fault === 'NUMBER_TOO_FINE' ? 'FIGURE_TOO_FINE' : 'FIGURE_UNREAD';
}

function storedOf(content: FigureContent): RowRemark['stored'] {
  if (content.is === 'money') return { cents: String(content.cents) };
  return content.is === 'number' ? { number: content.number } : undefined;
}

export function replacedOf(content: FigureContent): RowRemark['replaced'] {
  return content.is === 'words' ? { words: content.words } : storedOf(content);
}

function plainFigure(content?: FigureContent): string {
  if (content?.is === 'money') return decimalEuros(content.cents);
  if (content?.is === 'words') return content.words;
  return content?.is === 'number' ? content.number : '';
}

function keyOf(actor: string, { code, year }: Pick<FigureColumn, 'code' | 'year'>): string {
  return `${actor} ${code} ${year}`;
}
