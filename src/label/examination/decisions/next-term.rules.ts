import { lastDay } from '#kit/dates/calendar.ts';
import type { PartialDate } from '#kit/dates/partial-date.ts';
import type { LabelFacts } from '../../candidature/candidatures/shown-state.rules.ts';
import { labelPeriods } from '../../model/label-on.rules.ts';

/** The end dates that somebody compares before granting, confirming or renewing a label. Each is null where there is none. */
export interface NextTerm {
  /** Of the period last granted, without the extension that an audit or an open renewal gives. */
  readonly current: PartialDate | null;
  /** If the decision states no date and is signed today. */
  readonly fromToday: PartialDate | null;
  /** Counted from the end of the current period, where signing today would give fewer days. */
  readonly proposed: string | null;
}

/** `endFrom`: when the new period ends by the call, if it starts on a given day. */
export function nextTerm(
  { steps, parameters }: LabelFacts,
  today: string,
  endFrom: (day: string) => PartialDate | null,
): NextTerm {
  const current = labelPeriods(steps, parameters).findLast((one) => one.phase !== 'extended')?.until ?? null;
  const fromToday = endFrom(today);
  const whole = current === null ? null : endFrom(lastDay(current));
  const isLonger = whole !== null && fromToday !== null && lastDay(whole) > lastDay(fromToday);
  return { current, fromToday, proposed: isLonger ? lastDay(whole) : null };
}
