// Reads all the companies of a file for its benchmark. Neither the directory nor the perimeter has a say in it.
import { withPauses } from '#kit/base/sequence.ts';
import { plainWords } from '#kit/base/text.ts';
import { cleanCell, readDate } from '#kit/fields/cells.ts';
import type { ChosenRow } from '#kit/imports/rows.ts';
import { ActorIndex } from '#register/actors/actors/name-index.rules.ts';
import { isAbroad } from '#register/actors/core/country.rules.ts';
import type { Kind } from '#register/actors/core/vocabulary.rules.ts';
import { companyKinds, type FactContent, isYearTotal } from '#register/actors/figures/data/fact.rules.ts';
import { raisedToDateCode } from '#register/actors/figures/data/figures.rules.ts';
import { readNumber } from '#register/actors/figures/read-number.rules.ts';
import type { ImportField, MappedColumn } from '#register/actors/model/import-fields.rules.ts';
import { partsOf, readKind } from '#register/actors/model/taxonomy.rules.ts';
import {
  countCompanies,
  coversCountry,
  type ListCounts,
  type ListedCompany,
  toDate,
} from '#register/observatory/benchmark/counts.rules.ts';
import { foldDistrict, nameKey } from '#sirene/public.ts';
import { raisedCode } from '../column-values.rules.ts';
import { type FactsDraft, readFileFacts } from '../facts/read-rows.rules.ts';
import { locationReader } from '../perimeter/questions.rules.ts';
import { isHeaderAgain } from '../plan-import.rules.ts';
import { cellsOf } from '../read-row.rules.ts';

type Rows = Iterable<ChosenRow>;

/** Lower than for a profile: no perimeter tells namesakes apart here, and a row without a town lowers its place's figures. */
const largestShare = 0.8;

/** By line. Null unless the file covers the country. */
async function placesOf(
  rows: Rows,
  columns: readonly MappedColumn[],
): Promise<Map<number, string | null> | null> {
  const locate = locationReader(columns, [], largestShare);
  const places = new Map<number, string | null>();
  for await (const row of withPauses(rows)) {
    if (row.ragged || row.hidden || isHeaderAgain(row, columns)) continue;
    const { communeCode, country } = locate(row);
    places.set(
      row.line,
      communeCode ? foldDistrict(communeCode) : country && isAbroad(country) ? 'abroad' : null,
    );
  }
  return coversCountry([...places.values()]) ? places : null;
}

const tagHeading = /\b(?:mots? cles?|key ?words?|tags?|technologies)\b/;
const readFields: readonly (ImportField | null)[] = ['name', 'kind', 'active_from', 'active_until'];

/** The file's companies, each once in each of its towns. `companyOf` answers nothing for a row that is not counted. */
function companyReader(
  columns: readonly MappedColumn[],
  places: ReadonlyMap<number, string | null>,
  defaultKind: Kind | null,
) {
  const read = columns.filter(({ field }) => readFields.includes(field));
  const tagged = columns.filter(
    ({ field, heading }) => field === 'domains' || tagHeading.test(plainWords(heading)),
  );
  const companies = new Map<string, ListedCompany>();
  const companyOf = ({ line, cells }: ChosenRow): ListedCompany | undefined => {
    const [place, cell] = [places.get(line), cellsOf({ line, cells }, read, [])];
    const kind = readKind(cell('kind')) ?? defaultKind;
    const isClosed =
      cell('active_until') !== '' ||
      columns.some(({ index, closedValues }) => closedValues?.includes(plainWords(cells[index] ?? '')));
    if (place === undefined || cell('name') === '' || isClosed || !companyKinds.some((one) => one === kind))
      return undefined;
    const key = `${place} ${nameKey(cell('name')) || cell('name')}`;
    const founded = readDate(cell('active_from')).date?.slice(0, 4) ?? null;
    const company = companies.get(key) ?? { place, founded, labels: [], raised: {} };
    companies.set(key, company);
    // « Search, buy & rent » is one tag.
    for (const { index } of tagged)
      company.labels.push(...partsOf((cells[index] ?? '').replace(/,(?= \w+ &)(?<=^\p{Ll}+,)/u, '')));
    return company;
  };
  return { companies, companyOf };
}

/** The funds raised that a row of a list gives, in cents, by period. A confidential column gives none. */
export function raisedInRow(cells: readonly string[], columns: readonly MappedColumn[]): [string, number][] {
  return columns.flatMap(({ figure, index }): [string, number][] => {
    const period = figure?.code === raisedToDateCode ? toDate : figure?.code === raisedCode && figure.year;
    if (!figure || !period || figure.confidential) return [];
    const read = readNumber(cleanCell(cells[index] ?? '').text, 'money', figure.power);
    return read.ok && read.value.is === 'money' && read.value.cents > 0n
      ? [[period, Number(read.value.cents)]]
      : [];
  });
}

export async function countList(
  rows: Rows,
  columns: readonly MappedColumn[],
  defaultKind: Kind | null,
): Promise<ListCounts | null> {
  const places = await placesOf(rows, columns);
  if (!places) return null;
  const { companies, companyOf } = companyReader(columns, places, defaultKind);
  for await (const row of withPauses(rows))
    Object.assign(companyOf(row)?.raised ?? {}, Object.fromEntries(raisedInRow(row.cells, columns)));
  const areStartups = defaultKind === 'startup' && !columns.some(({ field }) => field === 'kind');
  return countsOf([...companies.values()], areStartups ? 'startups' : 'companies');
}

/** The file may cover the country, and its companies not. */
function countsOf(companies: readonly ListedCompany[], subject: ListCounts['subject']): ListCounts | null {
  return coversCountry(companies.map(({ place }) => place)) ? countCompanies(companies, subject) : null;
}

/** A round that is repeated counts once, and a year's total includes that year's rounds. */
function raisedByYear(facts: readonly FactContent[]): Record<string, number> {
  const once = new Map(
    facts.map((one, at) => [`${one.date} ${one.euroCents} ${isYearTotal(one)} ${one.separate && at}`, one]),
  );
  const years = [...Map.groupBy(once.values(), ({ date }) => date.slice(0, 4))].map(([year, some]) => {
    const rounds = some.reduce((sum, one) => sum + (isYearTotal(one) ? 0 : Number(one.euroCents)), 0);
    return [year, Math.max(rounds, ...some.map((one) => Number(one.euroCents)))] as const;
  });
  return Object.fromEntries(years.filter(([, cents]) => cents > 0));
}

/** Of a file of facts, the companies that have a round. A row that is marked as confidential is not counted. */
export async function countRounds(
  rows: Rows,
  columns: readonly MappedColumn[],
  draft: FactsDraft,
  today: string,
): Promise<ListCounts | null> {
  const places = await placesOf(rows, columns);
  if (!places) return null;
  const rounds = new Map<number, FactContent[]>();
  const nobody = { index: new ActorIndex([]), createdAt: String };
  await readFileFacts(
    draft,
    nobody,
    today,
    () => {},
    ({ line, content }) => {
      if (content.type === 'round' && !content.confidential)
        rounds.set(line, [...(rounds.get(line) ?? []), content]);
    },
  );
  const { companyOf } = companyReader(columns, places, 'startup');
  const facts = new Map<ListedCompany, FactContent[]>();
  for await (const row of withPauses(rows)) {
    const own = rounds.get(row.line);
    const company = own && companyOf(row);
    if (company) facts.set(company, [...(facts.get(company) ?? []), ...own]);
  }
  return countsOf(
    [...facts].map(([company, own]) => ({ ...company, raised: raisedByYear(own) })),
    'funded',
  );
}
