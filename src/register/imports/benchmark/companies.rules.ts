// The companies of a file that covers the country, told apart by the directory's own matching.
// Neither the directory's content nor the perimeter has a say in it.
import { withPauses } from '#kit/base/sequence.ts';
import { plainWords } from '#kit/base/text.ts';
import type { TemporaryFile } from '#kit/files/temporary-file.ts';
import type { ChosenRow } from '#kit/imports/rows.ts';
import { ActorIndex } from '#register/actors/actors/name-index.rules.ts';
import { isAbroad } from '#register/actors/core/country.rules.ts';
import { isActiveOn } from '#register/actors/figures/measure.rules.ts';
import type { ImportField, MappedColumn } from '#register/actors/model/import-fields.rules.ts';
import { partsOf } from '#register/actors/model/taxonomy.rules.ts';
import { coversCountry, type ListedCompany } from '#register/observatory/benchmark/counts.rules.ts';
import { foldDistrict } from '#sirene/public.ts';
import { type ListRow, listRows } from '../batches/row-list.rules.ts';
import { doubtOf } from '../identity/remarks.rules.ts';
import { locationReader } from '../perimeter/questions.rules.ts';
import type { RowLocation } from '../perimeter/side.rules.ts';
import { headOfficeReader } from '../perimeter/sites.rules.ts';
import {
  type ImportTerms,
  isCompanyRow,
  isHeaderAgain,
  type MatchedRow,
  matchRows,
} from '../plan-import.rules.ts';
import { readRow } from '../read-row.rules.ts';

/** Lower than for a profile: no perimeter tells namesakes apart here, and a row without a town lowers its place's figures. */
const largestShare = 0.8;

export function placeOf({ communeCode, country }: RowLocation): string | null {
  if (communeCode) return foldDistrict(communeCode);
  return country && isAbroad(country) ? 'abroad' : null;
}

/** By line. Null unless the file covers the country. */
export async function nationalLocations(
  rows: Iterable<ChosenRow>,
  columns: readonly MappedColumn[],
): Promise<Map<number, RowLocation> | null> {
  const locate = locationReader(columns, [], largestShare);
  const locations = new Map<number, RowLocation>();
  for await (const row of withPauses(rows))
    if (!row.ragged && !row.hidden && !isHeaderAgain(row, columns)) locations.set(row.line, locate(row));
  return coversCountry([...locations.values()].map(placeOf)) ? locations : null;
}

/** What the matching reads. The place of each row is known already. */
const readFields: readonly (ImportField | null)[] = [
  'name',
  'other_names',
  'siren',
  'siret',
  'website',
  'kind',
  'active_from',
  'active_until',
  'summary_fr',
  'summary_en',
];

function* readRows(
  rows: Iterable<ChosenRow>,
  { columns, ownKinds }: ImportTerms,
  locations: ReadonlyMap<number, RowLocation>,
): Generator<ListRow[]> {
  const read = columns.map((one) => (readFields.includes(one.field) ? one : { ...one, field: null }));
  for (const row of rows) {
    const { communeCode, country, departments = [] } = locations.get(row.line) ?? {};
    if (communeCode === undefined) continue;
    const own = readRow(row, read, undefined, ownKinds);
    const values = country ? [...own.values, { field: 'country', content: country } as const] : own.values;
    // No name is published, so one that looks like a person's counts if it has a SIREN.
    const legalStanding = own.siren === null ? null : 'legal_person';
    yield [{ ...own, communeCode, departments, values, legalStanding }];
  }
}

export interface NationalFile {
  readonly rows: Iterable<ChosenRow>;
  readonly locations: ReadonlyMap<number, RowLocation>;
  readonly terms: ImportTerms;
  readonly today: string;
  readonly scratch: TemporaryFile;
  /** What a row says of its company's funds, as a text. Blank if it says nothing, and null if the row does not count. */
  fundsOf(row: Pick<ChosenRow, 'line' | 'cells'>): string | null;
}

export interface FileCompany extends Omit<ListedCompany, 'raised'> {
  /** The last line of each different thing that its rows say of its funds, in the order in which they are first said. */
  readonly funds: Map<string, number>;
}

function dateOf({ values }: ListRow, wanted: 'active_from' | 'active_until'): string | null {
  const content = values.find(({ field }) => field === wanted)?.content;
  return typeof content === 'string' ? content : null;
}

/** Namesakes in two towns are left for the team to compare, but the same funds as well make them one company. */
function namesakeWithFunds(
  { remarks }: MatchedRow,
  funds: string,
  companies: ReadonlyMap<string, FileCompany>,
): FileCompany | undefined {
  const doubt = doubtOf(remarks);
  if (funds === '' || doubt?.reason !== 'OTHER_TOWN') return undefined;
  return [doubt.slug ?? '', ...(doubt.candidates ?? [])]
    .map((slug) => companies.get(slug))
    .find((one) => one?.funds.has(funds));
}

const tagHeading = /\b(?:mots? cles?|key ?words?|tags?|technologies)\b/;

/** A row that an import would refuse or set aside, such as a total or a closed company, gives none. */
export async function companiesOfFile(file: NationalFile): Promise<FileCompany[]> {
  const { locations, terms, today, scratch } = file;
  const read = await listRows(withPauses(readRows(file.rows, terms, locations)), scratch);
  // Only companies are counted, and one SIREN is one company, whatever names its sites have.
  const list = { ...read, sharedSirens: new Set<string>() };
  const nobody = { actors: new ActorIndex([]), contactsOf: async () => new Map() };
  const readHeadOffice = headOfficeReader(terms.columns);
  const tagged = terms.columns.filter(
    ({ field, heading }) => field === 'domains' || tagHeading.test(plainWords(heading)),
  );
  const companies = new Map<string, FileCompany>();
  for await (const matched of withPauses((await matchRows(list, terms, nobody, scratch)).rows)) {
    const { row, actor } = matched;
    const location = locations.get(row.line);
    const dates = { foundedOn: dateOf(row, 'active_from'), closedOn: dateOf(row, 'active_until') };
    if (actor === null || !location || !isCompanyRow(row, terms) || !isActiveOn(dates, today)) continue;
    const funds = file.fundsOf(row);
    if (funds === null) continue;
    const founded = dates.foundedOn?.slice(0, 4) ?? null;
    const company = companies.getOrInsertComputed(
      actor,
      () =>
        namesakeWithFunds(matched, funds, companies) ?? {
          names: [],
          sirens: [],
          sites: [],
          labels: [],
          founded,
          funds: new Map(),
        },
    );
    if (!company.names.includes(row.name)) company.names.push(row.name);
    if (row.siren && !company.sirens.includes(row.siren)) company.sirens.push(row.siren);
    company.sites.push({ place: placeOf(location), isHeadOffice: readHeadOffice(row.cells) });
    company.funds.set(funds, row.line);
    // « Search, buy & rent » is one tag.
    for (const { index } of tagged)
      company.labels.push(...partsOf((row.cells[index] ?? '').replace(/,(?= \w+ &)(?<=^\p{Ll}+,)/u, '')));
  }
  return [...new Set(companies.values())];
}
