import { releaseSum, sumOf } from '#kit/base/secrecy.ts';
import type { LinkKind } from '#kit/context/link-kind.ts';
import { missionPath } from '../core/access.rules.ts';
import type { Delegate, Mission, MissionResult } from '../core/model.rules.ts';

export const askedMeasures = ['contacts', 'contracts', 'investment', 'press'] as const;
export type AskedMeasure = (typeof askedMeasures)[number];

/** Counts and cents, in digits. What is absent is not known. */
export type Answer = Readonly<Partial<Record<AskedMeasure, string>>>;

/** The team is reminded to ask this long after the last day. */
export const askAfterDays = 21;

export const missionSurveyLinkKind = {
  name: 'missionSurvey',
  table: 'outreach.mission_answer',
  lifetime: { days: 90 },
  revoke: 'expire',
  address: { column: 'email' },
} as const satisfies LinkKind;

export function surveyPath(mission: Pick<Mission, 'slug'>): string {
  return `${missionPath(mission)}/resultats?saisie=entreprises`;
}

export interface Respondent extends Delegate {
  readonly answer: Answer | null;
  readonly askedAt: Date | null;
  /** The last mail reached none of its contacts. */
  readonly isUndelivered: boolean;
}

export interface Total {
  readonly measure: AskedMeasure;
  readonly value: bigint;
  readonly answered: number;
  readonly state: 'ready' | 'withheld' | 'published';
  /** The result that it was published as, even if that was withdrawn since. */
  readonly resultId?: string;
}

/** A total is published once, even if it is withdrawn: the difference between two would give a late answer away. */
export function totalsOf(respondents: readonly Respondent[], recorded: readonly MissionResult[]): Total[] {
  return askedMeasures.map((measure) => {
    const values = respondents.flatMap(({ key, answer }) =>
      answer?.[measure] === undefined ? [] : { actorId: key, value: BigInt(answer[measure]) },
    );
    const total = { measure, value: sumOf(values), answered: values.length };
    const result = recorded.find(
      (one) => one.measure === measure && one.answered !== null && !one.isGivenBack,
    );
    if (result) return { ...total, state: 'published', resultId: result.id };
    return { ...total, state: releaseSum(values).verdict === 'included' ? 'ready' : 'withheld' };
  });
}

/** The value of a total's box. It holds what the page showed, so that nothing else is published. */
export function shownTotal({ measure, value, answered }: Total): string {
  return `${measure}-${value}-${answered}`;
}
