import { memoize } from '#kit/base/memoize.ts';
import { type Cents, sumCents } from '#kit/base/money.ts';
import { type Balances, type Totals, totalsOf } from './accounts.rules.ts';
import { approvedAmendments, pendingAmendment } from './amendment.rules.ts';
import { type Application, isFollowed, isImported, type Report, type Tranche } from './application.rules.ts';
import { entriesOfReview, lastCostReport } from './costs.rules.ts';
import { hasOpenDebt } from './debt.rules.ts';
import { balancesAfter, isStandingPayment, type Posting } from './entry.rules.ts';
import { openRecovery, repaidByTranche } from './recovery.rules.ts';
import type { MeasureName } from './results.rules.ts';
import { lacksSignature } from './signature.rules.ts';
import { blocksPayment, copyState } from './signed-copy.rules.ts';

export const applicationStates = [
  'filed',
  'proposed',
  'refused',
  'withdrawn',
  'awarded',
  'running',
  'cancelled',
  'closed',
] as const;
export type ApplicationState = (typeof applicationStates)[number];

/** Who may do what to an application, and when: guards, buttons and tests read this table. `noun` ends the address of its form. */
export const steps = {
  award: { by: 'manager', from: ['proposed'], noun: 'attribution' },
  propose: { by: 'manager', from: ['filed', 'proposed'], noun: 'proposition' },
  refuse: { by: 'manager', from: ['filed', 'proposed'], noun: 'refus' },
  withdrawRefusal: { by: 'manager', from: ['refused'], noun: 'retrait-refus' },
  withdraw: { by: 'applicant', from: ['filed', 'proposed'], noun: 'retrait' },
  agree: { by: 'applicant', from: ['awarded'], noun: 'convention' },
  decline: { by: 'applicant', from: ['awarded', 'running'], noun: 'renonciation' },
  recordDecline: { by: 'manager', from: ['awarded', 'running'], noun: 'desistement' },
  sendCopy: { by: 'applicant', from: ['running'], noun: 'exemplaire' },
  recordCopy: { by: 'manager', from: ['running'], noun: 'exemplaire-recu' },
  reviewCopy: { by: 'manager', from: ['running'], noun: 'controle' },
  reopenCopy: { by: 'manager', from: ['running'], noun: 'reexamen' },
  reissue: { by: 'manager', from: ['refused', 'awarded', 'running', 'closed'], noun: 'reedition' },
  report: { by: 'applicant', from: ['running', 'closed'], noun: 'rapport' },
  changeAccount: { by: 'applicant', from: ['running'], noun: 'compte' },
  review: { by: 'manager', from: ['running', 'closed'], noun: 'examen' },
  correctCosts: { by: 'manager', from: ['running', 'closed', 'cancelled'], noun: 'depenses' },
  waiveReport: { by: 'manager', from: ['running', 'closed'], noun: 'dispense-rapport' },
  reopen: { by: 'manager', from: ['running', 'closed'], noun: 'reouverture' },
  recover: { by: 'manager', from: ['running', 'closed'], noun: 'retour' },
  value: { by: 'manager', from: ['running', 'closed'], noun: 'valorisation' },
  decommit: { by: 'manager', from: ['awarded', 'running'], noun: 'degagement' },
  amend: { by: 'manager', from: ['awarded', 'running', 'closed'], noun: 'avenant' },
  approveAmendment: { by: 'manager', from: ['awarded', 'running', 'closed'], noun: 'approbation-avenant' },
  abandonAmendment: {
    by: 'manager',
    from: ['awarded', 'running', 'closed', 'cancelled'],
    noun: 'abandon-avenant',
  },
  notifyRecovery: { by: 'manager', from: ['running', 'closed'], noun: 'recouvrement' },
  replyToRecovery: { by: 'applicant', from: ['running', 'closed'], noun: 'observations' },
  claim: { by: 'manager', from: ['running', 'closed'], noun: 'titre' },
  abandonRecovery: { by: 'manager', from: ['running', 'closed', 'cancelled'], noun: 'abandon-recouvrement' },
  noteInsolvency: { by: 'manager', from: ['running', 'closed'], noun: 'procedure-collective' },
} as const satisfies Record<
  string,
  { by: 'manager' | 'applicant'; from: readonly ApplicationState[]; noun: string }
>;
export type Step = keyof typeof steps;

const totalsAfter = memoize((entries: Application['entries']) => totalsOf(balancesAfter(entries)));

export function awardTotals({ entries }: Pick<Application, 'entries'>): Totals {
  return totalsAfter(entries);
}

export function isPaidInFull(application: Pick<Application, 'entries'>): boolean {
  const { committed, paid } = awardTotals(application);
  return paid > 0n && paid === committed;
}

/** An investment that was paid in full, then wholly sold, repaid or written off. */
export function hasExited(application: Application): boolean {
  const { outstanding } = awardTotals(application);
  return application.instrument !== 'grant' && isPaidInFull(application) && outstanding === 0n;
}

/** Read from the records and the ledger, so that a reversal needs no second correction. */
export function stateOf(application: Application): ApplicationState {
  const { decision, proposal, agreedOn } = application;
  if (decision === null) return proposal === null ? 'filed' : 'proposed';
  if (decision.outcome !== 'awarded') return decision.outcome;
  const { committed, paid } = awardTotals(application);
  if (committed === 0n) return 'cancelled';
  if (agreedOn === null) return 'awarded';
  const needsNoReport = !lacksFinalReport(application) || application.reportWaiver !== null;
  return committed === paid && needsNoReport && !hasOpenDebt(application) ? 'closed' : 'running';
}

function lacksFinalReport(application: Application): boolean {
  if (!isFollowed(application) || (isImported(application) && hasExited(application))) return false;
  return !acceptedReports(application).some((one) => one.kind === 'final');
}

/** The state allows it, and there is something to do it to. */
export function isOpenTo(application: Application, step: Step): boolean {
  const from: readonly ApplicationState[] = steps[step].from;
  if (!from.includes(stateOf(application))) return false;
  const { committed, payable, paid, outstanding } = awardTotals(application);
  const copy = copyState(application.signedCopies);
  const recovery = openRecovery(application);
  const needs: Partial<Record<Step, boolean>> = {
    reissue: !isImported(application),
    decline: step === 'decline' && isDeclinable(application),
    recordDecline: step === 'recordDecline' && isDeclinable(application),
    sendCopy: step === 'sendCopy' && lacksSignature(application),
    recordCopy: step === 'recordCopy' && lacksSignature(application),
    reviewCopy: copy === 'waiting',
    reopenCopy: copy !== null && copy !== 'waiting' && paid === 0n,
    report: waitingReport(application) === null,
    review: waitingReport(application) !== null,
    correctCosts: step === 'correctCosts' && correctableReport(application) !== null,
    waiveReport:
      lacksFinalReport(application) &&
      (application.reportWaiver !== null || (committed === paid && waitingReport(application) === null)),
    reopen: step === 'reopen' && isReopenable(application),
    recover: paid > 0n,
    value: outstanding > 0n && application.instrument !== 'grant',
    decommit: committed > payable,
    approveAmendment: pendingAmendment(application) !== null,
    abandonAmendment: pendingAmendment(application) !== null,
    notifyRecovery: outstanding > 0n && recovery === null,
    replyToRecovery: recovery?.claim === null,
    claim: recovery !== null,
    abandonRecovery: recovery !== null && recovery.received + recovery.writtenOff === 0n,
    noteInsolvency: outstanding > 0n || application.insolvency !== null,
  };
  return needs[step] ?? true;
}

/** A final report or a waiver ended its reporting, or it was imported without any, and no payment or debt is pending. */
function isReopenable(application: Application): boolean {
  const { payable, paid } = awardTotals(application);
  const hasEnded = !lacksFinalReport(application) || application.reportWaiver !== null;
  const mayReport =
    !isImported(application) || (application.instrument !== 'grant' && !hasExited(application));
  return hasEnded && mayReport && payable === paid && !hasOpenDebt(application);
}

/** Nothing was paid or is being paid, and no report was accepted. */
function isDeclinable(application: Application): boolean {
  return (
    awardTotals(application).paid === 0n &&
    acceptedReports(application).length === 0 &&
    tranchesNow(application).every((one) => one.balances.ordered === 0n)
  );
}

/** The reason that the entries of a declined award give. It is stored, and tells them from other releases: never reword it. */
export const declineAct = 'Renonciation du bénéficiaire / Declined by the beneficiary';

/** Reversing its entries undoes it. */
export function isDeclined(application: Application): boolean {
  return (
    stateOf(application) === 'cancelled' &&
    application.entries.findLast((one) => one.kind === 'decommitment')?.act === declineAct
  );
}

export function waitingReport({ reports }: Application): Report | null {
  return reports.find((one) => one.review === null) ?? null;
}

/** The last report, if it was returned for correction. */
export function returnedReport({ reports }: Pick<Application, 'reports'>): Report | null {
  const last = reports.at(-1);
  return last?.review?.outcome === 'returned' ? last : null;
}

export function acceptedReports({ reports }: Application): Report[] {
  return reports.filter((one) => one.review?.outcome === 'accepted');
}

/**
 * The last accepted report with costs, until money has moved on them: a payment of what it made payable, a repayment, or the
 * claim of its overpayment. An amendment approved since has fixed the amounts too.
 */
export function correctableReport(application: Application): Report | null {
  const report = lastCostReport(application);
  if (!report?.review) return null;
  const { day } = report.review;
  const last = report.costReviews.at(-1);
  const validations = entriesOfReview(application, report).filter((one) => one.kind === 'validation');
  const isPaid = tranchesNow(application).some(
    ({ id, balances }) =>
      sumCents(validations.filter((one) => one.trancheId === id).map((one) => one.cents)) >
      balances.payable + balances.ordered,
  );
  const isRepaid = application.entries.some(
    (one) => one.kind === 'repayment' && !one.reverses && !one.reversedBy && one.day >= day,
  );
  const isClaimed = application.recoveries.some(
    (one) => one.claims.length > 0 && !one.abandonment && (one.id === last?.recoveryId || one.day > day),
  );
  const isAmended = approvedAmendments(application).some(({ decision }) =>
    last ? new Date(decision.at) > new Date(last.at) : decision.day >= day,
  );
  return isPaid || isRepaid || isClaimed || isAmended ? null : report;
}

/** Reports count from the beginning: the last accepted one that gives the measure says it. */
export function lastResult(application: Application, name: MeasureName) {
  const report = acceptedReports(application).findLast((one) => one.results[name] !== undefined);
  return report ? { value: report.results[name] ?? 0, day: report.day } : null;
}

export type TrancheState =
  | 'proposed'
  | 'waiting'
  | 'reported'
  | 'payable'
  | 'ordered'
  | 'paid'
  | 'partly_repaid'
  | 'repaid'
  | 'cancelled';

export interface TrancheNow extends Tranche {
  readonly state: TrancheState;
  readonly balances: Balances;
  /** Those that stand, as the ledger has them. `cents` is only the plan. */
  readonly payments: Application['entries'];
  /** The part of the plan that went back to the envelope. */
  readonly released: Cents;
  readonly repaid: Cents;
}

export const tranchesNow = memoize((application: Application): readonly TrancheNow[] => {
  const tranches = (application.proposal?.tranches ?? []).map((tranche) => {
    const entries = application.entries.filter((one) => one.trancheId === tranche.id);
    const balances = balancesAfter(entries);
    const released = entries.length === 0 ? 0n : tranche.cents - totalsOf(balances).committed;
    const report = waitingReport(application);
    const isReported =
      report?.trancheId === tranche.id ||
      (report?.kind === 'final' && application.instrument !== 'guarantee');
    const state: TrancheState = entries.length === 0 ? 'proposed' : trancheState(balances, isReported);
    return { ...tranche, state, balances, payments: entries.filter(isStandingPayment), released };
  });
  const paid = tranches.map(({ id, balances, payments }) => ({
    id,
    cents: balances.outstanding,
    paidOn: payments.at(-1)?.day ?? null,
  }));
  const repaidOf = repaidByTranche(application, paid);
  return tranches.map((one): TrancheNow => {
    const repaid = repaidOf.get(one.id) ?? 0n;
    const back = repaid === one.balances.outstanding ? 'repaid' : 'partly_repaid';
    return { ...one, repaid, state: one.state === 'paid' && repaid > 0n ? back : one.state };
  });
});

function trancheState(
  { ordered, payable, committed, outstanding }: Balances,
  isReported: boolean,
): TrancheState {
  if (ordered > 0n) return 'ordered';
  if (payable > 0n) return 'payable';
  if (committed > 0n) return isReported ? 'reported' : 'waiting';
  return outstanding > 0n ? 'paid' : 'cancelled';
}

interface TranchePart {
  /** `rest`: what is left to claim once a part has been approved. */
  readonly state: 'ordered' | 'payable' | 'reported' | 'waiting' | 'rest';
  readonly cents: Cents;
}

/** What is left to pay of a tranche, each amount with its own state. */
export function unpaidParts({ state, balances }: TrancheNow): TranchePart[] {
  const unclaimed = totalsOf(balances).payable > 0n ? 'rest' : 'waiting';
  const parts: TranchePart[] = [
    { state: 'ordered', cents: balances.ordered },
    { state: 'payable', cents: balances.payable },
    { state: state === 'reported' ? state : unclaimed, cents: balances.committed },
  ];
  return parts.filter((one) => one.cents > 0n);
}

/** Those of which something is committed and not yet payable. */
export function unclaimedTranches(application: Application): TrancheNow[] {
  return tranchesNow(application).filter((one) => one.balances.committed > 0n);
}

/** Whether it takes a report of its own. An advance does only if it is still unclaimed after the signature, as after a reversal. */
export function needsClaim(application: Application, { basis }: Tranche): boolean {
  if (basis === 'signature') return application.agreedOn !== null && !blocksPayment(application.signedCopies);
  return basis !== 'final' || acceptedReports(application).some((one) => one.kind === 'final');
}

/** Tranches are claimed in their order. */
export function nextTranche(application: Application): TrancheNow | null {
  return unclaimedTranches(application).find((one) => needsClaim(application, one)) ?? null;
}

/** The entries that make the advance payable, for the step that completes the signature. */
export function advancePostings(
  application: Application,
): Pick<Posting, 'kind' | 'trancheId' | 'cents' | 'act'>[] {
  return unclaimedTranches(application)
    .filter((one) => one.basis === 'signature')
    .map((one) => ({
      kind: 'validation',
      trancheId: one.id,
      cents: one.balances.committed,
      act: one.condition,
    }));
}

/** The manager and the applicant may write to each other, unless it was refused or withdrawn. */
export function takesRequests({ decision }: Application): boolean {
  return decision === null || decision.outcome === 'awarded';
}
