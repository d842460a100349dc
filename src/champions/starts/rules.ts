// The rankings that need no rule to be written.
import type { Said } from '#kit/base/i18n.ts';
import type { Owner } from '../core/cohort.rules.ts';
import type { FactName } from '../metrics/catalogue.rules.ts';
import type { Measure } from '../metrics/measure.rules.ts';
import type { DataYears } from '../metrics/years.rules.ts';
import { countsHereCriterion, type RuleContent } from '../rule-sets/rule-set.rules.ts';

export interface ReadyRanking {
  readonly id: 'funds' | 'jobs' | 'growth';
  readonly title: Said;
  readonly by: FactName;
  readonly tieBreak: FactName;
  readonly yearOf: keyof DataYears;
}

export const readyRankings: readonly ReadyRanking[] = [
  {
    id: 'funds',
    title: { fr: 'Fonds levés', en: 'Funds raised' },
    by: 'raised',
    tieBreak: 'headcount',
    yearOf: 'headcount',
  },
  {
    id: 'jobs',
    title: { fr: 'Emplois', en: 'Jobs' },
    by: 'headcount',
    tieBreak: 'raised',
    yearOf: 'headcount',
  },
  {
    id: 'growth',
    title: { fr: 'Croissance du chiffre d’affaires', en: 'Turnover growth' },
    by: 'growth:2',
    tieBreak: 'turnover',
    yearOf: 'growth',
  },
];

export const usualPlaces = 5;

export interface DatedRanking extends ReadyRanking {
  readonly asOf: string;
  readonly year: number;
}

export interface RankingPreview extends DatedRanking {
  /** How many companies may compete, and how many of those have the figure. */
  readonly eligible: number;
  readonly known: number;
  readonly first: readonly { readonly name: string; readonly measure: Measure }[];
}

export function rankingRules(
  owner: Owner,
  { id, title, by, tieBreak, asOf, year }: DatedRanking,
  places: number,
): RuleContent {
  return {
    title,
    asOf,
    year,
    edition: null,
    eligibility: owner.kind === 'territory' ? [countsHereCriterion] : [],
    tracks: [
      { id, title, criteria: [], ranking: { by, places, tieBreak: { fact: tieBreak, order: 'highest' } } },
    ],
  };
}
