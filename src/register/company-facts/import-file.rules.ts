import { namesOtherCurrency, unitPower } from '#kit/base/decimal.ts';
import { ok, type Result, refuse } from '#kit/base/result.ts';
import { plainWords, tidyValue } from '#kit/base/text.ts';
import { unguarded } from '#kit/formats/csv.ts';
import { headingReader, openTable } from '#kit/tables/read-table.ts';
import { SheetFault } from '#kit/tables/sheet.ts';
import type { FactType } from '../figure-data/fact.rules.ts';
import { parseFactType, splitCurrency } from './read-fact.rules.ts';

const headings = {
  company:
    'entreprise, nom, nom de l’entreprise, société, raison sociale, startup, acteur, company, company name, name, organisation, actor_name',
  slug: 'identifiant, slug, actor',
  siren: 'siren, n° siren, numéro siren, siret',
  type: 'fait, type, type de fait, nature, opération, fact',
  date: 'date, année, exercice, date de la levée, date du tour, date de l’opération, ouverture, depuis, year, since, announced date',
  value: 'valeur, montant, montant levé, value, amount, amount raised, money raised',
  currency: 'devise, monnaie, currency',
  euros: 'équivalent en euros, contre-valeur, contre-valeur en euros, euro equivalent',
  kind: 'tour, type de tour, type de levée, série, stade, kind, round, round type, stage',
  parties:
    'investisseurs, investisseur, financeurs, financeur, acquéreur, investors, investor, buyer, parties',
  country: 'pays, country',
  city: 'ville, city',
  until: 'fermeture, until, closed',
  separate: 'distinct, separate',
  confidential: 'confidentiel, secret, private',
  note: 'note, notes, remarque, commentaire, comment',
  source_title: 'source, titre de la source, source title',
  source_publisher: 'éditeur de la source, source publisher',
  source_url: 'adresse de la source, url de la source, lien, url, source url',
  source_published: 'date de la source, source published, source date',
  source_licence: 'source licence',
  source_mark: 'mark',
};
export type ColumnName = keyof typeof headings;

const plainColumn = headingReader(
  Object.fromEntries(Object.entries(headings).map(([name, all]) => [name, all.split(', ')])) as Record<
    ColumnName,
    string[]
  >,
);

export interface FileColumn {
  readonly title: string;
  /** A fact type for a column that holds its values, such as « CA 2024 (k€) ». */
  readonly name: ColumnName | FactType;
  readonly year: string | null;
  /** Of ten; null for a unit that is not supported. */
  readonly power: number | null;
  readonly currency: string | null;
}

const unitWords =
  /(?: (?:en|in|de?|of|x|(?:k|m|mds?|mrds?|bn)?(?:eur|euros?|usd|gbp|chf|cad|dollars?)?|milliers|millions|milliards|thousands|centaines|centimes|1 ?000|000|(?:19|20)\d\d))+$/;

function readHeading(title: string): FileColumn | null {
  const plain = { title, year: null, power: 0, currency: null };
  // A misread confidentiality column would publish figures, so any heading with the word counts.
  const exact = /confiden/i.test(title) ? 'confidential' : plainColumn(title);
  if (exact !== null && exact !== 'value') return { ...plain, name: exact };
  const words = plainWords(title).replace(/(\p{L})(?=\d{4})/u, '$1 ');
  const bare = words.replace(unitWords, '').replace(/^\d{4} /, '');
  const name = plainColumn(bare) === 'value' ? 'value' : parseFactType(bare);
  if (name === null || name === 'office') return null;
  const { currency, rest } = splitCurrency(title);
  const power = namesOtherCurrency(rest)
    ? null
    : unitPower(title.replace(/[$£]|usd|gbp|chf|cad|dollars?/i, '€'));
  const year = /\b(?:19|20)\d\d\b/.exec(words)?.[0] ?? null;
  return { title, name, year, power, currency };
}

function keyOf(column: FileColumn | null): string | null {
  return column && `${column.name}${column.year ?? ''}`;
}

/** The recognised columns of a file, as a draft import keeps them. */
export interface FactsTable {
  readonly columns: readonly FileColumn[];
  readonly rows: readonly { readonly line: number; readonly cells: readonly string[] }[];
  readonly ignored: readonly string[];
  /** The lines of totals and notes. */
  readonly setAside: readonly number[];
  readonly otherSheets: readonly string[];
}

export type FileFault =
  | SheetFault
  | {
      readonly code: 'NO_COMPANY_COLUMN' | 'NO_FACT_COLUMN' | 'COLUMN_TWICE' | 'UNIT_UNKNOWN' | 'NO_ROWS';
      readonly text?: string;
    };

export const rowsMax = 50_000;

export function isFactColumn(column: FileColumn): column is FileColumn & { readonly name: FactType } {
  return !Object.hasOwn(headings, column.name);
}

function columnFaults(columns: readonly FileColumn[], titles: readonly string[]): FileFault[] {
  const has = (...names: readonly ColumnName[]): boolean =>
    columns.some((one) => names.some((name) => name === one.name));
  const text = titles.filter(Boolean).join(', ').slice(0, 300);
  const faults: FileFault[] = [];
  if (!has('company', 'slug', 'siren')) faults.push({ code: 'NO_COMPANY_COLUMN', text });
  if (!has('type', 'value', 'kind', 'country') && !columns.some(isFactColumn))
    faults.push({ code: 'NO_FACT_COLUMN', text });
  for (const column of columns) {
    const first = columns.find((one) => keyOf(one) === keyOf(column));
    if (first !== column) faults.push({ code: 'COLUMN_TWICE', text: `${first?.title}, ${column.title}` });
    if (column.power === null) faults.push({ code: 'UNIT_UNKNOWN', text: column.title });
  }
  return faults;
}

export async function readFactsFile(bytes: Uint8Array): Promise<Result<FactsTable, FileFault>> {
  try {
    const table = await openTable(bytes, { known: (title) => keyOf(readHeading(title)), rowsMax });
    const titles = table.header.cells.map(tidyValue);
    const read = titles.map(readHeading);
    const columns = read.filter((one) => one !== null);
    const faults = columnFaults(columns, titles);
    if (faults.length > 0) return refuse(...faults);
    const kept = read.flatMap((column, at) => (column === null ? [] : [at]));
    const rows: FactsTable['rows'][number][] = [];
    const setAside: number[] = [];
    for await (const row of table.rows(({ line }) => setAside.push(line))) {
      const cells = kept.map((at) => {
        const cell = unguarded(tidyValue(row.cells[at] ?? ''));
        // A workbook's 1.234 is a decimal: a fourth digit keeps it from being taken for thousands.
        return row.decimals?.includes(at) ? cell.replace(/\.\d{3}$/, '$&0') : cell;
      });
      rows.push({ line: row.line, cells });
    }
    if (rows.length === 0) return refuse({ code: 'NO_ROWS' });
    const ignored = titles.filter((title, at) => title !== '' && read[at] === null);
    return ok({ columns, rows, ignored, setAside, otherSheets: table.otherSheets });
  } catch (error) {
    if (error instanceof SheetFault) return refuse(error);
    throw error;
  }
}
