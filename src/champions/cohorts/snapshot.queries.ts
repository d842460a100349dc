import { sql } from 'kysely';
import { cached } from '#journal/public.ts';
import { requireRoom } from '#kit/base/memory-room.ts';
import { present } from '#kit/base/result.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import { confidentialColumns, readConfidentiality } from '#register/public.ts';
import type { Cohort } from '../core/cohort.rules.ts';
import { networkCompanies } from '../other-sites/queries.ts';
import { publicRules, rulesOfCohort } from '../rule-sets/queries.ts';
import { everyCriterion } from '../rule-sets/rule-set.rules.ts';
import {
  type Admission,
  admissionsOf,
  bytesPerDecision,
  type Run,
  runSelection,
  withVerdict,
} from '../selection/run.rules.ts';
import { type Trace, traceOf } from '../selection/trace.rules.ts';
import { maskedToday, withoutConfidentialColumns } from './masking.rules.ts';
import { cohortHash, type Frozen, parseSnapshot, snapshotBytesEach } from './snapshot.rules.ts';

type Reader = Pick<Ctx, 'db'>;

async function readFrozen(ctx: Reader, cohort: Cohort): Promise<Frozen> {
  requireRoom(cohort.examined, snapshotBytesEach);
  const stored = await sql<{ salt: string; snapshot: string }>`
    select salt, content as snapshot from champions.snapshot where cohort_id = ${cohort.id}`.execute(ctx.db);
  const members = await sql<{ id: string; track: string }>`
    select actor_id as id, track from champions.cohort_company where cohort_id = ${cohort.id} order by actor_id`.execute(
    ctx.db,
  );
  // The text is now in memory, and the caller is about to parse it.
  requireRoom(cohort.examined, snapshotBytesEach);
  return {
    ...present(stored.rows[0], 'a cohort has its snapshot'),
    ruleVersion: cohort.ruleVersion,
    rules: await rulesOfCohort(ctx, cohort),
    admissions: members.rows.map(({ id, track }): Admission => [id, track]),
  };
}

export interface Recomputation {
  readonly formulaVersion: number;
  /** The stored rules, snapshot and members give the published hash. */
  readonly sameHash: boolean;
  /** The evaluator gives the published members and counts again. */
  readonly sameResult: boolean;
}

/** Runs the frozen rules on the frozen facts again. Never cached. */
export async function recompute(ctx: Reader, cohort: Cohort): Promise<Recomputation> {
  const frozen = await readFrozen(ctx, cohort);
  const { formulaVersion, companies } = parseSnapshot(frozen.snapshot);
  requireRoom(companies.length, bytesPerDecision);
  const run = runSelection(frozen.rules, companies);
  const admissions = admissionsOf(run);
  const again = [admissions, admissions.length, withVerdict(run, 'undecided').length, companies.length];
  const { rows } = await sql<Pick<Cohort, 'selected' | 'examined'>>`
    select selected, examined from champions.cohort where id = ${cohort.id}`.execute(ctx.db);
  const published = [frozen.admissions, rows[0]?.selected, cohort.undecided, rows[0]?.examined];
  return {
    formulaVersion,
    sameHash: cohortHash(frozen) === cohort.hash,
    sameResult: JSON.stringify(again) === JSON.stringify(published),
  };
}

/** The frozen selection. It holds confidential values, marked as they are today. */
export const frozenRun: (ctx: Reader, cohort: Cohort) => Promise<Run> = cached({
  dependsOn: ['register'],
  key: (_ctx: Reader, cohort: Cohort) => cohort.hash,
  limit: 2,
  load: async (ctx, cohort): Promise<Run> => {
    const { snapshot } = await readFrozen(ctx, cohort);
    const rules = await publicRules(ctx, cohort);
    const { companies } = parseSnapshot(snapshot);
    const masked = maskedToday(companies, rules, await readConfidentiality(ctx));
    const tests = everyCriterion(rules).filter((one) => one.test);
    const columns = tests.length === 0 ? new Map<string, string[]>() : await confidentialColumns(ctx);
    requireRoom(companies.length, bytesPerDecision);
    return runSelection(rules, withoutConfidentialColumns(masked, tests, columns));
  },
});

/**
 * How a company fared in a cohort, under its own profile or one merged into it since; null if it was not examined. What is
 * confidential today is masked too.
 */
export async function frozenTrace(
  ctx: Reader,
  cohort: Cohort,
  slug: string,
  networkId?: string,
): Promise<Trace | null> {
  const run = await frozenRun(ctx, cohort);
  const { rows } = await sql<{ id: string }>`select a.id from register.actor as asked
    join register.actor as a on a.id = asked.id or a.survivor_id = asked.id and register.holder(a.id) = asked.id
    where asked.slug = ${slug}
    union select unnest(array[siren_id, listing_id]) from champions.network_listing
    where siren_id = ${networkId ?? null} or listing_id = ${networkId ?? null}`.execute(ctx.db);
  const ids = new Set(rows.map((row) => row.id));
  const own = run.decisions.filter((one) => ids.has(one.company.id));
  const decision = own.find((one) => one.verdict === 'in') ?? own[0];
  return decision ? traceOf(run, decision) : null;
}

export interface ExaminedCompany {
  /** As in the snapshot. */
  readonly id: string;
  /** That of the organisation that it was merged into, if it was. */
  readonly actorId: string;
  readonly slug: string;
  readonly name: string;
  readonly isArchived: boolean;
  readonly isTeamOnly: boolean;
}

/** What became of these companies of a snapshot. */
export async function examinedCompanies({ db }: Reader, ids: readonly string[]): Promise<ExaminedCompany[]> {
  const { rows } = await sql<ExaminedCompany>`
    select examined.id, a.id as "actorId", a.slug, a.name, a.state <> 'listed' as "isArchived", a.visibility = 'team' as "isTeamOnly"
    from register.actor as examined
    join register.actor as a on a.id = case when examined.survivor_id is null then examined.id else register.holder(examined.id) end
    where examined.id = any(${ids}::uuid[])`.execute(db);
  if (rows.length === ids.length) return rows;
  const today = await sql<{ id: string; actorId: string }>`
    select id, champions.company_id(id) as "actorId" from unnest(${ids}::uuid[]) as asked (id)
    where not exists (select from register.actor where actor.id = asked.id)`.execute(db);
  const companies = await networkCompanies(
    { db },
    today.rows.map((row) => row.actorId),
  );
  const elsewhere = today.rows.map((row): ExaminedCompany => {
    const { slug = '', name = '' } = companies.get(row.actorId) ?? {};
    return { ...row, slug, name, isArchived: !companies.has(row.actorId), isTeamOnly: false };
  });
  return [...rows, ...elsewhere];
}
