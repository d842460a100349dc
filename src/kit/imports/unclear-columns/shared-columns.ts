// A column of units, of currencies or of years describes other columns. Where it could describe several, the page asks which.
import { statedUnit } from '../../base/currency.ts';
import type { Said } from '../../base/i18n.ts';
import type { StoredRows } from '../../tables/stored-rows.ts';
import { columnName } from '../answers.ts';
import { mostly, testedMax } from '../column-values.ts';
import { yearsOfHeading } from '../periods.ts';
import { type Ask, questionName, type ValueOption } from '../questions.ts';
import { headingWords } from '../status-words.ts';
import { type ColumnChoice, fieldOf, type ImportTarget } from '../target.ts';

type Columns = readonly ColumnChoice[];

const words = {
  unit: (column: string): Said => ({
    fr: `À quels montants s’applique la colonne ${column} ?`,
    en: `Which amounts does column ${column} apply to?`,
  }),
  allAmounts: { fr: 'À tous ces montants', en: 'All these amounts' },
  year: (column: string): Said => ({
    fr: `De quoi la colonne ${column} donne-t-elle l’année ?`,
    en: `What does column ${column} give the year of?`,
  }),
  both: { fr: 'Les deux', en: 'Both' },
} as const;

/** Amounts of one subject share their unit, as a turnover and a profit do. */
const subjects: readonly (readonly [string, RegExp])[] = [
  ['dues', /\b(?:cotis\w*|adhesions?|dues)\b/],
  ['accounts', /\b(?:ca|chiffres? d ?affaires?|turnover|revenues?|sales|resultats?|profit|ebitda|bilan)\b/],
  ['valuation', /\b(?:valo|valorisation|valuation)\b/],
  ['raised', /\b(?:levee?s?|raised|fundraising|total funding)\b/],
  ['capital', /\b(?:capital social|share capital)\b/],
];
const staffWords = /\b(?:effectifs?|salaries|emplois|etp|employees|headcount|staff)\b/;
/** Numbers that belong to the same payment as the amounts that are read, or that are no amounts. */
const noOtherSubject =
  /^$|\b(?:montant|amount|fees?|frais|total|net|gross|prix|price|cout|cost|tarif|tva|tax|dons?|reste|solde|id|n|no|numero|code|cp|siren|siret|tel|telephone|phone|quantite|quantity|annee|year|date)\b/;

function headedSubject(heading: string): string | undefined {
  const plain = headingWords(heading).replace(/(\p{L})(?=\d{4})/u, '$1 ');
  return subjects.find(([, pattern]) => pattern.test(plain))?.[0];
}

function isCount(cell: string): boolean {
  return /^\D{0,4}\d/.test(cell);
}

function holdsFigures(rows: StoredRows, { index }: ColumnChoice): boolean {
  const cells = rows.filled(index).slice(0, testedMax);
  const isOther = (['year', 'date'] as const).some((kind) => mostly(kind, cells));
  return cells.filter(isCount).length * 2 > cells.length && !isOther;
}

function namesOf(columns: Columns): Said {
  const names = columns.map(columnName).join(', ');
  return { fr: names, en: names };
}

function isUnitColumn(target: ImportTarget, column: ColumnChoice): boolean {
  const { type, holds } = fieldOf(target, column) ?? {};
  return type === 'unit' || holds === 'currency';
}

interface File {
  readonly target: ImportTarget;
  readonly columns: Columns;
  readonly rows: StoredRows;
  readonly ask: Ask;
}

/** What a column's amounts are, whether it is imported or not. Undefined if `unit` could not apply to it. */
function subjectOf(column: ColumnChoice, unit: ColumnChoice, { target, rows }: File): string | undefined {
  const { type, mayBeSmall, isLarge } = fieldOf(target, column) ?? {};
  const headed = headedSubject(column.heading);
  if (type === 'amount') return mayBeSmall ? 'dues' : (headed ?? (isLarge ? 'raised' : 'amounts'));
  if (column.field !== null && !column.field.startsWith('column:')) return undefined;
  const plain = headingWords(column.heading);
  const isBeside = column.index === unit.index - 1 && !noOtherSubject.test(plain) && !staffWords.test(plain);
  return (headed || isBeside) && holdsFigures(rows, column) ? (headed ?? 'other') : undefined;
}

/** The columns that a column of units applies to. Undefined for every amount, and while the question is open. */
function servedByUnit(unit: ColumnChoice, file: File): Columns | undefined {
  const { target, columns, rows, ask } = file;
  const stated = [...new Set(rows.filled(unit.index).slice(0, 2_000))].map(statedUnit);
  const hasMultiples = stated.some(({ power }) => power !== undefined);
  const bySubject = Map.groupBy(columns, (column) => {
    const subject = column.index === unit.index ? undefined : subjectOf(column, unit, file);
    // A round and its valuation are in one currency.
    return subject === 'valuation' && !hasMultiples ? 'raised' : subject;
  });
  bySubject.delete(undefined);
  const groups = [...bySubject];
  const isPlainEuros =
    !hasMultiples && rows.filled(unit.index).every((cell) => /^(?:€|eur(?:os?)?)$/i.test(cell));
  if (groups.length < 2 || isPlainEuros) return undefined;
  const only = (test: (column: ColumnChoice) => boolean): Columns | undefined => {
    const [first, second] = groups.filter(([, own]) => own.some(test));
    return second ? undefined : first?.[1];
  };
  const named =
    bySubject.get(headedSubject(unit.heading)) ??
    only(({ heading }) => heading !== '' && unit.heading.startsWith(`${heading} `));
  const hasTwin = columns.some(
    (one) => one !== unit && headingWords(one.heading) === headingWords(unit.heading),
  );
  const lacksUnit = ({ heading, index }: ColumnChoice): boolean =>
    [heading, rows.filled(index).find(Boolean) ?? ''].every((text) => !statedUnit(text).currency);
  const found =
    named ?? (hasTwin ? only(({ index }) => index === unit.index - 1) : undefined) ?? only(lacksUnit);
  const isRead = (column: ColumnChoice): boolean => fieldOf(target, column)?.type === 'amount';
  if (found || !columns.some(isRead)) return found;
  const options: ValueOption[] = groups.map(([value = '', own]) => ({ value, label: namesOf(own) }));
  const answer = ask({
    name: questionName('unit-of', unit.index, headingWords(unit.heading)),
    label: words.unit(columnName(unit)),
    options: [...options, { value: 'all', label: words.allAmounts }],
    remembered: true,
  });
  return answer === undefined ? undefined : bySubject.get(answer);
}

/** The columns that a record's year dates, where it stands beside a company's undated figures. Undefined for the record alone. */
function servedByYear(
  year: ColumnChoice,
  record: Said,
  { target, columns, rows, ask }: File,
): Columns | undefined {
  const isDated = ({ heading }: ColumnChoice): boolean => yearsOfHeading(heading).length > 0;
  const isOwn = (column: ColumnChoice): boolean => fieldOf(target, column)?.mayBeSmall === true;
  const figures = columns.filter((column) => {
    const subject =
      headedSubject(column.heading) ?? (staffWords.test(headingWords(column.heading)) && 'staff');
    const isYearly = subject === 'accounts' || subject === 'raised' || subject === 'staff';
    return isYearly && !isOwn(column) && !isDated(column) && holdsFigures(rows, column);
  });
  if (figures.length === 0 || /cotis|adhesion|dues|member|saison|season/.test(headingWords(year.heading)))
    return undefined;
  if (columns.some((column) => isOwn(column) && isDated(column))) return figures;
  const answer = ask({
    name: 'dated-by-year',
    label: words.year(columnName(year)),
    options: [
      { value: 'record', label: record },
      { value: 'figures', label: namesOf(figures) },
      { value: 'both', label: words.both },
    ],
    remembered: true,
  });
  if (answer === 'both') return [...figures, year];
  return answer === 'figures' ? figures : undefined;
}

/** Sets `serves` on each column of units or of years that does not describe the whole row. */
export function withServedColumns(
  target: ImportTarget,
  columns: Columns,
  rows: StoredRows,
  ask: Ask,
): Columns {
  const file = { target, columns, rows, ask };
  const unitField = target.fields.find(({ type }) => type === 'unit')?.name;
  return columns.map((column) => {
    const { serves: _former, ...bare } = column;
    const yearOf = fieldOf(target, column)?.yearOf;
    const isUnit = isUnitColumn(target, column) && unitField !== undefined;
    const served = isUnit ? servedByUnit(column, file) : yearOf && servedByYear(column, yearOf, file);
    if (!served) return bare;
    const serves = served.map(({ index }) => index);
    const isLeftAside = columns.some(
      (one) => fieldOf(target, one)?.type === 'amount' && !served.includes(one),
    );
    // A field of currencies applies to the whole row, whereas a unit is written into the cells that it serves.
    return { ...bare, serves, field: isUnit && isLeftAside ? unitField : column.field };
  });
}
