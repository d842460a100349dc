// One selection: measured companies, and the decision on each.

import { memoize } from '#kit/base/memoize.ts';
import { handTrack } from '../core/cohort.rules.ts';
import { evaluate, mayHold, rankedValue } from '../evaluator/condition.rules.ts';
import { type Company, type Decision, type Rules, select, type Verdict } from '../evaluator/select.rules.ts';
import type { FactName } from '../metrics/catalogue.rules.ts';
import { factsOf, type Measure } from '../metrics/measure.rules.ts';
import { type Criteria, compile, sortFacts } from '../rule-sets/rule-set.rules.ts';

/** The owner's own decision on a company. */
export interface HandDecision {
  readonly verdict: 'in' | 'out';
  readonly reason: string;
}

/** What a snapshot keeps of a company. It holds confidential values. */
export interface Measured {
  /** The actor's id. */
  readonly id: string;
  /** The code of its region, when a rule needs it. */
  readonly region: string | null;
  readonly measures: Readonly<Partial<Record<FactName, Measure>>>;
  readonly hand?: HandDecision;
}

export interface Run {
  readonly criteria: Criteria;
  readonly rules: Rules;
  readonly measured: ReadonlyMap<string, Measured>;
  readonly decisions: readonly Decision[];
  /** Tracks in which a confidential figure was ranked: anybody's rank or distance would help to guess it. */
  readonly secretRankings: ReadonlySet<string>;
}

/** The memory that a run takes for each company. */
export const bytesPerDecision = 400;

export function runSelection(criteria: Criteria, companies: readonly Measured[]): Run {
  return decide(
    criteria,
    new Map(companies.map((one) => [one.id, one])),
    companies.map((one) => companyOf(one)),
  );
}

/** The decisions on companies that other thresholds could admit, or that were picked. The others lack a fact, so they compete for no place. */
export function contendersOf({ rules, decisions, measured }: Run): Decision[] {
  return decisions.filter(
    ({ company: { id, facts } }) =>
      measured.get(id)?.hand?.verdict === 'in' ||
      (mayHold(rules.eligibility, facts) &&
        rules.tracks.some(
          ({ requires, ranking }) =>
            mayHold(requires, facts) && (!ranking || rankedValue(facts, ranking.by) !== null),
        )),
  );
}

/** The same run with its confidential values unknown, for a reader who could otherwise find one by trying thresholds. */
export const withoutConfidential: (run: Run) => Run & { readonly contenders: readonly Decision[] } = memoize(
  (run: Run) => {
    const companies = [...run.measured.values()].map((one): Measured => {
      const hidden = Object.entries(one.measures).filter(([, measure]) => measure?.confidential);
      if (hidden.length === 0) return one;
      const unknown = hidden.map(([fact]) => [fact, { value: null, confidential: true }]);
      return { ...one, measures: { ...one.measures, ...Object.fromEntries(unknown) } };
    });
    const masked = runSelection(run.criteria, companies);
    return { ...masked, contenders: contendersOf(masked) };
  },
);

/** Some companies of a run, with the same measures, under other thresholds or places. */
export function runAgain({ measured }: Run, some: readonly Decision[], criteria: Criteria): Run {
  const companies = some.map((one) => one.company);
  return decide(criteria, measured, companies);
}

function decide(criteria: Criteria, measured: Run['measured'], companies: readonly Company[]): Run {
  const rules = compile(criteria);
  const decisions = selectWithHand(rules, companies, measured);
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

/**
 * A company that is set aside competes for no place, so the next one takes it. One that is picked competes like any other, and is added
 * beyond the places if no track admits it.
 */
function selectWithHand(rules: Rules, companies: readonly Company[], measured: Run['measured']): Decision[] {
  const wanted = ({ id }: Company): Verdict | undefined => measured.get(id)?.hand?.verdict;
  if (!companies.some(wanted)) return select(rules, companies);
  const competing = companies.filter((one) => wanted(one) !== 'out');
  const byRules = new Map(select(rules, competing).map((one) => [one.company, one]));
  return companies.map((company): Decision => {
    const decision = byRules.get(company);
    if (!decision)
      return {
        company,
        verdict: 'out',
        track: null,
        eligible: evaluate(rules.eligibility, company.facts),
        standings: [],
      };
    const isAdded = wanted(company) === 'in' && decision.verdict !== 'in';
    return isAdded ? { ...decision, verdict: 'in', track: handTrack.id } : decision;
  });
}

/** The owner's decision, where it gives this result. Null for a picked company that a track admits anyway. */
export function handOf({ measured }: Run, { company, track }: Decision): HandDecision | null {
  const hand = measured.get(company.id)?.hand;
  return hand && (hand.verdict === 'out' || track === handTrack.id) ? hand : null;
}

/** Every such decision, with its company's id. */
export function handDecisionsOf(run: Run): (HandDecision & { readonly id: string })[] {
  return run.decisions.flatMap((one) => {
    const hand = handOf(run, one);
    return hand ? { id: one.company.id, ...hand } : [];
  });
}

const keptFacts = memoize((measures: Measured['measures']) => factsOf(measures));

function companyOf({ id, region, measures }: Measured): Company {
  return { id, group: region, facts: keptFacts(measures) };
}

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
