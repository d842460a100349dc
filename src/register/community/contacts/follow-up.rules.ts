// A follow-up is a note with a due date. See docs/reference/register-actors.md#follow-ups.
import { addDays, addMonths, type PlainDate } from '#kit/dates/calendar.ts';

/** Somebody who is in the territory's team today. */
export interface Colleague {
  readonly id: string;
  readonly name: string;
}

/** An open follow-up of a listed organisation. */
export interface FollowUp {
  readonly id: string;
  readonly actorId: string;
  readonly rank: number;
  readonly slug: string;
  readonly actorName: string;
  readonly body: string;
  readonly contactId: string | null;
  readonly dueOn: PlainDate;
  /** Null if nobody was named, or if that person has left the team. */
  readonly owner: Colleague | null;
}

export type Timing = 'overdue' | 'today' | 'later';

export function timingOf(dueOn: PlainDate, today: PlainDate): Timing {
  if (dueOn === today) return 'today';
  return dueOn < today ? 'overdue' : 'later';
}

/** One without an owner is everybody's, so that it is not forgotten. */
export function isFor({ owner }: Pick<FollowUp, 'owner'>, personId: string | null): boolean {
  return owner === null || owner.id === personId;
}

export const delays = ['tomorrow', 'week', 'month'] as const;
export type Delay = (typeof delays)[number];

export function dayAfter(delay: Delay, day: PlainDate): PlainDate {
  return delay === 'month' ? addMonths(day, 1) : addDays(day, delay === 'week' ? 7 : 1);
}

/** Counted from today, or from the due date if that is still to come. */
export function postponedDay(delay: Delay, dueOn: PlainDate, today: PlainDate): PlainDate {
  return dayAfter(delay, dueOn > today ? dueOn : today);
}
