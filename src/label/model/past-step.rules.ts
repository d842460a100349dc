import type { Said } from '#kit/base/i18n.ts';
import type { PartialDate } from '#kit/dates/partial-date.ts';
import type { SourceRef } from './call-content.rules.ts';
import type {
  Actor,
  CandidatureEvent,
  CandidatureState,
  TransitionDetails,
} from './candidature-states.rules.ts';
import { candidatureSteps } from './candidature-steps.rules.ts';
import { shortestWay } from './known-history.rules.ts';
/** A step taken before the instance existed, as its sources tell it. */
export interface PastStep {
  readonly from: CandidatureState | null;
  readonly event: CandidatureEvent;
  readonly to: CandidatureState;
  readonly actor: Actor;
  readonly knownDate: PartialDate | null;
  readonly dateWords: Said | null;
  readonly basis: Said;
  readonly sources: readonly SourceRef[];
  readonly details: TransitionDetails;
}

type Move = Pick<PastStep, 'from' | 'event' | 'to' | 'actor'>;
/** What the sources say of a step, whichever step it is. */
export type StepFacts = Omit<PastStep, keyof Move>;

export type PastFault =
  | 'DATE_INVALID'
  | 'DATE_ORDER'
  | 'DATE_AFTER_NEXT'
  | 'NOT_LAST_STEP'
  | 'ONLY_STEP'
  | 'ENDS_BEFORE'
  | 'URL_INVALID'
  | 'DEPARTMENT_INVALID'
  | 'PLACE_UNKNOWN'
  | 'TITLE_TAKEN'
  | 'WAIVED_TWICE'
  | 'AMOUNT_NOT_FOR_KIND';
export const sourceMarks = ['S', 'P', 'I', '?'] as const;

/** What may have happened after this state, directly or through steps that no source dates: one move per event, the nearest. */
export function pastMoves(state: CandidatureState | null): Move[] {
  const moves = new Map<CandidatureEvent, Move & { gap: number }>();
  for (const { event, from: origins, to, actors } of candidatureSteps) {
    if (to === 'before' || event === 'suspended' || event === 'closed') continue;
    for (const from of origins) {
      const gap = shortestWay(state, from).length;
      if ((gap === 0 && from !== state) || gap >= (moves.get(event)?.gap ?? Infinity)) continue;
      moves.set(event, {
        from,
        event,
        gap,
        to: to === 'same' ? (from ?? 'draft') : to,
        actor: actors[0] ?? 'state',
      });
    }
  }
  return [...moves.values()];
}

/** The department numbers of a text; null if one is not valid. */
export function departmentsIn(text: string): string[] | null {
  const numbers = [...new Set(text.toUpperCase().match(/[^\s,;]+/g))];
  return numbers.every((one) => /^(\d\d|2[AB]|9[78]\d)$/.test(one)) ? numbers : null;
}
