import { accessSubject } from '#intake/public.ts';
import type { Lang, Said } from '#kit/base/i18n.ts';
import { memoize } from '#kit/base/memoize.ts';
import { noneIfMemoryShort } from '#kit/base/memory-room.ts';
import { present } from '#kit/base/result.ts';
import type { ActionContext } from '#kit/context/action-context.ts';
import { may } from '#kit/context/viewer.ts';
import { civilDay } from '#kit/dates/instant.ts';
import type { Task, WorkspaceSource } from '#kit/http/workspace.ts';
import { areOthers, cachedApplications } from '../applications/cache.queries.ts';
import { duesOf, hasLapsed, lateReport } from '../applications/deadlines.rules.ts';
import { stepTitles } from '../applications/messages.ts';
import { readOrders } from '../applications/orders.queries.ts';
import { ownApplications } from '../applications/queries.ts';
import { stepTitle } from '../applications/section.component.tsx';
import { awardObstacle } from '../awards/obstacles.queries.ts';
import { callDraftWords } from '../calls/drafts.messages.ts';
import { managedDrafts } from '../calls/drafts.queries.ts';
import { callWords } from '../calls/messages.ts';
import { committeeWords } from '../committee/messages.ts';
import { type CommitteeFile, committeeFiles, committeeOf } from '../committee/queries.ts';
import { actTitles } from '../core/messages.ts';
import { signatureMark, signatureWords } from '../core/signature.messages.ts';
import { registerWords } from '../de-minimis/messages.ts';
import { readAids } from '../de-minimis/queries.ts';
import { inKindWords } from '../in-kind/messages.ts';
import { balancesOn } from '../ledger/entries.queries.ts';
import { readCalls, readEnvelopes } from '../ledger/envelopes.queries.ts';
import { pendingAmendment } from '../model/amendment.rules.ts';
import { type Application, presentName } from '../model/application.rules.ts';
import {
  acceptedReports,
  awardTotals,
  isOpenTo,
  type Step,
  stateOf,
  steps,
  tranchesNow,
  waitingReport,
} from '../model/application-state.rules.ts';
import type { Call } from '../model/call.rules.ts';
import { isPublished } from '../model/call.rules.ts';
import { certificateStepPath, nextCertificateStep } from '../model/certificate.rules.ts';
import { awaitsAccount, awaitsClosing, awaitsFollowUp } from '../model/closure.rules.ts';
import { committeePath, mayConstitute } from '../model/committee.rules.ts';
import { debtOf } from '../model/debt.rules.ts';
import type { Envelope } from '../model/envelope.rules.ts';
import {
  mayPay,
  mayPrepare,
  type Order,
  type OrderVerb,
  orderObstacle,
  orderVerbs,
} from '../model/order.rules.ts';
import {
  applicationPath,
  callDraftPath,
  deMinimisPath,
  envelopePath,
  exchangesPath,
  inBooks,
  paymentsPath,
  statementsPath,
} from '../model/paths.rules.ts';
import { insolvencyDeadlines, openRecovery } from '../model/recovery.rules.ts';
import { fundingPermissions, isInterested, keepsBooks, manages } from '../model/rights.rules.ts';
import { waitsFor } from '../model/selection.rules.ts';
import { awaitsCopy, signatureOf } from '../model/signature.rules.ts';
import { certificateStepLabel, isUnexplained } from '../payments/lists.component.tsx';
import { paymentWords } from '../payments/messages.ts';
import { isSendable } from '../payments/pain-001.rules.ts';
import { readPaymentObstacles } from '../payments/queries.ts';
import { reconciledLines, selectStatements } from '../payments/statements.queries.ts';
import { applyingTasks, intakeTasks } from './applying-tasks.page.ts';
import { withCallSteps } from './call-tasks.page.ts';
import { committeeTasks } from './committee-tasks.page.ts';
import {
  type FileTask,
  groupTasks,
  inAwardList,
  inPaymentList,
  inReopeningList,
} from './grouped-tasks.page.ts';
import { withWaitingLists } from './waiting-tasks.page.ts';
import { debtTaskWords, taskWords } from './workspace.messages.ts';
import {
  fundingChanges,
  fundingDecisions,
  fundingFigures,
  fundingHappenings,
  fundingTools,
} from './workspace-tools.page.ts';

/** What waits for this person under the acting mandate. */
export async function fundingTasks(hand: ActionContext): Promise<Task[]> {
  const { ctx, viewer } = hand;
  const mandates = viewer.acting ? [viewer.acting] : [];
  const [applications, cached] = await Promise.all([
    ownApplications({ ...hand, viewer: { ...viewer, mandates } }),
    cachedApplications(ctx),
  ]);
  const calls = (cached?.calls ?? (await readCalls(ctx))).filter(isPublished);
  if (may(viewer, fundingPermissions, 'funding.apply'))
    return [
      ...applications.flatMap((one) => applicantTasks(hand, one)),
      ...(await applyingTasks(hand, calls, applications)),
    ];
  const examined = applications.filter((one) => !isInterested(hand, one));
  const tasks = [...examined.flatMap((one) => examinationTasks(hand, one)), ...(await statementTasks(hand))];
  if (!may(viewer, fundingPermissions, 'orders.answer')) return tasks;
  const envelopes = await readEnvelopes(ctx);
  tasks.push(
    ...(await intakeTasks(hand, calls, examined)),
    ...(await envelopeTasks(hand, envelopes, calls)),
    ...(await paymentTasks(hand, envelopes, examined)),
    ...(await declarationTasks(hand, examined)),
  );
  for (const envelope of envelopes) {
    const proposed = examined.filter(
      (one) => one.call.envelope.id === envelope.id && stateOf(one) === 'proposed',
    );
    if (proposed.length > 0) tasks.push(...(await decisionTasks(hand, envelope, proposed)));
  }
  // Several applications may wait for the same thing, such as their envelope's committee.
  const distinct = new Map(tasks.map((one) => [`${one.path} ${one.label.fr}`, one]));
  const listed = await withWaitingLists(hand, calls, applications, [...distinct.values()]);
  return groupTasks(await withCallSteps(hand, calls, applications, listed));
}

function task(path: string, what: Said, about: Said | Application, due: string | null = null): Task {
  const name = (lang: Lang): string =>
    'id' in about ? `${about.title} (${presentName(about)})` : about[lang];
  return { path, due, label: { fr: `${what.fr} : ${name('fr')}`, en: `${what.en}: ${name('en')}` } };
}

function stepTask(application: Application, step: Step, due: string | null = null): Task {
  return task(`${applicationPath(application.id)}/${steps[step].noun}`, stepTitles[step], application, due);
}

function endowmentTask(envelope: Envelope, what: Said, due: string | null = null): Task {
  return task(`${envelopePath(envelope)}/dotation`, what, envelope.name, due);
}

/** Its planned day, or the day on which the final report was accepted if that is earlier. */
function trancheDue(application: Application, trancheId: string | null): string | null {
  const planned = application.proposal?.tranches.find((one) => one.id === trancheId)?.dueOn ?? null;
  const settled = acceptedReports(application).find((one) => one.kind === 'final')?.review?.day;
  return planned && settled && settled < planned ? settled : planned;
}

function owesCopy(application: Application): boolean {
  return isOpenTo(application, 'sendCopy') && awaitsCopy(application);
}

export function applicantTasks({ today }: ActionContext, application: Application): Task[] {
  const [due] = duesOf(application, today);
  if (isOpenTo(application, 'agree'))
    return hasLapsed(application, today) ? [] : [stepTask(application, 'agree', due?.day)];
  const copyPath = `${applicationPath(application.id)}/${steps.sendCopy.noun}`;
  return [
    ...(owesCopy(application) ? [task(copyPath, stepTitle(application, 'sendCopy'), application)] : []),
    ...(due && isOpenTo(application, 'report') ? [stepTask(application, 'report', due.day)] : []),
    ...holderTasks(application),
  ];
}

function holderTasks(application: Application): Task[] {
  const recovery = openRecovery(application);
  const tasks: Task[] = [];
  if (awaitsAccount(application) && isOpenTo(application, 'changeAccount'))
    tasks.push(stepTask(application, 'changeAccount'));
  if (recovery?.state === 'notified')
    tasks.push(stepTask(application, 'replyToRecovery', recovery.replyUntil));
  if (recovery?.claim)
    tasks.push(
      task(
        `${applicationPath(application.id)}#recouvrements`,
        taskWords.payClaim,
        application,
        recovery.claim.dueOn,
      ),
    );
  return tasks;
}

/** What the manager has to do about amendments, recoveries and insolvency. */
function followUpTasks(application: Application, today: string): Task[] {
  const path = applicationPath(application.id);
  const [debt, deadlines] = [debtOf(application, today), insolvencyDeadlines(application)];
  const tasks: Task[] = [];
  if (pendingAmendment(application) && !isOpenTo(application, 'approveAmendment'))
    tasks.push(stepTask(application, 'abandonAmendment'));
  else if (pendingAmendment(application)) {
    const needsVote = application.call.rules.demands.includes('committee');
    tasks.push(
      needsVote
        ? task(path, taskWords.voteAmendment, application)
        : stepTask(application, 'approveAmendment'),
    );
  }
  if (debt) {
    const target = debt.stage === 'to_notify' ? `${path}/${steps.notifyRecovery.noun}` : path;
    const isWaiting = debt.stage === 'notified' || debt.stage === 'claimed';
    tasks.push(task(target, debtTaskWords[debt.stage], application, isWaiting ? debt.until : null));
  }
  if (deadlines) {
    const target = isOpenTo(application, 'noteInsolvency') ? `${path}/${steps.noteInsolvency.noun}` : path;
    tasks.push(task(target, taskWords.declareClaim, application, deadlines.declareUntil));
  }
  return tasks;
}

function examinationTasks(hand: ActionContext, application: Application): readonly Task[] {
  return (manages(hand, application.call.envelope) ? managerTasks : lateTasks)(application, hand.today);
}

const lateTasks = memoize((application: Application, today: string): readonly Task[] => {
  const late = lateReport(application, today);
  return late ? [task(applicationPath(application.id), taskWords.late, application, late.day)] : [];
});

const managerTasks = memoize((application: Application, today: string): readonly Task[] => {
  const tasks = [...lateTasks(application, today)];
  if (stateOf(application) === 'filed') tasks.push(stepTask(application, 'propose'));
  if (isOpenTo(application, 'reviewCopy'))
    tasks.push(inAwardList(stepTask(application, 'reviewCopy'), 'convention'));
  if (owesCopy(application) && signatureOf(application) !== 'rejected')
    tasks.push(task(exchangesPath(application.id), signatureWords.obtain, application));
  if (waitsFor(application, 'cloture')) tasks.push(inAwardList(stepTask(application, 'decommit'), 'cloture'));
  if (awaitsClosing(application)) tasks.push(stepTask(application, 'waiveReport'));
  if (awaitsFollowUp(application)) tasks.push(inReopeningList(stepTask(application, 'reopen')));
  tasks.push(...followUpTasks(application, today));
  const report = waitingReport(application);
  if (report && isOpenTo(application, 'review'))
    tasks.push(
      inAwardList(stepTask(application, 'review', trancheDue(application, report.trancheId)), 'rapport'),
    );
  return tasks;
});

async function envelopeTasks(
  hand: ActionContext,
  envelopes: readonly Envelope[],
  calls: readonly Call[],
): Promise<Task[]> {
  const balancesOf = await balancesOn(
    hand.ctx,
    envelopes.map((one) => one.id),
    hand.today,
  );
  const drafts = await managedDrafts(hand);
  return envelopes.flatMap((envelope) => {
    const { authorised, available, funded } = balancesOf(envelope.id);
    if (keepsBooks(hand) && authorised !== 0n && funded === 0n)
      return endowmentTask(envelope, taskWords.credits, envelope.promised.day);
    const own = drafts.filter((one) => one.envelope.id === envelope.id);
    if (own.length > 0)
      return own.map((one) => task(callDraftPath(one), callDraftWords.finish, one.call.title));
    const needsCall = available > 0n && !calls.some((one) => one.envelope.id === envelope.id);
    return needsCall && manages(hand, envelope)
      ? task(`${envelopePath(envelope)}/appel`, callWords.publish, envelope.name)
      : [];
  });
}

async function decisionTasks(
  hand: ActionContext,
  envelope: Envelope,
  proposed: readonly Application[],
): Promise<Task[]> {
  const committee = await committeeOf(hand.ctx, envelope);
  const files = committee && manages(hand, envelope) ? await committeeFiles(hand, envelope, committee) : [];
  const tasks: Task[] = [];
  for (const application of proposed) {
    const obstacle = (await awardObstacle(hand, application))?.code;
    const lacksCommittee = !committee && obstacle === 'NO_VOTE';
    if (keepsBooks(hand) && obstacle === 'OVER_ENVELOPE')
      tasks.push(endowmentTask(envelope, taskWords.authorisations));
    if (lacksCommittee && mayConstitute(hand, envelope))
      tasks.push(task(committeePath(envelope), committeeWords.constitute, envelope.name));
    if (!lacksCommittee && manages(hand, envelope))
      tasks.push(...(obstacle ? blockedAwardTasks(application, files) : [stepTask(application, 'award')]));
  }
  return tasks;
}

function blockedAwardTasks(application: Application, files: readonly CommitteeFile[]): Task[] {
  const { envelope } = application.call;
  const hearing = files.find((one) => one.id === application.id)?.hearing;
  if (hearing === 'scheduled') return [];
  if (hearing === 'waiting')
    return [task(`${committeePath(envelope)}/seance`, committeeWords.refer, envelope.name)];
  return [task(applicationPath(application.id), taskWords.revise, application)];
}

/** Marked tasks are grouped apart from the others, since their list has another label. */
function withSignatureMark(own: FileTask, award: Application): FileTask {
  const mark = signatureMark(award);
  if (!mark) return own;
  const marked = ({ fr, en }: Said): Said => ({
    fr: `${fr} – ${mark.fr.toLowerCase()}`,
    en: `${en} – ${mark.en.toLowerCase()}`,
  });
  const { label, list } = own;
  return { ...own, label: marked(label), ...(list && { list: { ...list, label: marked(list.label) } }) };
}

async function paymentTasks(
  hand: ActionContext,
  envelopes: readonly Envelope[],
  applications: readonly Application[],
): Promise<Task[]> {
  const owed = applications.filter((one) => awardTotals(one).payable > awardTotals(one).paid);
  if (owed.length === 0) return [];
  const obstacles = await readPaymentObstacles(hand, envelopes);
  const toPrepare = owed.flatMap((award) =>
    tranchesNow(award)
      .filter((one) => one.balances.payable > 0n)
      .flatMap((tranche) => {
        const obstacle = obstacles.toPrepare(award, tranche);
        if (obstacle?.code === 'OVER_CREDITS' && keepsBooks(hand))
          return endowmentTask(award.call.envelope, taskWords.credits, trancheDue(award, tranche.id));
        const own = task(
          `${paymentsPath}/tranches/${tranche.id}`,
          paymentWords.prepare,
          award,
          trancheDue(award, tranche.id),
        );
        return !obstacle && mayPrepare(hand, award)
          ? withSignatureMark(inPaymentList(own, award, 'payable', actTitles.ordre), award)
          : [];
      }),
  );
  return [...toPrepare, ...(await readOrders(hand.ctx, owed)).flatMap((one) => orderTasks(hand, one))];
}

const nextVerbs: Partial<Record<Order['state'], OrderVerb>> = {
  prepared: 'approve',
  approved: 'confirm',
  sent: 'confirm',
  blocked: 'void',
};

function orderTasks(hand: ActionContext, order: Order): Task[] {
  const { award, id } = order;
  const due = trancheDue(award, order.trancheId);
  const step = nextCertificateStep(order);
  if (step) {
    const label = certificateStepLabel(step, order);
    return [
      inPaymentList(task(certificateStepPath(step, order), label, award, due), award, order.state, label),
    ];
  }
  const verb = nextVerbs[order.state];
  if (!verb || orderObstacle(hand, order, verb)) return [];
  if (isSendable(order)) {
    const list = { path: `${paymentsPath}/envois/${order.envelopeId}`, label: paymentWords.send };
    const own: FileTask = { ...task(list.path, list.label, award, due), list };
    return [own];
  }
  const own = task(`${paymentsPath}/ordres/${id}/${orderVerbs[verb]}`, paymentWords[verb], award, due);
  if (verb === 'void') return [own];
  const listed = inPaymentList(own, award, order.state, actTitles[orderVerbs[verb]]);
  return [verb === 'approve' ? withSignatureMark(listed, award) : listed];
}

/** One task for each envelope, due when its first aid is. */
async function declarationTasks(hand: ActionContext, applications: readonly Application[]): Promise<Task[]> {
  const aids = await readAids(hand.ctx, applications, hand.today);
  const waiting = aids.filter((one) => one.deadline !== null && mayPay(hand, one.award));
  return [...Map.groupBy(waiting, (one) => one.award.call.envelope.id).values()].map((own) => {
    const { standing, slug, name } = present(own[0], 'a group has an aid').award.call.envelope;
    const [due] = own.map((one) => one.deadline).sort();
    return task(`${inBooks(deMinimisPath, standing)}&enveloppe=${slug}`, registerWords.task, name, due);
  });
}

async function statementTasks({ ctx, viewer }: ActionContext): Promise<Task[]> {
  if (!may(viewer, fundingPermissions, 'books.audit')) return [];
  const tasks: Task[] = [];
  for (const standing of new Set((await selectStatements(ctx).execute()).map((one) => one.standing)))
    if ((await noneIfMemoryShort(reconciledLines(ctx, standing))).some(isUnexplained))
      tasks.push(task(inBooks(statementsPath, standing), taskWords.unexplained, inKindWords[standing]));
  return tasks;
}

export const workspace: WorkspaceSource = {
  dependsOn: ['funding', 'jury', 'council/deliberation', 'council/sitting', accessSubject],
  isUnchangedBy: async (subjects, ctx, viewer) =>
    may(viewer, fundingPermissions, 'funding.apply') &&
    areOthers(ctx, subjects, viewer.acting?.organisationId ?? ''),
  tools: fundingTools,
  figures: fundingFigures,
  decisions: fundingDecisions,
  happenings: fundingHappenings,
  changes: fundingChanges,
  tasks: async (ctx, viewer) => {
    const hand = { ctx, viewer, today: civilDay(ctx.now()), publicUrl: null };
    return may(viewer, fundingPermissions, 'applications.list') ? fundingTasks(hand) : committeeTasks(hand);
  },
};
