import { sql } from 'kysely';
import { cached } from '#journal/public.ts';
import { requireRoom } from '#kit/base/memory-room.ts';
import { pause } from '#kit/base/sequence.ts';
import { forEachInSteps, runStepsWithPauses } from '#kit/base/steps.ts';
import { keepAlive } from '#kit/cache/in-use.ts';
import type { Ctx } from '#kit/context/ctx.ts';
import type { Visit } from '#kit/http/visit.ts';
import { findScope, listOrganisations } from '#people/public.ts';
import {
  actorFields,
  type Company,
  columnValues,
  isActiveOn,
  membershipFields,
  placeOf,
  readStandings,
  sharedSirenHolders,
} from '#register/public.ts';
import type { Owner } from '../core/cohort.rules.ts';
import type { Decision } from '../evaluator/select.rules.ts';
import { type FactName, metricOf } from '../metrics/catalogue.rules.ts';
import { countsHere, type Measure, measurerOf } from '../metrics/measure.rules.ts';
import { companiesOfSites } from '../other-sites/queries.ts';
import { type NetworkCompany, withNetworkCompanies } from '../other-sites/rules.ts';
import { companiesOf } from '../rule-sets/companies.queries.ts';
import { measureField, testedField, withFieldLabels } from '../rule-sets/field-criteria.rules.ts';
import { testableFields } from '../rule-sets/queries.ts';
import { everyCriterion, factsNamed, type RuleSet } from '../rule-sets/rule-set.rules.ts';
import {
  bytesPerDecision,
  contendersOf,
  type HandDecision,
  type Measured,
  type Run,
  runSelection,
} from './run.rules.ts';
import { measureSharer } from './shared-measures.rules.ts';
import {
  leftOutHolders,
  type SharedSiren,
  type SirenChoice,
  sameSirenProfiles,
  sharedSirensOf,
} from './shared-sirens.rules.ts';

type Reader = Pick<Ctx, 'db'>;

type RunActor = Pick<Company, 'slug' | 'name' | 'siren'> & { readonly url?: string };

/** A copy, so that a run does not keep every company's facts in memory. */
function runActorOf({ slug, name, siren, url }: RunActor): RunActor {
  return url === undefined ? { slug, name, siren } : { slug, name, siren, url };
}

export interface CurrentRun extends Run {
  readonly contenders: readonly Decision[];
  /** By actor id. */
  readonly actors: ReadonlyMap<string, RunActor>;
  /** Empty for a territory, which selects among its own companies. */
  readonly sharedSirens: readonly SharedSiren[];
  /** The names of one directory's profiles that have the same SIREN. Only the first of each is examined. */
  readonly sameSirens: readonly (readonly string[])[];
}

/** A rule set applied to the register as it stands. Kept until the register, an assessment, a choice or a decision changes. */
export const currentRun: (ctx: Reader, ruleSet: RuleSet, siteIds?: readonly string[]) => Promise<CurrentRun> =
  cached({
    dependsOn: ['register', 'champions', 'network'],
    key: (_ctx, { id, version }, siteIds = []) => `${id} ${version} ${siteIds}`,
    limit: 2,
    load: computeRun,
  });

/** A programme's selection also examines the companies of the network's other sites. */
export async function runFor({ ctx, site }: Visit, ruleSet: RuleSet): Promise<CurrentRun> {
  const siteIds = ruleSet.owner.kind === 'programme' ? await site.network?.siteIds(ctx) : [];
  const run = await currentRun(ctx, ruleSet, siteIds);
  // Its pages sort, group and list every decision.
  requireRoom(run.decisions.length, bytesPerDecision);
  await pause();
  return run;
}

/** What several runs of one owner read once. When memory is short, the caches would be dropped and loaded again for each. */
export interface SharedReads {
  companies?: readonly (readonly Company[])[];
}

export async function computeRun(
  ctx: Reader,
  { id, owner, content }: RuleSet,
  siteIds: readonly string[] = [],
  reads?: SharedReads,
): Promise<CurrentRun> {
  const byHand = await readHandDecisions(ctx, id);
  const { measured, ...examined } = await measureCompanies(ctx, { owner, content }, byHand, siteIds, reads);
  const fields = await testableFields(ctx, owner);
  const decided = measured.map((one) => {
    const hand = byHand.get(one.id);
    return hand ? { ...one, hand } : one;
  });
  requireRoom(decided.length, bytesPerDecision);
  await pause();
  const run = runSelection(withFieldLabels(content, fields), decided);
  await pause();
  const current = { ...run, contenders: contendersOf(run), ...examined };
  keepAlive(run.decisions, current);
  return current;
}

/** Apart from `computeRun`, so that the companies' facts can leave memory before the decisions are made. */
async function measureCompanies(
  ctx: Reader,
  { owner, content }: Pick<RuleSet, 'owner' | 'content'>,
  byHand: ReadonlyMap<string, HandDecision>,
  siteIds: readonly string[],
  reads: SharedReads = {},
): Promise<
  Pick<CurrentRun, 'actors' | 'sharedSirens' | 'sameSirens'> & { readonly measured: readonly Measured[] }
> {
  const others = siteIds.length > 0 ? await companiesOfSites(ctx, siteIds) : [];
  reads.companies ??= await companiesOf(ctx, owner);
  await pause();
  const listed = inOrder(owner, reads.companies, others);
  const sharedSirens = await readSharedSirens(ctx, owner);
  const leftOut = new Set(sharedSirens.flatMap(leftOutHolders).map((one) => one.id));
  const competes = (one: Company): boolean =>
    !leftOut.has(one.id) &&
    isActiveOn({ foundedOn: one.activeFrom, closedOn: one.activeUntil }, content.asOf);
  const same = reads.companies.flatMap((list) => sameSirenProfiles(list.filter(competes), byHand));
  for (const { id } of same.flatMap((own) => own.slice(1))) leftOut.add(id);
  const companies = listed.filter(competes);
  const isAssessed = factsNamed(content).some((fact) => metricOf(fact).assessed);
  const assessed = isAssessed ? await readAssessments(ctx, owner) : null;
  const tested = await measureFields(ctx, owner, content);
  const measure = companyMeasurer(content);
  const measured: Measured[] = [];
  const actors = new Map<string, RunActor>();
  await runStepsWithPauses(
    forEachInSteps(companies, (company, at) => {
      if (at % 1000 === 0) requireRoom(companies.length - at);
      measured.push(measure(company, assessed?.get(company.id), tested.get(company.id)));
      actors.set(company.id, runActorOf(company));
    }),
  );
  return { measured, actors, sharedSirens, sameSirens: same.map((own) => own.map((one) => one.name)) };
}

type Measures = Measured['measures'];

/** `answers` and `tests` give the facts that the register's figures do not. */
function companyMeasurer(
  content: RuleSet['content'],
): (
  company: Company & Partial<Pick<NetworkCompany, 'hasTotalsOnly'>>,
  answers?: Measures,
  tests?: Measures,
) => Measured {
  const facts = factsNamed(content).map((fact) => ({ fact, measure: measurerOf(fact, content) }));
  const shared = measureSharer();
  const needsRegion = content.tracks.some((one) => one.ranking?.minimumPerRegion);
  return (company, answers, tests) => {
    const measures: Partial<Record<FactName, Measure>> = {};
    for (const { fact, measure } of facts)
      measures[fact] =
        company.hasTotalsOnly && (fact === 'acquired' || fact === 'ipo_amount')
          ? { value: null, gap: 'not_recorded' }
          : (tests?.[fact] ?? answers?.[fact] ?? measure(company));
    return { id: company.id, region: needsRegion ? regionOf(company) : null, measures: shared(measures) };
  };
}

/** The results of the criteria on fields and of `counts_here`, by actor id and fact. */
async function measureFields(
  { db }: Reader,
  owner: Owner,
  rules: RuleSet['content'],
): Promise<Map<string, Measures>> {
  const tests = everyCriterion(rules).flatMap(({ fact, test }) => (test ? [{ fact, test }] : []));
  const measures = new Map<string, Measures>();
  const needsStanding = factsNamed(rules).includes('counts_here');
  if (tests.length === 0 && !needsStanding) return measures;
  const shared = measureSharer();
  const keys = [...new Set(tests.map(({ test }) => test.key))];
  for (const { id, kind } of owner.kind === 'territory' ? [owner] : await listOrganisations({ db })) {
    const territory = kind === 'territory' ? await findScope({ db }, 'territory', id) : null;
    if (!territory) continue;
    if (needsStanding) {
      const byStanding = new Map<string, Measures>();
      for (const [actorId, standing] of await readStandings({ db, territory }))
        measures.set(
          actorId,
          byStanding.getOrInsertComputed(standing, () => ({ counts_here: countsHere(standing) })),
        );
    }
    if (tests.length === 0) continue;
    const [fields, actors] = [
      [...(await actorFields({ db, territory })), ...(await membershipFields({ db, territory }))],
      await columnValues({ db, territory }, keys, Number(rules.asOf.slice(0, 4))),
    ];
    for (const { fact, test } of tests) {
      const field = testedField(fields, test);
      for (const actor of actors)
        measures.set(
          actor.id,
          shared({ ...measures.get(actor.id), [fact]: measureField(field, actor, test) }),
        );
    }
  }
  return measures;
}

function regionOf({ communeCode }: Company): string | null {
  const department = communeCode?.slice(0, communeCode.startsWith('97') ? 3 : 2);
  return [...((department && placeOf(department)?.regions) || [])][0] ?? null;
}

function inOrder(
  owner: Owner,
  lists: readonly (readonly Company[])[],
  others: readonly NetworkCompany[],
): readonly Company[] {
  if (owner.kind === 'territory') return lists[0] ?? [];
  const { compare } = new Intl.Collator('fr');
  return withNetworkCompanies(lists.flat(), others).toSorted((a, b) => compare(a.name, b.name));
}

/** One of a run's shared SIRENs, without the run. */
export const findSharedSiren: (ctx: Reader, owner: Owner, siren: string) => Promise<SharedSiren | null> =
  cached({
    dependsOn: ['register', 'champions', 'people'],
    load: async (ctx, owner, siren) => (await readSharedSirens(ctx, owner, siren))[0] ?? null,
  });

/** The SIRENs that companies of several territories give, or only this one. A territory selects among its own, and has none. */
async function readSharedSirens(ctx: Reader, owner: Owner, siren?: string): Promise<SharedSiren[]> {
  const bearers = owner.kind === 'programme' ? await sharedSirenHolders(ctx, siren) : [];
  if (bearers.length === 0) return [];
  const sirens = new Set<string | null>(bearers.map((one) => one.siren));
  const companies = (await companiesOf(ctx, owner)).flatMap((list) =>
    list.filter((one) => sirens.has(one.siren)),
  );
  const ids = new Set(companies.map((one) => one.id));
  const holders = bearers.filter((one) => ids.has(one.id));
  const { rows } = await sql<SirenChoice & { siren: string }>`
    select distinct on (siren) siren, among::text[], counted::text[] from champions.siren_choice
    where owner_id = ${owner.id} order by siren, seq desc`.execute(ctx.db);
  return sharedSirensOf(holders, new Map(rows.map((row) => [row.siren, row])));
}

/** The answers in force, by actor id, then by criterion. */
async function readAssessments({ db }: Reader, owner: Owner): Promise<Map<string, Record<string, Measure>>> {
  const { rows } = await sql<{ id: string; criterion: string; answer: boolean | null; basis: string }>`
    select distinct on (1, 2) champions.company_id(s.actor_id) as id, s.criterion, s.answer, s.basis
    from champions.assessment as s where s.owner_id = ${owner.id} order by 1, 2, s.seq desc`.execute(db);
  const answers = new Map<string, Record<string, Measure>>();
  for (const { id, criterion, answer, basis } of rows)
    if (answer !== null)
      answers.set(id, { ...answers.get(id), [criterion]: { value: answer ? '1' : '0', sources: [basis] } });
  return answers;
}

/** The owner's decisions in force in a rule set, by actor id. */
async function readHandDecisions({ db }: Reader, ruleSetId: string): Promise<Map<string, HandDecision>> {
  const { rows } = await sql<{ id: string; verdict: HandDecision['verdict'] | null; reason: string }>`
    select distinct on (1) champions.company_id(h.actor_id) as id, h.verdict, h.reason
    from champions.hand_decision as h where h.rule_set_id = ${ruleSetId} order by 1, h.seq desc`.execute(db);
  return new Map(rows.flatMap(({ id, verdict, reason }) => (verdict ? [[id, { verdict, reason }]] : [])));
}

/** By actor id, the key of its row in the team's table. */
export async function tableKeys({ db }: Reader, ids: readonly string[]): Promise<Map<string, number>> {
  if (ids.length === 0) return new Map();
  const { rows } = await sql<{ id: string; rank: number }>`
    select id, rank from register.actor where id = any(${ids}::uuid[])`.execute(db);
  return new Map(rows.map(({ id, rank }) => [id, rank]));
}
