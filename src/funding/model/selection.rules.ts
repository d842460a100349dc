// The steps that are taken on a selection of awards or payments, and the awards that wait for each.
import type { Application } from './application.rules.ts';
import { acceptedReports, isOpenTo, waitingReport } from './application-state.rules.ts';
import { fundingPath } from './paths.rules.ts';

export const selectionPath = `${fundingPath}/selection`;

/** As `act` and the filter `etape` name them. */
export const awardActs = ['convention', 'rapport', 'cloture'] as const;
export const paymentActs = ['ordre', 'approbation', 'confirmation'] as const;
export type AwardAct = (typeof awardActs)[number];
export type ActName = AwardAct | (typeof paymentActs)[number];

export function waitsFor(award: Application, act: AwardAct): boolean {
  if (act === 'convention') return isOpenTo(award, 'reviewCopy');
  if (act === 'rapport') return isOpenTo(award, 'review');
  const hasEnded = acceptedReports(award).some((one) => one.kind === 'final');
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
