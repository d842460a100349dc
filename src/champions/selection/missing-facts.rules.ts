// Which missing data would decide the most undecided companies.
import { memoize } from '#kit/base/memoize.ts';
import { unmetComparisons } from '../evaluator/condition.rules.ts';
import { type Decision, whyOf } from '../evaluator/select.rules.ts';
import { type FactName, type MetricKey, splitFact } from '../metrics/catalogue.rules.ts';
import { yearsRead } from '../metrics/measure.rules.ts';
import { everyCriterion } from '../rule-sets/rule-set.rules.ts';
import { type Run, withVerdict } from './run.rules.ts';

/** Something that the team can enter. Several facts of the rules may come from it, as growth does from turnover. */
export interface MissingFact {
  /** Its value in the list's filter. */
  readonly key: string;
  readonly metric: MetricKey;
  /** For a criterion on a field, that field's key. */
  readonly column: string | null;
  readonly facts: ReadonlySet<FactName>;
  /** The ids of the undecided companies that lack it. */
  readonly companies: ReadonlySet<string>;
  /** How many of them wait for nothing else. */
  readonly settles: number;
}

interface Tally extends MissingFact {
  readonly facts: Set<FactName>;
  readonly companies: Set<string>;
  settles: number;
  /** A company that waits for three things counts for a third. */
  weight: number;
}

const computedFrom: Readonly<Partial<Record<MetricKey, MetricKey>>> = {
  previous_turnover: 'turnover',
  total_turnover: 'turnover',
  growth: 'turnover',
  lowest_growth: 'turnover',
  net_growth: 'net_turnover',
  company_age: 'founded',
};

/** The most useful first. */
export const missingFactsOf: (run: Run) => readonly MissingFact[] = memoize((run: Run) => {
  const columns = new Map(everyCriterion(run.criteria).map(({ fact, test }) => [fact, test?.key]));
  const tallies = new Map<string, Tally>();
  const tallyOf = (fact: FactName): Tally => {
    const own = splitFact(fact).key;
    const [metric, column] = [computedFrom[own] ?? own, columns.get(fact) ?? null];
    const key = column === null ? metric : `field-${column}`;
    const tally = tallies.get(key) ?? {
      key,
      metric,
      column,
      facts: new Set(),
      companies: new Set(),
      settles: 0,
      weight: 0,
    };
    tallies.set(key, tally);
    tally.facts.add(fact);
    return tally;
  };
  for (const decision of withVerdict(run, 'undecided')) {
    const { id } = decision.company;
    const missing = whyOf(decision, run.rules).missing as readonly FactName[];
    const fillable = missing.filter((fact) => canBeEntered(run, id, fact));
    const lacked = new Set(fillable.map(tallyOf));
    const waitsFor = lacked.size + Number(fillable.length < missing.length || waitsForRules(run, decision));
    for (const tally of lacked) {
      tally.companies.add(id);
      tally.settles += Number(waitsFor === 1);
      tally.weight += 1 / waitsFor;
    }
  }
  return [...tallies.values()].sort((a, b) => b.weight - a.weight || a.key.localeCompare(b.key));
});

/** The financial years that it is needed for, oldest first. `year` is the last closed one. */
export function yearsNeeded({ facts }: MissingFact, year: number): number[] {
  return [...new Set([...facts].flatMap((fact) => yearsRead(fact, year)))].sort((a, b) => a - b);
}

/** No entry gives a growth from zero. Where that zero is confidential, leaving the company out would tell it. */
function canBeEntered({ measured }: Run, id: string, fact: FactName): boolean {
  const measure = measured.get(id)?.measures[fact];
  return measure?.gap !== 'zero_base' || measure.confidential === true;
}

/** Whether it may stay undecided with all its facts: a tie, or a threshold or number of places that the rules do not settle. */
function waitsForRules({ rules }: Run, { company, standings }: Decision): boolean {
  if (standings.some(({ outcome }) => outcome === 'tied' || outcome === 'places_unknown')) return true;
  const open = standings.filter((one) => one.outcome === 'unknown').map((one) => one.track);
  return (
    open.some((track) => track.ranking?.places === null) ||
    [rules.eligibility, ...open.map((track) => track.requires)].some((condition) =>
      unmetComparisons(condition, company.facts).some((one) => 'values' in one),
    )
  );
}
