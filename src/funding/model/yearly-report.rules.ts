import { addMonths } from '#kit/dates/calendar.ts';
import type { Application, Report } from './application.rules.ts';
import { finalReportDay, isFollowed } from './application.rules.ts';
import { hasExited } from './application-state.rules.ts';

/** The first yearly report that pages propose for an investment. */
export function proposedYearlyDay(
  { instrument }: Pick<Application, 'instrument'>,
  today: string,
): string | null {
  return instrument === 'grant' ? null : addMonths(today, 12);
}

/** The first day on which a report counts for this deadline. */
export function reportOpensOn(deadline: string): string {
  return addMonths(deadline, -3);
}

/** Null too when the final report comes first. */
export function firstYearlyDay(application: Application): string | null {
  const [first, final] = [application.proposal?.yearlyReportOn, finalReportDay(application)];
  return first && isFollowed(application) && (final === null || first < final) ? first : null;
}

function givesResults({ kind, results, review }: Report): boolean {
  return review?.outcome !== 'returned' && (kind !== 'tranche' || Object.keys(results).length > 0);
}

/** The missed deadlines, then the next one. Results are running totals, so one report answers all the deadlines before it. */
function unansweredDays(application: Application, today: string): string[] {
  const { proposal, reports, agreedOn } = application;
  const final = finalReportDay(application);
  if (!proposal?.yearlyReportOn || agreedOn === null) return [];
  const reportedOn = reports.findLast(givesResults)?.day ?? '';
  const days: string[] = [];
  for (let years = 0; (days.at(-1) ?? '') < today; years += 1) {
    const day = addMonths(proposal.yearlyReportOn, 12 * years);
    if (final !== null && day >= final) break;
    if (day > agreedOn && reportedOn < reportOpensOn(day)) days.push(day);
  }
  return days;
}

export function yearlyDaysOwed(application: Application, today: string): string[] {
  return hasExited(application) ? [] : unansweredDays(application, today);
}

/** Whether this progress report was filed for a yearly deadline that no earlier report had answered. */
export function isYearlyReport(application: Application, { id, kind, day }: Report): boolean {
  if (kind !== 'progress') return false;
  const reports = application.reports.slice(
    0,
    application.reports.findIndex((one) => one.id === id),
  );
  return unansweredDays({ ...application, reports }, day).some((one) => reportOpensOn(one) <= day);
}
