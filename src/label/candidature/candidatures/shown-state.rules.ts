import { civilDay } from '#kit/dates/instant.ts';
import type { CandidatureState } from '../../model/candidature-states.rules.ts';
import {
  type DatedStep,
  isMember,
  type LabelStanding,
  labelOn,
  type TermParameters,
} from '../../model/label-on.rules.ts';

/** What the stored state does not tell. `steps` is empty unless the application is a label that no step has ended. */
export interface LabelFacts {
  readonly steps: readonly DatedStep[];
  readonly parameters: TermParameters;
  readonly isGrantedRenewal: boolean;
}

/** The stored state, unless the label's term has passed or the request was granted. */
export type ShownState = CandidatureState | 'expired_in_audit' | 'expired_historical' | 'renewal_granted';

interface Application {
  readonly state: CandidatureState;
  readonly standing: 'historical' | 'rehearsal' | 'real';
  readonly label: LabelFacts;
}

export function standingOn({ state, label }: Omit<Application, 'standing'>, day: string): LabelStanding {
  return label.steps.length === 0 ? { kind: 'without', state } : labelOn(label.steps, day, label.parameters);
}

/** The label's last day as it stands; null if there is no label, or its end is not known. */
export function lastLabelDay(application: Omit<Application, 'standing'>, day: string): string | null {
  const standing = standingOn(application, day);
  return 'until' in standing ? standing.until : null;
}

export function shownState(application: Application, day: string): ShownState {
  const { state, standing, label } = application;
  if (label.isGrantedRenewal) return 'renewal_granted';
  if (standingOn(application, day).kind !== 'past_term') return state;
  if (standing === 'historical') return 'expired_historical';
  return state === 'in_audit' ? 'expired_in_audit' : 'expired';
}

/** Adds whether its label is in force: a past label keeps its stored state after its term. */
export function withValidity<One extends Application>(
  application: One,
  at: Date,
): One & { readonly isInForce: boolean } {
  return { ...application, isInForce: isMember(standingOn(application, civilDay(at))) };
}
