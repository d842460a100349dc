import { isClosedOn } from '#register/public.ts';
import { needsNewAccount } from './amendment.rules.ts';
import type { Application } from './application.rules.ts';
import { isFollowed, isImported } from './application.rules.ts';
import { awardTotals, hasExited, isOpenTo, isPaidInFull, stateOf } from './application-state.rules.ts';
import { openRecovery } from './recovery.rules.ts';

/** Its company's closure would call for a decision: the award runs or is still owed, and no recovery or insolvency is under way. */
export function needsClosureReview(application: Application): boolean {
  const state = stateOf(application);
  const isOwed =
    state === 'closed' && application.instrument !== 'grant' && awardTotals(application).outstanding > 0n;
  const isHandled = application.insolvency !== null || openRecovery(application) !== null;
  return (state === 'awarded' || state === 'running' || isOwed) && !isHandled;
}

/** What happened to its company, if that calls for a decision today. */
export function closureToReview(application: Application, today: string): 'closed' | 'archived' | null {
  const { company } = application;
  if (!company || !needsClosureReview(application)) return null;
  if (isClosedOn(company.activeUntil, today)) return 'closed';
  return company.isArchived ? 'archived' : null;
}

/** Only the lack of a final report keeps an exited investment open. */
export function awaitsClosing(application: Application): boolean {
  return hasExited(application) && application.reportWaiver === null && isOpenTo(application, 'waiveReport');
}

/** An imported investment that is still held, and on which no report is expected. */
export function awaitsFollowUp(application: Application): boolean {
  return !isFollowed(application) && application.instrument !== 'grant' && isOpenTo(application, 'reopen');
}

/** An imported award that was paid in full needs no account. */
export function awaitsAccount(application: Application): boolean {
  return needsNewAccount(application) && !(isImported(application) && isPaidInFull(application));
}
