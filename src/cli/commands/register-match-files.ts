import { inLang, type Lang } from '#kit/base/i18n.ts';
import { ok, type Result, refuse } from '#kit/base/result.ts';
import { hasLuhnKey, identifierDigits, isSiret } from '#kit/base/siren.ts';
import type { Encoding } from '#kit/tables/encoding.ts';
import { headingReader } from '#kit/tables/read-table.ts';
import type { SheetRow } from '#kit/tables/sheet.ts';
import type { LegalUnit, NameQuery } from '#sirene/public.ts';
import { firstOf, readTableFile, repeats, type TableFile } from './table-file.ts';

const words = {
  lacks: {
    fr: (file: string, column: string, found: string) =>
      `${file} est illisible ou incomplet : il manque la colonne ${column}. En-têtes trouvés : ${found}.`,
    en: (file: string, column: string, found: string) =>
      `${file} cannot be read or is incomplete: the column ${column} is missing. Headings found: ${found}.`,
  },
  twice: {
    fr: (file: string, column: string) => `${file} a deux colonnes ${column}. Gardez-en une.`,
    en: (file: string, column: string) => `${file} has two columns ${column}. Keep one.`,
  },
  noQuery: {
    fr: (file: string) => `${file} : aucune ligne ne donne un nom à chercher.`,
    en: (file: string) => `${file}: no row gives a name to look for.`,
  },
  noUnit: {
    fr: (file: string) => `${file} : aucune ligne ne donne à la fois un SIREN et un nom.`,
    en: (file: string) => `${file}: no row gives both a SIREN and a name.`,
  },
  invalid: {
    fr: (file: string, rows: string) =>
      `${file} : SIREN invalide, ligne laissée de côté : ${rows}. Un tableur a peut-être retiré un zéro initial.`,
    en: (file: string, rows: string) =>
      `${file}: invalid SIREN, line left out: ${rows}. A spreadsheet may have dropped a leading zero.`,
  },
  ownNumbers: {
    fr: (file: string) =>
      `${file} : la plupart des numéros ne sont pas des SIREN (clé fausse). Ils sont rendus tels quels.`,
    en: (file: string) =>
      `${file}: most numbers are not SIREN numbers (wrong key). They are returned as they are.`,
  },
  repeatedIds: {
    fr: (file: string, ids: string, count: number) =>
      `${file} : ${count} identifiant${count > 1 ? 's' : ''} en double (${ids}). Chaque ligne doit avoir le sien.`,
    en: (file: string, ids: string, count: number) =>
      `${file}: ${count} repeated id${count === 1 ? '' : 's'} (${ids}). Each row needs its own.`,
  },
} as const;

// Of two headings for one column, the earlier in these lists is read. A bare « Nom » may be a contact's, so it comes late.
const companyName = [
  'raison sociale',
  'dénomination',
  'dénomination sociale',
  'denominationUniteLegale',
  'nom de l’entreprise',
  'nom entreprise',
  'entreprise',
  'société',
  'company name',
  'company',
  'nom de la structure',
  'organisation',
  'organization',
  'nom complet',
  'nom',
  'structure',
  'libellé',
];
const place = {
  commune: ['commune', 'ville', 'town', 'city', 'localité', 'libellé commune', 'libelleCommuneEtablissement'],
  postcode: ['postcode', 'code postal', 'cp', 'postal code', 'zip', 'zip code', 'codePostalEtablissement'],
  website: ['website', 'site web', 'site internet', 'site', 'url', 'web'],
};
const unitHeadings = {
  siren: ['siren', 'n° siren', 'numéro siren', 'numéro de siren', 'siren number', 'siret', 'n° siret'],
  legal_name: ['legal_name', ...companyName, 'name'],
  acronym: ['acronym', 'sigle', 'acronyme', 'sigleUniteLegale'],
  trade_names: ['trade_names', 'trade name', 'noms commerciaux', 'nom commercial', 'enseigne'],
  usual1: ['denominationUsuelle1UniteLegale'],
  usual2: ['denominationUsuelle2UniteLegale'],
  usual3: ['denominationUsuelle3UniteLegale'],
  department: ['department', 'département', 'code département'],
  region: ['region', 'code région'],
  ...place,
};
const queryHeadings = {
  id: ['id', 'identifiant', 'identifier', 'référence', 'réf', 'numéro', 'n°'],
  name: ['name', ...companyName, 'legal_name'],
  kind: ['kind', 'type', 'type d’acteur'],
  ...place,
};

/** The place of each column in a header, or -1, and those that the very same heading names twice. */
function locate<Column extends string>(
  known: Readonly<Record<Column, readonly string[]>>,
  headings: readonly string[],
): { at: Record<Column, number>; twice: string[] } {
  const twice: string[] = [];
  const places = Object.entries<readonly string[]>(known).map(([column, names]) => {
    const index = names
      .map((name) =>
        headings.includes(name)
          ? headings.indexOf(name)
          : headings.findIndex(headingReader({ name: [name] })),
      )
      .find((one) => one >= 0);
    if (index !== undefined && headings.lastIndexOf(headings[index] ?? '') !== index) twice.push(column);
    return [column, index ?? -1];
  });
  return { at: Object.fromEntries(places), twice };
}

export interface Rows<Row> {
  readonly rows: readonly Row[];
  readonly notes: readonly string[];
}

function notesOf({ notes, beyond }: TableFile<unknown>): string[] {
  return beyond === null ? [...notes] : [...notes, beyond];
}

/** The legal units of `--against`. A row whose SIREN is invalid is left out and named. */
export async function readUnits(
  file: string,
  lang: Lang,
  encoding?: Encoding,
): Promise<Result<Rows<LegalUnit>, string>> {
  const w = inLang(words, lang);
  const read = await readTableFile(
    file,
    lang,
    { known: headingReader(unitHeadings), key: 'siren', encoding },
    unitReader,
  );
  if (!read.ok) return read;
  const { headings, rows } = read.value;
  const { at, twice } = locate(unitHeadings, headings);
  const faults = twice.map((column) => w.twice(file, column));
  if (at.siren < 0) faults.push(w.lacks(file, 'siren', firstOf(headings)));
  if (Math.max(at.legal_name, at.acronym, at.trade_names) < 0)
    faults.push(w.lacks(file, 'legal_name', firstOf(headings)));
  if (faults.length > 0) return refuse(...faults);
  const numbered = rows.filter(({ siren }) => /^\d{9}$/.test(siren));
  const valid = numbered.filter(({ siren }) => hasLuhnKey(siren));
  // A trial register may number its rows 000000001, 000000002… One such number in ten has a right key by chance.
  const units = valid.length * 3 < numbered.length && numbered.length > 1 ? numbered : valid;
  const notes = notesOf(read.value);
  if (units !== valid) notes.push(w.ownNumbers(file));
  if (units.length < rows.length) {
    const kept = new Set(units);
    notes.push(
      w.invalid(
        file,
        firstOf(rows.filter((row) => !kept.has(row)).map((row) => `${row.line} (${row.siren || '–'})`)),
      ),
    );
  }
  const named = units.some(
    (unit) => unit.legalName !== '' || unit.acronym !== '' || unit.tradeNames.length > 0,
  );
  return named ? ok({ rows: units, notes }) : refuse(...notes, w.noUnit(file));
}

function unitReader(headings: readonly string[]): (row: SheetRow) => LegalUnit & { readonly line: number } {
  const { at } = locate(unitHeadings, headings);
  return (row) => {
    const cell = (index: number): string => (index < 0 ? '' : (row.cells[index] ?? ''));
    const digits = identifierDigits(cell(at.siren));
    return {
      line: row.line,
      siren: digits.length === 14 && isSiret(digits) ? digits.slice(0, 9) : digits,
      legalName: cell(at.legal_name),
      acronym: cell(at.acronym),
      tradeNames: [...cell(at.trade_names).split('|'), cell(at.usual1), cell(at.usual2), cell(at.usual3)]
        .map((name) => name.trim())
        .filter(Boolean),
      commune: cell(at.commune),
      postcode: cell(at.postcode),
      department: cell(at.department),
      region: cell(at.region),
      website: row.links?.[at.website] ?? cell(at.website),
    };
  };
}

type Query = NameQuery & { readonly id: string };

/** The names of `--queries`, each with its own id. */
export async function readQueries(
  file: string,
  lang: Lang,
  encoding?: Encoding,
): Promise<Result<Rows<Query>, string>> {
  const w = inLang(words, lang);
  const known = headingReader(queryHeadings);
  const read = await readTableFile(file, lang, { known, key: 'id', encoding }, queryReader);
  if (!read.ok) return read;
  const { headings, rows } = read.value;
  const { at, twice } = locate(queryHeadings, headings);
  const faults = twice.map((column) => w.twice(file, column));
  if (at.id < 0) faults.push(w.lacks(file, 'id', firstOf(headings)));
  // Websites alone can be matched, unless an unknown column may hold the names.
  if (at.name < 0 && (at.website < 0 || headings.some((one) => one !== '' && known(one) === null)))
    faults.push(w.lacks(file, 'name', firstOf(headings)));
  if (faults.length > 0) return refuse(...faults);
  const repeated = repeats(rows.map((query) => query.id));
  if (repeated.length > 0) return refuse(w.repeatedIds(file, firstOf(repeated), repeated.length));
  if (rows.every((query) => query.name === '' && query.website === '')) return refuse(w.noQuery(file));
  return ok({ rows, notes: notesOf(read.value) });
}

function queryReader(headings: readonly string[]): (row: SheetRow) => Query {
  const { at } = locate(queryHeadings, headings);
  return (row) => {
    const cell = (index: number): string => (index < 0 ? '' : (row.cells[index] ?? ''));
    return {
      id: cell(at.id),
      name: cell(at.name),
      commune: cell(at.commune),
      postcode: cell(at.postcode),
      website: row.links?.[at.website] ?? cell(at.website),
      kind: cell(at.kind),
    };
  };
}
