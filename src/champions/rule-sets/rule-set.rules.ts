// A rule set as its forms write it, and its translation for the evaluator.

import type { Said } from '#kit/base/i18n.ts';
import type { CellValue, Field } from '#register/public.ts';
import type { Owner } from '../core/cohort.rules.ts';
import type { Comparison, Condition, Operator, Reading } from '../evaluator/condition.rules.ts';
import type { SortKey } from '../evaluator/places.rules.ts';
import type { Rules, Track } from '../evaluator/select.rules.ts';
import type { FactName } from '../metrics/catalogue.rules.ts';
import type { Reference } from '../metrics/measure.rules.ts';

export const alternatives = ['A', 'B', 'C', 'D'] as const;
export const tracksMax = 12;
export const placesMax = 100_000;

/** A test of an actor's field. It holds keys and codes, and no name: a column may be private, or become so. */
export interface FieldTest {
  readonly key: string;
  readonly type: Field['type'];
  readonly op: Operator;
  readonly value: CellValue;
  /** An empty cell fails the test instead of leaving it undecided. */
  readonly blankFails: boolean;
}

export interface Criterion {
  readonly fact: FactName;
  readonly op: Operator;
  /** Two when sources conflict; null when none gives it. A source may be empty. */
  readonly thresholds: readonly Reading[] | null;
  /** Criteria without a letter must all hold; so must all those of at least one letter. */
  readonly alternative?: (typeof alternatives)[number];
  readonly test?: FieldTest;
  /** The test in words. Added for display by `withFieldLabels`, and never stored. */
  readonly label?: Said;
}

export const countsHereCriterion: Criterion = {
  fact: 'counts_here',
  op: '=',
  thresholds: [{ value: '1', source: '' }],
};

export interface TrackRules {
  readonly id: string;
  readonly title: Said;
  readonly criteria: readonly Criterion[];
  readonly ranking?: {
    readonly by: FactName;
    /** Null when not known. */
    readonly places: number | null;
    readonly tieBreak?: SortKey & { readonly fact: FactName };
    readonly minimumPerRegion?: number;
  };
}

export type TrackContent = Omit<TrackRules, 'id'>;

export interface Criteria {
  readonly eligibility: readonly Criterion[];
  readonly tracks: readonly TrackRules[];
}

export interface RuleContent extends Criteria, Reference {
  readonly title: Said;
  /** The id of the edition that it was started from. */
  readonly edition: string | null;
  /** It was started from companies ticked in the table, so it needs no track. */
  readonly isPicked?: true;
}

export type Heading = Pick<RuleContent, 'title' | 'asOf' | 'year'>;

export interface NewRuleSet extends Heading {
  /** Adds `countsHereCriterion` to its eligibility. */
  readonly isLocalOnly?: boolean;
}

export interface RuleSet {
  readonly id: string;
  readonly owner: Owner;
  readonly version: number;
  readonly content: RuleContent;
}

/** The rules of a past national selection, from `templates/editions`. */
export interface Edition extends Criteria {
  readonly id: string;
  readonly title: Said;
  readonly asOf: string | null;
  readonly year: number | null;
  readonly sources: readonly string[];
  /** What the sources report beside the criteria. Several values conflict. */
  readonly figures: readonly { readonly what: Said; readonly values: readonly Reading[] }[];
  /** Commitments, inferences and what is not known. */
  readonly notes: readonly Said[];
}

export function comparisonOf({ fact, op, thresholds }: Criterion): Comparison {
  const [only, rival] = thresholds ?? [];
  return only && !rival ? { fact, op, value: only.value } : { fact, op, values: thresholds };
}

export function conditionOf(criteria: readonly Criterion[]): Condition {
  const under = (letter?: string): Comparison[] =>
    criteria.filter((one) => one.alternative === letter).map(comparisonOf);
  const any = alternatives.map((letter) => ({ all: under(letter) })).filter((one) => one.all.length > 0);
  return { all: any.length > 0 ? [...under(), { any }] : under() };
}

export function compile({ eligibility, tracks }: Criteria): Rules {
  return {
    eligibility: conditionOf(eligibility),
    tracks: tracks.map(({ id, criteria, ranking }): Track => {
      const requires = conditionOf(criteria);
      if (!ranking) return { id, requires };
      const { by, places, tieBreak, minimumPerRegion = 0 } = ranking;
      return {
        id,
        requires,
        ranking: { by, places, tieBreak: tieBreak ? [tieBreak] : [], minimumPerGroup: minimumPerRegion },
      };
    }),
  };
}

export function everyCriterion({ eligibility, tracks }: Criteria): Criterion[] {
  return [...eligibility, ...tracks.flatMap((one) => one.criteria)];
}

export function sortFacts({ ranking }: TrackRules): FactName[] {
  return ranking ? [ranking.by, ...(ranking.tieBreak ? [ranking.tieBreak.fact] : [])] : [];
}

export function factsNamed(rules: Criteria): FactName[] {
  return [...new Set([...everyCriterion(rules).map((one) => one.fact), ...rules.tracks.flatMap(sortFacts)])];
}

/** Whether a threshold or a number of places is unknown or in conflict. */
export function isIncomplete(rules: Criteria): boolean {
  return (
    everyCriterion(rules).some((one) => one.thresholds?.length !== 1) ||
    rules.tracks.some((one) => one.ranking?.places === null)
  );
}
