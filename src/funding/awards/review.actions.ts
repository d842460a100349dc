// Accepting or returning a report, and correcting its accepted costs.

import { isDeepStrictEqual } from 'node:util';
import type { Lang, Said } from '#kit/base/i18n.ts';
import { assert, ok, present, refuse } from '#kit/base/result.ts';
import type { ActionContext } from '#kit/context/action-context.ts';
import type { Tx } from '#kit/db/database.ts';
import type { Sent } from '#kit/forms/act-screens.tsx';
import { FormReader } from '#kit/forms/form-reader.ts';
import { worded } from '#kit/http/objection.ts';
import { documentRow } from '../agreements/documents.actions.ts';
import { letterParties } from '../agreements/parties.queries.ts';
import { agreementLang } from '../agreements/queries.ts';
import {
  type StepAction,
  type StepResult,
  type StepScene,
  stepAction,
} from '../applications/step.actions.ts';
import { ceilingsPassed } from '../calls/ceilings.rules.ts';
import { mailWords } from '../core/mail.messages.ts';
import { mailFact, reportFacts } from '../core/mail-facts.messages.ts';
import type { FundingRefusal } from '../core/refusals.messages.ts';
import { type Application, isAward, type Report } from '../model/application.rules.ts';
import { awardTotals, correctableReport, waitingReport } from '../model/application-state.rules.ts';
import { reviewVersion } from '../model/costs.rules.ts';
import { fallingTotals } from '../model/running-totals.rules.ts';
import { planOverpaymentNotice } from '../recoveries/actions.ts';
import { costStatement } from './cost-statement.actions.ts';
import { settlementText, statementWords } from './costs.messages.ts';
import { publishResults } from './reports.actions.ts';
import { type ReviewOutcome, reviewOutcome } from './settlement.queries.ts';
import { type Assessment, outcomeKey, readAssessment } from './settlement.rules.ts';

export interface Acceptance extends Assessment {
  /** The beneficiary reads them. */
  readonly reasons: string;
  /** The `outcomeKey` of what the manager saw. */
  readonly shown: string;
}

function mailOf(report: Report, outcome: ReviewOutcome): Said {
  const opening = report.review ? statementWords.correctedMail : mailWords.accepted;
  const { costs, withdrawnRecovery: withdrawn } = outcome;
  if (!costs) return opening;
  const text = (lang: Lang): string =>
    [
      opening[lang],
      settlementText(outcome, lang),
      ...(withdrawn
        ? [worded(statementWords.withdrawn, { day: withdrawn.day, amount: withdrawn.cents }, lang)]
        : []),
      statementWords.seeStatement[lang],
    ].join('\n\n');
  return { fr: text('fr'), en: text('en') };
}

/** Accepts a report, or corrects one that is accepted: its costs, its entries, its order or its recovery, its letter and its mail. */
async function planAcceptance(scene: StepScene, report: Report, acceptance: Acceptance): Promise<StepResult> {
  const { hand, db, application, row, once } = scene;
  assert(isAward(application), 'only an award has reports');
  const { rejections, reasons, shown } = acceptance;
  const outcome = await reviewOutcome({ ...hand, ctx: { ...hand.ctx, db } }, application, report, acceptance);
  const { costs, obstacle, withdrawnRecovery } = outcome;
  if (obstacle) return refuse(obstacle);
  if (shown !== outcomeKey(outcome)) return refuse({ field: null, code: 'OUTCOME_CHANGED' });
  const committed = outcome.paid + outcome.toPay;
  if (outcome.isFinal && committed > awardTotals(application).committed) {
    // What was released may since have made room for another award.
    const passed = ceilingsPassed(
      application,
      { cents: committed, stake: null },
      await scene.counted(),
      hand.today,
    );
    if (passed.length > 0) return refuse(...passed);
  }
  const notice = outcome.opensRecovery
    ? await planOverpaymentNotice({ ...scene, application: outcome.after })
    : null;
  const dated = { on_day: row.on_day, at: row.at };
  const costReview = {
    ...dated,
    report_id: report.id,
    // Version 1 is the acceptance, which has no row if it came before costs were reviewed.
    version: report.review ? (report.costReviews.at(-1)?.version ?? 1) + 1 : 1,
    rejections: JSON.stringify(rejections),
    reasons,
    entry_key: once,
    recovery_id: (notice?.rows.recovery[0] ?? outcome.keptRecovery)?.id ?? null,
  };
  const orders = (outcome.notOrdered ? [] : outcome.toOrder).map(
    ({ tranche, cents }) =>
      ({ kind: 'order', trancheId: tranche.id, cents, act: application.decision.act }) as const,
  );
  const lang = costs ? await agreementLang({ db }, application.id) : 'fr';
  const letter =
    costs &&
    costStatement(
      application,
      report,
      { ...outcome, costs },
      reasons,
      await letterParties({ db }, application),
      lang,
    );
  return ok({
    event: 'report.reviewed',
    rows: {
      report_review: report.review ? [] : [{ ...dated, report_id: report.id, outcome: 'accepted', reasons }],
      cost_review: costs ? [costReview] : [],
      recovery_abandonment: withdrawnRecovery
        ? [{ ...dated, recovery_id: withdrawnRecovery.id, reasons }]
        : [],
      ...notice?.rows,
    },
    ...(letter && { documents: () => [documentRow(row, application, 'cost_statement', letter)] }),
    postings: [...outcome.postings, ...orders],
    news: {
      to: ['applicant'],
      subject: report.review ? 'costsCorrected' : 'reportAccepted',
      says: mailOf(report, outcome),
      text: reasons,
      facts: [
        ...reportFacts(application, report, outcome.toPay),
        ...(!costs && outcome.toPay > 0n ? [mailFact('payable', { amount: outcome.toPay })] : []),
      ],
      next: notice?.news,
    },
    elsewhere: async (tx: Tx) => {
      if (!report.review) await publishResults(tx, scene, report);
    },
  });
}

/**
 * Accepts the waiting report without its form, as for a selection; `reviewOutcome` tells beforehand what it will do.
 * `sent` only gives the idempotency key, which must differ for each application.
 */
export function acceptReport(
  hand: ActionContext,
  application: Application,
  acceptance: Acceptance & { readonly reportId: string },
  sent: Sent,
): ReturnType<StepAction> {
  const accept = stepAction('review', async (scene) => {
    const report = waitingReport(scene.application);
    return report?.id === acceptance.reportId
      ? planAcceptance(scene, report, acceptance)
      : refuse({ field: null, code: 'CHANGED_MEANWHILE' });
  });
  return accept(hand, application, sent);
}

function readerOf({ form }: StepScene, report: Report): FormReader<FundingRefusal> {
  const read = new FormReader<FundingRefusal>(form);
  if (form.text('seen') !== reviewVersion(report)) read.object(null, 'CHANGED_MEANWHILE');
  return read;
}

/** Accepts the report that waits, or returns it with reasons. Accepted, its results become evidence. */
export const reviewReport = stepAction('review', async (scene) => {
  const { form, application, row } = scene;
  const report = present(waitingReport(application), 'a report waits');
  const read = readerOf(scene, report);
  const outcome = read.choice('outcome', ['accepted', 'returned']);
  const reasons = read.text('reasons', 2000);
  const facts = reportFacts(application, report);
  if (outcome !== 'accepted')
    return read.result({
      event: 'report.reviewed',
      rows: { report_review: [{ report_id: report.id, outcome, reasons, on_day: row.on_day, at: row.at }] },
      news: { to: ['applicant'], subject: 'reportReturned', says: mailWords.returned, text: reasons, facts },
    });
  const mustConfirm = fallingTotals(application, report).length > 0;
  if (mustConfirm && !read.has('confirmsFall')) read.object('confirmsFall', 'FALL_UNCONFIRMED');
  const typed = read.result({ ...readAssessment(read, report), reasons, shown: form.text('shown') });
  return typed.ok ? planAcceptance(scene, report, typed.value) : typed;
});

/** A new version of the accepted costs. It replaces the order or the notice that the last one gave. */
export const correctCosts = stepAction('correctCosts', async (scene) => {
  const report = present(correctableReport(scene.application), 'its costs can be corrected');
  const read = readerOf(scene, report);
  const assessment = readAssessment(read, report);
  const typed = read.result({
    ...assessment,
    reasons: read.text('reasons', 2000),
    shown: scene.form.text('shown'),
  });
  if (!typed.ok) return typed;
  const planned = await planAcceptance(scene, report, typed.value);
  const isSame = isDeepStrictEqual(assessment.rejections, report.costReviews.at(-1)?.rejections ?? []);
  return planned.ok && isSame && planned.value.postings?.length === 0
    ? refuse({ field: null, code: 'COSTS_AS_BEFORE' })
    : planned;
});
