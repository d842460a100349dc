import { inLang } from '#kit/base/i18n.ts';
import { identifierDigits } from '#kit/base/siren.ts';
import { plainWords } from '#kit/base/text.ts';
import { toCsv, unguarded } from '#kit/formats/csv.ts';
import { compareTables, type Table, type TableDifference } from '#kit/tables/compare-tables.ts';
import { encodingNamed } from '#kit/tables/encoding.ts';
import { headingReader } from '#kit/tables/read-table.ts';
import { columnLetters } from '#kit/tables/sheet.ts';
import { type ExitCode, fail, type Io } from '../io.ts';
import { readTableFile, repeats, type TableFile, writeWhole } from './table-file.ts';

/** What `register diff` says. */
export const diffWords = {
  needs: {
    fr: (list: string) =>
      `Il manque : ${list}. Usage : totem register diff --before F --after F [--key COLONNE] [--out F]`,
    en: (list: string) =>
      `Missing: ${list}. Usage: totem register diff --before F --after F [--key COLUMN] [--out F]`,
  },
  noRow: {
    fr: 'Aucun des deux fichiers n’a de ligne sous ses en-têtes.',
    en: 'Neither file has a row below its headings.',
  },
  respelt: {
    fr: (count: number) => `Valeurs égales mais écrites autrement (12,5 et 12.50), non comptées : ${count}`,
    en: (count: number) => `Equal values written differently (12,5 and 12.50), not counted: ${count}`,
  },
  noKey: {
    fr: (list: string) =>
      `Aucune colonne commune ne nomme les lignes (${list}). Donnez-en une avec --key, présente dans les deux fichiers.`,
    en: (list: string) =>
      `No column that both files have names the rows (${list}). Give one with --key, present in both.`,
  },
  lacksKey: {
    fr: (file: string, key: string) => `${file} n’a pas de colonne ${key}.`,
    en: (file: string, key: string) => `${file} has no column ${key}.`,
  },
  emptyKeys: {
    fr: (file: string, key: string, count: number) =>
      `${file} : ${count} ligne${count > 1 ? 's' : ''} sans ${key}.`,
    en: (file: string, key: string, count: number) =>
      `${file}: ${count} row${count === 1 ? '' : 's'} without ${key}.`,
  },
  repeatedKeys: {
    fr: (file: string, key: string, list: string, count: number) =>
      `${file} : ${count} ${key} en double (${list}). Choisissez une autre colonne avec --key.`,
    en: (file: string, key: string, list: string, count: number) =>
      `${file}: ${count} repeated ${key} (${list}). Choose another column with --key.`,
  },
  summary: {
    fr: (created: number, removed: number, changed: number, unchanged: number) =>
      `Lignes créées : ${created}, retirées : ${removed}, changées : ${changed}, inchangées : ${unchanged}`,
    en: (created: number, removed: number, changed: number, unchanged: number) =>
      `Rows created: ${created}, removed: ${removed}, changed: ${changed}, unchanged: ${unchanged}`,
  },
  ofField: {
    fr: (field: string, count: number) =>
      `  ${field} : ${count} valeur${count > 1 ? 's' : ''} changée${count > 1 ? 's' : ''}`,
    en: (field: string, count: number) => `  ${field}: ${count} value${count === 1 ? '' : 's'} changed`,
  },
  columnsAdded: {
    fr: (list: string) => `Colonnes nouvelles, sans comparaison : ${list}`,
    en: (list: string) => `New columns, not compared: ${list}`,
  },
  columnsRemoved: {
    fr: (list: string) => `Colonnes disparues, sans comparaison : ${list}`,
    en: (list: string) => `Columns gone, not compared: ${list}`,
  },
  written: { fr: (file: string) => `Écrit dans ${file}`, en: (file: string) => `Written to ${file}` },
} as const;

type Cells = readonly string[];

/** A repeated heading is numbered, and a column without one is named by its letter. Those that `other` spells otherwise take its spelling. */
function tableOf({ headings, rows }: TableFile<Cells>, other: readonly string[] = []): Table {
  const width = rows.reduce((most, row) => Math.max(most, row.length), headings.length);
  const own = headings.map((heading) => heading.normalize('NFC'));
  const unpaired = other.filter((one) => !own.includes(one));
  const found = new Map<string, number>();
  for (let at = 0; at < width; at += 1) {
    if (!own[at] && !rows.some((row) => row[at])) continue;
    const heading = own[at] || `(${columnLetters(at + 1)})`;
    const alike = unpaired.find((one) => !found.has(one) && sameHeading(one, heading));
    let name = other.includes(heading) ? heading : (alike ?? heading);
    for (let nth = 2; found.has(name); nth += 1) name = `${heading} (${nth})`;
    found.set(name, at);
  }
  const read = [...found].map(([name, at]) => ({
    name,
    at,
    isIdentifier: /\bsire[nt]\b/.test(plainWords(name)),
  }));
  return {
    columns: [...found.keys()],
    rows: rows.map((row) =>
      Object.fromEntries(
        read.map(({ name, at, isIdentifier }) => [name, cellOf(row[at] ?? '', isIdentifier)]),
      ),
    ),
  };
}

function cellOf(cell: string, isIdentifier: boolean): string {
  // Our own exports put an apostrophe before what a spreadsheet would run.
  const text = unguarded(cell).trim().normalize('NFC');
  const digits = isIdentifier ? identifierDigits(text) : '';
  return /^\d{9}(?:\d{5})?$/.test(digits) ? digits : text;
}

/** Case, accents and spacing do not count; « CA (€) » and « CA (%) » differ. */
function sameHeading(one: string, other: string): boolean {
  const symbols = (text: string): string => text.replace(/[^%\p{S}]/gu, '');
  return plainWords(one) === plainWords(other) && symbols(one) === symbols(other);
}

function columnOf({ columns }: Table, name: string): string | undefined {
  return columns.includes(name) ? name : columns.find((one) => sameHeading(one, name));
}

export interface DiffCall {
  readonly before: string | null;
  readonly after: string | null;
  /** The column that names a row; null looks for one that both have. */
  readonly key: string | null;
  /** Where the difference is written; null: on standard output. */
  readonly out: string | null;
  readonly encoding?: string | null;
}

/** What a row is known by in our own files and in those of others, the surest first. */
const keys = ['slug', 'id', 'siret', 'siren'] as const;
/** What it is called by. */
const names = ['name', 'legal_name', 'denominationUniteLegale', 'nom'] as const;
const columns = ['change', 'key', 'field', 'before', 'after'] as const;

/**
 * `totem register diff --before F --after F [--key COLUMN] [--out F]`: what changed from one edition of a list to the next, as CSV
 * and in sentences. Exit 0 when nothing did, 1 when something did, 2 when a file cannot be compared.
 */
export async function registerDiff(io: Io, call: DiffCall): Promise<ExitCode> {
  const w = inLang(diffWords, io.lang);
  const missing = (['before', 'after'] as const).filter((name) => call[name] === null);
  if (missing.length > 0) return refuse(io, [w.needs(missing.map((name) => `--${name}`).join(', '))]);
  const { before = '', after = '' } = call as Record<'before' | 'after', string>;
  const options = {
    known: headingReader({ key: call.key === null ? keys : [call.key], name: names }),
    key: 'key',
    encoding: encodingNamed(call.encoding),
  };
  const cellsOf = () => (row: { readonly cells: Cells }) => row.cells;
  const first = await readTableFile(before, io.lang, options, cellsOf);
  const second = await readTableFile(after, io.lang, options, cellsOf);
  const faults = [first, second].flatMap((read) => (read.ok ? (read.value.beyond ?? []) : read.refusals));
  if (!first.ok || !second.ok || faults.length > 0) return refuse(io, faults);
  for (const note of [...first.value.notes, ...second.value.notes]) io.err(note);
  const old = tableOf(first.value);
  const young = tableOf(second.value, old.columns);
  const asked = call.key ?? keys.find((one) => columnOf(old, one) && columnOf(young, one));
  if (asked === undefined) return refuse(io, [w.noKey(keys.join(', '))]);
  const key = columnOf(old, asked) ?? columnOf(young, asked) ?? asked;
  const wrong = [...keyFaults(before, old, key, w), ...keyFaults(after, young, key, w)];
  if (wrong.length > 0) return refuse(io, wrong);
  if (old.rows.length + young.rows.length === 0) return refuse(io, [w.noRow]);
  const named = names.map((one) => columnOf(old, one) ?? columnOf(young, one)).find(Boolean) ?? key;
  const difference = compareTables(old, young, key, named);
  await say(io, call.out, difference);
  const { changes, columnsAdded, columnsRemoved } = difference;
  return changes.length + columnsAdded.length + columnsRemoved.length === 0 ? 0 : 1;
}

type Said = ReturnType<typeof inLang<typeof diffWords>>;

function keyFaults(file: string, table: Table, key: string, w: Said): string[] {
  if (!table.columns.includes(key)) return [w.lacksKey(file, key)];
  const faults: string[] = [];
  const empty = table.rows.filter((row) => (row[key] ?? '') === '').length;
  if (empty > 0) faults.push(w.emptyKeys(file, key, empty));
  const repeated = repeats(table.rows.map((row) => row[key] ?? '')).filter((one) => one !== '');
  if (repeated.length > 0)
    faults.push(w.repeatedKeys(file, key, repeated.slice(0, 10).join(', '), repeated.length));
  return faults;
}

/** The difference for programs where it is asked, its summary for people beside it: they never mix on one stream. */
async function say(io: Io, out: string | null, difference: TableDifference): Promise<void> {
  const w = inLang(diffWords, io.lang);
  const { changes, unchanged, columnsAdded, columnsRemoved } = difference;
  const count = (change: string) => changes.filter((one) => one.change === change);
  const changed = new Set(count('changed').map((one) => one.key)).size;
  const counts = { created: count('created').length, removed: count('removed').length, changed, unchanged };
  const csv = toCsv(
    columns,
    changes.map((one) => [one.change, one.key, one.field, one.before, one.after]),
  );
  if (out !== null) await writeWhole(out, csv);
  if (io.json) {
    io.out(JSON.stringify({ ...counts, respelt: difference.respelt, columnsAdded, columnsRemoved, changes }));
    return;
  }
  if (out === null) io.write(csv);
  io.err(w.summary(counts.created, counts.removed, counts.changed, counts.unchanged));
  const byField = Map.groupBy(count('changed'), (one) => one.field);
  for (const [field, list] of [...byField].sort(([a], [b]) => (a < b ? -1 : 1)))
    io.err(w.ofField(field, list.length));
  if (difference.respelt > 0) io.err(w.respelt(difference.respelt));
  if (columnsAdded.length > 0) io.err(w.columnsAdded(columnsAdded.join(', ')));
  if (columnsRemoved.length > 0) io.err(w.columnsRemoved(columnsRemoved.join(', ')));
  if (out !== null) io.err(w.written(out));
}

function refuse(io: Io, sentences: readonly string[]): ExitCode {
  return fail(io, 2, 'UNREADABLE_INPUT', sentences.join('\n'));
}
