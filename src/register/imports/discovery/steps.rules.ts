// The four parts of a search. Each asks its service for one batch, and says where to go on from.
import { ok, type Result, refuse } from '#kit/base/result.ts';
import type { RecordPage, RecordRefusal, RecordService } from '#sirene/public.ts';
import type { Nomenclature } from './activities.rules.ts';
import { nomenclatureOfSearch, type Search, splitSearch } from './criteria.rules.ts';
import type { Finding, Service } from './finding.rules.ts';
import { fieldsOf, type Interest, recordReaders } from './records.rules.ts';

/** In the order in which they run, each with its service. */
export const stepServices = {
  companies: 'companies',
  ratios: 'ratios',
  bodacc: 'bodacc',
  units: 'companies',
} as const satisfies Record<string, Service>;
export type Step = keyof typeof stepServices;
export const steps = Object.keys(stepServices) as Step[];

export interface Progress {
  readonly startedAt: string;
  /** Companies read, out of those counted so far. */
  readonly done: number;
  readonly total: number;
  /** The searches that remain, and the next page of the first. */
  readonly searches: readonly Search[];
  readonly page: number;
  /** Those of the searches, done or not, that the service has not rejected. */
  readonly nomenclatures: readonly Nomenclature[];
  readonly hasRejectedCodes?: true;
  /** A search had more results than the service gives. */
  readonly isCapped: boolean;
  /** The last SIREN asked about. */
  readonly after: string;
}

export function startProgress(now: Date, searches: readonly Search[]): Progress {
  return {
    startedAt: now.toISOString(),
    done: 0,
    total: 0,
    searches,
    page: 1,
    nomenclatures: [...new Set(searches.map(nomenclatureOfSearch))],
    isCapped: false,
    after: '',
  };
}

export interface Batch {
  readonly findings: readonly Finding[];
  /** The SIRENs that the search of companies returned and the directory already has. */
  readonly listed?: readonly string[];
  readonly progress: Progress;
  readonly isLast: boolean;
}

type Fetched<Value> = Promise<Result<Value, RecordRefusal>>;

const resultsMax = 10_000;
const companiesPerPage = 25;
const recordsPerPage = 100;
const sirensPerBatch = 20;

/** Leaves out the company's officers. */
const unitFields = { minimal: 'true', include: 'siege,finances' };

/** Null when no record is the service's. */
function findingsIn(records: readonly unknown[], service: Service, interest: Interest): Finding[] | null {
  const read = records.map((record) => recordReaders[service](fieldsOf(record), interest));
  return read.length > 0 && read.every((one) => one === null) ? null : read.flatMap((one) => one ?? []);
}

/** A total may be an estimate, too high or too low: a full page may have a next one, and an empty page has none. */
function hasNextPage({ records, total }: RecordPage, before: number, pageSize: number): boolean {
  return records.length >= pageSize || (records.length > 0 && before + records.length < total);
}

/** The service uses one nomenclature, and does not say which. The run fails only if it rejects both. */
function withoutNomenclature(rejected: Nomenclature, progress: Progress): Result<Batch, RecordRefusal> {
  const nomenclatures = progress.nomenclatures.filter((one) => one !== rejected);
  if (nomenclatures.length === 0) return refuse('REJECTED');
  const searches = progress.searches.filter((one) => nomenclatureOfSearch(one) !== rejected);
  return ok({
    findings: [],
    progress: { ...progress, searches, nomenclatures, hasRejectedCodes: true, page: 1, total: progress.done },
    isLast: searches.length === 0,
  });
}

/**
 * Why a finished search may be incomplete. In the year of the change of NAF, the service may accept the codes of one nomenclature
 * while its data has those of the other.
 */
export function doubtAbout({
  isCapped,
  hasRejectedCodes,
  done,
  startedAt,
}: Progress): 'CAPPED' | 'CHANGING_CODES' | null {
  if (isCapped) return 'CAPPED';
  return hasRejectedCodes && done === 0 && startedAt.startsWith('2027') ? 'CHANGING_CODES' : null;
}

async function searchPage(client: RecordService, progress: Progress, interest: Interest): Fetched<Batch> {
  const [search, ...others] = progress.searches;
  if (!search) return ok({ findings: [], progress, isLast: true });
  const { page } = progress;
  const reply = await client.records({
    ...Object.fromEntries(Object.entries(search).map(([filter, values]) => [filter, values.join()])),
    ...unitFields,
    etat_administratif: 'A',
    est_entrepreneur_individuel: 'false',
    page: String(page),
    per_page: String(companiesPerPage),
  });
  if (!reply.ok)
    return reply.refusals[0] === 'REJECTED'
      ? withoutNomenclature(nomenclatureOfSearch(search), progress)
      : reply;
  const { records, total } = reply.value;
  const before = (page - 1) * companiesPerPage;
  const hasNext = hasNextPage(reply.value, before, companiesPerPage);
  const isCapped = hasNext && page * companiesPerPage >= resultsMax;
  const halves = (isCapped || (page === 1 && total >= resultsMax)) && splitSearch(search);
  if (halves) {
    const searches = [...halves, ...others];
    const done = progress.done - before;
    return ok({
      findings: [],
      progress: { ...progress, searches, page: 1, done, total: done },
      isLast: false,
    });
  }
  const findings = findingsIn(records, 'companies', interest);
  if (findings === null) return refuse('NOT_UNDERSTOOD');
  const goesOn = hasNext && !isCapped;
  const done = progress.done + records.length;
  return ok({
    // The accounts of listed companies come from the later steps, which ask the ratios first.
    findings: findings.filter((one) => one.kind === 'company'),
    listed: records
      .map((one) => String(fieldsOf(one)['siren']))
      .filter((siren) => interest.sirens.has(siren)),
    progress: {
      ...progress,
      done,
      total: done + (goesOn ? Math.max(0, total - before - records.length) : 0),
      searches: goesOn ? progress.searches : others,
      page: goesOn ? page + 1 : 1,
      isCapped: progress.isCapped || isCapped,
    },
    isLast: !goesOn && others.length === 0,
  });
}

function anyOf(field: string, values: readonly string[]): string {
  return `(${values.map((value) => `${field}="${value}"`).join(' or ')})`;
}

/** The fields that name the parties of a notice are not asked for. */
function datasetQuery(step: 'ratios' | 'bodacc', sirens: readonly string[]): Record<string, string> {
  return step === 'ratios'
    ? {
        where: anyOf('siren', sirens),
        select: 'siren,date_cloture_exercice,chiffre_d_affaires,type_bilan,confidentiality',
        order_by: 'siren,date_cloture_exercice,type_bilan',
      }
    : {
        where: `${anyOf('registre', sirens)} and ${anyOf('familleavis', ['collective', 'radiation'])}`,
        select: 'id,registre,dateparution,familleavis,typeavis,jugement,radiationaurcs,parutionavisprecedent',
        order_by: 'dateparution,id',
      };
}

/** Every page, so that a notice is never stored without the one that cancels it. */
async function allRecords(
  client: RecordService,
  query: Record<string, string>,
): Fetched<{ records: readonly unknown[] }> {
  const records: unknown[] = [];
  for (;;) {
    const reply = await client.records({
      ...query,
      limit: String(recordsPerPage),
      offset: String(records.length),
    });
    if (!reply.ok) return reply;
    const hasNext = hasNextPage(reply.value, records.length, recordsPerPage);
    records.push(...reply.value.records);
    if (!hasNext) return ok({ records });
    if (Math.max(reply.value.total, records.length) + recordsPerPage > resultsMax)
      return refuse('NOT_UNDERSTOOD');
  }
}

export async function fetchBatch(
  step: Step,
  client: RecordService,
  progress: Progress,
  interest: Interest,
): Fetched<Batch> {
  if (step === 'companies') return searchPage(client, progress, interest);
  const waiting = [...interest.sirens].filter((siren) => siren > progress.after).sort();
  const sirens = waiting.slice(0, step === 'units' ? 1 : sirensPerBatch);
  const after = sirens.at(-1);
  if (after === undefined) return ok({ findings: [], progress, isLast: true });
  const reply = await (step === 'units'
    ? client.records({ ...unitFields, q: after })
    : allRecords(client, datasetQuery(step, sirens)));
  if (!reply.ok) return reply;
  const findings = findingsIn(reply.value.records, stepServices[step], interest);
  if (findings === null) return refuse('NOT_UNDERSTOOD');
  const total = interest.sirens.size;
  return ok({
    findings: findings.filter((one) => sirens.includes(one.siren)),
    progress: { ...progress, after, total, done: total - waiting.length + sirens.length },
    isLast: sirens.length === waiting.length,
  });
}

/** Five minutes, doubled at each failure up to six hours, and never less than the service asked. In milliseconds. */
export function retryDelay(failures: number, asked: number): number {
  return Math.max(asked, Math.min(300_000 * 2 ** failures, 21_600_000));
}
