// The four parts of a search. Each asks its service for one batch, and says where to go on from.
import { ok, type Result, refuse } from '#kit/base/result.ts';
import type { OnlineRefusal, RecordService } from '#sirene/public.ts';
import { type Search, splitSearch } from './criteria.rules.ts';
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
  /** A search had more results than the service gives. */
  readonly isCapped: boolean;
  /** The last SIREN asked about. */
  readonly after: string;
}

export interface Batch {
  readonly findings: readonly Finding[];
  readonly progress: Progress;
  readonly isLast: boolean;
}

type Fetched<Value> = Promise<Result<Value, OnlineRefusal>>;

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
  if (!reply.ok) return reply;
  const { records } = reply.value;
  const total = Math.min(reply.value.total, resultsMax);
  const halves = page === 1 && total === resultsMax && splitSearch(search);
  if (halves)
    return ok({ findings: [], progress: { ...progress, searches: [...halves, ...others] }, isLast: false });
  const findings = findingsIn(records, 'companies', interest);
  const hasMore = page * companiesPerPage < total;
  if (findings === null || (hasMore && records.length === 0)) return refuse('NOT_UNDERSTOOD');
  return ok({
    // The accounts of listed companies come from the later steps, which ask the ratios first.
    findings: findings.filter((one) => one.kind === 'company'),
    progress: {
      ...progress,
      done: progress.done + records.length,
      total: progress.total + (page === 1 ? total : 0),
      searches: hasMore ? progress.searches : others,
      page: hasMore ? page + 1 : 1,
      isCapped: progress.isCapped || total === resultsMax,
    },
    isLast: !hasMore && others.length === 0,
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
    const { total } = reply.value;
    records.push(...reply.value.records);
    if (records.length >= total) return ok({ records });
    if (reply.value.records.length === 0 || total + recordsPerPage > resultsMax)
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
