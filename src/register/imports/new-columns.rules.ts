// The columns of a list of organisations that no field would keep whole become private columns.

import { hasFixedRate } from '#kit/base/currency.ts';
import {
  lazy,
  mapWithPauses,
  type Sequence,
  someWithPauses,
  withFewerRepeats,
  withPauses,
} from '#kit/base/sequence.ts';
import { parseSiret } from '#kit/base/siren.ts';
import { TextCounts } from '#kit/base/text-counts.ts';
import { readWebsite } from '#kit/base/web-address.ts';
import { cleanCell } from '#kit/fields/cells.ts';
import { mostly, testedMax, type ValueKind } from '#kit/imports/column-values.ts';
import { yearsOfHeading } from '#kit/imports/periods.ts';
import { proposeColumns } from '#kit/imports/propose.ts';
import type { Review } from '#kit/imports/review.ts';
import { type ChosenRows, splitNames, withoutPageLinks } from '#kit/imports/rows.ts';
import { type Choices, type ColumnChoice, fieldOf, type ImportTarget } from '#kit/imports/target.ts';
import { isSummaryRow } from '#kit/tables/layout.ts';
import { notCalculated } from '#kit/tables/sheet.ts';
import { headingKey, linkTypes } from '#register/actors/model/import-fields.rules.ts';
import { readLayer } from '#register/actors/model/taxonomy.rules.ts';
import { isGroupHeading } from '#register/team-table/table/groups/rules.ts';
import { nameKey } from '#sirene/public.ts';
import { columnType, holdsNumbers, unitOf } from './column-types.rules.ts';
import { raisedField, raisedToDateField } from './column-values.rules.ts';
import { ownOf } from './own-columns.rules.ts';
import type { PlacedColumn } from './places/columns.rules.ts';
import { isHeaderAgain } from './plan-import.rules.ts';
import { holdsLargeAmounts } from './proposals/amount-columns.rules.ts';
import { mayBeYearly } from './proposals/figure-columns.rules.ts';
import { noYear } from './proposals/figure-years.rules.ts';
import { holdsEuros } from './proposals/raised-to-date.rules.ts';
import { saysMissing, shareOf } from './proposals/samples.rules.ts';
import { withSummaryLanguage } from './proposals/summary-columns.rules.ts';

/** An address is checked, but stored nowhere: this field also keeps it in a private column. */
export const keptAddress = 'address:kept';

const cleanedMax = { count: 5_000, length: 200 };

/** The clean cells of a column, without the blank ones. The first short ones are cleaned once. */
function cellsOf(rows: ChosenRows, index: number): Sequence<string> {
  const cleaned = new Map<string, string>([[notCalculated, '']]);
  return lazy(function* () {
    for (const cell of rows.filled(index)) {
      const text = cleaned.get(cell) ?? cleanCell(withoutPageLinks(cell)).text;
      if (cleaned.size < cleanedMax.count && cell.length <= cleanedMax.length) cleaned.set(cell, text);
      if (text !== '') yield text;
    }
  });
}

export function dataRows({ columns }: Choices, rows: ChosenRows): Promise<ChosenRows> {
  return rows.where((row) => !row.ragged && !isSummaryRow(row.cells) && !isHeaderAgain(row, columns));
}

function asPrivate({ index, heading, keep }: ColumnChoice, cells: Sequence<string>): ColumnChoice {
  return { index, heading, keep, field: `column:${columnType(heading, cells)}:new` };
}

export interface ListContext {
  readonly target: ImportTarget;
  /** The applied import whose choices are suggested. */
  readonly follows?: Choices | undefined;
  /** The columns of records, whose keys have their own columns. */
  readonly records?: readonly number[] | undefined;
  /** The keys of own columns that are not suggested for this file, unless it is an export. */
  readonly reserved?: readonly string[];
  isListed(name: string): boolean;
}

async function atLeastHalf(cells: Sequence<string>, test: (cell: string) => boolean): Promise<boolean> {
  let lead = 0;
  for await (const cell of withPauses(cells)) lead += test(cell) ? 1 : -1;
  return lead >= 0;
}

/** Whether a column of links names an organisation of the file or of the directory. */
async function namesListed(
  cells: Sequence<string>,
  ownNames: Sequence<string>,
  { isListed }: ListContext,
): Promise<boolean> {
  const keys = new TextCounts();
  for await (const name of withPauses(ownNames)) keys.add(nameKey(name));
  const names = withFewerRepeats(cells).flatMap((cell) => [
    ...new Set([...splitNames(cell).map((name) => name.replace(/ \([^()]*\d{4}\)$/, '')), cell]),
  ]);
  return someWithPauses(withFewerRepeats(names), (name) => keys.get(nameKey(name)) > 0 || isListed(name));
}

/** Whether the field that a heading suggests would read most of the column's values. `names` are those of the file's organisations. */
async function isRead(
  column: ColumnChoice,
  cells: Sequence<string>,
  names: Sequence<string>,
  context: ListContext,
): Promise<boolean> {
  const { field, heading } = column;
  const most = (test: (cell: string) => boolean): Promise<boolean> => atLeastHalf(cells, test);
  const { vocabulary } = fieldOf(context.target, column) ?? {};
  if (field === 'kind')
    return someWithPauses(
      withFewerRepeats(cells),
      (cell) => vocabulary?.knows(cell) || vocabulary?.propose?.(cell),
    );
  if (field === 'layer') return most((cell) => readLayer(cell) !== null);
  if (field === 'source_url') return most((cell) => readWebsite(cell) !== null);
  // « Article » may be the grammatical one before a name: « à l' », « dans le ».
  if (field === 'source_title' && headingKey(heading) === 'article') return most((cell) => cell.length > 7);
  if (field === 'active_from' || field === 'active_until') return most((cell) => /\d/.test(cell));
  if (field === 'domains') return !mostly('number', cells);
  if (linkTypes.some((one) => one.field === field)) return namesListed(cells, names, context);
  if (field === raisedToDateField)
    return holdsEuros({ heading, cells: cells.filter((cell) => !saysMissing(cell)).slice(0, testedMax) });
  if (!field?.startsWith('figure:')) return true;
  if (fieldOf(context.target, column)?.isWhole && (await most((cell) => /\d/.test(cell)))) return true;
  const isUndated = yearsOfHeading(heading).length === 0;
  const isInEuros = hasFixedRate(column.currency ?? 'EUR');
  const isRaised = field === raisedField;
  if (isRaised && isUndated && !mayBeYearly(heading, cells)) return false;
  // Under « Levée de fonds », a list may also say yes or no.
  if (isRaised && !(isInEuros && (await most((cell) => /\d/.test(cell))))) return false;
  const isClear =
    column.power !== null &&
    isInEuros &&
    (isRaised || holdsNumbers(cells) || holdsLargeAmounts(heading, cells));
  return isInEuros && !/[$£]/.test(unitOf(cells) ?? '') && (isClear || !isUndated);
}

/** The columns that Totem itself adds to a file: those of an export, and the reason in the file of refused rows. */
function isTotems({ index, heading }: ColumnChoice, { columns }: Choices): boolean {
  const version = columns.find(({ field }) => field === 'version');
  if (version) return index < version.index || isGroupHeading(heading);
  if (columns.some((one) => one.heading === 'kind_fr')) return true;
  const lastTwo = columns.slice(-2).map((one) => one.heading);
  if (/^(?:Ligne,Motif|Line,Reason)$/.test(lastTwo.join()) && index >= columns.length - 2) return true;
  return columns.some((one) => one.field !== null && heading === `${one.heading} Precision`);
}

const valueKinds: Readonly<Record<string, ValueKind>> = {
  number: 'number',
  date: 'date',
  boolean: 'yes-no',
  link: 'website',
  email: 'email',
  phone: 'phone',
};

/** A column of numbers that one file left would lose the next file's texts. */
function mayHold(ownField: string, cells: Sequence<string>): boolean {
  const [, type = ''] = ownField.split(':');
  const kind = valueKinds[type];
  const fits = (cell: string): boolean =>
    kind === undefined || mostly(kind, [cell]) || (kind === 'date' && mostly('year', [cell]));
  return !cells.some(Boolean) || cells.slice(0, testedMax).some(fits) || columnType('', cells) === type;
}

/** A column that an earlier file created may have been given a number, or a shorter name. */
function createdFor(
  { heading }: ColumnChoice,
  target: ImportTarget,
  taken: ReadonlySet<string | null>,
  cells: Sequence<string>,
): string | undefined {
  const key = headingKey(heading.slice(0, 90));
  return target.fields.find(
    ({ name, fallbackFor, headings = fallbackFor ?? [] }) =>
      name.startsWith('column:') &&
      !taken.has(name) &&
      key !== '' &&
      headings.some((label) => [label, label.replace(/ \(\d+\)$/, '')].map(headingKey).includes(key)) &&
      (!fallbackFor || mayHold(name, cells)),
  )?.name;
}

/** An address goes to the private column that an earlier import created for it, if there is one. */
export function withAddressKept(target: ImportTarget, columns: readonly ColumnChoice[]): PlacedColumn[] {
  const taken = new Set(columns.map(({ field }) => field));
  const fields = target.fields.filter(
    ({ name, fallbackFor }) => fallbackFor && name.startsWith('column:text:'),
  );
  return columns.map((column) => {
    if (column.field !== keptAddress) return column;
    const keptIn = createdFor(column, { ...target, fields }, taken, []);
    taken.add(keptIn ?? null);
    return { ...column, keptIn };
  });
}

function isSecondFigure({ index, field, heading }: ColumnChoice, all: readonly ColumnChoice[]): boolean {
  const [year] = field?.startsWith('figure:') ? yearsOfHeading(heading) : [];
  return (
    year !== undefined &&
    all.slice(0, index).some((one) => one.field === field && yearsOfHeading(one.heading)[0] === year)
  );
}

/** Completes the suggested columns from every row of the file. What the team chose for an earlier import stays. */
export async function withPrivateColumns(
  choices: Choices,
  all: ChosenRows,
  context: ListContext,
): Promise<Choices> {
  const { target, follows } = context;
  const rows = await dataRows(choices, all);
  const nameAt = choices.columns.findIndex(({ field }) => field === 'name');
  const names = cellsOf(rows, nameAt);
  const isExport = choices.columns.some(({ field }) => field === 'version');
  const reserved = target.fields
    .map(({ name }): string | null => name)
    .filter((name) => !isExport && context.reserved?.includes(ownOf(name)?.key ?? ''));
  const taken = new Set([...choices.columns.map(({ field }) => field), ...reserved]);
  const inEarlierColumn = (column: ColumnChoice): ColumnChoice | undefined => {
    const { index, heading, keep } = column;
    const field = createdFor(column, target, taken, cellsOf(rows, index));
    taken.add(field ?? null);
    return field === undefined ? undefined : { index, heading, keep, field };
  };
  const read = await mapWithPauses(choices.columns, async (column): Promise<ColumnChoice> => {
    const { index, heading, field } = column;
    if (context.records?.includes(index)) return { index, heading, field: null };
    if (reserved.includes(field)) return inEarlierColumn(column) ?? asPrivate(column, cellsOf(rows, index));
    if (isTotems(column, choices) || (field?.startsWith('column:') && !field.endsWith(':new'))) return column;
    const cells = cellsOf(rows, index);
    const last = follows?.columns.find((one) => headingKey(one.heading) === headingKey(heading));
    const isNew = field === null || field === keptAddress || field.startsWith('column:');
    const isChosen = field === null ? last?.isDeclined : !isNew && last?.field === field;
    if (isChosen) return column;
    if (!cells.some(Boolean)) return (isNew && inEarlierColumn(column)) || column;
    if (
      field === null &&
      !taken.has('siret') &&
      !taken.has('siren') &&
      shareOf(cells.slice(0, testedMax), parseSiret) >= 0.75
    ) {
      taken.add('siret');
      return { ...column, field: 'siret' };
    }
    if (!isNew && field !== 'address' && (await isRead(column, cells, names, context))) return column;
    if (field === 'address' || field === keptAddress) return { ...column, field: keptAddress };
    const earlier = inEarlierColumn(column);
    if (earlier) return earlier;
    return isNew && field !== null && mayHold(field, cells) ? column : asPrivate(column, cells);
  });
  // Without a column of links, a day of joining would date nothing.
  const hasLinks = read.some(({ field }) => linkTypes.some((one) => one.field === field));
  const columns = read.map((column) => {
    const cells = cellsOf(rows, column.index);
    const isLone = !hasLinks && column.field?.startsWith('link_') && cells.some(Boolean);
    return isLone || isSecondFigure(column, read)
      ? (inEarlierColumn(column) ?? asPrivate(column, cells))
      : column;
  });
  return { ...choices, columns: withSummaryLanguage(columns, rows) };
}

/** Notes on each private column whether a field would have read it: if so the team chose to keep it private, for later files too. */
export async function withLeftOver({ target, sheet, rows }: Review, choices: Choices): Promise<Choices> {
  const isPrivate = ({ field }: ColumnChoice): boolean => field?.startsWith('column:') === true;
  if (!choices.columns.some(isPrivate)) return choices;
  const proposed = proposeColumns(target, sheet, choices.headerLine);
  const names = cellsOf(
    rows,
    choices.columns.findIndex(({ field }) => field === 'name'),
  );
  const columns = await mapWithPauses(choices.columns, async (column): Promise<ColumnChoice> => {
    const guess = proposed[column.index];
    if (!isPrivate(column) || !guess) return column;
    const isOther = guess.field !== null && guess.field !== column.field;
    if (
      isOther &&
      (await isRead(guess, cellsOf(rows, column.index), names, { target, isListed: () => true }))
    )
      return { ...column, isLeftOver: false };
    return column.field?.endsWith(':new') ? { ...column, isLeftOver: true } : column;
  });
  return { ...choices, columns };
}

/** The choices to import with. They also note the filled columns that the team left out, so that the next file does too. */
export async function finalColumns(choices: Choices, all: ChosenRows): Promise<Choices> {
  const data = choices.columns.some(({ year }) => year === noYear) ? await dataRows(choices, all) : all;
  const columns = await mapWithPauses(choices.columns, (column): ColumnChoice => {
    if (column.year === noYear)
      return {
        ...asPrivate(column, cellsOf(data, column.index)),
        notation: column.notation,
        undated: column,
      };
    const isDeclined = column.field === null && all.filled(column.index).some(Boolean);
    return isDeclined ? { ...column, isDeclined } : column;
  });
  return { ...choices, columns };
}
