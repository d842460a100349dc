import { memoize } from '#kit/base/memoize.ts';
import { addMonths, daysBetween } from '#kit/dates/calendar.ts';
import {
  type Application,
  finalReportDay,
  isAward,
  isFollowed,
  isImported,
} from '../model/application.rules.ts';
import { needsClaim, stateOf, tranchesNow } from '../model/application-state.rules.ts';
import { yearlyDaysOwed } from '../model/yearly-report.rules.ts';

/** Something that the beneficiary owes by a day. */
export interface Due {
  readonly what: 'agreement' | 'tranche' | 'yearly' | 'final';
  /** Of the tranche; 0 otherwise. */
  readonly rank: number;
  readonly day: string;
  /** The day itself still counts. */
  readonly stage: 'later' | 'soon' | 'late';
}

const noticeDays = 10;

/** The last day to accept an award (FND-07). Counted anew from a reversal that gives back an award that had lapsed. */
export function acceptBy({ call, decision, entries }: Application): string | null {
  const months = call.rules.acceptMonths;
  if (decision === null || months === null) return null;
  const revived = entries.findLast((one) => one.kind === 'decommitment' && one.reverses !== null);
  return addMonths(revived?.day ?? decision.day, months);
}

/** What is still owed, the earliest first (F2.15). A guarantee that nobody calls is not late. */
export const duesOf = memoize((application: Application, today: string): readonly Due[] => {
  if (!isAward(application) || !isFollowed(application)) return [];
  const due = (what: Due['what'], day: string, rank = 0): Due => {
    const left = daysBetween(today, day);
    return { what, rank, day, stage: left < 0 ? 'late' : left <= noticeDays ? 'soon' : 'later' };
  };
  const state = stateOf(application);
  const last = acceptBy(application);
  if (state === 'awarded' && last !== null) return [due('agreement', last)];
  if (state !== 'running') return [];
  const tranches =
    application.instrument === 'guarantee' || isImported(application) ? [] : tranchesNow(application);
  const hasFinal = application.reports.some(
    (one) => one.kind === 'final' && one.review?.outcome !== 'returned',
  );
  const final = finalReportDay(application);
  const reports = [
    ...yearlyDaysOwed(application, today).map((day) => due('yearly', day)),
    ...(final === null ? [] : [due('final', final)]),
  ];
  return [
    ...tranches
      .filter((one) => one.state === 'waiting' && needsClaim(application, one))
      .map((one) => due('tranche', one.dueOn, one.rank)),
    ...(hasFinal || application.reportWaiver ? [] : reports),
  ].sort((a, b) => a.day.localeCompare(b.day));
});

/** The time to accept is over, even if the award has not gone back to its envelope yet. */
export function hasLapsed(application: Application, today: string): boolean {
  return duesOf(application, today).some((one) => one.what === 'agreement' && one.stage === 'late');
}

export function aboutOf({ what, rank, day }: Due): string {
  return `${what}/${rank}/${day}`;
}

/** The mail topic of a reminder. */
export const dueTopicName = 'award.due';

export function lateReport(application: Application, today: string): Due | undefined {
  return duesOf(application, today).find((one) => one.stage === 'late' && one.what !== 'agreement');
}
