// Gives the companies of a national file their funds, and counts them.
import { withPauses } from '#kit/base/sequence.ts';
import { cleanCell } from '#kit/fields/cells.ts';
import { TemporaryFile } from '#kit/files/temporary-file.ts';
import type { ChosenRow } from '#kit/imports/rows.ts';
import { ActorIndex } from '#register/actors/actors/name-index.rules.ts';
import { type FactContent, isYearTotal } from '#register/actors/figures/data/fact.rules.ts';
import { raisedToDateCode } from '#register/actors/figures/data/figures.rules.ts';
import { readNumber } from '#register/actors/figures/read-number.rules.ts';
import type { MappedColumn } from '#register/actors/model/import-fields.rules.ts';
import {
  type CountedList,
  countCompanies,
  countOrganisations,
  coversCountry,
  type ListCounts,
  type ListedCompany,
  tallyOf,
  toDate,
  withColumn,
} from '#register/observatory/benchmark/counts.rules.ts';
import { listedAmounts } from '#register/observatory/benchmark/hidden.rules.ts';
import { raisedCode } from '../column-values.rules.ts';
import { type FactsDraft, readFileFacts } from '../facts/read-rows.rules.ts';
import { defaultKindOf } from '../kinds/default-kind.rules.ts';
import type { ImportTerms } from '../plan-import.rules.ts';
import {
  companiesOfFile,
  type FileCompany,
  type NationalFile,
  nationalLocations,
} from './companies.rules.ts';
import { rowsOfList } from './rows.rules.ts';

type Rows = Iterable<ChosenRow>;
type ListTerms = Pick<ImportTerms, 'columns' | 'defaultKind' | 'source' | 'ownKinds'>;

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

/** Null if the file covers the country, and its companies do not. */
async function countFile(
  file: Omit<NationalFile, 'scratch' | 'terms'>,
  given: ListTerms,
  subject: ListCounts['subject'],
  raisedOf: (funds: FileCompany['funds']) => ListedCompany['raised'],
): Promise<CountedList | null> {
  const terms = { ...given, defaultInclusion: null, ownDomains: new Map(), accepted: new Set<number>() };
  const scratch = new TemporaryFile('import');
  const found = await companiesOfFile({ ...file, terms, scratch }).finally(() => scratch.close());
  const companies = found.map(({ funds, ...company }) => ({ ...company, raised: raisedOf(funds) }));
  if (!coversCountry(companies.map(({ sites }) => sites.find(({ place }) => place)?.place ?? null)))
    return null;
  return { counts: countCompanies(companies, subject), amounts: listedAmounts(companies) };
}

/** Where a company's rows differ, the directory shows the last total to date, and the first amount of a year. */
function raisedInRows(funds: FileCompany['funds']): Record<string, number> {
  const raised: Record<string, number> = {};
  for (const text of funds.keys())
    for (const [period, cents] of JSON.parse(text || '[]') as [string, number][])
      if (period === toDate || !(period in raised)) raised[period] = cents;
  return raised;
}

/** By its companies, unless most of its organisations are something else. `summed` is the heading of a column to add up. */
export async function countList(
  rows: Rows,
  terms: ListTerms,
  today: string,
  summed?: string,
): Promise<CountedList | null> {
  const { columns, defaultKind } = terms;
  const locations = await nationalLocations(rows, columns);
  if (!locations) return null;
  const fundsOf: NationalFile['fundsOf'] = ({ cells }) => {
    const raised = raisedInRow(cells, columns);
    return raised.length > 0 ? JSON.stringify(raised) : '';
  };
  let areStartups = defaultKind === 'startup' && !columns.some(({ field }) => field === 'kind');
  for await (const { cells } of withPauses(areStartups ? rows : []))
    areStartups &&= ['startup', 'academic'].includes(defaultKindOf(cells, columns, defaultKind) ?? '');
  const subject = areStartups ? 'startups' : 'companies';
  const file = { rows, locations, today, fundsOf };
  const ofCompanies = await countFile(file, terms, subject, raisedInRows);
  const column = summed
    ? columns.find(({ heading, figure }) => heading === summed && !figure?.confidential)
    : undefined;
  const companies = ofCompanies
    ? tallyOf(ofCompanies.counts).companies + ofCompanies.counts.unplaced.companies
    : 0;
  if (!column && 2 * companies >= locations.size) return ofCompanies;
  const listed = await rowsOfList(file, columns, column?.index ?? -1);
  const counted =
    ofCompanies && 2 * companies >= listed.length
      ? ofCompanies
      : { counts: countOrganisations(listed), amounts: [] };
  if (counted !== ofCompanies && !coversCountry(listed.map(({ place }) => place))) return ofCompanies;
  return column ? { ...counted, counts: withColumn(counted.counts, column.heading, listed) } : counted;
}

/** Two rounds with one key are the same, unless one is marked as separate. */
function roundKey(one: FactContent, line: number): string {
  return `${one.date} ${one.euroCents} ${isYearTotal(one)} ${one.separate && line}`;
}

/** A year's total includes that year's rounds. */
function raisedByYear(facts: Iterable<FactContent>): Record<string, number> {
  const years = [...Map.groupBy(facts, ({ date }) => date.slice(0, 4))].map(([year, some]) => {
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
): Promise<CountedList | null> {
  const locations = await nationalLocations(rows, columns);
  if (!locations) return null;
  const rounds = new Map<number, Map<string, FactContent>>();
  const nobody = { index: new ActorIndex([]), createdAt: String };
  await readFileFacts(
    draft,
    nobody,
    today,
    () => {},
    ({ line, content }) => {
      if (content.type === 'round' && !content.confidential)
        rounds.getOrInsert(line, new Map()).set(roundKey(content, line), content);
    },
  );
  const fundsOf: NationalFile['fundsOf'] = ({ line }) => {
    const own = rounds.get(line);
    return own ? [...own].flatMap(([key, { euroCents }]) => (euroCents ? key : [])).join() : null;
  };
  const raisedOf = (funds: FileCompany['funds']): Record<string, number> =>
    raisedByYear(new Map([...funds.values()].flatMap((line) => [...(rounds.get(line) ?? [])])).values());
  const terms = { columns, defaultKind: 'startup', source: draft.source } as const;
  return countFile({ rows, locations, today, fundsOf }, terms, 'funded', raisedOf);
}
