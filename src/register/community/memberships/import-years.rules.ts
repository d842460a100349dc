// Which year each row of a list of members is for: its own, its column's, its date's, or the one that was chosen.
import { parseDate, parseDayNumber } from '#kit/dates/parse-date.ts';
import { columnName } from '#kit/imports/answers.ts';
import type { ImportCell, ImportRow } from '#kit/imports/cells.ts';
import { askTitleYear } from '#kit/imports/periods.ts';
import { nameKey } from '#kit/imports/person-names.ts';
import type { Ask } from '#kit/imports/questions.ts';
import type { ImportFile } from '#kit/imports/spec.ts';
import { headingWords, isBlank, tickOf } from '#kit/imports/status-words.ts';
import { questions } from './import-words.rules.ts';
import { isYear } from './rules.ts';

/** A row's cells for one year. `year` is null when it cannot be read. */
export interface RowYear {
  readonly year: number | null;
  /** The row or its column gives the year. */
  readonly isStated: boolean;
  cells(field: string): readonly ImportCell[];
}

/** The order of day and month does not matter here, so it is never asked. */
export function yearOfDate(text: string): number | null {
  const full = text.replace(/^(\d\d?[/.-]\d\d?[/.-])(\d\d)(?!\d)/, '$120$2');
  const read = (['day-first', 'month-first'] as const)
    .map((order) => parseDate(full, order))
    .find((one) => one.ok);
  const year = (read?.ok ? read.value : parseDayNumber(text))?.slice(0, 4) ?? '';
  return isYear(year) ? Number(year) : null;
}

/** The one year or season in a text. Null if there is none. */
function yearIn(text: string, ask: Ask): number | null {
  const [, first, last] = /(?<![\d/.-])(?:20)?(\d\d) ?[-/–] ?(?:20)?(\d\d)(?![\d/.-])/.exec(text) ?? [];
  if (Number(last) === Number(first) + 1) {
    const answer = ask({
      name: 'season',
      label: questions.season(text.slice(0, 40)),
      options: [
        { value: 'first', label: questions.firstYear },
        { value: 'last', label: questions.lastYear },
      ],
      remembered: true,
    });
    return 2000 + Number(answer === 'last' ? last : first);
  }
  const [year = '', other] = new Set(
    text.replace(/^(\d)[\s,.](\d{3})0?$/, '$1$2').match(/(?<!\d)\d{4}(?!\d)/g),
  );
  return isYear(year) && other === undefined ? Number(year) : null;
}

/** The years that may be chosen, latest first. */
export function yearChoices(thisYear: number, asked: number): string[] {
  const years = Array.from({ length: thisYear + 5 - 1989 }, (_, age) => thisYear + 5 - age);
  return [...new Set([...years, asked])].sort((a, b) => b - a).map(String);
}

function dateCell(row: ImportRow): ImportCell | undefined {
  return [...row.all('startsOn'), ...row.all('paidOn')].find((cell) => yearOfDate(cell.text) !== null);
}

/** Dues are often paid before their year, and a date may be that of the first membership. Only a member who comes back settles it. */
function usesDates({ rows, ask }: ImportFile, chosen: number): boolean {
  const dated = rows.flatMap((row) => {
    const cell = row.cell('year') === '' ? dateCell(row) : undefined;
    const who = nameKey(['firstName', 'name', 'organisation', 'email'].map(row.cell).join(' '));
    return cell ? [{ who, cell, year: yearOfDate(cell.text) ?? chosen }] : [];
  });
  const other = dated.find(({ year }) => year !== chosen);
  if (other === undefined) return false;
  const isStart = /\b(?:adhesion|membership|debut|start)\b/.test(headingWords(other.cell.column.heading));
  const comesBack = [...Map.groupBy(dated, ({ who }) => who).values()].some((own) => {
    const years = own.map(({ year }) => year);
    return Math.max(...years) - Math.min(...years) >= (isStart ? 1 : 2);
  });
  if (comesBack) return true;
  const options = [
    { value: 'dates', label: questions.ownYear },
    { value: 'chosen', label: questions.oneYear(chosen) },
  ];
  const label = questions.yearOfDates(columnName(other.cell.column), chosen);
  return ask({ name: 'year-of-dates', label, options }, other.cell.text) === 'dates';
}

const yearlyFields = [
  'dues',
  'amountPaid',
  'status',
  'paid',
  'paidOn',
  'method',
  'owing',
  'refunded',
  'member',
];

function isMemberIn(cells: readonly ImportCell[], ask: Ask): boolean {
  const filled = cells.filter((cell) => !isBlank(cell.text) && cell.option() !== 'other');
  if (filled.length === 0) return false;
  if (filled.some((cell) => tickOf(cell.text) !== false && !/^0[.,]00/.test(cell.text))) return true;
  const options = [
    { value: 'none', label: questions.notMember },
    { value: 'unpaid', label: questions.unpaidMember },
  ];
  return ask({ name: 'no-in-year', label: questions.noInYear, options, remembered: true }) === 'unpaid';
}

/** In a list of organisations, a row is a member's only if it says so. */
export function statesMembership({ cells }: RowYear, ask: Ask): boolean {
  const all = yearlyFields.flatMap(cells);
  const filled = all.filter(({ text }) => !isBlank(text));
  const isDenied = all.some((cell) => cell.option() === 'other');
  // A row that has an amount and is said to be no member goes on, to be named with its reason.
  return isDenied
    ? filled.some((cell) => cell.option() === 'paid' || /[1-9]/.test(cell.text))
    : isMemberIn(filled, ask);
}

/** « Adhérent 2025 » beside « Payé » may give the list's year, or only recall last year. */
function isAboutAnotherYear(
  { choices, ask }: ImportFile,
  headed: ReadonlyMap<number, number>,
  chosen: () => number,
): boolean {
  const [year = 0] = headed.values();
  const yearly = choices.columns.filter(({ field }) => yearlyFields.includes(field ?? ''));
  const own = yearly.filter(({ index }) => headed.has(index));
  const [first] = own;
  const hasOnlyDues =
    own.some(({ field }) => field === 'dues') &&
    yearly.every((one) => one.field !== 'dues' || own.includes(one));
  if (!first || own.length === yearly.length || hasOnlyDues || year === chosen()) return false;
  const options = [
    { value: 'column', label: questions.oneYear(year) },
    { value: 'chosen', label: questions.oneYear(chosen()) },
  ];
  const label = questions.yearOfColumn(columnName(first));
  return ask({ name: 'year-of-column', label, options }) === 'chosen';
}

/** Gives a row's years: several, or none, in a file with a column for each year. `byDefault` asks for the default year. */
export function yearReader(file: ImportFile, byDefault: () => number): (row: ImportRow) => RowYear[] {
  const { ask } = file;
  let settled: number | undefined;
  const chosen = (): number => {
    settled ??= askTitleYear(file.titles, byDefault(), ask);
    return settled;
  };
  const headed = new Map(
    file.choices.columns.flatMap(({ index, field, heading }) => {
      const year = yearlyFields.includes(field ?? '') ? yearIn(heading, ask) : null;
      return year === null ? [] : [[index, year] as const];
    }),
  );
  const years = [...new Set(headed.values())].sort();
  const isAside = years.length === 1 && isAboutAnotherYear(file, headed, chosen);
  let isDated: boolean | undefined;
  return (row) => {
    if (years.length > 1)
      return years.flatMap((year) => {
        const isOwn = ({ column }: ImportCell): boolean => headed.get(column.index) === year;
        // A status without a year is about the latest one.
        const isShared = (cell: ImportCell): boolean =>
          !headed.has(cell.column.index) && (year === years.at(-1) || cell.column.field === 'item');
        const cells = (field: string): ImportCell[] =>
          row.all(field).filter((cell) => isOwn(cell) || isShared(cell));
        return isMemberIn(yearlyFields.flatMap(row.all).filter(isOwn), ask)
          ? [{ year, isStated: true, cells }]
          : [];
      });
    const cells = (field: string): readonly ImportCell[] =>
      row.all(field).filter(({ column }) => !isAside || !headed.has(column.index));
    const own = row.cell('year');
    if (own !== '') return [{ year: yearIn(own, ask) ?? yearOfDate(own), isStated: true, cells }];
    if (years[0] !== undefined && !isAside) return [{ year: years[0], isStated: true, cells }];
    isDated ??= usesDates(file, chosen());
    const year = isDated ? yearOfDate(dateCell(row)?.text ?? '') : null;
    return [{ year: year ?? chosen(), isStated: year !== null, cells }];
  };
}
