import type { CallContent, CallCriterion, CallScale } from '../../model/call-content.rules.ts';

/** What keeps weights, thresholds and the scale of an edition from holding together, and where. */
export interface ScoringFault {
  readonly code:
    | 'WEIGHTS_PARTIAL'
    | 'WEIGHTS_SUM'
    | 'SCALE_EMPTY'
    | 'SCALE_STEP'
    | 'THRESHOLD_WITHOUT_SCALE'
    | 'THRESHOLD_OFF_SCALE';
  /** A criterion's key, a sum, or `whole` for the threshold of the whole. */
  readonly at: string;
}

type Scoring = Pick<CallContent, 'scale' | 'threshold'> & {
  readonly criteria: readonly Pick<CallCriterion, 'key' | 'weight' | 'threshold'>[];
};

/** The sum of the weights, in per cent; null where the edition weights nothing. */
export function weightsSum(criteria: readonly Pick<CallCriterion, 'weight'>[]): number | null {
  const weights = criteria.flatMap((one) => (one.weight === null ? [] : [one.weight]));
  return weights.length === 0 ? null : weights.reduce((sum, one) => sum + one, 0);
}

/**
 * Every fault at once: some criteria weighted and others not, weights that do not make 100 %, a scale without scores or whose step
 * misses its top, a threshold that no scale carries or that lies outside it.
 */
export function scoringFaults({ criteria, scale, threshold }: Scoring): ScoringFault[] {
  const unweighted = criteria.filter((one) => one.weight === null).map((one) => one.key);
  const sum = weightsSum(criteria);
  const thresholds = [...criteria, { key: 'whole', threshold }].filter((one) => one.threshold !== null);
  return [
    ...(sum !== null && unweighted.length > 0 ? [fault('WEIGHTS_PARTIAL', unweighted.join(', '))] : []),
    ...(sum !== null && unweighted.length === 0 && sum !== 100 ? [fault('WEIGHTS_SUM', String(sum))] : []),
    ...(scale === null ? [] : scaleFaults(scale)),
    ...thresholds.flatMap((one) => thresholdFaults(one.key, one.threshold ?? 0, scale)),
  ];
}

function scaleFaults({ min, max, step }: CallScale): ScoringFault[] {
  if (max <= min) return [fault('SCALE_EMPTY', `${min}–${max}`)];
  const steps = (max - min) / step;
  // Halves and tenths are not exact in binary.
  return Math.abs(steps - Math.round(steps)) > 1e-6 ? [fault('SCALE_STEP', String(step))] : [];
}

function thresholdFaults(key: string, threshold: number, scale: CallScale | null): ScoringFault[] {
  if (scale === null) return [fault('THRESHOLD_WITHOUT_SCALE', key)];
  if (threshold >= scale.min && threshold <= scale.max) return [];
  return [fault('THRESHOLD_OFF_SCALE', key)];
}

function fault(code: ScoringFault['code'], at: string): ScoringFault {
  return { code, at };
}
