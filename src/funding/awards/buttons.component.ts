// The buttons at the top of an application's page.

import { inLang } from '#kit/base/i18n.ts';
import { actionContextOf } from '#kit/context/action-context.ts';
import type { Crumb } from '#kit/ui/page.tsx';
import { countHolders } from '#people/public.ts';
import { partiesParts } from '../agreements/parties.component.tsx';
import { partyWords } from '../agreements/parties.messages.ts';
import { amendmentSteps } from '../amendments/section.component.tsx';
import { duesOf, hasLapsed, lateReport } from '../applications/deadlines.rules.ts';
import { exchangeActions } from '../applications/filing.component.tsx';
import type { Reading } from '../applications/list.component.tsx';
import { applicationWords } from '../applications/messages.ts';
import { openSteps, stepTitle } from '../applications/section.component.tsx';
import { awaitsCommittee } from '../committee/queries.ts';
import { type Application, isAward, isImported } from '../model/application.rules.ts';
import {
  acceptedReports,
  awardTotals,
  isPaidInFull,
  type Step,
  stateOf,
  steps,
  tranchesNow,
  waitingReport,
} from '../model/application-state.rules.ts';
import { awaitsAccount, awaitsClosing, awaitsFollowUp, closureToReview } from '../model/closure.rules.ts';
import { debtOf } from '../model/debt.rules.ts';
import { mayPrepare, type Order, orderVerbs } from '../model/order.rules.ts';
import { applicationPath, envelopePath, inBooks, paymentsPath } from '../model/paths.rules.ts';
import { insolvencyDeadlines } from '../model/recovery.rules.ts';
import { mayQuestion, withAnyMandate } from '../model/rights.rules.ts';
import { selectionPath, waitsFor } from '../model/selection.rules.ts';
import { awaitsCopy } from '../model/signature.rules.ts';
import { mayApprove } from '../payments/lists.component.tsx';
import { paymentWords } from '../payments/messages.ts';
import { readPaymentObstacles } from '../payments/queries.ts';
import { recoverySteps } from '../recoveries/section.component.tsx';
import { isReleasedByReport } from './release.rules.ts';
import { reportingWords } from './reporting.messages.ts';

/** Their links are beside what they change, and at the top only when they are the next step. */
const sectionSteps: readonly Step[] = [
  ...amendmentSteps.filter((step) => step !== 'amend'),
  ...recoverySteps.filter((step) => step !== 'notifyRecovery'),
  'sendCopy',
  'recordCopy',
  'reopenCopy',
  'reissue',
  'correctCosts',
  'waiveReport',
];

/** They give up an award, or what is left of it. */
const endingSteps: readonly Step[] = ['decline', 'recordDecline', 'decommit'];

/** The steps that the application waits for, the most pressing first. */
function awaitedSteps(application: Application, today: string): Step[] {
  const debt = debtOf(application, today)?.stage;
  const hasClosed = closureToReview(application, today) !== null;
  const isAwaited: Partial<Record<Step, boolean>> = {
    award: true,
    propose: true,
    agree: true,
    approveAmendment: true,
    reviewCopy: true,
    sendCopy: awaitsCopy(application),
    review: true,
    notifyRecovery: debt === 'to_notify' || hasClosed,
    decommit: hasClosed || waitsFor(application, 'cloture'),
    replyToRecovery: debt === 'notified' || debt === 'unanswered',
    claim: debt === 'replied' || debt === 'unanswered',
    recover: debt === 'claimed',
    noteInsolvency: insolvencyDeadlines(application) !== null,
    waiveReport: awaitsClosing(application),
    reopen: awaitsFollowUp(application),
    changeAccount: awaitsAccount(application),
    report: stateOf(application) === 'running' && (!debt || duesOf(application, today).length > 0),
  };
  const awaited = (Object.keys(isAwaited) as Step[]).filter((step) => isAwaited[step]);
  // The report that releases money goes before a signed copy that does not.
  const reportsFirst =
    isAwaited.sendCopy &&
    isAwaited.report &&
    !debt &&
    isAward(application) &&
    isReleasedByReport(application);
  return reportsFirst ? [...new Set<Step>(['report', ...awaited])] : awaited;
}

/** A loan or a stake is still reported on once it is paid. */
function hasFinishedReporting(application: Application, today: string): boolean {
  if (application.instrument !== 'grant') return false;
  const hasFinal = acceptedReports(application).some((one) => one.kind === 'final');
  return stateOf(application) === 'closed' || (hasFinal && duesOf(application, today).length === 0);
}

/** The link to the order of the first tranche that this reader can put up for payment now. */
async function orderLinks({ visit, application, reader }: Reading): Promise<Crumb[]> {
  const hand = actionContextOf(visit);
  if (reader !== 'overseer' || !withAnyMandate(hand, (one) => mayPrepare(one, application))) return [];
  const payable = tranchesNow(application).filter((one) => one.balances.payable > 0n);
  if (payable.length === 0) return [];
  const obstacles = await readPaymentObstacles(hand, [application.call.envelope]);
  const tranche = payable.find((one) => !obstacles.toPrepare(application, one));
  return tranche
    ? [{ path: `${paymentsPath}/tranches/${tranche.id}`, label: paymentWords.prepare[visit.lang] }]
    : [];
}

function approvalLinks({ visit }: Reading, orders: readonly Order[]): Crumb[] {
  const order = orders.find((one) => mayApprove(visit, one));
  if (!order) return [];
  return [
    {
      path: `${paymentsPath}/ordres/${order.id}/${orderVerbs.approve}`,
      label: paymentWords.approve[visit.lang],
    },
  ];
}

/** While a report waits for review, the beneficiary cannot submit another. */
function reminderLinks({ visit, application }: Reading): Crumb[] {
  const context = actionContextOf(visit);
  const isOwed = lateReport(application, context.today) && !waitingReport(application);
  if (!isOwed || application.remindedOn === context.today) return [];
  if (!withAnyMandate(context, (one) => mayQuestion(one, application))) return [];
  return [
    {
      path: `${selectionPath}?act=relance&ligne=${application.id}`,
      label: reportingWords.remind[visit.lang],
    },
  ];
}

export function offersInvitation({ visit, application }: Reading): boolean {
  return (
    isImported(application) &&
    stateOf(application) === 'running' &&
    application.accounts.length === 0 &&
    withAnyMandate(actionContextOf(visit), (one) => mayQuestion(one, application))
  );
}

/** Inviting an imported award's beneficiary comes next while it has to give an account, or has nobody to report. */
async function invitationLinks(reading: Reading): Promise<Record<'next' | 'other', Crumb[]>> {
  const { visit, application } = reading;
  if (!offersInvitation(reading)) return { next: [], other: [] };
  const links = [
    {
      path: `${applicationPath(application.id)}/invitation`,
      label: applicationWords.inviteHolder[visit.lang],
    },
  ];
  const isDone =
    isPaidInFull(application) &&
    (await countHolders(visit.ctx, [application.organisationId], ['beneficiary'])) > 0;
  return isDone ? { next: [], other: links } : { next: links, other: [] };
}

/** The main button is what this reader has to do next. There is none when it is somebody else's turn. */
export async function applicationActions(
  reading: Reading,
  isAwardable: boolean,
  orders: readonly Order[],
): Promise<(Crumb & { main?: boolean; destroys?: boolean })[]> {
  const { visit, application, reader } = reading;
  const { today } = actionContextOf(visit);
  const w = inLang(applicationWords, visit.lang);
  const { call, id } = application;
  const blocked: Partial<Record<Step, boolean>> = {
    award: !isAwardable,
    agree: hasLapsed(application, today),
    report: hasFinishedReporting(application, today),
  };
  const links = (among: readonly Step[]): Crumb[] =>
    openSteps(reading, among)
      .filter((step) => !blocked[step])
      .map((step) => ({
        path: `${applicationPath(id)}/${steps[step].noun}`,
        label: stepTitle(application, step)[visit.lang],
      }));
  const awaited = awaitedSteps(application, today);
  const { payable, paid } = awardTotals(application);
  const awaitsVote = reader === 'overseer' && (await awaitsCommittee(visit.ctx, application));
  const hasCommittee = stateOf(application) === 'proposed' && call.rules.demands.includes('committee');
  const committee = { path: `${envelopePath(call.envelope)}/comite`, label: w.committee };
  const [urgent, others] = exchangeActions(reading);
  const invitation = await invitationLinks(reading);
  const payments =
    reader === 'overseer' && payable > paid
      ? [{ path: inBooks(paymentsPath, call.envelope.standing), label: w.payments }]
      : [];
  const awaitsApproval = orders.some((one) => one.state === 'prepared');
  const isIncomplete =
    reader === 'applicant' && awaited.includes('sendCopy') && (await partiesParts(reading)).card;
  const completion = isIncomplete
    ? [{ path: `${applicationPath(id)}/parties`, label: partyWords.complete[visit.lang] }]
    : [];
  const next = [
    ...urgent,
    ...invitation.next,
    ...(awaitsVote ? [committee] : []),
    ...(await orderLinks(reading)),
    ...approvalLinks(reading, orders),
    ...reminderLinks(reading),
    ...(awaitsApproval ? [] : payments),
    ...awaited.flatMap((step) => [...(step === 'sendCopy' ? completion : []), ...links([step])]),
  ];
  const rest = (Object.keys(steps) as Step[]).filter(
    (step) => !awaited.includes(step) && !sectionSteps.includes(step),
  );
  return [
    ...next.map((one, rank) => ({ ...one, main: rank === 0 })),
    ...(awaitsApproval ? payments : []),
    ...(reader === 'overseer' && hasCommittee && !awaitsVote ? [committee] : []),
    ...links(rest.filter((step) => !endingSteps.includes(step))),
    ...invitation.other,
    ...others,
    ...links(rest.filter((step) => endingSteps.includes(step))).map((one) => ({ ...one, destroys: true })),
  ];
}
