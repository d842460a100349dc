import { addMonths } from '#kit/dates/calendar.ts';
import type { PartialDate } from '#kit/dates/partial-date.ts';
import type { CandidatureState } from '../../model/candidature-states.rules.ts';
import type { Outcome } from '../../model/commitment-standing.rules.ts';
import { labelStates } from '../../model/label-on.rules.ts';

/** Is there a follow-up to write? While the label lasts, suspended or not. One recorded from sources must be in force. */
export function isFollowed(file: {
  readonly state: CandidatureState;
  readonly standing: 'historical' | 'rehearsal' | 'real';
  readonly isExternal?: boolean;
  readonly isInForce?: boolean;
}): boolean {
  if (file.isExternal) return true;
  return (file.standing !== 'historical' || file.isInForce === true) && labelStates.includes(file.state);
}

export interface Meeting {
  /** YYYY-MM-DD. */
  readonly heldOn: string;
  readonly present: string;
  readonly said: string;
}

/** What can be said of a commitment: how it ended, or another date. */
export type FollowUp =
  | {
      readonly what: Outcome;
      readonly happened: PartialDate;
      readonly said: string;
      readonly address: { readonly url: string; readonly seenOn: string } | null;
    }
  | { readonly what: 'due_changed'; readonly due: PartialDate; readonly said: string };

/** The territory and the office meet each month (F1.16): the day by which they should have since the last of these days, once it has passed. */
export function meetingOverdue(days: readonly string[], today: string): string | null {
  const last = days.toSorted().at(-1);
  const due = last === undefined ? null : addMonths(last, 1);
  return due !== null && due < today ? due : null;
}
