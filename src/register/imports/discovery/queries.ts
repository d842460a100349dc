import { sql } from 'kysely';
import { cached } from '#journal/public.ts';
import { cacheKey, owned, type Reader, territoriesCached } from '#register/actors/core/territory.queries.ts';
import { companyKinds } from '#register/actors/figures/data/fact.rules.ts';
import { readFigures } from '#register/actors/figures/data/figures.queries.ts';
import type { NamedTerritory } from '#register/actors/places/territory-codes.rules.ts';
import type { RecordRefusal } from '#sirene/public.ts';
import { type Criteria, defaultCriteria } from './criteria.rules.ts';
import { type ListedCompany, type Proposal, proposalsOf, type StoredFinding } from './finding.rules.ts';
import type { Interest } from './records.rules.ts';
import { type Progress, type Step, steps } from './steps.rules.ts';

export interface DiscoverySettings {
  readonly enabled: boolean;
  readonly criteria: Criteria;
}

export async function readSettings(ctx: Reader): Promise<DiscoverySettings> {
  const { rows } =
    await sql<DiscoverySettings>`select enabled, criteria from register.discovery where ${owned(ctx)}`.execute(
      ctx.db,
    );
  return rows[0] ?? { enabled: false, criteria: defaultCriteria };
}

export interface StepState {
  readonly step: Step;
  readonly progress: Progress | null;
  readonly nextAt: Date;
  readonly failure: RecordRefusal | 'CAPPED' | 'CHANGING_CODES' | null;
  readonly finishedAt: Date | null;
}

export async function readSteps(ctx: Reader): Promise<StepState[]> {
  const { rows } = await sql<StepState>`
    select step, progress, next_at as "nextAt", failure, finished_at as "finishedAt" from register.discovery_step
    where ${owned(ctx)} order by array_position(${steps}::text[], step)`.execute(ctx.db);
  return rows;
}

/** The companies that the latest search did not find, if it found far fewer than the one before. */
export async function countMissing(ctx: Reader): Promise<number> {
  const { rows } = await sql<{ count: number }>`
    select count(*)::integer as count from register.finding where ${owned(ctx)} and missing`.execute(ctx.db);
  return rows[0]?.count ?? 0;
}

/** Where profiles share a SIREN, the oldest gets the proposals, so that a turnover counts once. */
async function listedCompanies(ctx: Reader): Promise<ListedCompany[]> {
  const { rows } = await sql<ListedCompany>`
    select distinct on (siren) id, slug, name, siren, active_from as "activeFrom", active_until as "activeUntil"
    from register.actor where ${owned(ctx)} and state = 'listed' and siren is not null and kind = any(${companyKinds}::text[])
    order by siren, rank`.execute(ctx.db);
  return rows;
}

export async function readInterest(
  ctx: Reader,
  perimeter: readonly NamedTerritory[],
  today: string,
): Promise<Interest> {
  return {
    criteria: (await readSettings(ctx)).criteria,
    communes: new Set(perimeter.flatMap((place) => place.communes)),
    sirens: new Set((await listedCompanies(ctx)).map((one) => one.siren)),
    today,
  };
}

/** Waiting and dismissed ones. */
export async function readProposals(ctx: Reader): Promise<Proposal[]> {
  const { rows: stored } = await sql<StoredFinding>`
    select id, content as finding, read_on::text as "readOn", state, missing as "isMissing" from register.finding
    where ${owned(ctx)} and content is not null and (state <> 'accepted' or content ->> 'kind' <> 'company') order by id`.execute(
    ctx.db,
  );
  if (stored.length === 0) return [];
  const companies = new Map((await listedCompanies(ctx)).map((one) => [one.siren, one]));
  const known = await sql<{
    siren: string;
  }>`select siren from register.actor where ${owned(ctx)} and siren is not null
    and (state <> 'withdrawn' or archive_reason is not null or id in (select actor_id from register.actor_left))`.execute(
    ctx.db,
  );
  const withAccounts = stored
    .filter((one) => one.state !== 'accepted')
    .flatMap(({ finding }) => (finding.kind === 'turnover' && companies.get(finding.siren)?.id) || []);
  const figures = await readFigures(ctx, 'team', [...new Set(withAccounts)]);
  const turnoverYears = new Map(
    [...figures].map(([id, { facts }]) => [id, facts.turnover.map((one) => Number(one.date.slice(0, 4)))]),
  );
  return proposalsOf(stored, {
    companies,
    sirens: new Set(known.rows.map((row) => row.siren)),
    turnoverYears,
  });
}

export const cachedProposals = cached({
  dependsOn: ['register'],
  limit: territoriesCached,
  key: (ctx: Reader): string => cacheKey(ctx),
  load: readProposals,
});

export async function countWaitingFindings(ctx: Reader): Promise<number> {
  return (await cachedProposals(ctx)).filter((one) => one.state === 'waiting').length;
}

/** What a decision wrote for one finding. */
export interface Undo {
  readonly decision: string;
  /** The finding's state until then. */
  readonly before: StoredFinding['state'];
  readonly changeId: string | null;
  readonly factId: string | null;
  readonly noteId: string | null;
}

export interface DecidedFinding {
  readonly state: StoredFinding['state'];
  readonly undo: Undo;
}

export async function readDecision(ctx: Reader, decision: string): Promise<DecidedFinding[]> {
  const { rows } = await sql<DecidedFinding>`
    select state, undo from register.finding where ${owned(ctx)} and undo ->> 'decision' = ${decision}`.execute(
    ctx.db,
  );
  return rows;
}
