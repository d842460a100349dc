// Which report a beneficiary owes now.

import { duesOf } from '../applications/deadlines.rules.ts';
import { reportKinds } from '../applications/forms.rules.ts';
import { type Application, finalReportDay, isFollowed, type Report } from '../model/application.rules.ts';
import { hasExited } from '../model/application-state.rules.ts';
import { firstYearlyDay, reportOpensOn } from '../model/yearly-report.rules.ts';

/** An investment, or an award with yearly reports, is followed until its final report's date or its exit. Any other grant may end at any time. */
export function endsEarly(application: Application, day: string): boolean {
  const { proposal, instrument } = application;
  if (!proposal || !isFollowed(application) || hasExited(application)) return false;
  const final = finalReportDay(application);
  const runsToItsEnd = instrument !== 'grant' || firstYearlyDay(application) !== null;
  return runsToItsEnd && (final === null || day < reportOpensOn(final));
}

export function proposedKind(application: Application, today: string): Report['kind'] {
  const [due] = duesOf(application, today);
  const mayEnd = !endsEarly(application, today);
  if (!mayEnd && due?.what === 'yearly' && reportOpensOn(due.day) <= today) return 'progress';
  return reportKinds(application).find((kind) => kind !== 'final' || mayEnd) ?? 'progress';
}
