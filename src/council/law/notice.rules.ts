import { addDays, daysBetween, type PlainDate } from '#kit/dates/calendar.ts';
import type { LawMark, NoticeType, ProfileName } from './profile.rules.ts';
import { profiles } from './profiles.rules.ts';

export type { NoticeType };

export interface Notice {
  readonly clearDays: number;
  readonly required: number;
  readonly lawful: boolean;
}

/** Clear days by type of convocation: L2121-12 (first, urgent) and L2121-17 (second) CGCT, through L5211-1. */
const { first, urgent, second } = profiles.common.notice;
export const clearDaysRequired: Readonly<Record<NoticeType, number>> = {
  first: first.clearDays,
  urgent: urgent.clearDays,
  second: second.clearDays,
};

/**
 * Decides whether a convocation leaves the clear days the law asks for (L2121-12, L2121-17 CGCT): neither the day
 * of sending nor that of the sitting counts, Saturdays, Sundays and holidays do (CE, 13 October 1993).
 * For an urgent one only the delay is judged here: the council still rules on the urgency at the opening.
 * The common law only: `convocationNotice` judges by the assembly's profile.
 */
export function noticeOf(dates: {
  readonly sent: PlainDate;
  readonly sitting: PlainDate;
  readonly type: NoticeType;
}): Notice {
  const clearDays = Math.max(0, daysBetween(dates.sent, dates.sitting) - 1);
  const required = clearDaysRequired[dates.type];
  return { clearDays, required, lawful: clearDays >= required };
}

export interface ConvocationNotice {
  readonly clearDays: number;
  readonly required: number;
  readonly lawful: 'yes' | 'no';
  /** The last day on which this convocation may leave. */
  readonly lastSending: PlainDate;
  /** The first day the council may sit, sent on that day: as it is, and in urgency where that is a way. */
  readonly earliest: PlainDate;
  readonly earliestUrgent: PlainDate | null;
  /** Sent today for that day, would the urgency procedure do? */
  readonly urgencyWouldDo: 'yes' | 'no';
  readonly article: string;
  readonly mark: LawMark;
}

/**
 * Decides whether a convocation leaves the days its profile asks for (L2121-12, L2121-17, L2541-2 CGCT): neither the day
 * of sending nor that of the sitting counts, Saturdays, Sundays and holidays do (CE, 13 October 1993). A second
 * convocation that adds a new item is, for that item, a first one: it takes the longer notice (our inference).
 */
export function convocationNotice(asked: {
  readonly profile: ProfileName;
  readonly notice: NoticeType;
  readonly sent: PlainDate;
  readonly sitting: PlainDate;
  /** Items of a second convocation that the earlier sitting did not have. */
  readonly newItems: number;
}): ConvocationNotice {
  const { notice } = profiles[asked.profile];
  const own = notice[asked.notice];
  const longer = asked.notice === 'second' && asked.newItems > 0 && notice.first.clearDays > own.clearDays;
  const required = longer ? notice.first.clearDays : own.clearDays;
  const between = daysBetween(asked.sent, asked.sitting) - 1;
  // Sent on the very day, no clear day is left, and « the day before » is not respected either.
  const lawful = between >= required;
  return {
    clearDays: Math.max(0, between),
    required,
    lawful: lawful ? 'yes' : 'no',
    lastSending: addDays(asked.sitting, -required - 1),
    earliest: addDays(asked.sent, required + 1),
    earliestUrgent: asked.notice === 'first' ? addDays(asked.sent, notice.urgent.clearDays + 1) : null,
    urgencyWouldDo: asked.notice === 'first' && between >= notice.urgent.clearDays ? 'yes' : 'no',
    article: longer ? `${own.article} ; ${notice.first.article}` : own.article,
    mark: longer ? 'I' : own.mark,
  };
}
