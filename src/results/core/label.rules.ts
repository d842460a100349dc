import { lastDay } from '#kit/dates/calendar.ts';
import { civilDay } from '#kit/dates/instant.ts';
import { earliestDay } from '#kit/dates/partial-date.ts';
import type { LabelRow } from '#label/public.ts';
import type { GivenLabel } from '#network/public.ts';

export const labelStates = ['held', 'suspended', 'ended', 'uncertain'] as const;

export interface LabelStatus {
  readonly state: (typeof labelStates)[number];
  readonly since: string | null;
}

const states: Readonly<Record<LabelRow['standing']['kind'], LabelStatus['state']>> = {
  held: 'held',
  suspended: 'suspended',
  past_term: 'ended',
  without: 'ended',
  perhaps: 'uncertain',
  undated: 'uncertain',
};

/** Null when no label had been given by the row's day. A renewal request is not another label. */
export function labelStatus({ standing, ended, renewal }: LabelRow): LabelStatus | null {
  if (renewal || (standing.kind === 'without' && !ended)) return null;
  return {
    state: states[standing.kind],
    since: 'since' in standing ? standing.since : (ended?.since ?? null),
  };
}

/** The same for a label that was read on the office's site. */
export function statusFromOffice(
  { since, until, isSuspended, readAt }: GivenLabel,
  day: string,
): LabelStatus | null {
  if (since && earliestDay(since) > day) return null;
  if (until && lastDay(until) < day) return { state: 'ended', since };
  return { state: isSuspended && day >= civilDay(readAt) ? 'suspended' : 'held', since };
}

export function isInForce(status: LabelStatus | null): boolean {
  return status?.state === 'held' || status?.state === 'suspended';
}

/** The ledger may not go back to a past label's time, so the lack of an award there says nothing. */
export function mayPredateLedger(label: LabelRow): boolean {
  return label.historical && !isInForce(labelStatus(label));
}
