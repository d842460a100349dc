import { type CandidatureState, candidatureStates } from './candidature-states.rules.ts';
import { stepsFrom } from './candidature-steps.rules.ts';
import { labelStates } from './label-on.rules.ts';

/**
 * May pieces, letters and commitments still change? As long as the carrier can still file a version (T4, T7, T7b):
 * what was filed is frozen in its deposit, what changes afterwards goes into the next one.
 */
export function mayStillChange(state: CandidatureState): boolean {
  return stepsFrom(state, 'carrier').some((step) => step.event === 'deposited');
}

export type LetterWindow = 'may_sign' | 'may_correct' | 'frozen' | 'closed';

/**
 * What the holder of an open link may do. A letter is corrected until a version of the file has been deposited with it:
 * from then on it is `frozen`, as signed. An unsigned one can be signed while the file can still be filed.
 */
export function letterWindow(letter: {
  readonly state: CandidatureState;
  readonly signed: 'yes' | 'no';
  readonly filed: 'yes' | 'no';
}): LetterWindow {
  const open = mayStillChange(letter.state);
  if (letter.signed === 'no') return open ? 'may_sign' : 'closed';
  return letter.filed === 'yes' || !open ? 'frozen' : 'may_correct';
}

/** States in which the public knows that a candidature exists: from its first deposit on, and never an abandoned draft. */
export const publicStates: readonly CandidatureState[] = candidatureStates.filter(
  (state) => !['summary_received', 'invited', 'draft', 'abandoned'].includes(state),
);

interface File {
  readonly state: CandidatureState;
  readonly standing: 'historical' | 'rehearsal' | 'real';
  readonly isInForce?: boolean;
}

/**
 * May the team add a commitment? While the file can still be filed, and during the label: the « document d'engagement »
 * comes after the award (F1.14). A label that was recorded from sources takes new ones only while it is in force.
 */
export function mayAddCommitment(file: File): boolean {
  if (file.standing === 'historical' && !file.isInForce) return false;
  return mayStillChange(file.state) || labelStates.includes(file.state);
}

/** May the team add what happened to a commitment? As long as the candidature was not withdrawn (GRE-13: an amount may come late). */
export function mayAmendCommitment(file: File): boolean {
  return file.state !== 'abandoned';
}
