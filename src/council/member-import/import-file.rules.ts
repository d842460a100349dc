import { ok, type Result, refuse } from '#kit/base/result.ts';
import { plainWords, tidyValue } from '#kit/base/text.ts';
import { toCsv, unguarded } from '#kit/formats/csv.ts';
import { headingReader, openTable } from '#kit/tables/read-table.ts';
import { type ReadingNotes, SheetFault, type SheetRow } from '#kit/tables/sheet.ts';
import { type MemberColumn, memberColumns, type TableRow } from './import.rules.ts';
import { type ListedAssembly, RneRows, rneHeadings } from './import-rne.rules.ts';

const headings = {
  number: [
    'numéro de siège',
    'numéro du siège',
    'numéro siège',
    'numéro',
    'siège',
    'n° de siège',
    'n° siège',
    'n°',
    'seat',
    'seat number',
  ],
  name: [
    'nom',
    'nom complet',
    'nom et prénom',
    'prénom et nom',
    'nom prénom',
    'prénom nom',
    'membre',
    'name',
    'full name',
    'nom de famille',
    'surname',
    'last name',
    'nom de l’élu',
  ],
  firstName: ['prénom', 'prénoms', 'first name', 'given name', 'prénom de l’élu'],
  group: ['groupe', 'groupe politique', 'group', 'political group'],
  starts: [
    'début',
    'date de début',
    'date début',
    'depuis',
    'depuis le',
    'début du mandat',
    'début de mandat',
    'date de début du mandat',
    'date de début de mandat',
    'start',
    'starts',
    'start date',
  ],
  email: [
    'e-mail',
    'mail',
    'courriel',
    'adresse électronique',
    'adresse e-mail',
    'adresse mail',
    'e-mail address',
  ],
};
const columnOf = headingReader(headings);
const roleColumnOf = headingReader({
  role: ['fonction', 'libellé de la fonction', 'rôle', 'function', 'office'],
});
const rneColumnOf = headingReader(rneHeadings);

export interface MembersTable {
  readonly rows: readonly TableRow[];
  /** Headings that are not read. */
  readonly ignored: readonly string[];
  /** The lines of totals and notes. */
  readonly setAside: readonly number[];
  readonly encoding: ReadingNotes['encoding'];
  /** The sheet that was read, when the file has others. */
  readonly sheet: string | null;
  /** For a file of the Répertoire national des élus: whose members these are, and the columns that were made up. */
  readonly rne: { readonly assembly: ListedAssembly; readonly proposed: readonly MemberColumn[] } | null;
}

export type TableFault =
  | { readonly code: 'FILE_COLUMN_MISSING' | 'FILE_COLUMN_TWICE'; readonly column: MemberColumn }
  | { readonly code: 'FILE_NO_ROWS' | 'FILE_TOO_LONG' }
  | {
      readonly code: 'ASSEMBLY_TO_CHOOSE' | 'ASSEMBLY_NOT_IN_FILE';
      readonly among: readonly ListedAssembly[];
    }
  | SheetFault;

/** What completes a file of the Répertoire, which lists many assemblies and has neither seats nor groups. */
export interface RneChoices {
  /** A commune's INSEE code, a grouping's SIREN, or a name; empty if the file has one assembly. */
  readonly assembly: string;
  readonly freeSeats: readonly number[];
  /** A renewal needs only names, numbers the seats from 1, and reads each member's function. */
  readonly isRenewal?: boolean;
}

/** More than the largest assembly has seats. */
const rowsMax = 1000;
/** The rows come back in the confirmation form, which is limited to 1 MB once encoded. */
const textBytesMax = 250_000;
export const unknownGroup = 'Groupe non renseigné';

/** The members that a file lists, or everything that keeps it from being read. */
export async function readMembers(
  bytes: Uint8Array,
  choices: RneChoices = { assembly: '', freeSeats: [] },
): Promise<Result<MembersTable, TableFault>> {
  try {
    return await read(bytes, choices);
  } catch (error) {
    if (error instanceof SheetFault) return refuse(error);
    throw error;
  }
}

async function read(bytes: Uint8Array, choices: RneChoices): Promise<Result<MembersTable, TableFault>> {
  const table = await openTable(bytes, { known: columnOf, rowsMax: Number.POSITIVE_INFINITY });
  const titles = table.header.cells;
  const columns = titles.map(columnOf);
  const isRne = titles.some((title) => plainWords(title) === 'nom de l elu');
  const rne = isRne
    ? new RneRows(
        titles.map(rneColumnOf),
        choices.assembly,
        columns.indexOf('name'),
        columns.indexOf('firstName'),
      )
    : null;
  const { isRenewal = false } = choices;
  const proposed =
    isRne || isRenewal ? (['number', 'group'] as const).filter((one) => !columns.includes(one)) : [];
  const faults = headFaults(columns, isRenewal ? [...proposed, 'starts'] : proposed);
  const roleColumn = isRenewal ? titles.findIndex((title) => roleColumnOf(title) !== null) : -1;
  const [kept, setAside]: [SheetRow[], number[]] = [[], []];
  for await (const row of table.rows(({ line }) => setAside.push(line))) {
    if ((rne?.keeps(row) ?? true) && kept.length <= rowsMax) kept.push(row);
    if (rne === null && kept.length > rowsMax) break;
  }
  const chosen = rne?.chosen() ?? null;
  if (chosen?.ok === false) return refuse(...faults, ...chosen.refusals);
  if (kept.length === 0) faults.push({ code: 'FILE_NO_ROWS' });
  const rows = kept.map((row, rank): TableRow => {
    const cells = cellsOf(row, columns);
    if (proposed.includes('number'))
      cells.number = String(isRenewal ? rank + 1 : (choices.freeSeats[rank] ?? ''));
    if (proposed.includes('group')) cells.group = unknownGroup;
    // Some editions write 18/05/20, and no current term began in the last century.
    if (isRne) cells.starts = cells.starts.replace(/^(\d\d?\/\d\d?\/)(\d\d)$/, '$120$2');
    return {
      line: isRne ? rank + 2 : row.line,
      cells,
      beyond: row.cells.slice(titles.length).filter(Boolean).length,
      ...(roleColumn >= 0 && { role: tidyValue(row.cells[roleColumn] ?? '') }),
    };
  });
  if (rows.length > rowsMax || Buffer.byteLength(membersText(rows)) > textBytesMax)
    faults.push({ code: 'FILE_TOO_LONG' });
  if (faults.length > 0) return refuse(...faults);
  return ok({
    rows,
    ignored: titles.filter((title, index) => columns[index] === null && index !== roleColumn && title !== ''),
    setAside: setAside.slice(0, 20),
    encoding: table.sheet.notes.encoding,
    sheet: table.otherSheets.length > 0 ? table.sheet.name : null,
    rne: chosen && { assembly: chosen.value, proposed },
  });
}

type Column = keyof typeof headings;

function headFaults(columns: readonly (Column | null)[], proposed: readonly MemberColumn[]): TableFault[] {
  return memberColumns.flatMap((column): TableFault[] => {
    const times = columns.filter((one) => one === column).length;
    if (times > 1) return [{ code: 'FILE_COLUMN_TWICE', column }];
    return times === 0 && column !== 'email' && !proposed.includes(column)
      ? [{ code: 'FILE_COLUMN_MISSING', column }]
      : [];
  });
}

function cellsOf(row: SheetRow, columns: readonly (Column | null)[]): Record<MemberColumn, string> {
  const cell = (column: Column): string =>
    unguarded(tidyValue(row.cells[columns.indexOf(column)] ?? '').normalize('NFC'));
  const [first, name] = [cell('firstName'), cell('name')];
  const isWhole =
    name === '' ||
    plainWords(name).startsWith(`${plainWords(first)} `) ||
    plainWords(name).endsWith(` ${plainWords(first)}`);
  const linked = /^mailto:([^?]+)/i.exec(row.links?.[columns.indexOf('email')] ?? '')?.[1];
  return {
    number: cell('number').replace(/[.,]0+$/, ''),
    name: isWhole ? name : `${first} ${name}`.trim(),
    group: cell('group'),
    starts: cell('starts'),
    email: cell('email').includes('@') ? cell('email') : (linked ?? cell('email')),
  };
}

/**
 * The rows as the CSV that travels with the confirmation form. It holds only the columns that are read, so no birth date.
 * Empty lines keep each row on the line that it had in the file.
 */
export function membersText(rows: readonly TableRow[]): string {
  const lineOf = (cells: readonly string[]): string => toCsv(cells, []).trimEnd();
  const roleHeading = rows.some((row) => row.role !== undefined) ? ['fonction'] : [];
  const lines = [lineOf([...memberColumns.map((column) => headings[column][0] ?? column), ...roleHeading])];
  for (const { line, cells, beyond, role = '' } of rows) {
    while (lines.length < Math.min(line - 1, rowsMax * 5)) lines.push('');
    const values = [...memberColumns.map((column) => cells[column]), ...roleHeading.map(() => role)];
    lines.push(lineOf([...values, ...(beyond > 0 ? ['…'] : [])]));
  }
  return lines.join('\n');
}
