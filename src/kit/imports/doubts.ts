// Asks about the columns themselves: one that is missing, one that is not read but may matter, and how dates and numbers are written.

import {
  firstDistinct,
  mapWithPauses,
  type Sequence,
  someWithPauses,
  withFewerRepeats,
} from '../base/sequence.ts';
import { plainWords } from '../base/text.ts';
import { parseDayNumber } from '../dates/parse-date.ts';
import {
  dateOrderIn,
  decimalMarkIn,
  isAmbiguousDate,
  isAmbiguousNumber,
  notationExamples,
} from '../tables/notation.ts';
import type { StoredRows } from '../tables/stored-rows.ts';
import { columnName } from './answers.ts';
import { holdsFewWords, mostly, periodStart, testedMax } from './column-values.ts';
import { addressColumns, mailRefusalField } from './mail-refusals/columns.ts';
import { questionWords } from './messages.ts';
import { type Ask, questionName, type ValueOption } from './questions.ts';
import { type ColumnChoice, fieldOf, type ImportTarget, type TargetField } from './target.ts';

type Columns = readonly ColumnChoice[];

const decidingHeading =
  /\b(?:statuts?|status|state|etat|situation|decision|avis|issue|resultat|result|outcome|type|kind|nature|devise|currency|monnaie|part|quote|share|taux|pourcentage|percent\w*|pa[iy]\w*|regle\w*|rembours\w*|refund\w*|annul\w*|cancel\w*|void\w*|presen\w*|attend(?:ed|ance))\b/;
/** This list only spares questions: a heading that it lacks is asked about. */
const describingHeading =
  /\b(?:nom|prenom|name|civilite|sexe|genre|gender|adresse|address|rue|ville|city|town|commune|departement|region|pays|country|secteurs?|sectors?|filiere|direction|activite|metier|profession|poste|job|langue|language|naissance|birth|tel|telephone|phone|mobile|id|identifiant|code)\b/;

function isShare(cell: string): boolean {
  return /^0[.,]\d*[1-9]|^\d\d?(?:[.,]\d+)? ?%$/.test(cell);
}

/** Whether a column looks like a status, a kind, a currency, a share, or a date that only some rows have. */
export function mayDecide(heading: string, cells: Sequence<string>, rowCount: number): boolean {
  const words = plainWords(heading.replace(/(\p{Ll})(\p{Lu})/gu, '$1 $2')).replace(
    /\b(?:pays|payeur|payer)\b/g,
    'nom',
  );
  if (!cells.some(() => true)) return false;
  if (mostly('currency', cells)) return cells.some((cell) => cell !== 'EUR' && cell !== '€');
  if (mostly('number', cells) && cells.some(isShare)) return true;
  if (describingHeading.test(words) && !decidingHeading.test(words)) return false;
  const isPartlyFilled = cells.length < rowCount;
  if (mostly('date', cells) || mostly('time', cells)) return isPartlyFilled;
  if (decidingHeading.test(words) || heading.includes('%')) return !mostly('email', cells);
  const varies = isPartlyFilled || firstDistinct(cells, 2).length > 1;
  return varies && (holdsFewWords(cells) || mostly('yes-no', cells));
}

function examplesOf(cells: Sequence<string>): string[] {
  return [...new Set(cells.slice(0, 2000))].slice(0, 5).map((cell) => cell.slice(0, 40));
}

const zero = /^\D{0,4}0(?:[.,]0+)?\D{0,4}$/;

/** Whether none of the `open` fields could hold this column, so that asking about it would change nothing. */
async function changesNothing(
  target: ImportTarget,
  open: readonly TargetField[],
  heading: string,
  cells: Sequence<string>,
): Promise<boolean> {
  const [first, values] = [firstDistinct(cells, testedMax), withFewerRepeats(cells)];
  if (mostly('number', first) && values.every((cell) => zero.test(cell))) return true;
  const isKnown = (cell: string): boolean => open.some(({ vocabulary }) => vocabulary?.knows(cell));
  if (await someWithPauses(values, (cell) => /\p{L}|%|[.,]/u.test(cell) && isKnown(cell))) return false;
  // A status may be coded with a digit, but no status, kind or currency is an amount.
  const isAmounts =
    mostly('number', first) && values.some((cell) => /\d\D?\d\D?\d/.test(cell)) && !values.some(isShare);
  if (isAmounts)
    return (
      open.every(({ vocabulary, holds }) => vocabulary || holds === 'currency') &&
      !(await someWithPauses(values, isKnown))
    );
  const words = ` ${plainWords(heading)} `;
  const isOfNames = ({ name, holds, decides, headings = [] }: TargetField): boolean =>
    holds === 'name' &&
    !decides &&
    !target.required?.flat().includes(name) &&
    headings.some((one) => words.includes(` ${plainWords(one)} `));
  // "Lead Investors" holds names, as "Investors" does.
  return !decidingHeading.test(words) && mostly('name', first) && target.fields.some(isOfNames);
}

const ignored = 'ignored';

/** Asks what each unread column holds, where it may be one of the target's deciding fields. `removed`: the person has just set it aside. */
export function askUnreadColumns(
  target: ImportTarget,
  columns: Columns,
  rows: StoredRows,
  { ask, removed }: { readonly ask: Ask; readonly removed: (column: ColumnChoice) => boolean },
): Promise<Columns> {
  const free = target.fields.filter(
    ({ name, repeats }) => repeats || !columns.some((one) => one.field === name),
  );
  const open = free.filter((field) => field.decides);
  const hasAddresses = addressColumns(target, columns).length > 0;
  const options: ValueOption[] = [
    ...[
      ...open,
      ...free.filter((field) => !field.decides && (field !== mailRefusalField || hasAddresses)),
    ].map(({ name, label }) => ({
      value: name,
      label,
    })),
    { value: ignored, label: questionWords.ignoreColumn },
  ];
  return mapWithPauses(columns, async (column) => {
    if (column.field !== null || column.keep || open.length === 0) return column;
    const cells = rows.filled(column.index);
    const isDoubtful =
      target.suspects?.(column.heading, cells) || mayDecide(column.heading, cells, rows.length);
    if (target.ignores?.(column.heading, cells) || !isDoubtful) return column;
    if (await changesNothing(target, open, column.heading, cells)) return column;
    const answer = ask({
      name: questionName('column', plainWords(column.heading) || column.index),
      label: questionWords.unreadColumn(columnName(column)),
      hint: questionWords.valuesSeen(examplesOf(cells)),
      options,
      suggested: removed(column) ? ignored : undefined,
      remembered: true,
    });
    return answer === undefined || answer === ignored ? column : { ...column, field: answer };
  });
}

/** Dates are no amounts, and numbers are no dates, unless they may be years or a workbook's day numbers. */
function mayHold({ type }: TargetField, heading: string, cells: Sequence<string>): boolean {
  if (type === 'amount') return !mostly('date', cells);
  if (type !== 'date' || !mostly('number', cells) || mostly('date', cells)) return true;
  const isDay = (cell: string): boolean =>
    parseDayNumber(cell) !== null || /^(?:19|20)\d\d(?:\d{4})?$/.test(cell);
  return !/montant|amount|\p{Sc}/iu.test(heading) && cells.filter(isDay).length * 2 > cells.length;
}

/** Asks which column holds each required field that has none. */
export function askMissingColumns(
  target: ImportTarget,
  chosen: Columns,
  ask: Ask,
  rows?: StoredRows,
): Columns {
  let columns = chosen;
  for (const names of target.required ?? []) {
    const field = fieldOf(target, { field: names[0] ?? null });
    if (!field || columns.some((one) => names.includes(one.field ?? ''))) continue;
    const isFree = (one: ColumnChoice): boolean =>
      one.field === null || Boolean(fieldOf(target, one)?.creates);
    // A column of first names may be all that a list has for a name.
    const taken = columns.filter((one) => !isFree(one) && !target.required?.flat().includes(one.field ?? ''));
    const labels = names.flatMap((name) => fieldOf(target, { field: name })?.label ?? []);
    const hint =
      labels.length > 1 ? questionWords.missingColumnsHint(labels) : questionWords.missingColumnHint;
    const options = [...columns.filter(isFree), ...(field.holds === 'name' ? taken : [])]
      .filter((one) => mayHold(field, one.heading, rows?.filled(one.index) ?? []))
      .map((one) => ({ value: String(one.index), label: { fr: columnName(one), en: columnName(one) } }));
    const answer = ask({
      name: `column-of-${field.name}`,
      label: questionWords.missingColumn(field.label),
      ...(field.mayLackColumn
        ? { options: [...options, { value: ignored, label: questionWords.noOtherColumn }] }
        : { options, hint }),
    });
    columns = columns.map((one) => (String(one.index) === answer ? { ...one, field: field.name } : one));
  }
  return columns;
}

/** Offers the filled columns for each required field whose own column is empty in every row. */
export function askEmptyColumns(target: ImportTarget, chosen: Columns, ask: Ask, rows: StoredRows): Columns {
  const isFilled = ({ index }: ColumnChoice): boolean => rows.filled(index).some(() => true);
  let columns = chosen;
  for (const names of target.required ?? []) {
    const own = columns.filter((one) => names.includes(one.field ?? ''));
    const [empty] = own;
    const field = empty && fieldOf(target, empty);
    if (!empty || !field || own.some(isFilled)) continue;
    const others = columns.filter((one) => one.field === null && looksLike(field, rows.filled(one.index)));
    if (others.length === 0) continue;
    const answer = ask({
      name: `filled-column-${field.name}`,
      label: questionWords.missingColumn(field.label),
      hint: questionWords.emptyColumn(columnName(empty)),
      options: [
        ...others.map((one) => ({
          value: String(one.index),
          label: { fr: columnName(one), en: columnName(one) },
        })),
        { value: ignored, label: questionWords.noOtherColumn },
      ],
    });
    if (answer === undefined || answer === ignored) continue;
    columns = columns.map((one) => {
      if (one === empty) return { ...one, field: null };
      return String(one.index) === answer ? { ...one, field: field.name } : one;
    });
  }
  return columns;
}

function looksLike({ type, holds }: TargetField, cells: Sequence<string>): boolean {
  if (type === 'date') return mostly('date', cells.map(periodStart)) || mostly('year', cells);
  return mostly(type === 'amount' || type === 'number' ? 'number' : (holds ?? 'name'), cells);
}

export function doubleQuestion(field: string | null | undefined): string {
  return `column-for-${field}`;
}

/** Asks which of several columns holds a field, where Totem itself found them all. */
export function askDoubledColumns(
  target: ImportTarget,
  columns: Columns,
  ask: Ask,
  isGuessed: (column: ColumnChoice) => boolean,
): Columns {
  return columns.map((column) => {
    const field = fieldOf(target, column);
    const same = columns.filter((one) => one.field === column.field);
    if (!field || field.repeats || same.length < 2 || !same.every(isGuessed)) return column;
    const answer = ask({
      name: doubleQuestion(field.name),
      label: questionWords.missingColumn(field.label),
      options: same.map((one) => ({
        value: String(one.index),
        label: { fr: columnName(one), en: columnName(one) },
      })),
    });
    const { index, heading, keep } = column;
    return answer === undefined || answer === String(index) ? column : { index, heading, keep, field: null };
  });
}

/** Settles the ambiguous dates and numbers of each column from the whole file, and asks once where nothing does. */
export function askNotation(
  target: ImportTarget,
  columns: Columns,
  rows: StoredRows,
  ask: Ask,
): Promise<Columns> {
  let examples: string[] | undefined;
  const shownBy: ShownBy = async (read, cells) => {
    const own = read(cells, () => []);
    if (own !== null) return own;
    examples ??= await notationExamples(columns.map(({ index }) => rows.typed(index)));
    return read([], () => [examples ?? []]);
  };
  const notationOf = async (column: ColumnChoice): Promise<ColumnChoice['notation']> => {
    const { type, holds, isWhole } = fieldOf(target, column) ?? {};
    const cells = withFewerRepeats(rows.typed(column.index));
    if (type === 'date' || holds === 'date')
      return column.dateOrder ? undefined : dateNotation(cells, shownBy, ask);
    if (type !== 'amount' && type !== 'number' && holds !== 'number') return undefined;
    const example = cells.find(isAmbiguousNumber);
    if (example === undefined) return undefined;
    if (isWhole && !column.power) return { mark: example.includes(',') ? '.' : ',' };
    const mark = (await shownBy(decimalMarkIn, cells)) ?? askMark(example, ask);
    return mark && { mark };
  };
  return mapWithPauses(columns, async (column) => ({ ...column, notation: await notationOf(column) }));
}

/** The order or the mark that these cells show, else the one that the whole file shows. */
type ShownBy = <Notation>(
  read: (column: Sequence<string>, all: () => string[][]) => Notation | null,
  cells: Sequence<string>,
) => Promise<Notation | null>;

async function dateNotation(
  cells: Sequence<string>,
  shownBy: ShownBy,
  ask: Ask,
): Promise<ColumnChoice['notation']> {
  const example = cells.find(isAmbiguousDate);
  if (example === undefined) return undefined;
  const order =
    (await shownBy(dateOrderIn, cells)) ??
    ask({ name: 'dates', remembered: true, ...questionWords.dateOrder(example) });
  return order === 'day-first' || order === 'month-first' ? { order } : undefined;
}

function askMark(example: string, ask: Ask): ',' | '.' | undefined {
  const answer = ask({
    name: 'decimals',
    remembered: true,
    ...questionWords.decimalMark(example),
  });
  return answer === ',' || answer === '.' ? answer : undefined;
}
