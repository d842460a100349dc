// What the published lists of startups hold, worked out with none of Totem's code.
import { readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { join } from 'node:path';
import { parse } from 'csv-parse/sync';

type Row = Readonly<Record<string, string>>;

interface Layout {
  readonly file: string;
  readonly name: string;
  readonly town?: string;
  readonly sector?: string;
  readonly delimiter?: string;
  /** For a file that has none. */
  readonly headings?: string[];
  /** What the team knows and the file does not say, by form field, without its suffix. */
  readonly answers?: Row;
}

export interface RealList extends Layout {
  readonly text: string;
  readonly rows: readonly Row[];
}

const layouts: readonly Layout[] = [
  {
    file: 'df_french_tech.csv',
    name: 'nom',
    town: 'adresse',
    sector: 'field',
    answers: { year: '2025', smallRounds: 'keep' },
  },
  { file: 'startup_pepites_category_website.csv', name: 'title', town: 'address', sector: 'category' },
  { file: 'partners_viva_tech.csv', name: 'name', town: 'city', sector: 'Field_1' },
  { file: 'exposantsFRCES2025.csv', name: 'Nom', town: 'Adresse', sector: 'Catégories' },
  { file: 'french_tech_40_120_2023.csv', name: 'name', headings: ['name', 'website'] },
  {
    file: 'funding-data.csv',
    name: 'company',
    town: 'hq',
    sector: 'sectors',
    answers: { u5: '6', m5: 'EUR', monthsYear: '2025', monthsRestart: 'no', smallRounds: 'keep' },
  },
  { file: 'levees_de_fonds.csv', name: 'name', sector: 'sector', delimiter: ';' },
];

export function readLists(folder: string): RealList[] {
  return layouts.map((layout) => {
    const text = readFileSync(join(folder, layout.file), 'utf8');
    const { headings, delimiter = ',' } = layout;
    return { ...layout, text, rows: parse<Row>(text, { bom: true, columns: headings ?? true, delimiter }) };
  });
}

export function letters(text: string): string {
  return text
    .normalize('NFD')
    .toLowerCase()
    .replace(/[^\p{L}\d+]/gu, '');
}

interface Commune {
  readonly code: string;
  readonly nom: string;
  readonly type: string;
  readonly codesPostaux?: readonly string[];
}

/** Gives the codes of the communes that a cell may name: by its last part, or by a postcode with one of its towns. */
export function townFinder(): (cell: string) => string[] {
  const all: Commune[] = createRequire(import.meta.url)('@etalab/decoupage-administratif/data/communes.json');
  const communes = all.filter(({ type }) => type === 'commune-actuelle');
  const byName = Map.groupBy(communes, ({ nom }) => letters(nom));
  return (cell) => {
    const text = cell.replace(/\bst(e?)\b/gi, 'saint$1').replace(/[,\n]\s*France\s*$|\bcedex\b/gi, '');
    const postcode = /\b\d{5}\b/.exec(text)?.[0];
    const served = postcode
      ? communes.filter(
          ({ nom, codesPostaux }) => codesPostaux?.includes(postcode) && letters(text).includes(letters(nom)),
        )
      : [];
    const named = byName.get(letters(text.split(',').at(-1) ?? '').replace(/\d/g, '')) ?? [];
    return (served.length > 0 ? served : named).map(({ code }) => code);
  };
}

/** Any label counts, however vague, but these few. */
export function namesSector(cell: string): boolean {
  return !/^(|-|catégorie non disponible|startups|others?|b2b|b2c)$/i.test(cell.trim());
}

/** The lower bounds of the headcounts, once for each name. A name damaged by a wrong encoding is refused, so it is left out. */
export function leastJobs(lists: readonly RealList[]): number {
  const counts = new Map<string, number>();
  for (const { rows, name } of lists)
    for (const row of rows) {
      const least = Number.parseInt(row['employees'] ?? '', 10);
      if (least > 0 && !row[name]?.includes('Ã')) counts.set(letters(row[name] ?? ''), least);
    }
  return [...counts.values()].reduce((sum, count) => sum + count, 0);
}

interface Round {
  readonly company: string;
  /** Counted from January of year 0. */
  readonly month: number;
  /** As written; empty where only the month is known. */
  readonly date: string;
  readonly euros: number;
  /** `seed` or a series' letter; empty if the row claims neither. */
  readonly stage: string;
  readonly host: string;
  readonly isFromTracker: boolean;
}

function roundOf(row: Row): Round | null {
  const { company, name = '', month, date = '', amount, status = '', round = status, website = '' } = row;
  if (!amount || ['Grant', 'Support Program', 'Spinout'].includes(round)) return null;
  const [, number, year] = date.split('.');
  const day = new Date(month ? `1 ${month} 2025 UTC` : `20${year}-${number}-01`);
  return {
    company: letters(company ?? name),
    month: day.getUTCFullYear() * 12 + day.getUTCMonth(),
    date,
    isFromTracker: company !== undefined,
    euros: Math.round(Number.parseFloat(amount) * (amount.includes('k') ? 1e3 : 1e6)),
    stage: /seed|amorçage/i.test(round) ? 'seed' : (/^s[eé]ries? (\w)/i.exec(round)?.[1] ?? ''),
    host: URL.parse(website)?.hostname.replace('www.', '') ?? '',
  };
}

/** Amounts within a tenth and a month of each other; or one month, unless the stages differ or one file gives both on one date. */
function isSameRound(a: Round, b: Round): boolean {
  const isNear = Math.min(a.euros, b.euros) >= 0.9 * Math.max(a.euros, b.euros);
  const differ = (key: 'stage' | 'host'): boolean => a[key] !== '' && b[key] !== '' && a[key] !== b[key];
  if (a.company !== b.company || differ('host')) return false;
  if (!isNear && a.isFromTracker === b.isFromTracker && a.date === b.date) return false;
  return isNear ? Math.abs(a.month - b.month) <= 1 : a.month === b.month && !differ('stage');
}

/** A repeated row is ignored. Of two reports of one round, the later row counts. */
export function countedRounds(lists: readonly RealList[]): Round[] {
  const counted: Round[] = [];
  const rows = new Map(lists.flatMap(({ rows }) => rows.map((row) => [JSON.stringify(row), row])));
  for (const round of [...rows.values()].map(roundOf).reverse())
    if (round && !counted.some((other) => isSameRound(round, other))) counted.push(round);
  return counted;
}

/** Euros by year. */
export function fundsRaised(lists: readonly RealList[]): Map<number, number> {
  const years = Map.groupBy(countedRounds(lists), ({ month }) => Math.floor(month / 12));
  return new Map([...years].map(([year, rounds]) => [year, rounds.reduce((sum, one) => sum + one.euros, 0)]));
}
