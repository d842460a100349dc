import type { CandidatureEvent, CandidatureState } from '../../model/candidature-states.rules.ts';

const stageKeys = ['filing', 'completeness', 'review', 'committee', 'decision'] as const;
export type StageKey = (typeof stageKeys)[number];

export interface ReviewStage {
  readonly key: StageKey;
  readonly state: 'done' | 'current' | 'to-come' | 'stopped';
  /** When it ended. Null if it has not, or if that is not recorded. */
  readonly at: Date | null;
}

interface TakenStep {
  readonly from: CandidatureState | null;
  readonly event: CandidatureEvent;
  readonly at: Date | null;
}

const stageOfState: Partial<Record<CandidatureState, StageKey>> = {
  filed: 'completeness',
  to_complete: 'completeness',
  co_construction: 'review',
  proposed: 'committee',
  in_committee: 'committee',
  advised: 'decision',
};

const lastEvents: Readonly<Record<StageKey, CandidatureEvent>> = {
  filing: 'deposited',
  completeness: 'completeness_accepted',
  review: 'proposed',
  committee: 'advice_given',
  decision: 'labelled',
};

/** From filing to the decision. A dossier that was sent back is under review again, and the later stages are to come. */
export function reviewStages(
  state: CandidatureState,
  steps: readonly TakenStep[],
  isGrantedRenewal = false,
): ReviewStage[] {
  const end = steps.findLast(({ event }) => ['refused', 'withdrawn', 'closed'].includes(event));
  const hasStopped = state === 'refused' || state === 'abandoned' || state === 'closed';
  const reached = hasStopped ? (stageOfState[end?.from ?? 'advised'] ?? 'decision') : stageOfState[state];
  const position = reached ? stageKeys.indexOf(reached) : stageKeys.length;
  const stages = stageKeys.map((key, rank): ReviewStage => {
    if (rank > position) return { key, state: 'to-come', at: null };
    if (rank === position)
      return hasStopped
        ? { key, state: 'stopped', at: end?.at ?? null }
        : { key, state: 'current', at: null };
    const own = steps.filter(({ event }) => event === lastEvents[key]);
    return { key, state: 'done', at: own.at(key === 'filing' ? 0 : -1)?.at ?? null };
  });
  // A renewal may be granted before the review of its dossier has ended.
  return isGrantedRenewal
    ? [...stages.slice(0, position), { key: 'decision', state: 'done', at: end?.at ?? null }]
    : stages;
}
