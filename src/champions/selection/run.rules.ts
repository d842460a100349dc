// One selection: measured companies, and the decision on each.
import { memoize } from '#kit/base/memoize.ts';
import { factOf, mayHold } from '../evaluator/condition.rules.ts';
import { type Company, type Decision, type Rules, select, type Verdict } from '../evaluator/select.rules.ts';
import type { FactName } from '../metrics/catalogue.rules.ts';
import type { Measure } from '../metrics/measure.rules.ts';
import { type Criteria, compile, sortFacts } from '../rule-sets/rule-set.rules.ts';

/** What a snapshot keeps of a company. It holds confidential values. */
export interface Measured {
  /** The actor's id. */
  readonly id: string;
  /** The code of its region, when a rule needs it. */
  readonly region: string | null;
  readonly measures: Readonly<Partial<Record<FactName, Measure>>>;
}

export interface Run {
  readonly criteria: Criteria;
  readonly rules: Rules;
  readonly measured: ReadonlyMap<string, Measured>;
  readonly decisions: readonly Decision[];
  /** Tracks in which a confidential figure was ranked: anybody's rank or distance would help to guess it. */
  readonly secretRankings: ReadonlySet<string>;
}

export function runSelection(criteria: Criteria, companies: readonly Measured[]): Run {
  return decide(
    criteria,
    new Map(companies.map((one) => [one.id, one])),
    companies.map((one) => companyOf(one)),
  );
}

/** The decisions on companies that other thresholds could admit. The others lack a fact, so they compete for no place. */
export function contendersOf({ rules, decisions }: Run): Decision[] {
  return decisions.filter(
    ({ company: { facts } }) =>
      mayHold(rules.eligibility, facts) &&
      rules.tracks.some(
        ({ requires, ranking }) =>
          mayHold(requires, facts) && (!ranking || factOf(facts, ranking.by) !== null),
      ),
  );
}

/** Some companies of a run, with the same measures, under other thresholds or places. */
export function runAgain({ measured }: Run, some: readonly Decision[], criteria: Criteria): Run {
  const companies = some.map((one) => one.company);
  return decide(criteria, measured, companies);
}

function decide(criteria: Criteria, measured: Run['measured'], companies: readonly Company[]): Run {
  const rules = compile(criteria);
  const decisions = select(rules, companies);
  const secret = criteria.tracks.filter((track) => {
    const facts = sortFacts(track);
    return (
      facts.length > 0 &&
      decisions.some(
        ({ company, standings }) =>
          standings.some((one) => one.track.id === track.id && one.rank !== undefined) &&
          facts.some((fact) => measured.get(company.id)?.measures[fact]?.confidential),
      )
    );
  });
  return { criteria, rules, measured, decisions, secretRankings: new Set(secret.map((one) => one.id)) };
}

const companyOf = memoize(({ id, region, measures }: Measured): Company => {
  const facts: Record<string, string | null> = {};
  for (const fact in measures) facts[fact] = measures[fact as FactName]?.value ?? null;
  return { id, group: region, facts };
});

export function withVerdict({ decisions }: Run, verdict: Verdict): Decision[] {
  return decisions.filter((one) => one.verdict === verdict);
}

/** An admitted company's id, with its track's. */
export type Admission = readonly [actorId: string, track: string];

/** Sorted by id, so that two runs compare. */
export function admissionsOf(run: Run): Admission[] {
  return withVerdict(run, 'in')
    .map((one): Admission => [one.company.id, one.track ?? ''])
    .sort(([a], [b]) => (a < b ? -1 : 1));
}
