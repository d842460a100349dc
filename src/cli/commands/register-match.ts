import { inLang } from '#kit/base/i18n.ts';
import { toCsv } from '#kit/formats/csv.ts';
import { encodingNamed } from '#kit/tables/encoding.ts';
import { matchColumns, matchRows } from '#sirene/public.ts';
import { type ExitCode, fail, type Io } from '../io.ts';
import { readQueries, readUnits } from './register-match-files.ts';
import { writeWhole } from './table-file.ts';

export const registerWords = {
  matchNeeds: {
    fr: (list: string) => `Il manque : ${list}. Usage : totem register match --against F --queries F --out F`,
    en: (list: string) => `Missing: ${list}. Usage: totem register match --against F --queries F --out F`,
  },
  matched: {
    fr: (rows: number, match: number, review: number, none: number, out: string) =>
      `${rows} lignes : ${match} rapprochées, ${review} à revoir, ${none} sans réponse. Écrit dans ${out}`,
    en: (rows: number, match: number, review: number, none: number, out: string) =>
      `${rows} rows: ${match} matched, ${review} to review, ${none} without an answer. Written to ${out}`,
  },
} as const;

export interface MatchCall {
  readonly against: string | null;
  readonly queries: string | null;
  readonly out: string | null;
  readonly encoding?: string | null;
}

/**
 * `totem register match --against register.csv --queries queries.csv --out matches.csv`: from names to SIREN, one row a query
 * in the order of the queries. Exit 0, or 2 with a message when a file cannot be read, lacks a column, repeats an id or has no usable row.
 */
export async function registerMatch(io: Io, call: MatchCall): Promise<ExitCode> {
  const w = inLang(registerWords, io.lang);
  const missing = (['against', 'queries', 'out'] as const).filter((name) => call[name] === null);
  if (missing.length > 0) return refuse(io, w.matchNeeds(missing.map((name) => `--${name}`).join(', ')));
  const { against = '', queries = '', out = '' } = call as Record<keyof MatchCall, string>;
  const units = await readUnits(against, io.lang, encodingNamed(call.encoding));
  const asked = await readQueries(queries, io.lang, encodingNamed(call.encoding));
  if (!units.ok || !asked.ok)
    return refuse(io, [units, asked].flatMap((read) => (read.ok ? [] : read.refusals)).join('\n'));
  for (const note of [...units.value.notes, ...asked.value.notes]) io.err(note);
  const rows = matchRows(units.value.rows, asked.value.rows, io.lang);
  await writeWhole(out, toCsv(matchColumns, rows));
  const count = (decision: string) => rows.filter((row) => row[1] === decision).length;
  io.err(w.matched(rows.length, count('match'), count('review'), count('none'), out));
  return 0;
}

function refuse(io: Io, sentence: string): ExitCode {
  return fail(io, 2, 'UNREADABLE_INPUT', sentence);
}
