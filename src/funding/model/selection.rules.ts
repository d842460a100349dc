// The steps that are taken on a selection of awards or payments, and the awards that wait for each.
import { approvedAmendments } from './amendment.rules.ts';
import type { Application } from './application.rules.ts';
import { acceptedReports, isOpenTo, waitingReport } from './application-state.rules.ts';
import { paymentsPath } from './paths.rules.ts';

export const selectionPath = `${paymentsPath}/selection`;

/** As `act` and the filter `etape` name them. */
export const awardActs = ['convention', 'rapport', 'cloture'] as const;
export const paymentActs = ['ordre', 'approbation', 'confirmation'] as const;
export type AwardAct = (typeof awardActs)[number];
export type ActName = AwardAct | 'relance' | 'reouverture' | (typeof paymentActs)[number];

export function waitsFor(award: Application, act: AwardAct): boolean {
  if (act === 'convention') return isOpenTo(award, 'reviewCopy');
  if (act === 'rapport') return isOpenTo(award, 'review');
  const endedOn = acceptedReports(award).findLast((one) => one.kind === 'final')?.review?.day;
  // A guarantee may still be called, and what an amendment added since is still to be claimed.
  const hasEnded =
    endedOn !== undefined &&
    award.instrument !== 'guarantee' &&
    approvedAmendments(award).every((one) => one.decision.day < endedOn);
  return hasEnded && waitingReport(award) === null && isOpenTo(award, 'decommit');
}

/** The first row after the current one that waits, going round to the top of the list. */
export function nextWaiting<Row extends { readonly id: string }>(
  rows: readonly Row[],
  currentId: string,
  waits: (row: Row) => boolean,
): Row | null {
  const index = rows.findIndex((one) => one.id === currentId);
  return [...rows.slice(index + 1), ...rows.slice(0, Math.max(index, 0))].find(waits) ?? null;
}
