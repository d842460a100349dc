import type { FactsByType } from './fact.rules.ts';

/** The kinds of round that say how far a company has come, earliest first. */
export const stages = ['seed', 'series_a', 'series_b', 'series_c', 'late_stage'] as const;
export type Stage = (typeof stages)[number];

/** The furthest that its rounds reached; null if none names a stage. */
export function stageOf({ round }: Pick<FactsByType, 'round'>): Stage | null {
  return stages.findLast((stage) => round.some((one) => one.kind === stage)) ?? null;
}

/** The field in which a company, the team or an import declares a stage. */
export const declaredStageKey = 'declared_stage';

/** Whatever is not a stage is ignored. */
export function furthestStage(given: readonly unknown[]): Stage | null {
  return stages.findLast((stage) => given.includes(stage)) ?? null;
}
