// The rows that contradict a list's default type: what is asked about them, and the type that they get.
import { withPauses } from '#kit/base/sequence.ts';
import { plainWords } from '#kit/base/text.ts';
import { cleanCell, isPlaceholderDate, readDate } from '#kit/fields/cells.ts';
import type { ImportQuestion } from '#kit/imports/questions.ts';
import type { Review } from '#kit/imports/review.ts';
import { type Choices, fieldOf, type ImportTarget } from '#kit/imports/target.ts';
import { chosenValue } from '#kit/imports/values.ts';
import { unknownSizeKind } from '#register/actors/core/unknown-size.rules.ts';
import type { Kind } from '#register/actors/core/vocabulary.rules.ts';
import { readBracket } from '#register/actors/figures/data/bracket.rules.ts';
import { isCompanyKind } from '#register/actors/figures/data/fact.rules.ts';
import { largeEmployerFrom } from '#register/actors/figures/measure.rules.ts';
import { readHeadcount } from '#register/actors/figures/read-headcount.rules.ts';
import type { MappedColumn } from '#register/actors/model/import-fields.rules.ts';
import { readKind } from '#register/actors/model/taxonomy.rules.ts';
import { namesAcademic } from './words.rules.ts';

const startupsFrom = '2000';
const asDefault = { fr: 'Non : leur donner le type par défaut', en: 'No: give them the default type' };

function question(
  name: string,
  label: ImportQuestion['label'],
  yes: ImportQuestion['label'],
): ImportQuestion {
  const options = [
    { value: 'yes', label: yes },
    { value: 'no', label: asDefault },
  ];
  return { name, label, options, suggested: 'yes' };
}

const questions = {
  academic: question(
    'academicNames',
    {
      fr: 'Ces noms sont-ils ceux d’écoles ou de laboratoires ?',
      en: 'Are these the names of schools or laboratories?',
    },
    { fr: 'Oui : ne pas les compter parmi les entreprises', en: 'Yes: do not count them as companies' },
  ),
  large: question(
    'largeCompanies',
    {
      fr: `Ces entreprises ont au moins ${largeEmployerFrom} salariés. Sont-elles de grandes entreprises ?`,
      en: `These companies have at least ${largeEmployerFrom} employees. Are they large companies?`,
    },
    { fr: 'Oui : leur donner ce type', en: 'Yes: give them that type' },
  ),
  old: question(
    'oldCompanies',
    {
      fr: `Ces entreprises ont été créées avant ${startupsFrom}. Sont-elles trop anciennes pour être des start-up ?`,
      en: `These companies were founded before ${startupsFrom}. Are they too old to be startups?`,
    },
    {
      fr: 'Oui : en faire des entreprises de taille inconnue',
      en: 'Yes: make them companies of unknown size',
    },
  ),
} as const;

type Doubt = keyof typeof questions;
type Column = Pick<MappedColumn, 'index' | 'findsAcademics' | 'findsLarge' | 'findsOld'>;

const headcountHeading =
  /^(?:n(?:om)?b(?:re)? d[e ] ?)?(?:effectifs?|salaries|employe?es|headcount)(?: \d{4})?$/;

function leastHeadcount(cell: string): number | null {
  const read = readHeadcount(cell);
  return readBracket(cell)?.low ?? (read.ok && read.value.is === 'number' ? Number(read.value.number) : null);
}

/** Why a row may not have the default type. A company that the file shows growing past the limit is no large employer. */
export function doubtOf(cells: readonly string[], columns: readonly Column[]): Doubt | null {
  const texts = (flag: Exclude<keyof Column, 'index'>): string[] =>
    columns.filter((one) => one[flag]).map(({ index }) => cleanCell(cells[index] ?? '').text);
  if (texts('findsAcademics').some(namesAcademic)) return 'academic';
  const headcounts = texts('findsLarge').flatMap((cell) => leastHeadcount(cell) ?? []);
  if (headcounts.length > 0 && Math.min(...headcounts) >= largeEmployerFrom) return 'large';
  const founded = texts('findsOld').flatMap((cell) =>
    isPlaceholderDate(cell) ? [] : (readDate(cell).date ?? []),
  );
  return founded.some((date) => date < startupsFrom) ? 'old' : null;
}

/** The type of a row that gives none, by the answers that `columns` carry. */
export function defaultKindOf(
  cells: readonly string[],
  columns: readonly MappedColumn[],
  defaultKind: Kind | null,
): Kind | null {
  const doubt = defaultKind && doubtOf(cells, columns);
  const kinds = { academic: 'academic', large: 'large_company', old: unknownSizeKind.parent } as const;
  return doubt ? kinds[doubt] : defaultKind;
}

/** Marks a column if it is read for a doubt that `holds`. */
function flagsOf(
  target: ImportTarget,
  { columns, answers }: Choices,
  index: number,
  holds: (doubt: Doubt) => boolean,
): Omit<Column, 'index'> {
  const { field = null, heading = '' } = columns[index] ?? {};
  const kind = answers['kind'] ?? '';
  const isHeadcount = fieldOf(target, { field })?.isWhole || headcountHeading.test(plainWords(heading));
  if (field === 'name' && isCompanyKind(kind.split('.')[0] ?? '') && holds('academic'))
    return { findsAcademics: true };
  if (isHeadcount && (kind === 'startup' || kind === 'sme') && holds('large')) return { findsLarge: true };
  return field === 'active_from' && kind === 'startup' && holds('old') ? { findsOld: true } : {};
}

export function withKindAnswers(target: ImportTarget, choices: Choices, column: MappedColumn): MappedColumn {
  const isConfirmed = (doubt: Doubt): boolean => choices.answers[questions[doubt].name] === 'yes';
  return { ...column, ...flagsOf(target, choices, column.index, isConfirmed) };
}

/** One question after the other, since a large company that stays a startup may still be too old for one. */
export async function askDefaultKind({ target, choices, rows, questions: asked }: Review): Promise<void> {
  const nameAt = choices.columns.findIndex(({ field }) => field === 'name');
  const kindColumn = choices.columns.find(({ field }) => field === 'kind');
  const hasKind = (cell: string): boolean =>
    Boolean(readKind(cell) ?? (kindColumn && chosenValue(kindColumn, cell)));
  const confirmed: Doubt[] = [];
  for (const doubt of ['academic', 'large', 'old'] as const) {
    const flagged = (doubts: readonly Doubt[]): Column[] =>
      choices.columns.flatMap(({ index }) => {
        const flags = flagsOf(target, choices, index, (one) => doubts.includes(one));
        return Object.keys(flags).length > 0 ? { index, ...flags } : [];
      });
    if (flagged([doubt]).length === 0) continue;
    const columns = flagged([...confirmed, doubt]);
    for await (const { cells } of withPauses(rows)) {
      if (doubtOf(cells, columns) !== doubt || hasKind(cells[kindColumn?.index ?? -1] ?? '')) continue;
      asked.ask(questions[doubt], (cells[nameAt] ?? '').slice(0, 80).toWellFormed());
    }
    if (asked.answers()[questions[doubt].name] === 'yes') confirmed.push(doubt);
  }
}
