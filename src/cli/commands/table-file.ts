import { readFile, rename, writeFile } from 'node:fs/promises';
import { inLang, type Lang } from '#kit/base/i18n.ts';
import { ok, type Result, refuse } from '#kit/base/result.ts';
import { UnknownEncoding } from '#kit/tables/decode-text.ts';
import { sheetFaultSentence } from '#kit/tables/messages.ts';
import { openTable, type TableOptions } from '#kit/tables/read-table.ts';
import { SheetFault, type SheetRow } from '#kit/tables/sheet.ts';

export const fileWords = {
  unreadable: {
    fr: (file: string, why: string) => `${file} est illisible : ${why}`,
    en: (file: string, why: string) => `${file} cannot be read: ${why}`,
  },
  ENOENT: { fr: 'ce fichier n’existe pas.', en: 'this file does not exist.' },
  EISDIR: { fr: 'c’est un dossier.', en: 'it is a folder.' },
  EACCES: { fr: 'vous n’avez pas le droit de le lire.', en: 'you are not allowed to read it.' },
  ERR_FS_FILE_TOO_LARGE: { fr: 'il dépasse 2 Go.', en: 'it is over 2 GB.' },
  otherSheets: {
    fr: (file: string, read: string, others: string) =>
      `${file} : feuille lue : ${read}. Non lues : ${others}.`,
    en: (file: string, read: string, others: string) => `${file}: sheet read: ${read}. Not read: ${others}.`,
  },
  notUtf8: {
    fr: (file: string) =>
      `${file} n’est pas en UTF-8. Ajoutez l’option qui donne la ligne écrite correctement :`,
    en: (file: string) => `${file} is not in UTF-8. Add the option that gives the correctly written line:`,
  },
  changes: {
    fr: (line: number) =>
      `L’encodage change à la ligne ${line} : avec chaque option, certains accents seront faux. Corrigez plutôt le fichier.`,
    en: (line: number) =>
      `The encoding changes at line ${line}: with any option, some accents will be wrong. Correct the file instead.`,
  },
  setAside: {
    fr: (file: string, lines: string) =>
      `${file} : totaux, notes ou en-têtes répétés, laissés de côté : ligne ${lines}.`,
    en: (file: string, lines: string) =>
      `${file}: totals, notes or repeated headers left out: line ${lines}.`,
  },
  beyond: {
    fr: (file: string, lines: string) =>
      `${file} : plus de cellules que d’en-têtes, ligne ${lines}. Une valeur qui contient le séparateur s’écrit entre guillemets.`,
    en: (file: string, lines: string) =>
      `${file}: more cells than headings, line ${lines}. A value that holds the separator must be quoted.`,
  },
} as const;

export interface TableFile<Row> {
  readonly headings: readonly string[];
  readonly rows: readonly Row[];
  /** Sentences on what was left out. */
  readonly notes: readonly string[];
  /** A sentence that names the rows with more cells than the header. */
  readonly beyond: string | null;
}

/** The table of a file given to a command, or why it cannot be read. `readerFor` receives the headings. */
export async function readTableFile<Row>(
  file: string,
  lang: Lang,
  options: TableOptions,
  readerFor: (headings: readonly string[]) => (row: SheetRow) => Row,
): Promise<Result<TableFile<Row>, string>> {
  const w = inLang(fileWords, lang);
  try {
    const table = await openTable(await readFile(file), { ...options, rowsMax: Number.POSITIVE_INFINITY });
    const headings = table.header.cells;
    const { separator } = table.sheet.notes;
    const rowOf = readerFor(headings);
    const [rows, aside, beyond]: [Row[], string[], number[]] = [[], [], []];
    const named = ({ line, cells }: SheetRow): string => `${line} (${cells.find(Boolean)?.slice(0, 40)})`;
    for await (const row of table.rows((one) => aside.push(named(one)))) {
      if (separator !== null && row.cells.findLastIndex(Boolean) >= headings.length) beyond.push(row.line);
      rows.push(rowOf(row));
    }
    const notes = [
      table.otherSheets.length > 0 && w.otherSheets(file, table.sheet.name, firstOf(table.otherSheets)),
      aside.length > 0 && w.setAside(file, firstOf(aside)),
    ].filter((note) => note !== false);
    return ok({ headings, rows, notes, beyond: beyond.length > 0 ? w.beyond(file, firstOf(beyond)) : null });
  } catch (error) {
    return refuse(unreadable(file, error, lang));
  }
}

/** Why a file cannot be read, in the reader's language. An error that is not about the file is thrown again. */
export function unreadable(file: string, error: unknown, lang: Lang): string {
  const w = inLang(fileWords, lang);
  if (error instanceof UnknownEncoding) return encodingRefusal(file, error, lang);
  if (error instanceof SheetFault) return w.unreadable(file, sheetFaultSentence(error, lang));
  const { code, syscall, message } = error as NodeJS.ErrnoException;
  const known = (['ENOENT', 'EISDIR', 'EACCES', 'ERR_FS_FILE_TOO_LARGE'] as const).find(
    (one) => one === code,
  );
  if (known === undefined && syscall === undefined) throw error;
  return w.unreadable(file, known === undefined ? message : w[known]);
}

/** Shows a line of the file as each value of `--encoding` reads it. */
export function encodingRefusal(file: string, { readings, changesAt }: UnknownEncoding, lang: Lang): string {
  const w = inLang(fileWords, lang);
  const options = readings.map(({ encoding, text }) => `  --encoding ${encoding.padEnd(12)}  ${text}`);
  return [w.notUtf8(file), ...options, ...(changesAt === null ? [] : [w.changes(changesAt)])].join('\n');
}

const listedMax = 10;

/** The first ten of a list, and how many more there are. */
export function firstOf(items: readonly (string | number)[]): string {
  const more = items.length > listedMax ? `, … +${items.length - listedMax}` : '';
  return items.slice(0, listedMax).join(', ') + more;
}

/** The values that come more than once, each once. */
export function repeats(values: Iterable<string>): string[] {
  const seen = new Set<string>();
  const twice = new Set<string>();
  for (const value of values) (seen.has(value) ? twice : seen).add(value);
  return [...twice];
}

/** Writes under another name, then renames, so that nobody reads half a file. */
export async function writeWhole(file: string, text: string): Promise<void> {
  const unfinished = `${file}.${process.pid}.part`;
  await writeFile(unfinished, text);
  await rename(unfinished, file);
}
