import type { EventValues, TerritoryEvent } from '../core/rules.ts';

export const stepPaths = { publish: 'publication', cancel: 'annulation', delete: 'suppression' } as const;
export type Step = keyof typeof stepPaths;

/** An event that people have registered for is cancelled, so that they are told, and cannot be deleted. */
export function mayTake(step: Step, { state, registered, waiting }: TerritoryEvent): boolean {
  if (step === 'delete') return registered + waiting === 0;
  return (state === 'published') === (step === 'cancel');
}

export function hasMoved(before: EventValues, after: EventValues): boolean {
  const key = ({ startsAt, endsAt, place }: EventValues): string => JSON.stringify([startsAt, endsAt, place]);
  return key(before) !== key(after);
}
